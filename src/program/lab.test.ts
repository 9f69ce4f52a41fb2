import { afterEach, expect, it, vi } from 'vitest';
import { EngineClient } from '../client/engine-client';
import { openSimulation } from '../client/simulation';
import { nodeTimers } from '../simulation/engine/listeners/host-timers';
import { runLabCommand } from './lab';

afterEach(() => vi.restoreAllMocks());

it('DISC-79: lab injects network faults and explains them, even after the swarm is saved and reopened', async () => {
  const options = { host: nodeTimers, config: { nodes: 2 }, paused: true };
  const first = await openSimulation(options);
  let client = new EngineClient(first.transportFor('swarm-1'));
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const lab = async (line: string) => {
    write.mockClear();
    await runLabCommand(client.lab, line.split(' '));
    return write.mock.calls.join('');
  };
  await client.networks.create({ Name: 'net', Driver: 'overlay' });
  for (const [at, Name] of ['client', 'web'].entries()) {
    const Placement = { Constraints: [`node.hostname==swarm-${at + 1}`] };
    await client.services.create({
      Name,
      TaskTemplate: { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target: 'net' }], Placement },
    });
  }
  await lab('clock step 30000');
  expect(await lab('trace client web')).toMatch(/Result: status 200\n$/);
  expect(await lab('trace client tcp://web:80 900')).toMatch(
    /was reset\n\nCause: .*900 s.*\nFix: Connect to tasks.web/,
  );
  for (const line of ['block n2 4789', 'mtu n2 1300', 'offload n2', 'stale web n1', 'clock step 30000'])
    await lab(line);

  const second = await openSimulation({ ...options, journal: await client.lab.state() });
  client = new EngineClient(second.transportFor('swarm-1'));
  expect((await lab('dns client tasks.web')).match(/^Fix: .*/gm)).toEqual(
    ['4789/udp', 'ethtool', 'mtu=1300', 'restart the engine of swarm-1'].map((word) => expect.stringContaining(word)),
  );
  expect((await lab('dns web tasks.web')).match(/ 600 A /g)).toHaveLength(1);
  const keysOn = (node: string) =>
    second.cluster.fabric
      .networkdb(node)
      .map(({ key, owner }) => `${key} ${owner}`)
      .sort();
  expect(keysOn('swarm-1')).toEqual(keysOn('swarm-2'));
  await lab('heal');
  expect(await lab('dns client tasks.web')).toMatch(/NOERROR\n.*\n$/);
  await expect(lab('block n2 80')).rejects.toThrow('4789, 7946');
  await expect(lab('trace client tcp://web')).rejects.toThrow('give the port');
  await Promise.all([first.close(), second.close()]);
});
