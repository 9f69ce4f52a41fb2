import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { deployStack, loadStack } from '../../stack';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { tryOnCopy } from '../../trials/connections/try-on-copy';
import { ClusterModel } from '../../views/model/cluster-model';
import type { App } from '../app';
import { breakableLinkOf } from './breakable-link';
import { examples } from './catalogue';
import { speedUpClock } from './speed-up';

it("the talk's connections lead from the outside to the database, and the last one breaks and heals", async () => {
  const example = examples[0]!;
  const trial = await openSimulation({ paused: true });
  const { client } = trial;
  const model = new ClusterModel(client);
  onTestFinished(() => {
    model.stop();
  });
  const link = () => breakableLinkOf({ client, model }, example);
  const results = async () => {
    await model.refresh();
    const state = await client.lab.state();
    const tried = await tryOnCopy({ cluster: await readCluster(client), state, host: nodeTimers });
    return Object.fromEntries(
      tried.map((one) => [`${one.service} ${one.host}:${one.port}`, one.isPartial || one.result]),
    );
  };
  await model.start();
  expect(link()).toBeUndefined();

  const text = fs.readFileSync(path.resolve(import.meta.dirname, '../../../examples', example.file), 'utf8');
  const { config } = loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {} });
  await deployStack(client, config, { stack: example.id }, { read: fs.promises.readFile, out() {}, err() {} });
  await trial.pass(60_000);
  const sound = await results();
  const toDatabase = 'demo_go-demo go-demo-db:27017';
  expect(Object.keys(sound)).toEqual(
    expect.arrayContaining(['demo_proxy demo_proxy:80', 'demo_proxy go-demo:8080', toDatabase]),
  );
  expect(new Set(Object.values(sound))).toEqual(new Set(['works']));

  await link()?.toggle();
  expect(await results()).toEqual({ ...sound, [toDatabase]: 'fails' });
  expect(link()).toMatchObject({ isBroken: true, label: 'Reconnect go-demo-db' });

  await link()?.toggle();
  expect(await results()).toEqual(sound);
  expect(link()?.isBroken).toBe(false);
});

it.each([
  [1, [5, 1]],
  [5, []],
])('a clock at speed %i keeps it, even if the example runs while the speed-up is on its way', async (speed, wanted) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const speeds: number[] = [];
  const lab = {
    clock: async () => ({ speed: speeds.at(-1) ?? speed }),
    async setClock(clock: { speed: number }) {
      await new Promise((done) => setTimeout(done, 1_000));
      speeds.push(clock.speed);
    },
  };

  const restoreSpeed = speedUpClock({ client: { lab }, model: { setClock() {} } } as unknown as App);
  await vi.advanceTimersByTimeAsync(2_500);
  restoreSpeed();
  await vi.runAllTimersAsync();
  expect(speeds).toEqual(wanted);
});
