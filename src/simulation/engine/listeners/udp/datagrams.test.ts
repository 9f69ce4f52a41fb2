import dgram from 'node:dgram';
import { afterEach, expect, it } from 'vitest';
import { loopbacks } from '../testing/loopbacks';
import { Datagrams } from './datagrams';
import { socketCalls } from './socket-calls';
import { writeSocketName } from './socket-name';

const calls = socketCalls();
const closers: (() => void)[] = [];

afterEach(() => {
  for (const close of closers.splice(0)) close();
});

/** Opens a socket that only the test reads from, and returns it with its port. */
async function server(host: string) {
  const name = writeSocketName(host, 0);
  const fd = calls!.bind(name)!;
  const socket = dgram.createSocket(host.includes(':') ? 'udp6' : 'udp4');
  await new Promise<void>((done) => socket.bind({ fd }, done));
  closers.push(() => socket.close());
  return { datagrams: new Datagrams(calls!, fd, name.length), port: socket.address().port };
}

async function client(host: string, port: number) {
  const socket = dgram.createSocket(host.includes(':') ? 'udp6' : 'udp4');
  await new Promise<void>((done) => socket.bind(0, host, done));
  closers.push(() => socket.close());
  const got: string[] = [];
  socket.on('message', (message) => got.push(message.toString()));
  const say = (text: string) => new Promise((done) => socket.send(text, port, host, done));
  return { got, say, port: socket.address().port };
}

it('native socket calls are available exactly on Linux with x64 or arm64', () => {
  expect(calls !== undefined).toBe(process.platform === 'linux' && ['x64', 'arm64'].includes(process.arch));
});

it.skipIf(!calls).each(loopbacks)(
  'with many UDP clients at %s, each gets the replies to its own messages (needs koffi on Linux)',
  async (host) => {
    const { datagrams, port } = await server(host);
    const clients = await Promise.all(Array.from({ length: 5 }, () => client(host, port)));
    // Every third message takes the slow path. Replies are both longer and shorter than the messages.
    for (let index = 0; index < 30; index++) {
      for (const [who, { say }] of clients.entries()) await say(`${who}:${'x'.repeat(index)}`);
    }
    const slow: string[] = [];
    const answering = {
      quick: (message: Uint8Array) =>
        message.length % 3 === 0 ? undefined : Buffer.from(`${message[0]! - 48} ${message.length}`),
      slow: (message: Uint8Array, from: number, address: string) =>
        void slow.push(`${address} ${from} ${Buffer.from(message).toString()}`),
    };
    const counts = Array.from({ length: 4 }, () => datagrams.answer(answering));
    expect(counts).toEqual([64, 64, 22, 0]);
    const sizes = Array.from({ length: 30 }, (_, index) => index + 2);
    const quick = sizes.filter((size) => size % 3 !== 0);
    await expect.poll(() => clients.map(({ got }) => got.length)).toEqual(clients.map(() => quick.length));
    for (const [who, { got, port: from }] of clients.entries()) {
      expect(got).toEqual(quick.map((size) => `${who} ${size}`));
      expect(slow.filter((line) => line.startsWith(`${host} ${from} `))).toEqual(
        sizes.filter((size) => size % 3 === 0).map((size) => `${host} ${from} ${who}:${'x'.repeat(size - 2)}`),
      );
    }
  },
);

it.skipIf(!calls)(
  'a UDP reply that cannot be sent is dropped, and later replies are still sent (needs koffi on Linux)',
  async () => {
    const { datagrams, port } = await server('127.0.0.1');
    const { got, say } = await client('127.0.0.1', port);
    for (const text of ['one', 'two', 'three']) await say(text);
    const tooLong = Buffer.alloc(65_530);
    datagrams.answer({
      quick: (message) => (Buffer.from(message).toString() === 'two' ? tooLong : Uint8Array.from(message)),
      slow: () => {},
    });
    await expect.poll(() => got).toEqual(['one', 'three']);
    // After the failed send, the buffer slots must still work for both long and short messages.
    const long = 'y'.repeat(60_000);
    await say(long);
    await say('four');
    datagrams.answer({ quick: (message) => Uint8Array.from(message), slow: () => {} });
    await expect.poll(() => got).toEqual(['one', 'three', long, 'four']);
  },
);
