import packet from 'dns-packet';
import { joinBytes } from '../../../formats/octets';
import { nameBytes } from './name';
import { typeNumber } from './types';

/** A record's numeric type and wire-format data, with its compressible names kept apart. */
export interface RecordData {
  readonly type: number;
  /** The bytes of the record's data that come before `name`. */
  readonly head: Uint8Array;
  /** A trailing name that may be compressed. It is stored uncompressed. */
  readonly name: Uint8Array | undefined;
  /** The domain names at the start of `head`. Docker 28 and later compress them in replies, and 20.10 doesn't. */
  readonly leading?: readonly Uint8Array[];
}

const none = new Uint8Array();

/** Encodes a record's data from its presentation format. Throws RangeError if the data doesn't fit the type. */
export function recordData(type: string, data: string): RecordData {
  const number = typeNumber(type);
  if (number === undefined) throw new RangeError(`${type} is not a record type`);
  const parts = data.trim().split(/\s+/);
  switch (type) {
    case 'NS':
    case 'CNAME':
    case 'PTR':
    case 'DNAME':
      return { type: number, head: none, name: nameBytes(singleName(parts, type)) };
    case 'MX': {
      if (parts.length !== 2) throw new RangeError(`MX ${data}: give a preference and a name`);
      return { type: number, head: shorts(parts.slice(0, 1)), name: nameBytes(parts[1]!) };
    }
    case 'SRV': {
      if (parts.length !== 4) throw new RangeError(`SRV ${data}: give priority, weight, port and target`);
      const target = nameBytes(parts[3]!);
      return { type: number, head: joinBytes([shorts(parts.slice(0, 3)), target]), name: undefined };
    }
    case 'SOA': {
      if (parts.length !== 7) throw new RangeError(`SOA ${data}: give two names and five numbers`);
      const names = parts.slice(0, 2).map(nameBytes);
      return {
        type: number,
        head: joinBytes([...names, ...parts.slice(2).map(long)]),
        name: undefined,
        leading: names,
      };
    }
    case 'A':
    case 'AAAA':
    case 'TXT':
    case 'CAA':
      return { type: number, head: packed(type, data, parts), name: undefined };
    default:
      return { type: number, head: unknown(type, parts), name: undefined };
  }
}

function packed(type: 'A' | 'AAAA' | 'TXT' | 'CAA', data: string, parts: readonly string[]): Uint8Array {
  try {
    switch (type) {
      case 'A':
        if (!/^\d{1,3}(\.\d{1,3}){3}$/.test(data) || data.split('.').some((part) => Number(part) > 255))
          throw new Error('not an address');
        return body({ type, data });
      case 'AAAA':
        if (!data.includes(':')) throw new Error('not an address');
        return body({ type, data });
      case 'TXT':
        return body({ type, data: strings(data) });
      case 'CAA': {
        const [flags = '', tag = '', ...value] = parts;
        if (!/^\d{1,3}$/.test(flags) || tag === '') throw new Error('give flags, a tag and a value');
        // dns-packet's types list only a few CAA tags, but it encodes any tag.
        const known = tag as 'issue';
        return body({ type, data: { flags: Number(flags), tag: known, value: strings(value.join(' ')).join('') } });
      }
    }
  } catch (error) {
    throw new RangeError(`${type} ${data}: ${(error as Error).message}`);
  }
}

/** Encodes a record's data with dns-packet, and strips the header, the one-octet root name and the ten fixed octets. */
function body(record: DistributiveOmit<packet.Answer, 'name'>): Uint8Array {
  const message = packet.encode({ type: 'response', answers: [{ name: '.', ...record } as packet.Answer] });
  return Uint8Array.from(message.subarray(23));
}

type DistributiveOmit<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never;

/** Splits record text into strings of at most 255 octets: `"a b" c` is two strings. */
function strings(data: string): string[] {
  const found = data.match(/"(?:[^"\\]|\\.)*"|\S+/g) ?? [''];
  return found.map((text) => {
    const plain = text.startsWith('"') ? text.slice(1, -1).replace(/\\(.)/g, '$1') : text;
    if (new TextEncoder().encode(plain).length > 255) throw new Error('a string is longer than 255 octets');
    return plain;
  });
}

/** Parses the generic format for unknown record types, such as `\# 4 0a000001` (RFC 3597). */
function unknown(type: string, [mark, size, ...digits]: readonly string[]): Uint8Array {
  const hex = digits.join('');
  if (mark !== '\\#' || !/^([0-9a-f]{2})*$/i.test(hex) || Number(size) !== hex.length / 2) {
    throw new RangeError(`${type}: give its data as \\# SIZE HEX`);
  }
  return Uint8Array.from(hex.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
}

function singleName(parts: readonly string[], type: string): string {
  if (parts.length !== 1 || parts[0] === '') throw new RangeError(`${type} ${parts.join(' ')}: give one name`);
  return parts[0]!;
}

function shorts(texts: readonly string[]): Uint8Array {
  return joinBytes(texts.map((text) => Uint8Array.of(parseInteger(text, 0xffff) >> 8, Number(text) & 0xff)));
}

function long(text: string): Uint8Array {
  const value = parseInteger(text, 0xffff_ffff);
  return Uint8Array.of(value >>> 24, (value >>> 16) & 0xff, (value >>> 8) & 0xff, value & 0xff);
}

function parseInteger(text: string, most: number): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value > most) throw new RangeError(`${text} is not a number from 0 to ${most}`);
  return value;
}
