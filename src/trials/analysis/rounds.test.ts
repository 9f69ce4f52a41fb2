import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import type { ClusterView } from '../../stack/checks';
import { readCluster } from '../../stack/checks';
import type { OpenRequest } from '../../stack/project/open';
import { openProject } from '../../stack/project/open';
import { memoryDisk } from '../../stack/project/testing/memory-disk';
import type { TrialRequest } from './analysis';
import { readStacks } from './read-stacks';
import { divideIntoRounds, doubtRivals } from './rounds';

type Files = Record<string, string>;

const stack = (service: string, more: object = {}, network: object = { name: 'edge', external: true }) =>
  JSON.stringify({ services: { [service]: { image: `acme/${service}`, ...more } }, networks: { default: network } });
const routed = (router: string) => ({
  deploy: { labels: { [`traefik.http.routers.${router}.rule`]: `Host(\`${router}\`)` } },
});
const labelled = (key: string, value: string) => ({ deploy: { labels: { [`traefik.http.${key}`]: value } } });
const main = {
  'x.conf': 'upstream db:5432',
  'proxy.yml': stack('traefik', { image: 'traefik:v3.6', ports: ['80:80'] }, { name: 'edge' }),
  'db.yml': stack('db', labelled('middlewares.login.basicauth.users', 'a:b')),
  'blog.yml': stack('site', { ...routed('blog'), ports: ['90:80'] }),
};
const listed = 'stacks:\n  proxy: proxy.yml\n  db: db.yml\n  blog: blog.yml\n';

async function divide(files: Files, asked: OpenRequest = { folders: ['/repo'] }, cluster?: ClusterView) {
  const disk = memoryDisk({ '.git/HEAD': '', ...files });
  const request = { files: { disk, folder: '/repo', variablesOf: () => ({}) }, cluster, trial: {} as TrialRequest };
  const { stacks, neighbours, notices } = await readStacks(await openProject(asked, disk), request);
  const rounds = divideIntoRounds(stacks, neighbours);

  const names = (all: typeof stacks) => all.map((read) => read.stack).join(' ');
  return {
    rounds: rounds.map((round) => `${names(round.stacks)} | ${names(round.neighbours)}`.trim()),
    doubts: rounds
      .flatMap((round) => round.stacks.flatMap((read) => doubtRivals(read, round)))
      .map(({ message }) => english(message)),
    notices: notices.map(english),
    unsure: names(stacks.filter(({ isUnsure }) => isUnsure)),
  };
}

const callsDb = { environment: { URL: 'postgres://db:5432' } };

it.each<[string, string, string]>([
  ['only the stack with its network', stack('x'), 'x | proxy'],
  ['the stack that it calls', stack('x', callsDb), 'x | proxy db'],
  ['no stack whose name it has itself', stack('db', callsDb), 'x | proxy'],
  ['no stack with its router', stack('x', routed('blog')), 'x | proxy'],
  ['no proxy with its port', stack('x', { ports: ['80:80'] }), 'x |'],
  ['the proxy for its labels', stack('x', routed('x'), {}), 'x | proxy'],
  ['the stack that its mounted file names', stack('x', { volumes: ['./x.conf:/etc/x.conf'] }), 'x | proxy db'],
  ['the stack with its middleware', stack('x', labelled('routers.x.middlewares', 'slow,login@swarm')), 'x | proxy db'],
])('another swarm gets %s', async (_, text, expected) => {
  const project = `${listed}  x: {files: [x.yml], swarm: lab}\n`;
  const { rounds, doubts } = await divide({ ...main, 'x.yml': text, 'swarmscope.yml': project });

  expect(rounds).toEqual(['proxy db blog |', expected]);
  expect(doubts).toEqual([]);
});

it.each(['  x: {files: [x.yml], swarm: unknown}\n', 'unsure: [x.yml]\n'])(
  'a guest gets the stack that it would disturb, but not its rival: %j',
  async (entry) => {
    const files = { ...main, 'swarmscope.yml': listed + entry };
    const disturbing = await divide({ ...files, 'x.yml': stack('x', routed('blog')) });
    const rival = await divide({ ...files, 'x.yml': stack('x', { ...routed('blog'), ports: ['90:80'] }) });

    expect(disturbing).toMatchObject({ rounds: ['proxy db blog |', 'x | proxy blog'], doubts: [] });
    expect(rival.rounds).toEqual(['proxy db blog |', 'x | proxy']);
    expect(rival.doubts).toEqual([expect.stringContaining('the stack x while blog publishes port 90.')]);
  },
);

it('files that the user names run together, and an unsure file is never a neighbour', async () => {
  const project = `${listed}  x: {files: [x.yml], swarm: unknown}\nunsure: [y.yml]\n`;
  const files = { ...main, 'x.yml': stack('x', { ports: ['90:80'] }), 'y.yml': stack('y'), 'swarmscope.yml': project };

  expect((await divide(files, { files: ['/repo/x.yml'] })).rounds).toEqual(['x | proxy db']);
  expect((await divide(files, { files: ['/repo/x.yml', '/repo/blog.yml'] })).rounds).toEqual(['x blog | proxy db']);
});

it('stacks of two projects with one port are apart', async () => {
  const own = (folder: string, port: number) => ({
    [`${folder}/swarmscope.yml`]: `stacks: {${folder}: s.yml}`,
    [`${folder}/s.yml`]: stack(folder, { ports: [`${port}:80`] }, {}),
  });
  const asked = { folders: ['/repo/a', '/repo/b'] };

  expect((await divide({ ...own('a', 90), ...own('b', 90) }, asked)).rounds).toEqual(['a |', 'b |']);
  expect((await divide({ ...own('a', 90), ...own('b', 91) }, asked)).rounds).toEqual(['a b |']);
});

it('a running swarm gets the stacks that may run there, and settles an unsure one that does', async () => {
  const others = ['runs', 'rival', 'far', 'twin', 'kept', 'old'];
  const project = `stacks:
  db: db.yml
  runs: {files: [runs.yml], swarm: lab}
  rival: {files: [rival.yml], swarm: unknown}
  far: {files: [far.yml], swarm: lab}
  twin: {name: db, files: [twin.yml], swarm: unknown}
unsure: [kept.yml, old.yml]`;
  const files = {
    ...main,
    ...Object.fromEntries(others.map((name) => [`${name}.yml`, stack(name)])),
    'swarmscope.yml': project,
  };
  const services = ['db', 'runs', 'kept'].map((name) => ({
    Spec: { Name: `${name}_${name}`, Labels: { 'com.docker.stack.namespace': name }, TaskTemplate: {} },
  }));
  const swarm = { ...readCluster('nodes: [{hostname: a, role: manager}]'), services } as unknown as ClusterView;

  expect(await divide(files, undefined, swarm)).toMatchObject({
    rounds: ['db runs rival kept |', 'old |'],
    notices: [expect.stringContaining('far.yml, /repo/twin.yml, as meant for another swarm')],
    unsure: 'old',
  });
  expect((await divide(files, { files: ['/repo/far.yml'] }, swarm)).notices).toEqual([]);
});
