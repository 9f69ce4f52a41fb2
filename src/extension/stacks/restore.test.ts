import { afterAll, beforeAll, expect, it } from 'vitest';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { deployStack, loadStack } from '../../stack';
import { TrialCluster } from '../../trials/copy/trial-cluster';
import { restoreStack, snapshotStack } from './restore';

let trial: TrialCluster;
beforeAll(async () => {
  trial = await TrialCluster.open({ host: nodeTimers });
});
afterAll(() => trial.close());

async function deploy(text: string, prune = false): Promise<void> {
  const { config } = loadStack({ files: [{ name: 's.yml', text }], folder: '/here', env: {} });
  const read = async () => new TextEncoder().encode('content');
  await deployStack(trial.client, config, { stack: 'shop', prune }, { read, out: () => {}, err: () => {} });
  await trial.pass(60_000);
}

const described = async () => {
  const { services, networks, secrets, configs } = await snapshotStack(trial.client, 'shop');
  const names = [...secrets, ...configs].map(({ Spec }) => Spec.Name);
  const specs = services.map(({ Spec }) => Spec).sort((a, b) => (a.Name < b.Name ? -1 : 1));
  return { specs, objects: [...networks.map(({ Name }) => Name), ...names].sort() };
};

it("restoring a stack's snapshot reverts changed, pruned and new services, networks and secrets", async () => {
  await deploy(
    'services:\n  web: {image: "nginx:1.27", networks: [a]}\n  old: {image: redis, networks: [a]}\nnetworks:\n  a:\n',
  );
  const [before, wanted] = [await snapshotStack(trial.client, 'shop'), await described()];
  await deploy(
    `services:
  web: {image: "nginx:1.28", networks: [a, b], secrets: [s]}
  api: {image: redis, networks: [b]}
networks: {a: {}, b: {}}
secrets: {s: {file: ./s}}
`,
    true,
  );
  expect((await described()).objects).toEqual(['shop_a', 'shop_b', 'shop_s']);
  await restoreStack(trial.client, 'shop', before, () => trial.pass(5_000));
  // A node keeps a removed network until its containers have left it.
  await trial.pass(60_000);
  expect(await described()).toEqual(wanted);
});

it("restoring a snapshot from before a stack's first deployment removes the whole stack", async () => {
  const before = await snapshotStack(trial.client, 'other');
  const { config } = loadStack({
    files: [{ name: 's.yml', text: 'services: {x: {image: redis}}' }],
    folder: '/',
    env: {},
  });
  const host = { read: () => Promise.reject(new Error('none')), out: () => {}, err: () => {} };
  await deployStack(trial.client, config, { stack: 'other' }, host);
  await restoreStack(trial.client, 'other', before, () => trial.pass(5_000));
  const after = await snapshotStack(trial.client, 'other');
  expect(Object.values(after).flat()).toEqual([]);
});
