import { describe, expect, it } from 'vitest';
import { EngineClient } from '../../client/engine-client';
import { openSimulation } from '../../client/simulation';
import { nodeTimers } from '../../engine/listeners/host-timers';
import { Session } from '../../views/session';
import { withAccess, withoutLab } from './real';

describe('a real engine', () => {
  it('is an engine and no more, even where a simulation answers', async () => {
    const simulation = await openSimulation({ host: nodeTimers, paused: true });
    const transport = simulation.transportFor('swarm-1');
    expect(await new EngineClient(transport).lab.available()).toBe(true);
    const client = new EngineClient(withoutLab(transport));
    expect(await client.lab.available()).toBe(false);
    await expect(client.lab.clock()).rejects.toMatchObject({ status: 404 });
    expect((await client.system.info()).Name).toBe('swarm-1');
    await simulation.close();
  });
});

it('read only stops each change in the transport, and a client of the simulation passes the real swarm by', async () => {
  const open = () => openSimulation({ host: nodeTimers, paused: true });
  const [own, far] = [await open(), await open()];
  const access = { readOnly: true };
  const nodeNames = () => ['swarm-1'];
  const session = new Session(async () => ({
    nodeNames,
    transportFor: () => own.transportFor('swarm-1'),
    close: () => own.close(),
  }));
  const simulated = session.clientForCommand(undefined, { simulated: true });
  await session.show({
    nodeNames,
    transportFor: () => withAccess(far.transportFor('swarm-1'), access),
    close: () => far.close(),
  });
  const real = session.client();
  const config = { Name: 'a', Data: 'YQ==' };
  await expect(real.configs.create(config)).rejects.toThrow('read only');
  await expect(real.execs.start('a')).rejects.toThrow('read only');
  await expect(real.transport.open({ method: 'POST', path: '/build' })).rejects.toThrow('read only');
  await simulated.configs.create(config);
  expect(await real.configs.list()).toEqual([]);
  access.readOnly = false;
  await real.configs.create(config);
  expect(await real.configs.list()).toHaveLength(1);
  await session.close();
});
