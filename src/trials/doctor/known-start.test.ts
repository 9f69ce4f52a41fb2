import { expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { deployStack, loadStack } from '../../stack';
import { pollStack } from './poll-stack';
import { waitForStack } from './wait';

it('a wait that has seen the stack before knows an earlier fault, also after its tasks have left the history', async () => {
  const trial = await openSimulation({ paused: true });
  const { client } = trial;
  const deploy = (tag: number) => {
    const text = `services: {web: {image: "acme/web:${tag}"}, old: {image: busybox, command: [sh, -c, "exit 3"]}}`;
    const { config } = loadStack({ files: [{ name: 's.yml', text }], folder: '/', env: {} });
    return deployStack(client, config, { stack: 'shop' }, { read: async () => new Uint8Array(), out() {}, err() {} });
  };
  await deploy(1);
  await trial.pass(120_000);
  const before = await pollStack(client, 'shop');
  await deploy(2);
  await trial.pass(120_000);

  let now = 0;
  const clock = { now: () => now, sleep: (time: number) => trial.pass(time).then(() => (now += time)) };
  const options = { timeout: 20_000, clock, excuses: async ({ wasFailing = false }) => wasFailing };
  const known = await waitForStack(client, 'shop', { ...options, before });
  const guessed = await waitForStack(client, 'shop', options);

  expect([known.wait?.excused, guessed.wait?.excused]).toEqual(['shop_old', '']);
});

it.each([
  ['80', false],
  ['8080', true],
])('a wait lasts if a label changes, although no task does (port %s)', async (port, lasts) => {
  const trial = await openSimulation({ paused: true });
  const { client } = trial;
  const spec = (value: string) => ({
    Name: 'shop_web',
    Labels: { 'com.docker.stack.namespace': 'shop', port: value },
    TaskTemplate: { ContainerSpec: { Image: 'nginx' } },
  });
  await client.services.create(spec('80'));
  await trial.pass(120_000);
  const before = await pollStack(client, 'shop');
  const { ID, Version } = await client.services.inspect('shop_web');
  await client.services.update(ID, Version.Index, spec(port));

  let now = 0;
  const clock = { now: () => now, sleep: (time: number) => trial.pass(time).then(() => (now += time)) };
  const { wait } = await waitForStack(client, 'shop', { timeout: 600_000, clock, before });

  expect([wait?.outcome, now >= 29_000]).toEqual(['steady', lasts]);
});
