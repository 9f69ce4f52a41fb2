import { describe, expect, it } from 'vitest';
import { readObservation } from './read';
import type { ServiceOptions } from './testing/swarm';
import { intercepted, testSwarm } from './testing/swarm';

const failing = { Healthcheck: { Test: ['CMD-SHELL', 'echo no database; false'], Interval: 2e9, Retries: 2 } };

/** Returns the outputs of the failed health checks, and the number of containers that were inspected for them. */
async function read(options: ServiceOptions) {
  const swarm = await testSwarm();
  await swarm.create('app', options);
  await swarm.pass(40);

  const paths: string[] = [];
  const client = intercepted(swarm.client, ({ path }) => paths.push(path));
  const { failedChecks, minApiVersion } = await readObservation(client, { gossip: false });
  const inspected = paths.filter((path) => path.includes('/containers/')).length;
  return { outputs: [...(failedChecks?.values() ?? [])], inspected, minApiVersion };
}

describe('reading a swarm', () => {
  it('gets the output of a failed health check on the manager, and the oldest API version', async () => {
    expect(await read({ container: failing, on: 'swarm-1' })).toMatchObject({
      outputs: ['no database'],
      minApiVersion: expect.stringMatching(/^1\.\d+$/),
    });
  });

  it('gets that output for a task that the engine had to kill', async () => {
    const container = { ...failing, StopGracePeriod: 1e9 };
    expect((await read({ script: 'sleep 999', container, on: 'swarm-1' })).outputs).toEqual(['no database']);
  });

  it.each<[string, ServiceOptions]>([
    ['on another node', { container: failing, on: 'swarm-2' }],
    ['that has crashed', { script: 'exit 1', container: failing, on: 'swarm-1' }],
  ])('inspects no container of a task %s', async (_, options) => {
    expect(await read(options)).toMatchObject({ outputs: [], inspected: 0 });
  });

  it('takes no output from a health check that passed', async () => {
    const container = { Healthcheck: { Test: ['CMD-SHELL', 'echo fine'], Interval: 1e9 } };
    const EndpointSpec = { Ports: [{ TargetPort: 80 }] };
    expect(await read({ script: 'sleep 6', container, on: 'swarm-1', EndpointSpec })).toMatchObject({
      outputs: [],
      inspected: 1,
    });
  });
});
