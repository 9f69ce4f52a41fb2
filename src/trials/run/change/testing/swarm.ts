import { openSimulation } from '../../../../../test/testing/simulation';
import { nodeTimers } from '../../../../simulation/engine/listeners/host-timers';
import type { ClusterView } from '../../../../stack/checks';
import { loadStack } from '../../../../stack/compose/load';
import { deployStack } from '../../../../stack/deploy/deploy';
import { readCluster } from '../../../../stack/snapshot/read-swarm';
import type { PlanOptions } from '../../../report/testing/planned';

const read = async () => new Uint8Array();

/** Returns the options for planning a stack with these services and a volume `data`. */
export function stackOptions(services: object, stack = 'shop'): PlanOptions {
  const text = JSON.stringify({ services, volumes: { data: {} } });
  const loaded = loadStack({ files: [{ name: `${stack}.yml`, text }], folder: '/', env: {} });
  return { stack, loaded, read, env: {}, host: nodeTimers };
}

/** Deploys versions of the stack `shop` in turn, and reads the swarm. Only this swarm knows that acme/bad crashes. */
export async function swarmAfter(...versions: object[]): Promise<ClusterView> {
  const images = 'images: [{name: acme/bad, command: [serve], behaviour: {runsFor: 1s, exitCode: 3}}]';
  const swarm = await openSimulation({ paused: true, config: { nodes: 2, images } });

  for (const services of versions) {
    await deployStack(
      swarm.client,
      stackOptions(services).loaded.config,
      { stack: 'shop' },
      { read, out() {}, err() {} },
    );
    await swarm.pass(60_000);
  }
  return readCluster(swarm.client).finally(() => swarm.close());
}
