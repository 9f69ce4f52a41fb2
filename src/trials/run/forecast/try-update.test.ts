import { describe, expect, it } from 'vitest';
import type { ServiceSpec, UpdateConfig } from '../../../api';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import type { ClusterView } from '../../../stack/checks';
import { lowestCapacity } from '../../copy/rollout';
import { TrialCluster } from '../../copy/trial-cluster';
import { tryUpdate } from './try-update';

const spec = (replicas: number, image: string, UpdateConfig?: UpdateConfig): ServiceSpec => ({
  Name: 'web',
  TaskTemplate: { ContainerSpec: { Image: image } },
  Mode: { Replicated: { Replicas: replicas } },
  ...(UpdateConfig && { UpdateConfig }),
});

async function running(replicas: number): Promise<ClusterView> {
  const trial = await TrialCluster.open({ host: nodeTimers });
  await trial.client.services.create(spec(replicas, 'nginx:1.27'));
  await trial.pass(60_000);
  const view = { nodes: await trial.client.nodes.list(), services: await trial.client.services.list() };
  await trial.close();
  return view;
}

const attempt = async (replicas: number, config: UpdateConfig, newTasksFail = false) =>
  tryUpdate({
    cluster: await running(replicas),
    service: 'web',
    spec: spec(replicas, 'nginx:1.28', config),
    newTasksFail,
    host: nodeTimers,
  });

describe('trying a service update on a copy of the swarm', () => {
  it("ORCH-85: a stop-first update drops below the replica count, and a start-first update doesn't", async () => {
    const stopFirst = await attempt(3, { Parallelism: 1, Order: 'stop-first' });
    const startFirst = await attempt(3, { Parallelism: 1, Order: 'start-first' });
    expect(stopFirst.ended && startFirst.ended).toBe(true);
    expect(lowestCapacity(stopFirst.rollout!)).toBe(2);
    expect(lowestCapacity(startFirst.rollout!)).toBe(3);
    expect(stopFirst.rollout!.updates.map(({ state }) => state)).toEqual(['updating', 'completed']);
  });

  it('ORCH-90: a failing image pauses the update or rolls it back, depending on the failure action', async () => {
    const paused = await attempt(3, { Parallelism: 1, FailureAction: 'pause' }, true);
    expect(paused.rollout!.updates.at(-1)!.state).toBe('paused');
    const back = await attempt(3, { Parallelism: 1, FailureAction: 'rollback' }, true);
    expect(back.rollout!.updates.map(({ state }) => state)).toEqual([
      'updating',
      'rollback_started',
      'rollback_completed',
    ]);
    expect(back.rollout!.capacity.at(-1)!.running).toBe(3);
  });

  it("tryUpdate continues from a simulation's state, keeps its IDs, and drops unlisted services", async () => {
    const trial = await TrialCluster.open({ host: nodeTimers });
    const { client } = trial;
    const key = await client.secrets.create({ Name: 'key', Data: btoa('x') });
    await client.services.create(spec(3, 'nginx:1.27'));
    await client.services.create({ ...spec(1, 'redis'), Name: 'other' });
    await trial.pass(60_000);
    const [web] = await client.services.list({ filters: { name: ['web'] } });
    const tasks = (await client.tasks.list({ service: ['web'] })).map(({ ID }) => ID);
    const Secrets = [{ SecretID: key.ID, SecretName: 'key', File: { Name: 'key', UID: '0', GID: '0', Mode: 0o444 } }];
    const wanted = spec(3, 'nginx:1.28');
    const changed = { ...wanted, TaskTemplate: { ContainerSpec: { Image: 'nginx:1.28', Secrets } } };
    const options = { cluster: { services: [web!] }, service: 'web', spec: changed, host: nodeTimers };
    const tried = await tryUpdate({ ...options, state: await client.lab.state() });
    await trial.close();
    expect(tried).toMatchObject({ ended: true, doubts: [] });
    expect(tried.rollout!.tasks.map(({ id }) => id)).toEqual(expect.arrayContaining(tasks));
    expect(tried.rollout!.tasks).toHaveLength(6);
  });

  it('tryUpdate replaces 200 tasks, ten at a time', async () => {
    const { rollout } = await attempt(200, { Parallelism: 10, Delay: 10e9 });
    expect(rollout!.tasks).toHaveLength(400);
  });

  it("tryUpdate returns the engine's error message when the update is refused", async () => {
    const cluster = await running(1);
    const { refusal } = await tryUpdate({
      cluster,
      service: 'web',
      spec: { ...spec(1, 'nginx'), Name: 'other' },
      host: nodeTimers,
    });
    expect(refusal).toContain('renaming services is not supported');
  });
});
