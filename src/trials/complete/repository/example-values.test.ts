import { expect, it } from 'vitest';
import { completeStack } from '../fitting/complete-stack';
import { translateDesktopPaths } from '../fitting/desktop-paths';
import { proxyExamples } from './proxy-examples';

function complete(web: object, env = {}) {
  const text = JSON.stringify({ services: { web: { image: 'nginx', ...web } } });
  const read = async () => new TextEncoder().encode(text);
  return completeStack(['stack.yml'], { folder: '/shop', env, read }, { fillsGaps: true, readsDotEnv: false });
}

it.each([
  ['traefik.enable=$X', 'true'],
  ['traefik.http.services.a.loadbalancer.passhostheader=$X', 'true'],
  ['traefik.swarm.network=$X', 'edge'],
  ['traefik.http.routers.a.tls=$X', 'true'],
  ['traefik.http.routers.a.middlewares=$X', ''],
  ['traefik.http.routers.a.entrypoints=$X', 'web'],
  ['traefik.http.routers.a.rule=$X', 'Host(`shop.example.com`)'],
  ['traefik.http.routers.a.service=Host($X)', undefined],
  ['traefik.tcp.routers.a.entrypoints=$X', undefined],
  ['traefik.http.services.a.loadbalancer.server.scheme=$X', 'http'],
  ['--providers.swarm.network=$X', 'edge'],
  ['--api.insecure=$X', 'true'],
])('the variable in %s gets %j', async (setting, value) => {
  const stack = await complete(setting.startsWith('--') ? { command: [setting] } : { deploy: { labels: [setting] } });
  const proxy = { stack: 'proxy', network: 'edge', entryPoint: 'web' };

  expect(proxyExamples({ ...stack, stack: 'shop' }, proxy).get('X')).toBe(value);
});

it('a variable without a value stays unset, unless the image needs it', async () => {
  const web = { image: 'postgres:17', environment: ['POSTGRES_PASSWORD', 'LEVEL', 'GIVEN'] };
  const { examples, gaps } = await complete(web, { GIVEN: 'x' });

  expect(examples).toMatchObject({ variables: ['POSTGRES_PASSWORD'], unset: ['LEVEL'] });
  expect(gaps.variables.at(-1)).toMatchObject({ name: 'LEVEL', example: '' });
});

it('a default in one place is the example in the others, and isn’t printed', async () => {
  const { env, assumptions, gaps } = await complete({ command: ['$A', `$\{A:-plum}`, `$\{B:-pear}`] });

  expect([env, gaps.variables.length]).toEqual([{ A: 'plum' }, 1]);
  expect(JSON.stringify(assumptions)).not.toContain('plum');
});

it.each([
  ['C:\\data:/data', '/c/data', ['web']],
  ['C:\\data:C:\\data', 'C:\\data', undefined],
  ['/data:/data', '/data', undefined],
])('an invented node mounts %s from %s', async (mount, source, services) => {
  const { loaded, desktopServices } = translateDesktopPaths((await complete({ volumes: [mount] })).loaded);
  expect([loaded.config.services.web?.volumes?.[0]?.source, desktopServices]).toEqual([source, services]);
});
