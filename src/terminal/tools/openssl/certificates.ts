import type { Der } from './der';
import {
  bits,
  bitsOf,
  contentOf,
  decoded,
  der,
  integer,
  isSame,
  numbered,
  numberOf,
  oid,
  oidOf,
  parts,
  sequence,
  set,
  tags,
  utf8,
} from './der';
import type { Context } from './extensions';
import { alternativeText, extensionOf, identifierOf, makeExtensions } from './extensions';
import type { Key } from './keys';
import { sign, signatureAlgorithm, signatures, verifies } from './keys';
import { fieldsOf } from './names';

export const day = 86_400_000;
const extensionRequest = '1.2.840.113549.1.9.14';

/** A request for a certificate. A certificate has these parts, too. */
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
  /** Milliseconds since the epoch. */
  readonly from: number;
  readonly until: number;
}

async function signed(content: Der, key: Key, digest: string): Promise<Der> {
  return sequence(content, signatureAlgorithm(key, digest), bits(await sign(key, digest, content)));
}

/** The entry of `signatures` by which a request or a certificate is signed. */
export const signatureOf = ({ bytes }: Request) => signatures.find((one) => one[2] === oidOf(parts(bytes, 1)[0]));

/** Whether the owner of a public key signed a request or a certificate. */
export async function isSignedBy(request: Request, publicKey: Der): Promise<boolean> {
  const [content, algorithm, signature] = parts(request.bytes);
  const way = signatureOf(request);
  if (!way) throw new Error(`signatures of the kind ${oidOf(parts(algorithm)[0])} aren't simulated`);
  return verifies(publicKey, way[1], content!, bitsOf(signature));
}

export async function makeRequest(
  subject: Der,
  key: Key,
  extensions: readonly Der[],
  digest: string,
): Promise<Request> {
  const asked = extensions.length > 0 ? [sequence(oid(extensionRequest), set(sequence(...extensions)))] : [];
  return readRequest(await signed(sequence(integer(0), subject, key.publicKey, numbered(0, ...asked)), key, digest));
}

export function readRequest(bytes: Der): Request {
  const [, subject, publicKey, attributes] = parts(bytes, 0);
  const asked = parts(attributes).find((one) => oidOf(parts(one)[0]) === extensionRequest);
  fieldsOf(subject!);
  return { bytes, subject: subject!, publicKey: publicKey!, extensions: asked ? parts(asked, 1, 0) : [] };
}

/** Years before 2050 have two digits, and another tag. */
export function time(at: number): Der {
  const digits = `${new Date(at).toISOString().replace(/\D/g, '').slice(0, 14)}Z`;
  return digits < '2050' ? der(0x17, utf8(digits.slice(2))) : der(0x18, utf8(digits));
}

function timeOf(value: Der): number {
  const text = decoded(contentOf(value));
  const digits = value[0] === 0x17 ? `${text < '50' ? 20 : 19}${text}` : text;
  return Date.parse(digits.replace(/^(....)(..)(..)(..)(..)/, '$1-$2-$3T$4:$5:'));
}

/** Throws for bytes that aren't a certificate. */
export function readCertificate(bytes: Der): Certificate {
  const fields = parts(bytes, 0);
  const isFirst = fields[0]?.[0] === tags.integer;
  const [serial, , issuer, validity, subject, publicKey, ...rest] = isFirst ? fields : fields.slice(1);
  const [from, until] = parts(validity).map(timeOf);
  if (!serial || !issuer || !subject || !publicKey || !Number.isFinite(from! + until!))
    throw new Error('no certificate');
  const listed = rest.find((one) => one[0] === 0xa3);
  const version = isFirst ? 1 : numberOf(contentOf(fields[0])) + 1;
  return {
    bytes,
    version,
    serial,
    issuer,
    subject,
    publicKey,
    from: from!,
    until: until!,
    extensions: listed ? parts(listed, 0) : [],
  };
}

export interface Wanted extends Pick<Certificate, 'subject' | 'publicKey' | 'serial' | 'from' | 'until'> {
  /** The issuer's certificate; without one the subject signs for itself. */
  readonly authority?: Certificate | undefined;
  readonly key: Key;
  readonly digest: string;
  extensions(context: Omit<Context, 'configuration'>): readonly Der[];
}

/** Without extensions a certificate is of the first version. With any, it gets the identifiers of its keys, as in openssl. */
export async function makeCertificate(wanted: Wanted): Promise<Certificate> {
  const { subject, publicKey, serial, authority, key, digest } = wanted;
  const known = authority && extensionOf(authority.extensions, 'subjectKeyIdentifier');
  const issuer = authority
    ? { identifier: known && contentOf(known), name: authority.issuer, serial: authority.serial }
    : { identifier: identifierOf(key.publicKey), name: subject, serial };
  const context = { publicKey, issuer, isSelfSigned: isSame(publicKey, key.publicKey), configuration: new Map() };
  const extensions = [...wanted.extensions(context)];
  const add = (name: Parameters<typeof extensionOf>[1], text: string) => {
    if (extensions.length > 0 && !extensionOf(extensions, name))
      extensions.push(...makeExtensions([[name, text]], context));
  };
  add('subjectKeyIdentifier', 'hash');
  if (!context.isSelfSigned) add('authorityKeyIdentifier', 'keyid,issuer');
  const isPlain = extensions.length === 0;
  const content = sequence(
    isPlain ? undefined : numbered(0, integer(2)),
    serial,
    signatureAlgorithm(key, digest),
    authority?.subject ?? subject,
    sequence(time(wanted.from), time(wanted.until)),
    subject,
    publicKey,
    isPlain ? undefined : numbered(3, sequence(...extensions)),
  );
  return readCertificate(await signed(content, key, digest));
}

/** Whether a certificate is for a host's name, or for an address. Its common name counts while it lists no names. */
export function isFor({ subject, extensions }: Certificate, wanted: string, kind: 'DNS' | 'IP Address'): boolean {
  const listed = parts(extensionOf(extensions, 'subjectAltName') ?? sequence()).map(alternativeText);
  const names = listed.filter((one) => one.startsWith(`${kind}:`)).map((one) => one.slice(kind.length + 1));
  if (names.length === 0 && kind === 'DNS')
    names.push(
      ...fieldsOf(subject)
        .flat()
        .flatMap(([part, text]) => (part === 'CN' ? [text] : [])),
    );
  const host = wanted.toLowerCase();
  return names.some((name) => [host, host.replace(/^[^.]+(?=\..+\.)/, '*')].includes(name.toLowerCase()));
}
