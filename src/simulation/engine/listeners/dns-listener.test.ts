import dgram from 'node:dgram';
import { afterEach, describe, expect, it } from 'vitest';
import type { QueryQueue } from '../dns/query-queue';
import type { DnsListener } from '../dns/resolvers';
import { listenDns } from './dns-listener';
import { loopbacks } from './testing/loopbacks';
import { socketCalls } from './udp/socket-calls';

let listener: DnsListener | undefined;
afterEach(() => listener?.close());

/** Echoes a message's first byte: at once, or after a delay if the byte is 9, or never if it is 0. */
const questions = {
  quick: (message: Uint8Array) => (message[0]! % 9 === 0 ? undefined : Uint8Array.of(message[0]!)),
  ask: (message: Uint8Array, _: string, reply: (message: Uint8Array | undefined) => void) => {
    const first = message[0]!;
    setTimeout(() => reply(first === 0 ? undefined : Uint8Array.of(first, first)), 5);
  },
} as unknown as QueryQueue;

describe.each([
  ['read in batches', socketCalls()],
  ['read one at a time', undefined],
])('DNS queries by UDP, %s', (_, calls) => {
  it.each(loopbacks)('the DNS listener on %s sends both immediate and delayed replies', async (host) => {
    listener = await listenDns(questions, { host, port: 0 }, calls);
    const port = Number(listener.address.slice(listener.address.lastIndexOf(':') + 1));
    const client = dgram.createSocket(host === '::1' ? 'udp6' : 'udp4');
    const got: string[] = [];
    client.on('message', (message) => got.push(message.toString('hex')));
    for (const first of [1, 9, 0, 2, 9, 3]) client.send(Uint8Array.of(first, 7, 7), port, host);
    await expect.poll(() => [...got].sort()).toEqual(['01', '02', '03', '0909', '0909']);
    client.close();
  });

  it("the DNS listener fails with Node's EADDRINUSE if its port is taken", async () => {
    listener = await listenDns(questions, { host: '127.0.0.1', port: 0 }, calls);
    const port = Number(listener.address.split(':')[1]);
    await expect(listenDns(questions, { host: '127.0.0.1', port }, calls)).rejects.toThrow('EADDRINUSE');
  });
});
