import { afterEach, expect, it, vi } from 'vitest';
import { openSimulation } from '../../test/testing/simulation';
import { nodeTimers } from '../simulation/engine/listeners/host-timers';
import { runLabCommand } from './lab';

afterEach(() => vi.restoreAllMocks());

it('DISC-79: lab injects network faults and explains them, even after the swarm is saved and reopened', async () => {
  const options = { host: nodeTimers, config: { nodes: 2 }, paused: true };
  const first = await openSimulation(options);
  let client = first.client;
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const lab = async (line: string, isTerminal = false) => {
    write.mockClear();
    await runLabCommand(client, line.split(' '), isTerminal);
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
  expect(await lab('dns client web')).toMatch(/^\{"hop":/);
  expect((await lab('dns client web', true)).replace(/10\.0\.1\.\d+/g, 'IP').split('\n')).toEqual([
    'web resolves to IP, the virtual IP of web, which forwards to 1 task.',
    '  IP  virtual IP of web on net',
    '    IP  web.1 on swarm-2',
    '',
  ]);
  expect(await lab('dns client tasks.web', true)).not.toContain('virtual');
  expect(await lab('dns client wbe a', true)).toBe(
    'wbe doesn’t resolve from client.1 (NXDOMAIN).\n\nCause: Did you mean web?\n',
  );
  expect(await lab('trace client web')).toMatch(/Result: status 200\n$/);
  expect(await lab('trace client tcp://web:80 900')).toMatch(
    /was reset\n\nCause: .*900 s.*\nFix: Connect to tasks.web/,
  );
  for (const line of ['block n2 4789', 'mtu n2 1300', 'offload n2', 'stale web n1', 'clock step 30000'])
    await lab(line);

  const second = await openSimulation({ ...options, journal: await client.lab.state() });
  client = second.client;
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
