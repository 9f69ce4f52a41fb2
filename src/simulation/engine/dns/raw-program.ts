import { bytesToHex } from '@noble/hashes/utils.js';
import type { Process, Program, Wait } from '../../daemon';
import { sleep } from '../../daemon';
import type { Micros } from '../../runtime';
import { Random, second } from '../../runtime';
import type { DnsTransport, WireReply } from './container-wire';
import { ContainerWire } from './container-wire';

/** The time that `dnsraw` waits for each reply. */
const replyTimeout: Micros = 2 * second;
/** The resolver's TCP timeouts for the first message and for each later one, as recorded from a real engine. */
const firstWait: Micros = 2 * second;
const idleWait: Micros = 8 * second;

/**
 * `dnsraw [-t] HEX...` shows how a container's resolver handles malformed messages. It sends each message unchanged to
 * 127.0.0.11, by UDP or over one TCP connection, and prints each reply as a line of hex digits. It prints `timeout`
 * after two seconds, and `closed` once the connection has ended.
 */
export const dnsraw: Program = function* (process) {
  const tcp = process.argv[1] === '-t';
  const messages = process.argv.slice(tcp ? 2 : 1).map(octetsOf);
  const embedded = process.sandbox?.resolvConf().includes('nameserver 127.0.0.11') ?? false;
  if (!embedded && tcp) {
    process.stdout('refused\n');
    return 1;
  }
  const ask = embedded ? resolverOf(process) : () => ({ message: undefined, took: 0 });
  if (tcp) yield* overTcp(process, messages, ask);
  else yield* overUdp(process, messages, ask);
  return 0;
};

type Ask = (message: Uint8Array, transport: DnsTransport) => WireReply;

/** Returns a function that queries the container's resolver at the current time. */
function resolverOf(process: Process): Ask {
  const wire = new ContainerWire({
    catchUp: () => true,
    now: () => process.sim.now,
    changed: () => true,
    sandbox: () => process.sandbox,
    network: undefined,
    random: new Random(process.sim.now % 2 ** 31),
    allocate: (size) => new Uint8Array(size),
  });
  return (message, transport) => wire.answer(message, transport);
}

function* overUdp(process: Process, messages: readonly Uint8Array[], ask: Ask): Generator<Wait, void, void> {
  for (const octets of messages) {
    const { message, took } = ask(octets, 'udp');
    const answered = message !== undefined && took < replyTimeout;
    const wait = answered ? took : replyTimeout;
    if (wait > 0) yield sleep(process.sim, wait);
    process.stdout(answered ? `${bytesToHex(message)}\n` : 'timeout\n');
  }
}

/**
 * Sends chunks of bytes to the resolver as one TCP stream. Each DNS message is prefixed by its length, and a chunk may
 * hold part of a message or several.
 */
function* overTcp(process: Process, pieces: readonly Uint8Array[], ask: Ask): Generator<Wait, void, void> {
  const { sim } = process;
  let sent: number[] = [];
  let closesAt = sim.now + firstWait;
  /** The pending replies, in the order of the queries. */
  let coming: { readonly at: Micros; readonly hex: string }[] = [];
  for (const piece of pieces) {
    if (sim.now < closesAt) sent.push(...piece);
    for (let end = endOf(sent); end !== undefined; end = endOf(sent)) {
      const { message, took } = ask(Uint8Array.from(sent.slice(2, end)), 'tcp');
      sent = sent.slice(end);
      const at = Math.max(sim.now, coming.at(-1)?.at ?? 0) + took;
      closesAt = at + idleWait;
      if (message) coming.push({ at, hex: message.length.toString(16).padStart(4, '0') + bytesToHex(message) });
    }
    const until = Math.min(coming[0]?.at ?? Number.POSITIVE_INFINITY, closesAt, sim.now + replyTimeout);
    if (until > sim.now) yield sleep(sim, until - sim.now);
    const there = coming.filter(({ at }) => at <= sim.now);
    coming = coming.slice(there.length);
    if (there.length > 0) process.stdout(`${there.map(({ hex }) => hex).join('')}\n`);
    else process.stdout(sim.now >= closesAt ? 'closed\n' : 'timeout\n');
  }
}

/** Returns the end offset of a stream's first message, or undefined while that message is incomplete. */
function endOf(sent: readonly number[]): number | undefined {
  const end = 2 + (sent[0] ?? 0) * 256 + (sent[1] ?? 0);
  return sent.length >= 2 && sent.length >= end ? end : undefined;
}

function octetsOf(text: string): Uint8Array {
  return Uint8Array.from(text.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16) || 0);
}
