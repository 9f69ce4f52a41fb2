import { fromBER, Integer, OctetString, Sequence } from 'asn1js';
import type { TLSInfo } from '../../../api';
import type { Micros } from '../../runtime';
import { hour } from '../../runtime';
import { toBase64 } from '../../runtime/base64';
import { StatusError } from '../status-error';
import { pemBlocks, pemText } from './pem';

/** A root certificate must be valid for at least another year. */
const minValidity = 365 * 24 * hour;

type Bytes = Uint8Array;
type Item = ReturnType<typeof fromBER>['result'];

/** Normalizes PEM text as the engine does: no headers, no surrounding text, and lines of 64 characters. */
export function normalizedPEM(text: string): string {
  return pemBlocks(text).map(pemText).join('');
}

/**
 * Validates a user's root certificate and key (`docker swarm ca --rotate --ca-cert --ca-key`). Throws the engine's
 * recorded errors if they are unreadable, don't match or expire too soon.
 *
 * Signatures aren't verified. Neither is the start of validity, because virtual time may lag behind the certificate's
 * creation. A simulation reaches no external CA, so a certificate without a key is refused as if its CA didn't answer.
 */
export function readAuthority(certificate: string, key: string, now: Micros): Required<TLSInfo> {
  const roots = pemBlocks(certificate).map(({ bytes }) => readCertificate(bytes));
  const [root] = roots;
  if (!root) throw refused('no valid root CA certificates found');
  const late = roots.find(({ until }) => now > until);
  if (late) {
    const time = (at: Micros): string => `${new Date(at / 1_000).toISOString().slice(0, 19)}Z`;
    const when = `current time ${time(now)} is after ${time(late.until)}`;
    const why = `x509: certificate has expired or is not yet valid: ${when}`;
    throw refused(`error while validating Root CA Certificate: ${why}`);
  }
  if (key && (publicPartOf(key) ?? root.identity) !== root.identity) throw refused('certificate key mismatch');
  if (roots.length > 1) throw refused('the desired CA certificate cannot contain multiple certificates');
  if (root.until < now + minValidity) throw refused('CA certificate expires too soon');
  if (!key) {
    const what = 'valid, reachable external CA corresponding to the desired CA certificate';
    throw refused(`there must be at least one ${what}`);
  }
  return { TrustRoot: certificate, CertIssuerSubject: root.subject, CertIssuerPublicKey: root.publicKey };
}

/** Returns the expiry time of the first certificate in a PEM text, or undefined if it is unreadable. */
export function expiryOf(certificate: string): Micros | undefined {
  try {
    return readCertificate(pemBlocks(certificate)[0]?.bytes ?? new Uint8Array()).until;
  } catch {
    return undefined;
  }
}

const refused = (text: string): StatusError => new StatusError('InvalidArgument', text);

interface ParsedCertificate {
  readonly subject: string;
  readonly publicKey: string;
  /** The public key material that a private key must match. */
  readonly identity: string;
  readonly until: Micros;
}

function readCertificate(bytes: Bytes): ParsedCertificate {
  const fields = childrenOf(childrenOf(parse(bytes))[0]);
  // The version field comes first, but version 1 certificates omit it.
  const first = fields[0] instanceof Integer ? 0 : 1;
  const until = timeOf(childrenOf(fields[first + 3])[1]);
  const [subject, publicKey] = [fields[first + 4], fields[first + 5]];
  const bits = bytesOf(childrenOf(publicKey)[1]);
  if (!subject || !publicKey || !bits || until === undefined) {
    throw refused('invalid root certificates: {"code":1003,"message":"Failed to parse certificate"}');
  }
  return {
    subject: toBase64(subject.valueBeforeDecodeView),
    publicKey: toBase64(publicKey.valueBeforeDecodeView),
    identity: toBase64(modulusOf(bits) ?? bits),
    until,
  };
}

/** Returns the public key material embedded in a private key, or undefined if it has none. */
function publicPartOf(key: string): string | undefined {
  const block = pemBlocks(key).find(({ label }) => label.endsWith('PRIVATE KEY'));
  if (!block) throw refused('malformed private key: {"code":2002,"message":"Failed to decode private key"}');
  let parts = childrenOf(parse(block.bytes));
  // A PKCS #8 file wraps the actual key, so unwrap it.
  if (parts[1] instanceof Sequence) parts = childrenOf(parse(bytesOf(parts[2]) ?? new Uint8Array()));
  if (parts[1] instanceof Integer && parts[2] instanceof Integer) return toBase64(bytesOf(parts[1])!);
  if (!(parts[1] instanceof OctetString)) {
    throw refused('malformed private key: {"code":2003,"message":"Failed to parse private key"}');
  }
  const point = parts.slice(2).find(({ idBlock }) => idBlock.tagNumber === 1);
  const bits = bytesOf(childrenOf(point)[0]);
  return bits && toBase64(bits);
}

/** Returns the modulus of an RSA public key, which is a sequence of modulus and exponent. */
function modulusOf(bits: Bytes): Bytes | undefined {
  const [modulus, exponent] = childrenOf(parse(bits));
  return modulus instanceof Integer && exponent instanceof Integer ? bytesOf(modulus) : undefined;
}

function parse(bytes: Bytes): Item | undefined {
  const { offset, result } = fromBER(bytes);
  return offset === bytes.length ? result : undefined;
}

function childrenOf(item: Item | undefined): Item[] {
  const value: unknown = (item?.valueBlock as { readonly value?: unknown } | undefined)?.value;
  return Array.isArray(value) ? (value as Item[]) : [];
}

function bytesOf(item: Item | undefined): Bytes | undefined {
  return (item?.valueBlock as { readonly valueHexView?: Bytes } | undefined)?.valueHexView;
}

function timeOf(item: Item | undefined): Micros | undefined {
  return item && 'toDate' in item ? (item as unknown as { toDate(): Date }).toDate().getTime() * 1_000 : undefined;
}
