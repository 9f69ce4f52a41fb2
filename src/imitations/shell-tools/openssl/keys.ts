import { concatBytes, hexToBytes } from '@noble/hashes/utils.js';
import { attempt } from '../../../api/errors';
import type { Der } from './der';
import {
  bitsOf,
  bytesToBigInt,
  contextTag,
  derChildren,
  derContent,
  derNull,
  integer,
  octets,
  oid,
  oidOf,
  sequence,
  tags,
  toPem,
} from './der';

const kinds = { RSA: '1.2.840.113549.1.1.1', EC: '1.2.840.10045.2.1', ED25519: '1.3.101.112' } as const;
export type Kind = keyof typeof kinds;

const curves = [
  { name: 'prime256v1', title: 'P-256', size: 256, number: '1.2.840.10045.3.1.7' },
  { name: 'secp384r1', title: 'P-384', size: 384, number: '1.3.132.0.34' },
  { name: 'secp521r1', title: 'P-521', size: 521, number: '1.3.132.0.35' },
] as const;
export type Curve = (typeof curves)[number];

/** Looks up an elliptic curve by name or OID. Throws for an unsupported one. */
export function curveOf(wanted: string): Curve {
  const curve = curves.find(({ name, title, size, number }) => [name, title, `secp${size}r1`, number].includes(wanted));
  if (!curve) throw new Error(`the curve ${wanted} isn't simulated: ${curves.map(({ name }) => name).join(', ')} are`);
  return curve;
}

/** The supported signature algorithms: key type, digest, OID and name. */
export const signatures: readonly (readonly [kind: Kind, digest: string, number: string, name: string])[] = [
  ['RSA', 'sha1', '1.2.840.113549.1.1.5', 'sha1WithRSAEncryption'],
  ['RSA', 'sha256', '1.2.840.113549.1.1.11', 'sha256WithRSAEncryption'],
  ['RSA', 'sha384', '1.2.840.113549.1.1.12', 'sha384WithRSAEncryption'],
  ['RSA', 'sha512', '1.2.840.113549.1.1.13', 'sha512WithRSAEncryption'],
  ['EC', 'sha1', '1.2.840.10045.4.1', 'ecdsa-with-SHA1'],
  ['EC', 'sha256', '1.2.840.10045.4.3.2', 'ecdsa-with-SHA256'],
  ['EC', 'sha384', '1.2.840.10045.4.3.3', 'ecdsa-with-SHA384'],
  ['EC', 'sha512', '1.2.840.10045.4.3.4', 'ecdsa-with-SHA512'],
  ['ED25519', '', kinds.ED25519, 'ED25519'],
];

export interface Key {
  /** The private key in PKCS #8 format. */
  readonly secret: Der;
  /** The public key as a SubjectPublicKeyInfo, the format used in certificates. */
  readonly publicKey: Der;
}

export interface Shape {
  readonly kind: Kind;
  readonly curve?: Curve;
  /** The size of a new RSA key, in bits. */
  readonly size?: number;
}

/** Returns the type and curve of a public key or a PKCS #8 private key. Throws for an unsupported type. */
export function shapeOf(key: Der): Shape {
  const [number, curve] = derChildren(derChildren(key).find((one) => one[0] === tags.sequence));
  const kind = (Object.keys(kinds) as Kind[]).find((one) => kinds[one] === oidOf(number));
  if (!kind) throw new Error(`keys of the kind ${oidOf(number)} aren't simulated: RSA, EC and ED25519 are`);
  return kind === 'EC' ? { kind, curve: curveOf(oidOf(curve)) } : { kind };
}

/** Returns the WebCrypto algorithm parameters for a key type and digest. */
const algorithmOf = ({ kind, curve }: Shape, digest = 'sha256') => ({
  name: { RSA: 'RSASSA-PKCS1-v1_5', EC: 'ECDSA', ED25519: 'Ed25519' }[kind],
  hash: digest.replace('sha', 'SHA-'),
  namedCurve: curve?.title ?? '',
});

type CryptoKey = Awaited<ReturnType<typeof crypto.subtle.importKey>>;

export async function makeKey(shape: Shape): Promise<Key> {
  const { size = 2_048 } = shape;
  if (!(size >= 512 && size <= 16_384)) throw new Error(`RSA keys have 512 to 16384 bits, not ${size}`);
  const how = { ...algorithmOf(shape), modulusLength: size, publicExponent: Uint8Array.of(1, 0, 1) };
  const { privateKey } = (await crypto.subtle.generateKey(how, true, ['sign'])) as { privateKey: CryptoKey };
  return readKey(new Uint8Array(await crypto.subtle.exportKey('pkcs8', privateKey)));
}

/** Parses a private key in PKCS #8 or in the traditional RSA or EC format. */
export async function readKey(bytes: Der): Promise<Key> {
  const { subtle } = crypto;
  const [, second, third] = derChildren(bytes);
  const wrapped = (...kind: Der[]): Der => sequence(integer(0), sequence(...kind), octets(bytes));
  let secret = bytes;
  if (second?.[0] === tags.integer) secret = wrapped(oid(kinds.RSA), derNull);
  else if (second?.[0] !== tags.sequence) secret = wrapped(oid(kinds.EC), derContent(third));
  const how = algorithmOf(shapeOf(secret));
  const own = await subtle.importKey('pkcs8', new Uint8Array(secret), how, true, ['sign']);
  const all = await subtle.exportKey('jwk', own);
  const open = Object.fromEntries(Object.entries(all).filter(([name]) => /^(kty|crv|[nexy])$/.test(name)));
  const publicKey = await subtle.exportKey('spki', await subtle.importKey('jwk', open, how, true, ['verify']));
  // Export the key again to normalize it: an EC key may lack its public point or name its curve twice.
  const whole = await subtle.exportKey('pkcs8', await subtle.importKey('jwk', all, how, true, ['sign']));
  return { secret: new Uint8Array(whole), publicKey: new Uint8Array(publicKey) };
}

/** Converts a PKCS #8 key to the traditional format of its key type. */
export function traditionalKeyDer(secret: Der): Der {
  const { curve } = shapeOf(secret);
  const inner = derContent(derChildren(secret)[2]);
  if (!curve) return inner;
  const [version, number, point] = derChildren(inner);
  return sequence(version, number, contextTag(0, oid(curve.number)), point);
}

export const traditionalKeyPem = (secret: Der): string =>
  toPem(`${shapeOf(secret).kind} PRIVATE KEY`, traditionalKeyDer(secret));

/** Returns the modulus and the exponent of a public RSA key. */
export const rsaNumbers = (publicKey: Der): Der[] => derChildren(bitsOf(derChildren(publicKey)[1]));

/** Returns the signature algorithm identifier that a certificate has for a key and a digest. */
export function signatureAlgorithm({ publicKey }: Key, digest: string): Der {
  const { kind } = shapeOf(publicKey);
  const found = signatures.find(([own, hash]) => own === kind && (hash === digest || hash === ''));
  if (!found) throw new Error(`signatures with ${digest} aren't simulated`);
  return sequence(oid(found[2]), kind === 'RSA' ? derNull : undefined);
}

export async function sign({ secret }: Key, digest: string, bytes: Uint8Array): Promise<Uint8Array> {
  const shape = shapeOf(secret);
  const how = algorithmOf(shape, digest);
  const key = await crypto.subtle.importKey('pkcs8', new Uint8Array(secret), how, false, ['sign']);
  const made = new Uint8Array(await crypto.subtle.sign(how, key, new Uint8Array(bytes)));
  const half = made.length / 2;
  return shape.curve
    ? sequence(integer(bytesToBigInt(made.slice(0, half))), integer(bytesToBigInt(made.slice(half))))
    : made;
}

export async function verifies(publicKey: Der, digest: string, bytes: Uint8Array, signature: Uint8Array) {
  const shape = shapeOf(publicKey);
  const how = algorithmOf(shape, digest);
  const key = await crypto.subtle.importKey('spki', new Uint8Array(publicKey), how, false, ['verify']);
  const digits = Math.ceil((shape.curve?.size ?? 0) / 8) * 2;
  const padded = (one: Der) => hexToBytes(bytesToBigInt(derContent(one)).toString(16).padStart(digits, '0'));
  const plain = shape.curve ? attempt(() => concatBytes(...derChildren(signature).map(padded))) : signature;
  return crypto.subtle.verify(how, key, new Uint8Array(plain ?? []), new Uint8Array(bytes));
}
