import { expect, it, onTestFinished } from 'vitest';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { stackLabel } from '../../stack/convert/namespace';
import { TrialCluster } from '../copy/trial-cluster';
import { pollStack } from './poll-stack';
import { SharedReading } from './shared-reading';

/** Reads a swarm with the stacks `shop` and `mail` once. `isNew` says whether a later wait gets a new reading. */
async function readTwoStacks() {
  const swarm = await TrialCluster.open({ host: nodeTimers, nodes: 1 });
  onTestFinished(() => swarm.close());
  const { client } = swarm;
  const create = (stack: string, name: string, Replicas = 1) =>
    client.services.create({
      Name: `${stack}_${name}`,
      Labels: { [stackLabel]: stack },
      TaskTemplate: { ContainerSpec: { Image: 'nginx' } },
      Mode: { Replicated: { Replicas } },
    });
  await create('shop', 'web');
  await create('mail', 'web');
  await swarm.pass(30_000);

  const clock = { time: 0, now: () => clock.time };
  const reading = new SharedReading(clock);
  const read = async (stack: string) => reading.read(client, await pollStack(client, stack));
  const first = await read('shop');
  const isNew = async (stack: string) => (await read(stack)).tasks !== first.tasks;
  return { swarm, client, clock, reading, create, read, isNew };
}

it('serves another stack for five seconds', async () => {
  const { clock, isNew } = await readTwoStacks();

  clock.time = 4_999;
  expect(await isNew('mail')).toBe(false);
  clock.time = 5_000;
  expect(await isNew('mail')).toBe(true);
});

it('reads again after a write', async () => {
  const { reading, isNew } = await readTwoStacks();

  reading.forget();
  expect(await isNew('mail')).toBe(true);
});

it('reads again for a stack whose task has changed', async () => {
  const { swarm, client, isNew } = await readTwoStacks();
  const { ID, Version, Spec } = await client.services.inspect('mail_web');
  await client.services.update(ID, Version.Index, { ...Spec, TaskTemplate: { ...Spec.TaskTemplate, ForceUpdate: 1 } });
  await swarm.pass(30_000);

  expect([await isNew('shop'), await isNew('mail')]).toEqual([false, true]);
});

it('reads again for a stack with a new service, even if that has no task', async () => {
  const { create, isNew } = await readTwoStacks();

  await create('mail', 'idle', 0);
  expect(await isNew('mail')).toBe(true);
});

it('has the time and the services of the latest poll', async () => {
  const { swarm, client, read } = await readTwoStacks();
  const { ID, Version, Spec } = await client.services.inspect('mail_web');
  await client.services.update(ID, Version.Index, Spec);
  await swarm.pass(30_000);

  const { now, services } = await read('mail');
  expect(now).toBe((await pollStack(client, 'mail')).now);
  expect(services?.filter(({ PreviousSpec }) => PreviousSpec).map(({ ID }) => ID)).toEqual([ID]);
});
