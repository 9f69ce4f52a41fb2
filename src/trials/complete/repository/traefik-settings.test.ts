// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables in this form
import { expect, it } from 'vitest';
import { projectOfFolder } from '../../../stack/project/project';
import { memoryDisk } from '../../../stack/project/testing/memory-disk';
import { assumedLines } from '../fitting/assumption';
import { completeStack } from '../fitting/complete-stack';
import { completeStacks } from './complete-stacks';
import { repositoryFitter } from './repository-fitter';

const yaml = 'entryPoints: {}\nproviders: {}\n';
const toml = '[entryPoints.web]\n[providers.swarm]\n';

async function fitted(proxy: object, others: Record<string, string> = {}, app: object = {}) {
  const shared = { volumes: { kept: { external: true }, fresh: {} }, configs: { main: { external: true } } };
  const stackOf = (web: object) => JSON.stringify({ services: { web }, ...shared }, null, 1);
  const disk = memoryDisk({
    'app/stack.yml': stackOf({ image: 'nginx', ...app }),
    'edge/stack.yml': stackOf({ image: 'traefik', ...proxy }),
    ...others,
  });

  const project = await projectOfFolder('/repo', disk);
  const fitProxy = await repositoryFitter(project, disk.read, () => false);
  const from = { folder: '/repo', env: {}, read: disk.read };
  const { stacks } = await completeStacks(
    project.stacks.map(({ name, files }) => ({ stack: name, files })),
    async ({ files }, exampleValues) =>
      fitProxy(await completeStack(files, from, { fillsGaps: true, readsDotEnv: false, exampleValues })),
  );
  return {
    order: stacks.map(({ stack }) => stack),
    assumed: stacks.flatMap(({ assumptions }) => assumedLines(assumptions)),
  };
}

const mounts = (volume: string) => ({ volumes: [volume] });

it.each<[object, Record<string, string>, string?]>([
  [mounts('/nas/t.toml:/traefik.toml'), { 'traefik.toml': toml, 'traefik.yml': yaml }, 'traefik.toml'],
  [mounts('/nas/t.toml:/traefik.toml'), { 'traefik.yml': yaml }],
  [mounts('/nas/t.toml:/traefik.toml'), { 'traefik.toml': toml, '.gitignore': '*.toml' }],
  [mounts('/nas/t.yml:/traefik.yml'), { 'edge/a.yml': yaml, 'old/a.yml': yaml }, 'edge/a.yml'],
  [mounts('/nas/b.yml:/traefik.yml'), { 'a.yml': yaml, 'b.yml': yaml }, 'b.yml'],
  [mounts('/nas/t.yml:/traefik.yml'), { 'a.yml': yaml, 'b.yml': yaml }],
  [{ ...mounts('/nas:/own/'), command: '--configFile /own/main.yml' }, { 'conf/main.yml': yaml }, 'conf'],
  [mounts('/nas:/own'), { 'conf/main.yml': yaml }],
  [mounts('kept:/etc/traefik'), { 'conf/traefik.yml': yaml }, 'conf'],
  [
    { ...mounts('fresh:/rules'), command: '--providers.file.directory=/rules/' },
    { 'edge/rules/a.yml': '' },
    'edge/rules',
  ],
  [mounts('fresh:/rules'), { 'edge/rules/a.yml': '' }],
  [mounts('fresh:/etc/traefik'), { 'conf/traefik.yml': yaml }],
  [{ configs: [{ source: 'main', target: 'traefik.toml' }] }, { 'traefik.toml': toml }, 'traefik.toml'],
])('Traefik with %j and the files %j gets the settings in %s', async (proxy, files, expected) => {
  const { assumed } = await fitted(proxy, files);
  expect(assumed[0]?.split('is a copy of /repo/')[1]).toBe(expected);
});

it.each([
  ['traefik:${V}', '--providers.docker.swarmMode', '2.11'],
  ['traefik:v${V}', '--providers.swarm', '3'],
  ['${V}', '--providers.swarm', 'traefik:3'],
  ['traefik:${V}', '--api', 'latest'],
])('the example for %s with %s is %s', async (image, command, example) => {
  expect((await fitted({ image, command })).assumed).toEqual([`export V=${example}`]);
});

it('the example for a route’s port fits the image, unless the service publishes that port', async () => {
  const deploy = { labels: ['traefik.http.services.app.loadbalancer.server.port=${PORT}'] };
  expect((await fitted({}, {}, { deploy })).assumed).toEqual(['export PORT=80']);
  expect((await fitted({}, {}, { deploy, ports: ['${PORT}:80'] })).assumed).not.toContain('export PORT=80');
});

it('a stack with Traefik is deployed first', async () => {
  expect((await fitted({})).order).toEqual(['edge', 'app']);
  expect((await fitted({ image: 'redis' })).order).toEqual(['app', 'edge']);
});
