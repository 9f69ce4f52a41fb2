import { describe, expect, it } from 'vitest';
import type { ServiceSpec, UpdateConfig } from '../../../api';
import { english } from '../../../formats/message';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import { readCluster } from '../../../stack/snapshot/read-swarm';
import { lowestCapacity } from '../../copy/rollout';
import { TrialCluster } from '../../copy/trial-cluster';
import type { UpdateTrial } from './try-update';
import { tryUpdate } from './try-update';

const spec = (replicas: number, image: string, UpdateConfig?: UpdateConfig): ServiceSpec => ({
  Name: 'web',
  TaskTemplate: { ContainerSpec: { Image: image } },
  Mode: { Replicated: { Replicas: replicas } },
  ...(UpdateConfig && { UpdateConfig }),
});

async function running(replicas: number) {
  await using trial = await TrialCluster.open({ host: nodeTimers });
  await trial.client.services.create(spec(replicas, 'nginx:1.27'));
  await trial.pass(60_000);
  const cluster = await readCluster(trial.client);
  return { cluster, service: cluster.services![0]!, host: nodeTimers };
}

const attempt = async (replicas: number, config: UpdateConfig, isMeantToFail = false) =>
  tryUpdate({ ...(await running(replicas)), spec: spec(replicas, 'nginx:1.28', config), isMeantToFail });

const statesOf = ({ rollout }: UpdateTrial) => rollout?.updates.map(({ state }) => state);

describe('trying a service update on a copy of the swarm', () => {
  it("ORCH-85: a stop-first update drops below the replica count, and a start-first update doesn't", async () => {
    const stopFirst = await attempt(3, { Parallelism: 1, Order: 'stop-first' });
    const startFirst = await attempt(3, { Parallelism: 1, Order: 'start-first' });
    expect(lowestCapacity(stopFirst.rollout!)).toBe(2);
    expect(lowestCapacity(startFirst.rollout!)).toBe(3);
    expect([stopFirst, startFirst].map(statesOf)).toEqual(Array(2).fill(['updating', 'completed']));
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
    const options = { cluster: { services: [web!] }, service: web!, spec: changed, host: nodeTimers };
    const tried = await tryUpdate({ ...options, state: await client.lab.state() });
    await trial.close();
    expect(statesOf(tried)).toEqual(['updating', 'completed']);
    expect(tried.rollout!.tasks.map(({ id }) => id)).toEqual(expect.arrayContaining(tasks));
    expect(tried.rollout!.tasks).toHaveLength(6);
  });

  it('an update that continues despite failures is followed to its end', async () => {
    const tried = await attempt(12, { Parallelism: 1, Delay: 60e9, FailureAction: 'continue' }, true);
    expect(statesOf(tried)).toEqual(['updating', 'completed']);
    expect(tried.outage).toBeUndefined();
  });

  it('a config whose real contents the copy lacks stops no update, unless the new tasks are meant to fail', async () => {
    await using trial = await TrialCluster.open({ host: nodeTimers });
    const { ID } = await trial.client.configs.create({ Name: 'main', Data: btoa('events {}') });
    const File = { Name: '/etc/nginx/nginx.conf', UID: '0', GID: '0', Mode: 0o444 };
    const withConfig = (Image: string) => ({
      ...spec(2, Image),
      TaskTemplate: { ContainerSpec: { Image, Configs: [{ ConfigID: ID, ConfigName: 'main', File }] } },
    });
    await trial.client.services.create(withConfig('nginx:1.27'));
    await trial.pass(60_000);

    const read = await readCluster(trial.client);
    const configs = read.configs?.map((config) => ({ ...config, Spec: { Name: 'main' } }));
    const cluster = { ...read, configs };
    const options = { cluster, service: read.services![0]!, spec: withConfig('nginx:1.28'), host: nodeTimers };

    expect(statesOf(await tryUpdate(options))).toEqual(['updating', 'completed']);
    expect(statesOf(await tryUpdate({ ...options, isMeantToFail: true }))).toEqual(['updating', 'paused']);

    // Without a running task as evidence, the success rests on a guess.
    const { doubts } = await tryUpdate({ ...options, cluster: { ...cluster, tasks: undefined } });
    expect(doubts.map(english)).toEqual([expect.stringContaining('the real config main')]);
  });

  it('tryUpdate replaces 200 tasks, ten at a time', async () => {
    const { rollout } = await attempt(200, { Parallelism: 10, Delay: 10e9 });
    expect(rollout!.tasks).toHaveLength(400);
  });

  it("tryUpdate returns the engine's error message when the update is refused", async () => {
    const { refusal } = await tryUpdate({
      ...(await running(1)),
      spec: { ...spec(1, 'nginx'), Name: 'other' },
    });
    expect(refusal).toContain('renaming services is not supported');
  });
});
