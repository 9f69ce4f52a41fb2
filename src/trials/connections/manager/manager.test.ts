import { describe, expect, it } from 'vitest';
import type { EngineClient } from '../../../client/engine-client';
import type { Step } from '../../../diagnosis/testing/fixes';
import { deploy, swarmWithShell, take } from '../../../diagnosis/testing/fixes';
import { intercepted, troubles } from '../../../diagnosis/testing/swarm';
import { english } from '../../../formats/message';
import { nodeTimers as host } from '../../../simulation/engine/listeners/host-timers';
import { loadStack } from '../../../stack/compose/load';
import { readSnapshot } from '../../../stack/snapshot/read-swarm';
import { fullReport, readForReport } from '../../doctor/examine';
import { asJudged } from '../../doctor/testing/problems';
import { planStack } from '../../report/testing/planned';
import { tryStacks } from '../../run/stacks/try-stacks';
import { readClusterForTrial } from './read';
import { boundProxyFiles, reachesProxyFiles } from './stand-ins';

const edge = 'docker network create -d overlay --attachable edge';
const networks = { edge: { external: true } };
const shop = (name = 'web') => ({ services: { [name]: { image: 'nginx:1.27', networks: ['edge'] } }, networks });

async function swarmAfter(...steps: readonly Step[]) {
  const swarm = await swarmWithShell();
  await take(swarm, [edge, ...steps, 40]);
  return swarm;
}

async function reportOn(client: EngineClient, stack?: string) {
  const { problems, unchecked } = asJudged(
    await fullReport({ swarm: await readForReport(client, { stack }), stack, host }),
  );
  return { found: troubles(problems), unchecked: unchecked.map(english).join('\n') };
}

const storeFiles =
  (files: Readonly<Record<string, string>>): Step =>
  async ({ client }) => {
    for (const { ID } of await client.nodes.list()) await client.lab.storeFiles(ID, files);
  };
const traefikFiles = (port: number) =>
  storeFiles({
    '/opt/front/traefik.yml': 'entryPoints: {web: {address: ":80"}}\nproviders:\n  file:\n    directory: /dynamic\n',
    '/opt/front/dynamic/shop.yml': `http:
  routers: {shop: {rule: "Host(\`shop.test\`)", service: shop}}
  services: {shop: {loadBalancer: {servers: [{url: "http://shop_web:${port}"}]}}}`,
  });
const traefik =
  'docker run -d --name front --network edge -p 80:80 -v /opt/front/traefik.yml:/etc/traefik/traefik.yml -v /opt/front/dynamic:/dynamic traefik:v3.6';

describe('a Traefik in a plain container', () => {
  it('serves the routes of its files, and is an error when it has stopped', async () => {
    const swarm = await swarmAfter(deploy('shop', shop()), traefikFiles(80), traefik);
    const sound = await reportOn(swarm.client);
    expect(sound.found).toEqual([]);
    expect(sound.unchecked).not.toContain('front');

    await take(swarm, [traefikFiles(81)]);
    const broken = [expect.stringMatching(/^harm broken-connection front: front → shop_web:81 \(\/dynamic\/shop.yml/)];
    expect((await reportOn(swarm.client)).found).toEqual(broken);
    expect((await reportOn(swarm.client, 'shop')).found).toEqual(broken);

    await take(swarm, ['docker stop front', 20]);
    expect((await reportOn(swarm.client)).found).toEqual([
      expect.stringMatching(/^failure proxy-stopped front.*docker start front$/),
    ]);

    await take(swarm, [traefikFiles(80), traefik.replace('--name front', '--name next'), 20]);
    expect((await reportOn(swarm.client)).found).toEqual([]);
  });

  it("is a problem when it isn't on its servers' network", async () => {
    const swarm = await swarmAfter(deploy('shop', shop()), traefikFiles(80), traefik.replace('edge', 'bridge'));
    expect((await reportOn(swarm.client, 'shop')).found).toEqual([expect.stringContaining('share no network')]);

    await take(swarm, ['docker network connect edge front', 20]);
    expect((await reportOn(swarm.client)).found).toEqual([]);

    const route = 'http: {routers: {shop: {rule: "Host(`shop.test`)", service: gone}}}';
    await take(swarm, [storeFiles({ '/opt/front/dynamic/shop.yml': route })]);
    expect((await reportOn(swarm.client)).found).toEqual([expect.stringMatching(/Route shop → front fails.*gone/)]);
  });

  it('gives its routes to a plan, and none of its files to a snapshot', async () => {
    const { client } = await swarmAfter(deploy('shop', shop()), traefikFiles(80), traefik);
    const cluster = await readClusterForTrial(client);
    const connectionsOf = async (file: object) => {
      const loaded = loadStack({ files: [{ name: 'stack.yml', text: JSON.stringify(file) }], folder: '/', env: {} });
      const [tried] = await tryStacks({ cluster, host }, [
        { stack: 'shop', loaded, read: () => Promise.reject(new Error('no files')) },
      ]);
      return tried?.plan.compared?.connections.map(({ service, result }) => `${service} ${result}`);
    };

    expect(await connectionsOf(shop())).toEqual(['front works']);
    expect(await connectionsOf({ services: { web: { image: 'nginx:1.27' } } })).toEqual(['front fails']);
    expect(JSON.stringify(await readSnapshot(client, true))).not.toContain('shop.test');
  });
});

describe("an nginx service's bound folder", () => {
  const site = storeFiles({
    '/opt/sites/a.conf': `server { listen 443 ssl; ssl_certificate /etc/nginx/conf.d/a.crt; ssl_certificate_key /etc/nginx/conf.d/a.key; return 404; }
server { listen 80; resolver 127.0.0.11; set $to http://shop_web:81; location / { proxy_pass $to; } }`,
    '/opt/sites/a.crt': '#assumed',
    '/opt/sites/a.key': '#assumed',
  });
  const nginx = (node: string) =>
    `docker service create -d --name front --network edge -p 80:80 -p 443:443 --constraint node.hostname==${node} --mount type=bind,src=/opt/sites,dst=/etc/nginx/conf.d nginx:1.27`;

  it('is read on the manager, unless the route is forbidden', async () => {
    const { client } = await swarmAfter(deploy('shop', shop()), site, nginx('swarm-1'));
    expect((await reportOn(client)).found).toEqual([expect.stringContaining('front → shop_web:81')]);

    const guarded = intercepted(client, ({ path }) => {
      if (path.includes('/archive')) throw new Error('forbidden');
    });
    expect(await reportOn(guarded)).toEqual({
      found: [],
      unchecked: expect.stringContaining("proxy front weren't read: forbidden"),
    });
  });

  it("is given only to a plan of the proxy's own stack, whose containers may then print it", async () => {
    const own = nginx('swarm-1').replace('--name', '--label com.docker.stack.namespace=gate --name');
    const cluster = await readClusterForTrial((await swarmAfter(site, own)).client);
    const loaded = loadStack({ files: [{ name: 'stack.yml', text: JSON.stringify(shop()) }], folder: '/', env: {} });

    expect(['gate', 'shop'].map((stack) => reachesProxyFiles(cluster, [{ stack, loaded }]))).toEqual([true, false]);
    expect([...boundProxyFiles(cluster, [{ stack: 'gate' }]).keys()]).toEqual(['/opt/sites']);
  });

  it('is not checked on a node that can’t be reached', async () => {
    const { client } = await swarmAfter(deploy('shop', shop()), site, nginx('swarm-2'));
    expect(await reportOn(client)).toEqual({
      found: [],
      unchecked: expect.stringContaining("didn't see swarm-2, so the report lacks the mounted files of front"),
    });
  });
});

it("judges a plain container that names a service, unless a neighbour has the service's name", async () => {
  const swarm = await swarmAfter(
    'docker service create -d --name cache --network edge redis:7',
    'docker network create tools',
    'docker run -d --name report --network tools -e REDIS_URL=redis://cache:6379 alpine sleep 1d',
  );
  expect((await reportOn(swarm.client)).found).toEqual([expect.stringContaining('report and cache share no network')]);

  await take(swarm, ['docker run -d --name own --network tools --network-alias cache redis:7', 20]);
  expect((await reportOn(swarm.client)).found).toEqual([]);
});

describe('a name with several owners', () => {
  const labels = (project: string, service: string) =>
    `-l com.docker.compose.project=${project} -l com.docker.compose.service=${service}`;
  const server = (password: string) => `-e POSTGRES_USER=app -e POSTGRES_PASSWORD=${password} postgres:16`;
  const owners = {
    'a container of Compose': (name: string, password: string) =>
      `docker run -d --name ${name}-db ${labels(name, 'db')} --network edge --network-alias db ${server(password)}`,
    'a plain container': (name: string, password: string) =>
      `docker run -d --name ${name}-db --network edge --network-alias db ${server(password)}`,
    'a service': (name: string, password: string) =>
      `docker service create -d --name ${name}-db --network name=edge,alias=db ${server(password)}`,
  };
  const client = `docker run -d --name app ${labels('forum', 'app')} --network edge -e DATABASE_URL=postgres://app:forum-pw@db/app acme/app:1`;
  const problemsWith = async (...servers: string[]) =>
    (await reportOn((await swarmAfter(...servers, client)).client)).found.join('\n');

  const kinds = Object.keys(owners) as (keyof typeof owners)[];
  it.each(kinds.flatMap((first) => kinds.map((second) => [first, second] as const)))(
    'is the cause, and no password is, for %s and %s',
    async (first, second) => {
      // The owner that refuses comes first in one order, and last in the other.
      for (const other of ['blog', 'wiki']) {
        const found = await problemsWith(owners[first](other, 'other-pw'), owners[second]('forum', 'forum-pw'));
        expect(found).toMatch(/app → db.*have the name db/);
        expect(found).not.toContain('password');
      }
    },
  );

  it('leads the client of a Compose project to its own server, even if the passwords agree', async () => {
    const swarm = await swarmAfter(
      ...['blog', 'forum'].map((name) => owners['a container of Compose'](name, 'forum-pw')),
      client,
    );
    const { problems } = await fullReport({ swarm: await readForReport(swarm.client, {}), host });

    expect(problems.map(({ fix }) => fix && english(fix)).join()).toContain('such as forum-db,');
  });

  it('passes if the user gave it to servers that all accept the client', async () => {
    expect(await problemsWith(...['a', 'b'].map((name) => owners['a plain container'](name, 'forum-pw')))).toBe('');
  });

  it('leaves the blame on the password if the owners are replicas that all refuse it', async () => {
    const replica = (name: string) => owners['a container of Compose']('forum', 'other-pw').replace('forum-db', name);
    expect(await problemsWith(replica('db-1'), replica('db-2'))).toContain('with a password that differs');
  });
});

it('a plan blames the name that a new service takes from a container, and no password', async () => {
  const swarm = await swarmAfter(
    'docker run -d --name old --network edge --network-alias store -e POSTGRES_PASSWORD=first postgres:16',
    'docker run -d --name client --network edge -e DATABASE_URL=postgres://postgres:first@store:5432 acme/crm:1',
  );
  const cluster = await readClusterForTrial(swarm.client);
  const codesWith = async (name: string) => {
    const service = { image: 'postgres:16', networks: ['edge'], environment: { POSTGRES_PASSWORD: 'second' } };
    const text = JSON.stringify({ services: { [name]: service }, networks });
    const loaded = loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {} });
    const { compared } = await planStack({ stack: 'billing', loaded, cluster, host, read: () => Promise.reject() });
    return compared?.connections.flatMap(({ result, code }) => (result === 'fails' ? code : []));
  };

  expect(await codesWith('invoices')).toEqual([]);
  expect(await codesWith('store')).toEqual(['ambiguous-name']);
});
