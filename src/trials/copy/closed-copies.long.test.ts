import v8 from 'node:v8';
import vm from 'node:vm';
import { expect, it } from 'vitest';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { deployStack } from '../../stack/deploy/deploy';
import { nginx, stackOf, whoami } from '../connections/testing/stacks';
import { TrialCluster } from './trial-cluster';

it.each(['whoami', 'nginx'])('closed copies with %s are collected', async (kind) => {
  v8.setFlagsFromString('--expose-gc');
  const copies: WeakRef<object>[] = [];
  async function tryOne(port: number) {
    const trial = await TrialCluster.open({ host: nodeTimers, profile: '28' });
    const { loaded, read } = stackOf({ web: kind === 'nginx' ? nginx(`listen ${port};`) : whoami() });
    await deployStack(trial.client, loaded.config, { stack: 's' }, { read, out() {}, err() {} });
    await trial.pass(60_000);
    copies.push(new WeakRef(trial.swarm.store));
    await trial.close();
  }
  for (let port = 8_000; port < 8_012; port++) await tryOne(port);
  for (let round = 0; round < 3; round++) {
    await new Promise((done) => setTimeout(done, 100));
    vm.runInNewContext('gc')();
  }
  expect(copies.filter((copy) => copy.deref()).length).toBeLessThan(3);
});
