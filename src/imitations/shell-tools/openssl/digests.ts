import { hmac } from '@noble/hashes/hmac.js';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes, hexToBytes } from '@noble/hashes/utils.js';
import { fromBase64, toBase64 } from '../../../simulation/runtime/base64';
import { formatRandomBytes } from '../../../simulation/unix/programs/openssl';
import { utf8 } from './der';
import { publicKeyIn } from './key-commands';
import { sign, verifies } from './keys';
import { aesCbc, derivePbkdf2, randomBytes } from './passwords';
import type { Command, Work } from './work';
import { digestNames } from './work';

export const hashes = {
  md5: ['MD5', md5],
  sha1: ['SHA1', sha1],
  sha224: ['SHA2-224', sha224],
  sha256: ['SHA2-256', sha256],
  sha384: ['SHA2-384', sha384],
  sha512: ['SHA2-512', sha512],
} as const;

type Name = keyof typeof hashes;

/**
 * Implements `openssl rand`, which Docker's documentation uses to generate secrets: `openssl rand -base64 20 | docker
 * secret create password -`.
 */
export const rand: Command = [
  'base64 hex out= .',
  async (work) => {
    const { options } = work;
    const size = Number(options.operands[0]);
    if (!Number.isInteger(size) || size < 1) throw options.misuse();
    if (size > 65_536) throw new Error("rand: more than 65536 bytes aren't simulated");
    const bytes = randomBytes(size);
    await work.write(
      options.value('out'),
      options.has('base64', 'hex') ? formatRandomBytes(bytes, options.has('hex')) : bytes,
    );
  },
];

/** Implements `openssl dgst`: hashes files, computes an HMAC, signs, or verifies a signature. */
async function digest(work: Work): Promise<void> {
  const { options } = work;
  const name = work.digest ?? 'sha256';
  const [title, hash] = hashes[name];
  const secret = options.value('hmac');
  const key = options.has('sign') ? await work.key(options.value('sign')) : undefined;
  const publicKey = options.has('verify')
    ? await work.load(options.value('verify'), 'public key', publicKeyIn)
    : undefined;
  const output: Uint8Array[] = [];
  for (const file of options.operands.length > 0 ? options.operands : [undefined]) {
    const bytes = await work.find(file);
    if (!bytes) {
      work.say(`${file}: No such file or directory\n`);
      work.status = 1;
    } else if (publicKey) {
      const path = options.value('signature') ?? work.fail('No signature to verify: use the -signature option');
      const isGood = await work.here(verifies(publicKey, name, bytes, await work.bytes(path)));
      output.push(utf8(isGood ? 'Verified OK\n' : 'Verification failure\n'));
      if (!isGood) work.status = 1;
    } else if (key) output.push(await work.here(sign(key, name, bytes)));
    else {
      const sum = secret === undefined ? hash(bytes) : hmac(hash, utf8(secret), bytes);
      const label = `${secret !== undefined && file !== undefined ? `HMAC-${work.digest ? title : 'SHA256'}` : title}(${file ?? 'stdin'})`;
      const line = options.has('r') ? `${bytesToHex(sum)} *${file ?? 'stdin'}\n` : `${label}= ${bytesToHex(sum)}\n`;
      output.push(options.has('binary') ? sum : utf8(line));
    }
  }
  await work.write(options.value('out'), concatBytes(...output));
}

export const dgst: Command = [
  `hmac= sign= verify= signature= passin= out= binary hex r ${digestNames.join(' ')} ...`,
  digest,
];

const mark = new TextEncoder().encode('Salted__');
const isMarked = (bytes: Uint8Array): boolean => mark.every((one, at) => bytes[at] === one);

/** Derives the key and IV from a password as `openssl enc` does: with PBKDF2, or else with a single hash iteration. */
async function keyAndVector(
  work: Work,
  password: string,
  salt: Uint8Array,
): Promise<readonly [Uint8Array, Uint8Array]> {
  const { options } = work;
  let bytes: Uint8Array = new Uint8Array();
  if (options.has('pbkdf2') || options.value('iter') !== undefined)
    bytes = await work.here(
      derivePbkdf2(
        password,
        salt,
        Number(options.value('iter') ?? 10_000),
        48,
        options.value('md')?.replace(/^sha/i, 'SHA-'),
      ),
    );
  else {
    const [, hash] = hashes[(options.value('md') as Name | undefined) ?? 'sha256'] ?? hashes.sha256;
    let last: Uint8Array = new Uint8Array();
    while (bytes.length < 48) {
      last = hash(concatBytes(last, new TextEncoder().encode(password), salt));
      bytes = concatBytes(bytes, last);
    }
  }
  const vector = options.value('iv')?.padEnd(32, '0').slice(0, 32);
  return [bytes.slice(0, 32), vector ? hexToBytes(vector) : bytes.slice(32, 48)];
}

/** Implements `openssl enc` for AES-256-CBC and base64, in both directions. */
async function encode(work: Work): Promise<void> {
  const { options, process } = work;
  const isText = options.has('base64') || options.has('a');
  const input = await work.bytes(options.value('in'));
  const plain = (bytes: Uint8Array): Uint8Array =>
    isText ? fromBase64(new TextDecoder().decode(bytes).replace(/\s/g, '')) : bytes;
  const shown = (bytes: Uint8Array): Uint8Array | string => {
    if (!isText) return bytes;
    return options.has('A') ? toBase64(bytes) : toBase64(bytes).replace(/.{1,64}/g, '$&\n');
  };
  if (!options.has('aes-256-cbc') && !options.has('aes256')) {
    if (!isText) throw new Error("enc: ciphers other than aes-256-cbc aren't simulated");
    await work.write(options.value('out'), options.has('d') ? plain(input) : shown(input));
    return;
  }
  const password = options.value('k') ?? (await work.password('pass')) ?? (await work.password('passin'));
  if (password === undefined) throw new Error('enc: name the password with -pass or -k');
  if (!options.has('pbkdf2') && options.value('iter') === undefined)
    process.stderr.write('*** WARNING : deprecated key derivation used.\nUsing -iter or -pbkdf2 would be better.\n');
  if (options.has('d')) {
    const bytes = plain(input);
    if (!isMarked(bytes)) {
      process.stderr.write('bad magic number\n');
      work.status = 1;
      return;
    }
    const [key, iv] = await keyAndVector(work, password, bytes.slice(8, 16));
    const content = await work.here(aesCbc(bytes.slice(16), key, iv, 'decrypt')).catch(() => undefined);
    if (!content) {
      process.stderr.write('bad decrypt\n');
      work.status = 1;
      return;
    }
    await work.write(options.value('out'), content);
    return;
  }
  const salt = randomBytes(8);
  const [key, iv] = await keyAndVector(work, password, salt);
  const digits = (bytes: Uint8Array) => bytesToHex(bytes).toUpperCase();
  if (options.has('P')) process.stdout.write(`salt=${digits(salt)}\nkey=${digits(key)}\niv =${digits(iv)}\n`);
  else
    await work.write(
      options.value('out'),
      shown(concatBytes(mark, salt, await work.here(aesCbc(input, key, iv, 'encrypt')))),
    );
}

export const enc: Command = [
  'aes-256-cbc aes256 base64 a A d e P in= out= k= pass= passin= md= pbkdf2 iter= iv= salt',
  encode,
];
