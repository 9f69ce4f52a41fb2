import { describe, expect, it } from 'vitest';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import { TrialCluster } from '../../../trials/copy/trial-cluster';
import { experiments } from './list';
import { ExperimentRun } from './run';

async function cluster(managers: number): Promise<TrialCluster> {
  const trial = await TrialCluster.open({ host: nodeTimers, nodes: 5, managers });
  const Healthcheck = { Test: ['CMD-SHELL', 'true'], Interval: 5e9, Timeout: 1e9, Retries: 2 };
  await trial.client.services.create({
    Name: 'web',
    TaskTemplate: { ContainerSpec: { Image: 'nginx:1.27', Healthcheck } },
    Mode: { Replicated: { Replicas: 5 } },
  });
  await trial.pass(60_000);
  return trial;
}

describe('the guided fault experiments', () => {
  it.each(experiments().map(({ id }) => id))(
    'the experiment "%s" has all its predicted outcomes, and the swarm recovers afterwards',
    async (id) => {
      const trial = await cluster(3);
      // Connects to another manager, because the first machine is the leader and may lose power.
      const client = trial.clientOf('swarm-2');
      const run = await ExperimentRun.start(client, experiments().find((one) => one.id === id)!);
      while (!run.decided) {
        // Requests block while there is no leader, so keep advancing the time.
        let looked = false;
        const look = run.check().finally(() => {
          looked = true;
        });
        do await trial.pass(500);
        while (!looked);
        await look;
      }
      expect(run.outcomes.map(({ text, state }) => `${state}: ${text}`)).toEqual(
        run.outcomes.map(({ text }) => `seen: ${text}`),
      );
      await run.heal();
      expect(await client.lab.faults()).toEqual([]);
      await trial.pass(5 * 60_000);
      const [web] = await client.services.list({ status: true });
      expect(web!.ServiceStatus).toMatchObject({ RunningTasks: 5, DesiredTasks: 5 });
      expect(web!.Spec.TaskTemplate.ContainerSpec?.Image).toContain('nginx:1.27');
      await trial.close();
    },
  );

  it('an experiment detects outcomes that happened long before it checks', async () => {
    const trial = await cluster(1);
    const run = await ExperimentRun.start(trial.client, experiments().find(({ id }) => id === 'worker')!);
    await trial.pass(50_000);
    await run.check();
    expect(run.outcomes.map(({ state }) => state)).toEqual(['seen', 'seen']);
    await trial.close();
  });

  it('an experiment marks an outcome as missed as soon as a condition that must hold stops holding', async () => {
    const trial = await cluster(1);
    const run = await ExperimentRun.start(trial.client, experiments().find(({ id }) => id === 'gossip')!);
    await trial.client.lab.power(run.about.node, 'off');
    while (!run.decided) {
      await trial.pass(500);
      await run.check();
    }
    const [outcome] = run.outcomes;
    expect(outcome!.state).toBe('missed');
    expect(outcome!.at).toBeLessThan(outcome!.within / 2);
    await trial.close();
  });

  it('an experiment that needs three managers refuses to start with one, and injects no fault', async () => {
    const trial = await cluster(1);
    const leader = experiments().find(({ id }) => id === 'leader')!;
    await expect(ExperimentRun.start(trial.client, leader)).rejects.toThrow('three managers');
    expect(await trial.client.lab.faults()).toEqual([]);
    await trial.close();
  });
});
