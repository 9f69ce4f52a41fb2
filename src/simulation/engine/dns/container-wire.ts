import type { DnsRecord } from '../../../api';
import type { Sandbox } from '../../network/libnetwork';
import type { Micros, Random } from '../../runtime';
import { nameText } from './name';
import type { Question } from './read-message';
import { headerSize, readMessage, uint16 } from './read-message';
import { recordData } from './record-data';
import { typeName } from './types';
import type { Flags } from './write-message';
import { dnsErrorReply, emptyReply, forwardedReply, replyFlags } from './write-message';

export type DnsTransport = 'udp' | 'tcp';

/** The environment in which one container's DNS resolver answers queries. */
export interface WireContext {
  /** Advances the clock to the present. Returns false if other work must run before a DNS query can be answered. */
  catchUp(): boolean;
  now(): Micros;
  /**
   * Returns true if a DNS answer may have changed since the last call, because an event ran, a request arrived or the
   * cluster was replaced.
   */
  changed(): boolean;
  /** Returns the container's sandbox, or undefined while the container isn't running. */
  sandbox(): Sandbox | undefined;
  /** The container's network to which lookups are restricted, or undefined for all its networks. */
  readonly network: string | undefined;
  /** The random stream that shuffles DNS answers. The simulation itself never draws from it. */
  readonly random: Random;
  /** Allocates memory for a reply. The memory need not be zeroed. */
  readonly allocate: (size: number) => Uint8Array;
}

/** A DNS reply with its delay. */
export interface WireReply {
  /** The reply's bytes, or undefined if the resolver stays silent. */
  readonly message: Uint8Array | undefined;
  /** The virtual time until the reply arrives. */
  readonly took: Micros;
}

/** A cached local answer, shared by all queries with the same question. */
interface CachedAnswer {
  /** The question section in lower case. */
  readonly key: Uint8Array;
  readonly name: string;
  readonly type: number;
  /** The data of all records, concatenated, `size` octets each. It is shuffled in place. */
  data: Uint8Array;
  size: number;
  count: number;
  /** The cache generation in which the answer was looked up. An answer of an older generation must be refreshed. */
  generation: number;
}

/** The maximum number of cached answers. A full cache is cleared. */
const maxCachedAnswers = 4_096;
const smallestUdp = 512;
const largestTcp = 65_535;
/** The EDNS payload size that the upstream DNS server advertised in the recordings. */
const upstreamUdpSize = 8_192;
/** The number of bytes in a record's type, class, TTL and length fields. */
const fixedSize = 10;
const silence: WireReply = { message: undefined, took: 0 };

/** Maps each octet of a name to lower case. */
const folded = Uint8Array.from({ length: 256 }, (_, octet) => (octet >= 0x41 && octet <= 0x5a ? octet + 0x20 : octet));

/**
 * One container's embedded resolver in DNS wire format. Local answers are cached until something happens that could
 * change them, and addresses are shuffled for every answer (DISC-12). Queries don't change the simulation.
 */
export class ContainerWire {
  readonly #context: WireContext;
  readonly #cache = new Map<number, CachedAnswer>();
  #generation = 0;
  #steadyUntil: Micros = Number.NEGATIVE_INFINITY;
  #sandbox: Sandbox | undefined;

  constructor(surroundings: WireContext) {
    this.#context = surroundings;
  }

  /**
   * The fast path: answers a plain UDP query from the cache. Returns undefined if the message, valid or not, needs
   * `answer`.
   */
  quick(message: Uint8Array): Uint8Array | undefined {
    const { length } = message;
    // The fast path takes only the usual case: one question, the standard opcode, and no record except OPT.
    if (length < 17 || (message[2]! & 0xf8) !== 0 || message[4] !== 0 || message[5] !== 1) return undefined;
    if ((message[6]! | message[7]! | message[8]! | message[9]! | message[10]!) !== 0) return undefined;
    let hash = 0x811c9dc5;
    let at = headerSize;
    for (;;) {
      const size = message[at++]!;
      hash = Math.imul(hash ^ size, 0x01000193);
      if (size === 0) break;
      const stop = at + size;
      if (size > 63 || stop + 4 >= length) return undefined;
      for (; at < stop; at++) hash = Math.imul(hash ^ folded[message[at]!]!, 0x01000193);
    }
    const end = at + 4;
    if (end > length) return undefined;
    for (; at < end; at++) hash = Math.imul(hash ^ message[at]!, 0x01000193);
    let limit = smallestUdp;
    if (message[11] !== 0) {
      const isOpt = message[11] === 1 && length >= end + 11 && message[end] === 0 && uint16(message, end + 1) === 41;
      if (!isOpt || uint16(message, end + 9) !== 0) return undefined;
      limit = Math.max(limit, uint16(message, end + 3));
    }
    const prepared = this.#cache.get(hash);
    if (!prepared || !matchesKey(prepared.key, message, end)) return undefined;
    if (!this.#context.catchUp() || !this.#isPresent()) return undefined;
    if (prepared.generation !== this.#generation && !this.#refresh(prepared)) return undefined;
    // The flags RD and CD are copied from the query, and RA is set.
    return this.#write(message, end, prepared, limit, 0x80 | (message[2]! & 0x01), 0x80 | (message[3]! & 0x10), 0x02);
  }

  /** Returns the reply to any message. Call `catchUp` first, so that the clock is current. */
  answer(message: Uint8Array, transport: DnsTransport): WireReply {
    const read = readMessage(message);
    if (read.kind === 'ignore') return silence;
    if (read.kind === 'refuse') return { message: dnsErrorReply(message, read.rcode, read.question), took: 0 };
    const { question, edns } = read;
    const limit = transport === 'tcp' ? largestTcp : Math.max(smallestUdp, edns?.size ?? 0);
    // The container isn't running. On a real engine the port would be closed.
    if (!this.#isPresent()) {
      return { message: emptyReply(message, question, 'REFUSED', replyFlags(message, false)), took: 0 };
    }
    const name = nameText(question.name);
    const type = typeName(question.type);
    const found = this.#sandbox!.lookup(name, type, {
      transport,
      edns: edns !== undefined,
      ...(this.#context.network !== undefined && { network: this.#context.network }),
    });
    const { took, rcode } = found;
    if (rcode === 'silence') return { message: undefined, took };
    if (found.forwarded) {
      const flags: Flags = { ...upstreamFlags(message), aa: found.authoritative ?? false };
      const udpSize = edns && upstreamUdpSize;
      const { answers, authority } = found;
      const { compresses } = this.#sandbox!;
      const reply = forwardedReply(message, question, { rcode, answers, authority, flags, udpSize, limit, compresses });
      return { message: reply, took };
    }
    if (rcode !== 'NOERROR') return { message: emptyReply(message, question, rcode, replyFlags(message, false)), took };
    const prepared = this.#cacheAnswer(question, name, found.answers);
    const flags = replyFlags(message, true);
    const third = 0x80 | (flags.opcode << 3) | (flags.rd ? 0x01 : 0);
    const plain = withPlainQuestion(message, question);
    const truncated = transport === 'tcp' && !this.#sandbox!.compresses ? 0 : 0x02;
    return {
      message: this.#write(plain, plain.length, prepared, limit, third, 0x80 | (flags.cd ? 0x10 : 0), truncated),
      took,
    };
  }

  /**
   * Looks up the sandbox again and invalidates the cache if anything changed. Returns false while the container isn't
   * running.
   */
  #isPresent(): boolean {
    const { now, changed, sandbox } = this.#context;
    if (changed() || now() >= this.#steadyUntil) {
      this.#generation++;
      this.#sandbox = sandbox();
      this.#steadyUntil = this.#sandbox?.steadyUntil() ?? Number.POSITIVE_INFINITY;
    }
    return this.#sandbox !== undefined;
  }

  /** Repeats the lookup of a cached answer. Returns false if the node no longer answers the name locally. */
  #refresh(prepared: CachedAnswer): boolean {
    const { network } = this.#context;
    const type = typeName(prepared.type);
    const found = this.#sandbox!.lookup(prepared.name, type, network === undefined ? {} : { network });
    if (found.forwarded || found.rcode !== 'NOERROR') return false;
    fill(prepared, found.answers);
    prepared.generation = this.#generation;
    return true;
  }

  #cacheAnswer(question: Question, name: string, answers: readonly DnsRecord[]): CachedAnswer {
    const key = keyOf(question);
    const { type } = question;
    const prepared = { key, name, type, data: key, size: 0, count: 0, generation: this.#generation };
    fill(prepared, answers);
    if (this.#cache.size >= maxCachedAnswers) this.#cache.clear();
    let hash = 0x811c9dc5;
    for (const octet of key) hash = Math.imul(hash ^ octet, 0x01000193);
    this.#cache.set(hash, prepared);
    return prepared;
  }

  /** Writes a reply with the question, which ends at `end` of `message`, and as many whole records as fit (DISC-18). */
  #write(
    message: Uint8Array,
    end: number,
    prepared: CachedAnswer,
    limit: number,
    third: number,
    fourth: number,
    truncated: number,
  ): Uint8Array {
    const { data, size, count } = prepared;
    const nameSize = end - 4 - headerSize;
    // Each record repeats the queried name, or points to it if the records wouldn't fit otherwise (DISC-11, DISC-18).
    const isTight = end + count * (nameSize + fixedSize + size) > limit && this.#sandbox!.compresses && nameSize > 2;
    const ownerSize = isTight ? 2 : nameSize;
    const recordSize = ownerSize + fixedSize + size;
    const room = Math.floor((limit - end) / recordSize);
    const kept = Math.min(count, room);
    if (count > 1) this.#shuffle(data, size, count);
    const out = this.#context.allocate(end + kept * recordSize);
    for (let at = 0; at < end; at++) out[at] = message[at]!;
    out[2] = kept < count ? third | truncated : third;
    out[3] = fourth;
    out[4] = 0;
    out[5] = 1;
    out[6] = kept >> 8;
    out[7] = kept & 0xff;
    out[8] = 0;
    out[9] = 0;
    out[10] = 0;
    out[11] = 0;
    let at = end;
    for (let record = 0, from = 0; record < kept; record++) {
      if (isTight) {
        out[at++] = 0xc0;
        out[at++] = headerSize;
      } else for (let octet = 0; octet < nameSize; octet++) out[at++] = message[headerSize + octet]!;
      out[at] = prepared.type >> 8;
      out[at + 1] = prepared.type & 0xff;
      out[at + 2] = 0;
      out[at + 3] = 1;
      out[at + 4] = 0;
      out[at + 5] = 0;
      out[at + 6] = localTtl >> 8;
      out[at + 7] = localTtl & 0xff;
      out[at + 8] = size >> 8;
      out[at + 9] = size & 0xff;
      at += fixedSize;
      for (const stop = from + size; from < stop; from++) out[at++] = data[from]!;
    }
    return out;
  }

  /** Shuffles the records in place, so that every order is equally likely (DISC-12). */
  #shuffle(data: Uint8Array, size: number, count: number): void {
    for (let index = count - 1; index > 0; index--) {
      const other = this.#context.random.integer(0, index);
      for (let octet = 0; octet < size; octet++) {
        const swapped = data[index * size + octet]!;
        data[index * size + octet] = data[other * size + octet]!;
        data[other * size + octet] = swapped;
      }
    }
  }
}

/** TTL of local answers (DISC-11). */
const localTtl = 600;

/** Stores records in a cached answer. Local records share one type and size: they are addresses, or one PTR record. */
function fill(prepared: CachedAnswer, answers: readonly DnsRecord[]): void {
  const parts = answers.map(({ type, data }) => {
    const { head, name } = recordData(type, data);
    return name ?? head;
  });
  prepared.size = parts[0]?.length ?? 0;
  prepared.count = parts.length;
  prepared.data = new Uint8Array(prepared.size * parts.length);
  for (const [index, part] of parts.entries()) prepared.data.set(part, index * prepared.size);
}

function keyOf(question: Question): Uint8Array {
  const { name, type } = question;
  const key = new Uint8Array(name.length + 4);
  for (let at = 0; at < name.length; at++) key[at] = folded[name[at]!]!;
  key.set([type >> 8, type & 0xff, question.class >> 8, question.class & 0xff], name.length);
  return key;
}

/**
 * Returns true if a message's question section, which ends at `end`, matches a cache key. Case folding can't change
 * label lengths, which are below 'A'.
 */
function matchesKey(key: Uint8Array, message: Uint8Array, end: number): boolean {
  const size = end - headerSize;
  if (key.length !== size) return false;
  const fields = size - 4;
  for (let at = 0; at < fields; at++) if (key[at] !== folded[message[headerSize + at]!]) return false;
  for (let at = fields; at < size; at++) if (key[at] !== message[headerSize + at]) return false;
  return true;
}

/** Returns a message's header followed by its uncompressed question. */
function withPlainQuestion(message: Uint8Array, { name, type, class: klass }: Question): Uint8Array {
  const plain = new Uint8Array(headerSize + name.length + 4);
  plain.set(message.subarray(0, headerSize));
  plain.set(name, headerSize);
  plain.set([type >> 8, type & 0xff, klass >> 8, klass & 0xff], headerSize + name.length);
  return plain;
}

/** Returns the flags of the recorded upstream server, which copies only the opcode and RD from the query. */
function upstreamFlags(message: Uint8Array): Flags {
  return { opcode: (message[2]! >> 3) & 0xf, rd: (message[2]! & 0x01) !== 0, ra: true };
}
