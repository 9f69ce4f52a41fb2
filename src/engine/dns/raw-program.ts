import { bytesToHex } from '@noble/hashes/utils.js';
import type { Process, Program, Wait } from '../../daemon';
import { sleep } from '../../daemon';
import type { Micros } from '../../sim';
import { Random, second } from '../../sim';
import type { DnsTransport, WireReply } from './container-wire';
import { ContainerWire } from './container-wire';

/** How long the program waits for each reply. */
const patience: Micros = 2 * second;
/** How long the resolver waits for the first message of a connection, and for each one after it: as recorded. */
const firstWait: Micros = 2 * second;
const idleWait: Micros = 8 * second;

/**
 * `dnsraw [-t] HEX...`, for those who bring that small tool into a container to see how its resolver takes malformed
 * messages: sends each as it is to 127.0.0.11, by UDP or over one TCP connection, and prints the replies as hexadecimal
 * digits, a line each; `timeout` after two seconds, `closed` when there is no connection any more.
 */
export const dnsraw: Program = function* (process) {
  const tcp = process.argv[1] === '-t';
  const messages = process.argv.slice(tcp ? 2 : 1).map(octetsOf);
  const embedded = process.sandbox?.resolvConf().includes('nameserver 127.0.0.11') ?? false;
  if (!embedded && tcp) {
    process.stdout('refused\n');
    return 1;
  }
  const ask = embedded ? askerOf(process) : () => ({ message: undefined, took: 0 });
  if (tcp) yield* overTcp(process, messages, ask);
  else yield* overUdp(process, messages, ask);
  return 0;
};

type Ask = (message: Uint8Array, transport: DnsTransport) => WireReply;

/** The resolver of the container, at this moment. */
function askerOf(process: Process): Ask {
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
    const answered = message !== undefined && took < patience;
    const wait = answered ? took : patience;
    if (wait > 0) yield sleep(process.sim, wait);
    process.stdout(answered ? `${bytesToHex(message)}\n` : 'timeout\n');
  }
}

/** Octets are a stream here: messages have their length before them, and may come in pieces or together. */
function* overTcp(process: Process, pieces: readonly Uint8Array[], ask: Ask): Generator<Wait, void, void> {
  const { sim } = process;
  let sent: number[] = [];
  let closesAt = sim.now + firstWait;
  /** Replies on their way, in the order of the questions. */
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
    const until = Math.min(coming[0]?.at ?? Number.POSITIVE_INFINITY, closesAt, sim.now + patience);
    if (until > sim.now) yield sleep(sim, until - sim.now);
    const there = coming.filter(({ at }) => at <= sim.now);
    coming = coming.slice(there.length);
    if (there.length > 0) process.stdout(`${there.map(({ hex }) => hex).join('')}\n`);
    else process.stdout(sim.now >= closesAt ? 'closed\n' : 'timeout\n');
  }
}

/** Where the first message of a stream ends; undefined while some of it is missing. */
function endOf(sent: readonly number[]): number | undefined {
  const end = 2 + (sent[0] ?? 0) * 256 + (sent[1] ?? 0);
  return sent.length >= 2 && sent.length >= end ? end : undefined;
}

function octetsOf(text: string): Uint8Array {
  return Uint8Array.from(text.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16) || 0);
}
