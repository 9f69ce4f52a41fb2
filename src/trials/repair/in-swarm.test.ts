import { describe, expect, it } from 'vitest';
import { english } from '../../formats/message';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { specWithStep } from '../../stack/fixes/spec-steps';
import { readCluster } from '../../stack/snapshot/read-swarm';
import type { Services } from '../connections/testing/stacks';
import { client, nginx, openSwarm, postgres, routed, traefik, whoami } from '../connections/testing/stacks';
import type { TrialCluster } from '../copy/trial-cluster';
import { connectionsIn } from '../doctor/examine';
import { repairInSwarm } from './in-swarm';
import { needsRepair } from './propose';
import { SwarmSpecs } from './swarm-specs';

async function examined(trial: TrialCluster) {
  const cluster = await readCluster(trial.client);
  const { tried } = await connectionsIn({ cluster, host: nodeTimers });
  const swarm = new SwarmSpecs(cluster.services ?? [], cluster.networks ?? []);
  return { cluster, swarm, broken: tried.filter(needsRepair) };
}

/** Returns the title of the repair, after the swarm itself has confirmed it. */
async function repairOf(trial: TrialCluster): Promise<string | undefined> {
  const {
    cluster,
    broken: [connection],
  } = await examined(trial);
  if (!connection) throw new Error('nothing is broken');

  const repair = await repairInSwarm({ cluster, host: nodeTimers }, connection);
  if (!repair) return undefined;

  const { services, networks } = trial.client;
  for (const step of repair.steps) {
    if (step.kind === 'network' && step.isNew) await networks.create({ Name: step.network, Driver: 'overlay' });

    const ids = new Map((await networks.list()).map(({ Name, Id }) => [Name, Id]));
    const { ID, Version, Spec } = await services.inspect(step.service);
    await services.update(ID, Version.Index, specWithStep(Spec, step, (name) => ids.get(name)) ?? Spec);
    await trial.pass(90_000);
  }

  expect((await examined(trial)).broken).toEqual([]);
  return english(repair.title);
}

async function repairOfStack(services: Services) {
  const { trial, deploy } = await openSwarm();
  await deploy(services);
  return repairOf(trial);
}

describe('the repair of a running service', () => {
  it.each<[string, Services]>([
    [
      'Add s_web to the network s_back',
      { web: client({ DB_HOST: 'db' }, { networks: ['front'] }), db: postgres({ networks: ['back'] }) },
    ],
    ['Change the port 5433 to 5432 in s_web', { web: client({ DB_HOST: 'db', DB_PORT: '5433' }), db: postgres() }],
    ['Change "dbb" to "db" in DB_HOST', { web: client({ DB_HOST: 'dbb' }), db: postgres() }],
    ['Change the port 81 to 80 in s_web', { web: whoami({ ports: ['8080:81'] }) }],
    ['Move the labels of s_app under "deploy"', { proxy: traefik(), app: whoami(routed(80).deploy) }],
    [
      'Add the label traefik.http.services.app.loadbalancer.server.port=80 to s_app',
      { proxy: traefik(), app: whoami(routed(undefined)) },
    ],
  ])('%s', async (title, services) => {
    expect(await repairOfStack(services)).toBe(title);
  });

  it('creates a network for two services that have none', async () => {
    const { trial } = await openSwarm();
    const containers = { cache: { Image: 'redis:7' }, web: { Image: 'nginx', Env: ['URL=redis://cache:6379'] } };
    for (const [Name, ContainerSpec] of Object.entries(containers))
      await trial.client.services.create({ Name, TaskTemplate: { ContainerSpec } });
    await trial.pass(60_000);

    expect(await repairOf(trial)).toBe('Add cache to a new network cache-net. Add web to the network cache-net');
  });

  it("isn't offered for an address in a config, which no update can edit", async () => {
    const gate = nginx('location / { proxy_pass http://api:81; }');
    expect(await repairOfStack({ gate, api: whoami() })).toBeUndefined();
  });
});
