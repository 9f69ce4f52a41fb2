import { expect, it } from 'vitest';
import type { EngineRequest, EngineResponse } from '../../simulation/engine/http';
import { deploy } from '../deploy/command';
import { run } from '../testing/run';
import { servedSwarm } from '../testing/served-swarm';
import { status } from './command';

const on = (node: string) => ({ placement: { constraints: [`node.hostname==${node}`] } });
const route = { 'traefik.http.routers.web.rule': 'Host(`shop.example.com`)' };
const services = {
  web: { image: 'nginx:1.27', deploy: { replicas: 2, labels: route, ...on('swarm-1') } },
  cache: { image: 'redis:7', deploy: { resources: { limits: { memory: '64M' } }, ...on('swarm-1') } },
  queue: { image: 'redis:7', deploy: on('swarm-2') },
};

async function openShop() {
  const hooks: { answer?: (request: EngineRequest) => EngineResponse | undefined } = {};
  const swarm = await servedSwarm((request) => hooks.answer?.(request));
  const { client, host } = swarm;
  const file = swarm.write('shop.yml', JSON.stringify({ services }));
  await run(deploy, '--host', host, '--yes', '--detach', '-c', file, 'shop');

  const pass = () => client.lab.step({ milliseconds: 60_000 });
  await pass();
  return { client, hooks, pass, ask: (...args: string[]) => run(status, '--host', host, ...args) };
}

it('status shows each stack with its release, tasks, images and host names, and only reads', async () => {
  const { ask, hooks } = await openShop();
  const methods = new Set();
  hooks.answer = ({ method }) => void methods.add(method);

  const { status: code, out } = await ask();
  expect([code, [...methods]]).toEqual([0, ['GET']]);
  expect(out.replace(/ by .* UTC/, ' by SENDER, TIME').split('\n')).toEqual([
    '3 nodes, 3 services.',
    '',
    'shop: release 1 (result unseen) by SENDER, TIME',
    '  shop_cache  1/1  redis:7',
    '  shop_queue  1/1  redis:7',
    '  shop_web    2/2  nginx:1.27  shop.example.com',
    '',
  ]);
});

it("nodes and services that aren't well come first, and another tool's change has no number", async () => {
  const { ask, client, pass } = await openShop();
  const node = await client.nodes.inspect('swarm-2');
  await client.nodes.update(node.ID, node.Version.Index, { ...node.Spec, Availability: 'drain' });
  await client.services.remove('shop_cache');
  expect((await ask()).out).toContain('shop: release 1 (result unseen, the services differ from it) by ');

  const web = await client.services.inspect('shop_web');
  await client.services.update(web.ID, web.Version.Index, { ...web.Spec, Labels: { ...web.Spec.Labels, fix: '1' } });
  await client.services.create({ Name: 'lone', TaskTemplate: { ContainerSpec: { Image: 'nginx' } } });
  await pass();

  const { out } = await ask();
  expect(out).toMatch(/^3 nodes, 3 services. These need attention:\n {2}node swarm-2 +drain\n {2}shop_queue +\w.*\n\n/);
  expect(out).toMatch(/\nshop: changed by another tool, .*\n {2}shop_queue +0\/1 /);
  expect(out).toMatch(/\nWithout a stack\n {2}lone +1\/1 /);

  const { nodes, stacks } = JSON.parse((await ask('--format', 'json')).out);
  expect(nodes.map(({ cause }: { cause?: string }) => cause)).toEqual([undefined, 'drain', undefined]);
  expect(stacks[0].release).toEqual({ time: expect.any(String), result: 'found', isRunning: true });
  expect(stacks[0].services).toMatchObject([
    { name: 'shop_queue', state: 'sick', running: 0, wanted: 1, code: expect.any(String) },
    { name: 'shop_web', state: 'well', running: 2, hosts: ['shop.example.com'] },
  ]);
});

it("a stack's status has each task's node and memory, and names a node that is out of reach", async () => {
  const { ask } = await openShop();
  const { status: code, out, err } = await ask('shop');
  expect(code).toBe(0);
  expect(out).toMatch(
    /shop_cache\.1 +swarm-1 +running +[\d.]+ ?\w+ of 64 ?MiB\n +shop_queue\.1 +swarm-2 +running +-\n/,
  );
  expect(err).toMatch(/^The memory of some tasks is unknown. To reach the node swarm-2, [^\n]+\n$/);

  expect(await ask('shopp')).toMatchObject({ status: 2, out: '', err: expect.stringContaining('no stack shopp') });
  await expect(ask('shop', 'blog')).rejects.toThrow('one stack at most');
});

it.each([
  [{ body: '<html>Forbidden</html>' }, true],
  [{ json: { message: 'denied by a plugin' } }, false],
])('the refusal %j names what a proxy has to allow: %s', async (answer, isProxy) => {
  const { ask, hooks } = await openShop();
  const headers = { 'Content-Type': isProxy ? 'text/html' : 'application/json' };
  hooks.answer = ({ path }) => (path.endsWith('/configs') ? { status: 403, headers, ...answer } : undefined);

  const { status: code, err } = await ask();
  expect([code, err.includes('Allow GET for /configs there, which is CONFIGS=1 in')]).toEqual([2, isProxy]);
});
