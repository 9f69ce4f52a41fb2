import type { Der } from './der';
import { derChildren, derContent, derNull, integer, numberOf, octets, oid, oidOf, sequence, tags, utf8 } from './der';

const scheme = '1.2.840.113549.1.5.13';
const derivation = '1.2.840.113549.1.5.12';
/** The OIDs of AES-CBC, by key size in bits. */
const ciphers = new Map([128, 192, 256].map((size, at) => [size, `2.16.840.1.101.3.4.1.${2 + at * 20}`]));
const hashes = { 'SHA-1': '1.2.840.113549.2.7', 'SHA-256': '1.2.840.113549.2.9' };
export const rounds = 2_048;

export const randomBytes = (size: number): Uint8Array => crypto.getRandomValues(new Uint8Array(size));

/** Encrypts or decrypts with AES-CBC. */
export async function aesCbc(
  data: Uint8Array,
  key: Uint8Array,
  iv: Uint8Array,
  way: 'encrypt' | 'decrypt',
): Promise<Uint8Array<ArrayBuffer>> {
  const { subtle } = crypto;
  const own = await subtle.importKey('raw', new Uint8Array(key), 'AES-CBC', false, [way]);
  return new Uint8Array(await subtle[way]({ name: 'AES-CBC', iv: new Uint8Array(iv) }, own, new Uint8Array(data)));
}

/** Derives `length` bytes from a password with PBKDF2. */
export async function derivePbkdf2(
  password: string,
  salt: Uint8Array,
  iterations: number,
  length: number,
  hash = 'SHA-256',
): Promise<Uint8Array> {
  const { subtle } = crypto;
  const base = await subtle.importKey('raw', new Uint8Array(utf8(password)), 'PBKDF2', false, ['deriveBits']);
  const how = { name: 'PBKDF2', hash, salt: new Uint8Array(salt), iterations };
  return new Uint8Array(await subtle.deriveBits(how, base, length * 8));
}

/** Encrypts bytes with a password. Returns a DER sequence of the algorithm and the ciphertext. */
export async function encryptWithPassword(bytes: Uint8Array, password: string): Promise<Der> {
  const [salt, iv] = [randomBytes(8), randomBytes(16)];
  const content = await aesCbc(bytes, await derivePbkdf2(password, salt, rounds, 32), iv, 'encrypt');
  const key = sequence(
    oid(derivation),
    sequence(octets(salt), integer(rounds), sequence(oid(hashes['SHA-256']), derNull)),
  );
  return sequence(sequence(oid(scheme), sequence(key, sequence(oid(ciphers.get(256)!), octets(iv)))), octets(content));
}

/** Parses the parameters of a password-based encryption. Throws for ciphers other than AES. */
export function encryptionParameters(algorithm: Der | undefined) {
  const [name, settings] = derChildren(algorithm);
  const [key, encryption] = oidOf(name) === scheme ? derChildren(settings) : [];
  const size = encryption && [...ciphers].find(([, number]) => number === oidOf(derChildren(encryption)[0]))?.[0];
  if (!size) throw new Error("the file is encrypted with a cipher that isn't simulated: AES with PBKDF2 is");
  const [salt, count, ...rest] = derChildren(key, 1);
  const named = rest.find((one) => one[0] === tags.sequence);
  const hash = Object.entries(hashes).find(([, number]) => !named || number === oidOf(derChildren(named)[0]))?.[0];
  if (!hash) throw new Error("the file's password is hashed in a way that isn't simulated: SHA-1 and SHA-256 are");
  return { size, hash, salt: derContent(salt), count: numberOf(count), iv: derContent(derChildren(encryption)[1]) };
}

/** Decrypts the output of `encryptWithPassword`. Returns undefined for a wrong password. */
export async function decryptWithPassword(
  [algorithm, content]: readonly Der[],
  password: string,
): Promise<Der | undefined> {
  const { size, hash, salt, count, iv } = encryptionParameters(algorithm);
  const key = await derivePbkdf2(password, salt, count, size / 8, hash);
  const bytes = await aesCbc(derContent(content), key, iv, 'decrypt').catch(() => undefined);
  return bytes?.[0] === tags.sequence ? bytes : undefined;
}
