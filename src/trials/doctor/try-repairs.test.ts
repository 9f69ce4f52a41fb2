import { describe, expect, it } from 'vitest';
import type { ServiceOptions, TestSwarm } from '../../diagnosis/testing/swarm';
import { testSwarm, troubles } from '../../diagnosis/testing/swarm';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import '../../imitations/guests/install';
import { fullReport, readForReport } from './examine';

const reserving = (MemoryBytes: number) => ({ Resources: { Reservations: { MemoryBytes } } });

async function describeProblem({ client }: TestSwarm, code: string): Promise<string | undefined> {
  const { problems } = await fullReport({ swarm: await readForReport(client), host });
  return troubles(problems).find((text) => text.includes(` ${code} `));
}

/** Starts a database on swarm-2, and lets `leave` drive it to another node. */
async function movedDatabase(leave: (swarm: TestSwarm) => Promise<unknown>, more: ServiceOptions = {}) {
  const swarm = await testSwarm();
  const memory = (await swarm.client.nodes.inspect('swarm-2')).Description.Resources!.MemoryBytes!;
  const Mounts = [{ Type: 'volume', Source: 'data', Target: '/var/lib/postgresql/data' } as const];

  await swarm.changeNode('swarm-1', { Availability: 'drain' });
  await swarm.changeNode('swarm-3', { Availability: 'pause' });
  await swarm.create('db', {
    container: { Image: 'postgres:16', Env: ['POSTGRES_PASSWORD=x'], Mounts },
    task: reserving(memory / 2),
    ...more,
  });
  await swarm.pass(120);
  await swarm.changeNode('swarm-3', { Availability: 'active' });
  await leave(swarm);
  await swarm.pass(120);
  return { swarm, fill: () => swarm.create('hog', { on: 'swarm-2', task: reserving(memory * 0.75) }) };
}

const drain = (swarm: TestSwarm) => swarm.changeNode('swarm-2', { Availability: 'drain' });

describe('a fix that moves a service back to its data', () => {
  it.each([
    ['a service', {}, '--constraint-add node.hostname==swarm-2 db'],
    ["a stack's service", { Labels: { 'com.docker.stack.namespace': 'shop' } }, 'set deploy.placement.constraints'],
  ])('is given for %s only while the node has room', async (_, more, advice) => {
    const { swarm, fill } = await movedDatabase(drain, more);
    await swarm.changeNode('swarm-2', { Availability: 'active' });
    expect(await describeProblem(swarm, 'data-left-behind')).toContain(advice);

    await fill();
    await swarm.pass(30);
    const blocked = await describeProblem(swarm, 'data-left-behind');
    expect(blocked).toMatch(/swarm-2, has only .* free.*Something is in the way.* \$ undefined$/);
    expect(blocked).not.toContain(advice);
  });

  it('asks to start a node that is down, and to activate one that is drained', async () => {
    const down = await movedDatabase(({ client }) => client.lab.power('swarm-2', 'off'));
    const advice = await describeProblem(down.swarm, 'data-left-behind');
    expect(advice).toContain('First start the node swarm-2');
    expect(advice).not.toContain('availability');

    const drained = await movedDatabase(drain);
    expect(await describeProblem(drained.swarm, 'data-left-behind')).toContain('availability of swarm-2 to active');
  });
});

it('offers no rollback to a version for which no node is left', async () => {
  const swarm = await testSwarm();
  await swarm.create('app', { script: 'sleep 1d', on: 'swarm-2' });
  await swarm.pass(60);
  await swarm.update('app', { script: 'exit 1', on: 'swarm-3' });
  await swarm.pass(14);
  expect(await describeProblem(swarm, 'update-paused')).toContain('$ docker service rollback app');

  await drain(swarm);
  expect(await describeProblem(swarm, 'update-paused')).toMatch(/in the way.*waits for swarm-2.* \$ undefined$/);
});
