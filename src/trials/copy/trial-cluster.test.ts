import { expect, it } from 'vitest';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { TrialCluster } from './trial-cluster';

it('CTRL-5: a restarted manager of a trial cluster answers once it has been elected leader', async () => {
  const trial = await TrialCluster.open({ host: nodeTimers });
  await trial.client.lab.power('swarm-1', 'off');
  await trial.client.lab.power('swarm-1', 'on');
  expect(await trial.client.nodes.list()).toHaveLength(3);
  await trial.close();
});
