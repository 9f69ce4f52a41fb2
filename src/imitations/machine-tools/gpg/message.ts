// OpenPGP messages encrypted with a passphrase, as GnuPG 2.2 writes them (RFC 4880).
import { cfb } from '@noble/ciphers/aes.js';
import { equalBytes } from '@noble/ciphers/utils.js';
import { sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { concatBytes, randomBytes } from '@noble/hashes/utils.js';
import { inflateSync, unzlibSync } from 'fflate';
import type { Wait } from '../../../simulation/unix';
import type { Run } from '../../../simulation/unix/run-command';

const tags = { key: 3, compressed: 8, literal: 11, encrypted: 18 };
/** Each cipher's name and key size in bytes, by OpenPGP algorithm ID. */
export const ciphers = new Map([
  [7, ['AES', 16] as const],
  [8, ['AES192', 24] as const],
  [9, ['AES256', 32] as const],
]);
const hashes = new Map<number, typeof sha1 | typeof sha256 | typeof sha512>([
  [2, sha1],
  [8, sha256],
  [10, sha512],
]);
const block = 16;
/** The header of the checksum packet at the end of the encrypted data. */
const checkHead = Uint8Array.of(0xd3, 20);
/** The number of bytes to hash before yielding to other work. */
const slice = 1 << 18;

export const noData = 'no valid OpenPGP data found.';

/** Decodes an S2K count: the number of bytes to hash when deriving a key. */
export const decodeS2kCount = (code: number): number => (16 + (code & 15)) << ((code >> 4) + 6);

/** Derives the key from a passphrase. `head` is the packet with the cipher, hash, salt and count. */
function* keyOf(head: Uint8Array, passphrase: Uint8Array, rest: () => Wait): Run<Uint8Array> {
  const [version, cipher, kind, hashNumber] = head;
  const [hash, size] = [hashes.get(hashNumber!), ciphers.get(cipher!)?.[1]];
  if (version !== 4 || kind !== 3 || head.length !== 13 || !hash || !size)
    throw new Error("this kind of encryption isn't simulated: AES with a passphrase alone is");
  const seed = concatBytes(head.subarray(4, 12), passphrase);
  const many = new Uint8Array(seed.length * Math.ceil(slice / seed.length)).map((_, at) => seed[at % seed.length]!);
  let key = new Uint8Array();
  for (let round = 0; key.length < size; round++) {
    const sum = hash.create().update(new Uint8Array(round));
    for (let left = Math.max(decodeS2kCount(head[12]!), seed.length); left > 0; left -= many.length) {
      sum.update(many.subarray(0, left));
      yield rest();
    }
    key = concatBytes(key, sum.digest());
  }
  return key.subarray(0, size);
}

const fourBytes = (value: number): number[] => [24, 16, 8, 0].map((shift) => (value >>> shift) & 255);

const packet = (tag: number, ...parts: Uint8Array[]): Uint8Array => {
  const body = concatBytes(...parts);
  return concatBytes(Uint8Array.of(0xc0 | tag, 255, ...fourBytes(body.length)), body);
};

/** Splits bytes into OpenPGP packet bodies, keyed by tag. Throws for invalid data. */
function packetsIn(bytes: Uint8Array): ReadonlyMap<number, Uint8Array> {
  const found = new Map<number, Uint8Array>();
  let at = 0;
  const take = (count: number): Uint8Array => {
    if (at + count > bytes.length) throw new Error(noData);
    at += count;
    return bytes.subarray(at - count, at);
  };
  const number = (count: number): number => take(count).reduce((sum, byte) => sum * 256 + byte, 0);
  while (at < bytes.length) {
    const head = number(1);
    if (head < 0x80) throw new Error(noData);
    if (head < 0xc0) {
      found.set((head >> 2) & 15, take((head & 3) === 3 ? bytes.length - at : number(1 << (head & 3))));
      continue;
    }
    const parts: Uint8Array[] = [];
    let first = number(1);
    for (; first >= 224 && first < 255; first = number(1)) parts.push(take(2 ** (first & 31)));
    parts.push(take(first < 192 ? first : first < 224 ? (first - 192) * 256 + number(1) + 192 : number(4)));
    found.set(head & 63, concatBytes(...parts));
  }
  return found;
}

/** Encrypts content with a passphrase. `count` is the encoded S2K count; `rest` yields to other work. */
export function* encryptWithPassphrase(
  content: Uint8Array,
  passphrase: Uint8Array,
  { cipher, count }: { readonly cipher: number; readonly count: number },
  rest: () => Wait,
): Run<Uint8Array> {
  const head = Uint8Array.of(4, cipher, 3, 8, ...randomBytes(8), count);
  const start = randomBytes(block);
  // A literal packet of binary data, with no file name or time.
  const literal = packet(tags.literal, Uint8Array.of(0x62, 0, 0, 0, 0, 0), content);
  const plain = concatBytes(start, start.subarray(-2), literal, checkHead);
  const key = yield* keyOf(head, passphrase, rest);
  const hidden = cfb(key, new Uint8Array(block)).encrypt(concatBytes(plain, sha1(plain)));
  return concatBytes(Uint8Array.of(0x8c, head.length), head, packet(tags.encrypted, Uint8Array.of(1), hidden));
}

/** Returns a message's cipher name and a function that decrypts the message. Errors are thrown with GnuPG's wording. */
export function readEncryptedMessage(message: Uint8Array) {
  const packets = packetsIn(message);
  const [head, body] = [packets.get(tags.key), packets.get(tags.encrypted)];
  if (packets.size === 0) throw new Error(noData);
  if (!head || body?.[0] !== 1) throw new Error("this kind of message isn't simulated: AES with a passphrase is");
  function* open(passphrase: Uint8Array, rest: () => Wait): Run<Uint8Array> {
    const plain = cfb(yield* keyOf(head!, passphrase, rest), new Uint8Array(block)).decrypt(body!.subarray(1));
    if (!equalBytes(plain.subarray(block - 2, block), plain.subarray(block, block + 2)))
      throw new Error('decryption failed: Bad session key');
    if (!equalBytes(sha1(plain.subarray(0, -20)), plain.subarray(-20)))
      throw new Error('WARNING: encrypted message has been manipulated!');
    const inner = packetsIn(plain.subarray(block + 2, -22));
    const packed = inner.get(tags.compressed);
    const unpack = packed && [(bytes: Uint8Array) => bytes, inflateSync, unzlibSync][packed[0]!];
    const literal = (unpack ? packetsIn(unpack(packed.subarray(1))) : inner).get(tags.literal);
    if (!literal) throw new Error("this compression isn't simulated: ZIP and ZLIB are");
    return literal.subarray(6 + literal[1]!);
  }
  return { cipher: ciphers.get(head[1]!)?.[0], open };
}
