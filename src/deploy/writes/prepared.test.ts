import { afterAll, expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { loadStack, stackLabel } from '../../stack';
import { repeatEdit, revertEdit } from '../../trials/run/prepared/edits';
import type { PreparedChange } from '../../trials/run/prepared/prepare';
import { prepareChange } from '../../trials/run/prepared/prepare';
import { applyChange } from './apply';
import { prepareDeployment } from './deployment';
import { revertSteps } from './revert';

const trial = await openSimulation({ paused: true });
const { client } = trial;
afterAll(() => trial.close());

const filtersOf = (stack: string) => ({ label: [`${stackLabel}=${stack}`] });

async function apply(change: PreparedChange) {
  const applied = await applyChange(client, change, { stopsAtRefusal: true, pause: () => trial.pass(5_000) });
  await trial.pass(60_000);
  return applied;
}

async function deploy(stack: string, text: string) {
  const { config } = loadStack({ files: [{ name: 's.yml', text }], folder: '/here', env: {} });
  const read = async () => new TextEncoder().encode('content');
  const running = await client.services.list({ filters: filtersOf(stack) });
  const applied = await apply(await prepareDeployment(client, { config, stack, prune: true, read, running }));
  return { ...applied, undo: async () => apply(await prepareChange(client, (to) => revertSteps(to, applied.sent))) };
}

async function described(stack: string) {
  const filters = filtersOf(stack);
  const services = await client.services.list({ filters });
  const networks = (await client.networks.list(filters)).map(({ Name }) => Name);
  const secrets = (await client.secrets.list(filters)).map(({ Spec }) => Spec.Name);
  return { specs: new Set(services.map(({ Spec }) => Spec)), objects: [...networks, ...secrets].sort() };
}

it('Undo reverts changed, pruned and new services, networks and secrets', async () => {
  await deploy('shop', 'services: {web: {image: "nginx:1.27"}, old: {image: redis}}');
  const before = await described('shop');
  const { undo, failed } = await deploy(
    'shop',
    `services:
  web: {image: "nginx:1.28", networks: [default, b], secrets: [s]}
  api: {image: redis, networks: [b]}
networks: {b: {}}
secrets: {s: {file: ./s}}
`,
  );
  expect(failed).toEqual([]);
  expect((await described('shop')).objects).toEqual(['shop_b', 'shop_default', 'shop_s']);

  await undo();
  expect(await described('shop')).toEqual(before);
});

it("Undo of a first deployment keeps a network that somebody else's service has joined", async () => {
  const { undo } = await deploy('new', 'services: {x: {image: redis, networks: [a, b]}}\nnetworks: {a: {}, b: {}}');
  const TaskTemplate = { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target: 'new_a' }] };
  await client.services.create({ Name: 'guest', TaskTemplate });

  expect((await undo()).failed).toEqual([]);
  expect(await described('new')).toEqual({ specs: new Set(), objects: ['new_a'] });
});

it('a deployment stops at a refusal, and lists the steps before and after it', async () => {
  const server = '{image: nginx, ports: ["80:80"]}';
  const { sent, failed, unsent } = await deploy('p', `services: {a: ${server}, b: ${server}, c: {image: nginx}}`);
  const names = [sent, failed.map(({ step }) => step), unsent].map((steps) => steps.map(({ name }) => name));
  expect(names).toEqual([['p_default', 'p_a'], ['p_b'], ['p_c']]);
});

it("a repeated edit keeps somebody else's variables and labels, and never mixes two commands", () => {
  const from = { Env: ['A=1', 'B=1'], Args: ['serve'], Labels: { mine: 'x' } };
  const to = { Env: ['A=2'], Args: ['serve', '--fast'] };
  const now = { Env: ['A=3', 'B=1', 'C=1'], Args: ['serve', '--safe'], Labels: { mine: 'x', theirs: 'y' } };
  expect(repeatEdit<object>(from, to, now)).toEqual({ Env: ['A=2', 'C=1'], Args: to.Args, Labels: { theirs: 'y' } });
});

it('a reverted edit keeps the values that were changed again later', () => {
  const before = { Image: 'web:1', Env: ['A=1', 'B=1'] };
  const after = { Image: 'web:2', Env: ['A=2', 'B=2', 'C=2'] };
  const now = { Image: 'web:3', Env: ['A=3', 'B=2', 'C=2', 'D=3'] };
  expect(revertEdit(before, after, now)).toEqual({ Image: 'web:3', Env: ['A=3', 'B=1', 'D=3'] });
});

it.each([false, true])('a rollback is a conflict if its target has changed meanwhile: %s', async (changes) => {
  const stack = `target-${changes}`;
  const deployTag = (tag: string) => deploy(stack, `services: {web: {image: "nginx:${tag}"}}`);
  await deployTag('1.26');
  await deployTag('1.28');

  const rollback = await prepareChange(client, async (to) => {
    const { ID, Version, Spec } = await to.services.inspect(`${stack}_web`);
    const path = `/services/${ID}/update?version=${Version.Index}&rollback=previous`;
    await to.transport.request({ method: 'POST', path, body: Spec });
  });
  if (changes) {
    await deployTag('1.27');
    await deployTag('1.28');
  }

  const { conflicts, sent } = await apply(rollback);
  expect([conflicts.length, sent.length]).toEqual(changes ? [1, 0] : [0, 1]);
});

it.each([
  ['creation', { path: '/networks/create', body: { Name: 'n', Driver: 'absent' } }, 0],
  ['update', { path: '/nodes/swarm-1/update?version=1', body: { Role: 'worker', Availability: 'active' } }, 1],
])('only a refused creation stops the later steps: %s', async (name, refused, count) => {
  const change = await prepareChange(client, async (to) => {
    await to.transport.request({ method: 'POST', ...refused });
    await to.networks.create({ Name: `after-${name}`, Driver: 'overlay' });
  });

  const { failed, sent, unsent } = await applyChange(client, change, { pause: () => trial.pass(5_000) });
  expect([failed.length, sent.length, unsent.length]).toEqual([1, count, 1 - count]);
});

it('the same port over TCP and over UDP is edited apart', () => {
  const tcp = { PublishedPort: 53, TargetPort: 53, Protocol: 'tcp' };
  const udp = { ...tcp, Protocol: 'udp' };
  const other = { ...tcp, PublishedPort: 80 };

  expect(repeatEdit({ Ports: [other] }, { Ports: [other, udp] }, { Ports: [other, tcp] }).Ports).toEqual(
    expect.arrayContaining([other, tcp, udp]),
  );
});
