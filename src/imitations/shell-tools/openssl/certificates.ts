import type { Der } from './der';
import {
  bits,
  bitsOf,
  contextTag,
  decoded,
  der,
  derChildren,
  derContent,
  integer,
  isSameBytes,
  numberOf,
  oid,
  oidOf,
  sequence,
  set,
  tags,
  utf8,
} from './der';
import type { Context } from './extensions';
import { alternativeText, extensionOf, identifierOf, makeExtensions } from './extensions';
import type { Key } from './keys';
import { sign, signatureAlgorithm, signatures, verifies } from './keys';
import { nameAttributes } from './names';

export const day = 86_400_000;
const extensionRequest = '1.2.840.113549.1.9.14';

/** A certificate signing request. A certificate has the same fields and more. */
export interface Request {
  readonly bytes: Der;
  readonly subject: Der;
  readonly publicKey: Der;
  readonly extensions: readonly Der[];
}

export interface Certificate extends Request {
  readonly version: number;
  readonly serial: Der;
  readonly issuer: Der;
  /** The start of the validity period, in milliseconds since the epoch. */
  readonly from: number;
  readonly until: number;
}

async function signed(content: Der, key: Key, digest: string): Promise<Der> {
  return sequence(content, signatureAlgorithm(key, digest), bits(await sign(key, digest, content)));
}

/** Returns the entry of `signatures` for the algorithm that signed a request or certificate. */
export const signatureOf = ({ bytes }: Request) => signatures.find((one) => one[2] === oidOf(derChildren(bytes, 1)[0]));

/** Returns true if a request's or certificate's signature verifies with a public key. */
export async function isSignedBy(request: Request, publicKey: Der): Promise<boolean> {
  const [content, algorithm, signature] = derChildren(request.bytes);
  const way = signatureOf(request);
  if (!way) throw new Error(`signatures of the kind ${oidOf(derChildren(algorithm)[0])} aren't simulated`);
  return verifies(publicKey, way[1], content!, bitsOf(signature));
}

export async function makeRequest(
  subject: Der,
  key: Key,
  extensions: readonly Der[],
  digest: string,
): Promise<Request> {
  const asked = extensions.length > 0 ? [sequence(oid(extensionRequest), set(sequence(...extensions)))] : [];
  return readRequest(await signed(sequence(integer(0), subject, key.publicKey, contextTag(0, ...asked)), key, digest));
}

export function readRequest(bytes: Der): Request {
  const [, subject, publicKey, attributes] = derChildren(bytes, 0);
  const asked = derChildren(attributes).find((one) => oidOf(derChildren(one)[0]) === extensionRequest);
  nameAttributes(subject!);
  return { bytes, subject: subject!, publicKey: publicKey!, extensions: asked ? derChildren(asked, 1, 0) : [] };
}

/** Encodes a time in DER: as UTCTime with a two-digit year before 2050, and as GeneralizedTime from then on. */
export function derTime(at: number): Der {
  const digits = `${new Date(at).toISOString().replace(/\D/g, '').slice(0, 14)}Z`;
  return digits < '2050' ? der(0x17, utf8(digits.slice(2))) : der(0x18, utf8(digits));
}

function timeOf(value: Der): number {
  const text = decoded(derContent(value));
  const digits = value[0] === 0x17 ? `${text < '50' ? 20 : 19}${text}` : text;
  return Date.parse(digits.replace(/^(....)(..)(..)(..)(..)/, '$1-$2-$3T$4:$5:'));
}

/** Parses a DER certificate. Throws if the bytes aren't one. */
export function readCertificate(bytes: Der): Certificate {
  const fields = derChildren(bytes, 0);
  const isFirst = fields[0]?.[0] === tags.integer;
  const [serial, , issuer, validity, subject, publicKey, ...rest] = isFirst ? fields : fields.slice(1);
  const [from, until] = derChildren(validity).map(timeOf);
  if (!serial || !issuer || !subject || !publicKey || !Number.isFinite(from! + until!))
    throw new Error('no certificate');
  const listed = rest.find((one) => one[0] === 0xa3);
  const version = isFirst ? 1 : numberOf(derContent(fields[0])) + 1;
  return {
    bytes,
    version,
    serial,
    issuer,
    subject,
    publicKey,
    from: from!,
    until: until!,
    extensions: listed ? derChildren(listed, 0) : [],
  };
}

export interface Wanted extends Pick<Certificate, 'subject' | 'publicKey' | 'serial' | 'from' | 'until'> {
  /** The issuer's certificate. Undefined for a self-signed certificate. */
  readonly authority?: Certificate | undefined;
  readonly key: Key;
  readonly digest: string;
  extensions(context: Omit<Context, 'configuration'>): readonly Der[];
}

/**
 * Creates and signs a certificate. As in openssl, it is version 1 if it has no extensions, and otherwise also gets key
 * identifiers.
 */
export async function makeCertificate(wanted: Wanted): Promise<Certificate> {
  const { subject, publicKey, serial, authority, key, digest } = wanted;
  const known = authority && extensionOf(authority.extensions, 'subjectKeyIdentifier');
  const issuer = authority
    ? { identifier: known && derContent(known), name: authority.issuer, serial: authority.serial }
    : { identifier: identifierOf(key.publicKey), name: subject, serial };
  const context = { publicKey, issuer, isSelfSigned: isSameBytes(publicKey, key.publicKey), configuration: new Map() };
  const extensions = [...wanted.extensions(context)];
  const add = (name: Parameters<typeof extensionOf>[1], text: string) => {
    if (extensions.length > 0 && !extensionOf(extensions, name))
      extensions.push(...makeExtensions([[name, text]], context));
  };
  add('subjectKeyIdentifier', 'hash');
  if (!context.isSelfSigned) add('authorityKeyIdentifier', 'keyid,issuer');
  const isPlain = extensions.length === 0;
  const content = sequence(
    isPlain ? undefined : contextTag(0, integer(2)),
    serial,
    signatureAlgorithm(key, digest),
    authority?.subject ?? subject,
    sequence(derTime(wanted.from), derTime(wanted.until)),
    subject,
    publicKey,
    isPlain ? undefined : contextTag(3, sequence(...extensions)),
  );
  return readCertificate(await signed(content, key, digest));
}

/**
 * Returns true if a certificate is valid for a host name or IP address. The common name counts only if it lists no DNS
 * names.
 */
export function certificateMatchesHost(
  { subject, extensions }: Certificate,
  wanted: string,
  kind: 'DNS' | 'IP Address',
): boolean {
  const listed = derChildren(extensionOf(extensions, 'subjectAltName') ?? sequence()).map(alternativeText);
  const names = listed.filter((one) => one.startsWith(`${kind}:`)).map((one) => one.slice(kind.length + 1));
  if (names.length === 0 && kind === 'DNS')
    names.push(
      ...nameAttributes(subject)
        .flat()
        .flatMap(([part, text]) => (part === 'CN' ? [text] : [])),
    );
  const host = wanted.toLowerCase();
  return names.some((name) => [host, host.replace(/^[^.]+(?=\..+\.)/, '*')].includes(name.toLowerCase()));
}
