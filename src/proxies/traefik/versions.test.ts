import { expect, it } from 'vitest';
import { CopyView } from '../../trials/connections/copy-view';
import { openSwarm, traefik, whoami } from '../../trials/connections/testing/stacks';
import { openProxy } from '../trial/testing/routes';

const withFlags = (flags: readonly string[], more = {}) =>
  traefik({ image: 'traefik:v3.6', command: [...traefik().command, ...flags], ...more });
const labelsOf = (name: string, ...more: string[]) => [
  'traefik.enable=true',
  `traefik.http.services.${name}.loadbalancer.server.port=80`,
  ...(more.some((label) => label.startsWith('rule=')) ? more : [`rule=Host(\`${name}.test\`)`, ...more]).map(
    (label) => `traefik.http.routers.${name}.${label}`,
  ),
];
const routed = (name: string, ...more: string[]) => whoami({ deploy: { labels: labelsOf(name, ...more) } });
const file = (router: string, service: string, host: string, more = {}) =>
  JSON.stringify({
    http: {
      routers: { [router]: { rule: `Host(\`${router}.test\`)`, service, ...more } },
      services: { [service]: { loadBalancer: { servers: [{ url: `http://${host}` }] } } },
    },
  });

it.each([
  ['v3.6', '--ping', true],
  ['v3.6', '--ping.entrypoints=web', false],
  ['latest', '--ping.entrypoints=web', true],
  ['v3.2', '--api.basepath=/a', false],
  ['v3.3', '--api.basepath=/a', true],
  ['v3.6', '--entrypoints.alt.address=:8080', true],
  ['v3.6', '--entrypoints.alt.address=0.0.0.0:8080 --ping', false],
  ['v3.6', '--entrypoints.alt.address=:8080/udp --ping', true],
])('Traefik %s starts with %s: %s', async (tag, flags, starts) => {
  const { trial, deploy } = await openSwarm();
  await deploy({ proxy: withFlags(flags.split(' '), { image: `traefik:${tag}` }) });
  expect(new CopyView(trial).tasksOf('s_proxy').length > 0).toBe(starts);
});

it('drops the labels that its version lacks, and only doubts them if the version is open', async () => {
  const services = { web: routed('web', 'entrypoint=web'), api: routed('api', 'tls=False') };
  const proxy = await openProxy({ proxy: withFlags([]), ...services });
  expect(proxy.tryAll()).toEqual({
    web: 'dropped: field not found, node: entrypoint (did you mean "entryPoints"?)',
    api: 'forward s_api/ 200',
  });

  await proxy.change({ proxy: withFlags([], { image: 'traefik:latest' }) });
  expect(proxy.tryAll().web).toBe('forward s_web/ 200, unknown routers.web.entrypoint');
});

it('takes the placeholders of version 2 literally', async () => {
  const rule = 'rule=Host(`a.test`) && PathPrefix(`/{id:[0-9]+}`)';
  const proxy = await openProxy({
    proxy: withFlags([]),
    web: routed('web', rule),
    old: routed('old', rule, 'rulesyntax=v2'),
  });

  expect(proxy.tryAll()).toEqual({
    web: expect.stringContaining('dropped: Traefik 3 takes the placeholder {id:[0-9]+}'),
    old: expect.stringContaining('forward s_old/'),
  });
});

it('keeps the first file’s names, reads subfolders, and prefers the directory to the file', async () => {
  const files = {
    '/rules/a.yml': file('a', 'app', 'web'),
    '/rules/b.yml': file('b', 'app', 'api'),
    '/rules/more/c.yml': file('c', 'c', 'api'),
    '/d.yml': file('d', 'd', 'web'),
  };
  const flags = ['--providers.file.directory=/rules', '--providers.file.filename=/d.yml'];
  const proxy = await openProxy({ proxy: withFlags(flags, { files }), web: whoami(), api: whoami() });

  expect(proxy.tryAll()).toEqual({
    a: 'forward s_web/ 200',
    b: 'dropped: service "app@file" is already configured in /rules/a.yml, and the first file wins',
    c: 'forward s_api/ 200',
    d: "dropped: providers.file.directory is set, so Traefik doesn't read /d.yml",
  });
});

it('drops all files for a misspelt name in one of them', async () => {
  const files = { '/rules/a.yml': file('a', 'a', 'web'), '/rules/b.yml': file('b', 'b', 'web', { prority: 1 }) };
  const proxy = await openProxy({
    proxy: withFlags(['--providers.file.directory=/rules'], { files }),
    web: routed('web'),
  });

  const dropped = 'dropped: /rules/b.yml: field not found, node: prority (did you mean "priority"?)';
  expect(proxy.tryAll()).toEqual({ a: dropped, b: dropped, web: 'forward s_web/ 200' });
});

it('lists the routes in container labels only with the Docker provider', async () => {
  const on = (name: string, role: string) =>
    whoami({ labels: labelsOf(name), deploy: { placement: { constraints: [`node.role==${role}`] } } });
  const proxy = await openProxy({ proxy: withFlags([]), near: on('near', 'manager'), far: on('far', 'worker') });
  expect(proxy.tryAll()).toEqual({});

  await proxy.change({ proxy: withFlags(['--providers.docker.exposedbydefault=false']) });
  expect(proxy.tryAll()).toEqual({
    near: 'forward s_near/ 200',
    far: 'forward s_far/ 200',
  });
  expect([proxy.statusOf('near.test'), proxy.statusOf('far.test')]).toEqual([200, 404]);
});
