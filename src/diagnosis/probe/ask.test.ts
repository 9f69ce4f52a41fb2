import { describe, expect, it } from 'vitest';
import { EngineClient } from '../../client/engine-client';
import type { NodeEngines } from '../../client/engines/node-engines';
import { ReadOnlyTransport } from '../../client/read-only-transport';
import type { TransportRequest } from '../../client/transport';
import { routeOf } from '../../client/transport';
import { say } from '../../formats/message';
import { intercepted, testSwarm } from '../testing/swarm';
import { lookUpInTasks } from './ask';
import { dnsToolsFor } from './dns-tools';
import { readKernelTable } from './listeners';
import { whileTimePasses } from './temporary';

const unreachable: NodeEngines = { engineOf: async () => ({ reason: say('no context') }) };

async function askFrom(Image: string, Command?: string[]) {
  const swarm = await testSwarm();
  await swarm.network('front', '10.9.0.0/24');
  await swarm.create('web', { network: 'front', replicas: 2, on: 'swarm-1' });
  await swarm.pass(5);
  await swarm.create('client', { network: 'front', on: 'swarm-2', container: { Image, Command } });
  await swarm.pass(60);

  const sent: TransportRequest[] = [];
  const reached = swarm.reachNodes((_, engine) => intercepted(engine, (request) => sent.push(request)));
  const [task] = await swarm.client.tasks.list({ service: ['client'] });
  const pause = (milliseconds: number) => swarm.pass(milliseconds / 1_000);
  const ask = async (name: string, type?: string, engines = reached) =>
    (
      await whileTimePasses(lookUpInTasks(swarm.client, engines, [{ task: task!.ID, name, type }], { pause }), {
        pause,
      })
    )[0];
  return { swarm, sent, ask };
}

const sleep = ['sleep', 'infinity'];
const webTasks = expect.toSatisfy((answers: string[]) => answers.toSorted().join() === '10.9.0.3,10.9.0.4');

describe('a real lookup', () => {
  it.each([
    ['nicolaka/netshoot', sleep, 'dig', 'NXDOMAIN', false],
    ['alpine', sleep, 'nslookup', 'NXDOMAIN', false],
    ['debian', sleep, 'getent', 'unresolved', false],
    ['traefik/whoami', undefined, 'nslookup', 'NXDOMAIN', true],
  ])('runs in %s with the best tool', async (image, command, tool, rcode, isBeside) => {
    const { swarm, sent, ask } = await askFrom(image, command);

    const named = expect.stringMatching(`^${tool} `);
    expect(await ask('tasks.web')).toMatchObject({ rcode: 'NOERROR', answers: webTasks, command: named });
    expect(sent.map(routeOf).includes('POST /containers/create')).toBe(isBeside);
    expect(await ask('wbe')).toMatchObject({ rcode, answers: [], hasNoPeers: false });
    expect(await ask('3.0.9.10.in-addr.arpa', 'PTR')).toMatchObject({
      answers: [expect.stringMatching(/^web\..*\.front\.$/)],
    });
    expect(await swarm.clientOf('swarm-2').containers.list({ all: true })).toHaveLength(1);
  });

  it('uses a temporary service on a node that can’t be reached, and removes it', async () => {
    const { swarm, sent, ask } = await askFrom('alpine', sleep);

    expect(await ask('tasks.web', 'A', unreachable)).toEqual({
      rcode: 'NOERROR',
      answers: webTasks,
      text: expect.any(String),
    });
    expect(await ask('wbe', 'A', unreachable)).toMatchObject({ rcode: 'NXDOMAIN', answers: [] });
    expect(await swarm.client.services.list()).toHaveLength(2);
    expect(sent).toEqual([]);
  });

  it('runs nothing for a text that isn’t a name, or on a read-only connection', async () => {
    const { swarm, sent, ask } = await askFrom('alpine', sleep);

    for (const name of ['-x', '@192.0.2.1', '+trace', 'a b', 'a;b', '$(id)', 'a\nb', '{{.Node.ID}}', ''])
      await expect(ask(name)).rejects.toThrow("isn't a valid DNS name");
    await expect(ask('web', 'A -x')).rejects.toThrow("isn't a valid record type");
    expect(sent).toEqual([]);

    const readOnly = swarm.reachNodes((_, { transport }) => new EngineClient(new ReadOnlyTransport(transport)));
    expect(await ask('web', 'A', readOnly)).toMatchObject({ message: expect.stringContaining('only reads') });
    expect(await swarm.client.services.list()).toHaveLength(2);
  });
});

describe('the outputs of tools', () => {
  const read = (tool: string, text: string, status = 0) =>
    dnsToolsFor('web.', 'A')
      .inside.find(({ command }) => command[0] === tool)!
      .read(text, status);

  it.each([
    [
      'drill',
      ';; ->>HEADER<<- opcode: QUERY, rcode: NOERROR, id: 1\n;; ANSWER SECTION:\nweb.\t600\tIN\tA\t10.0.1.2\n\n;; AUTHORITY SECTION:\n.\t9\tIN\tNS\ta.',
      'NOERROR 10.0.1.2',
    ],
    [
      'drill',
      ';; ->>HEADER<<- opcode: QUERY, rcode: SERVFAIL, id: 1\n;; ANSWER SECTION:\n\n;; AUTHORITY SECTION:\n.\t9\tIN\tNS\ta.',
      'SERVFAIL ',
    ],
    ['dig', ';; communications error to 127.0.0.11#53: timed out\n;; no servers could be reached', 'silence '],
    ['dig', 'usage: dig', undefined],
    ['nslookup', "Server:    10.0.1.2\nAddress 1: 10.0.1.2\n\nnslookup: can't resolve '-type=a'", undefined],
    ['getent', 'Unknown database: ahostsv4', undefined],
  ])('%s with %j gives %s', (tool, text, expected) => {
    const answer = read(tool, text);
    expect(answer && `${answer.rcode} ${answer.answers}`).toBe(expected);
  });

  it('finds the listening sockets in the kernel’s tables, without Docker’s resolver', () => {
    const table = `  sl  local_address rem_address   st
   0: 0B00007F:9C41 00000000:0000 0A 0
   1: 0100007F:1F90 00000000:0000 0A 0
   2: 0301000A:0050 0401000A:C001 01 0
   0: ${'0'.repeat(32)}:0BB8 ${'0'.repeat(32)}:0000 0A 0
   1: ${'0'.repeat(24)}01000000:0BB9 ${'0'.repeat(32)}:0000 0A 0
  77: 00000000:1FBD 00000000:0000 07 0`;
    expect(readKernelTable(table)).toEqual([
      { port: 8080, isLoopback: true, isUdp: false },
      { port: 3000, isLoopback: false, isUdp: false },
      { port: 3001, isLoopback: true, isUdp: false },
      { port: 8125, isLoopback: false, isUdp: true },
    ]);
    expect(readKernelTable('cat: /proc/net/tcp: No such file or directory')).toBeUndefined();
  });
});
