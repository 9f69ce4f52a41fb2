import type { Certificate, Request } from './certificates';
import { signatureOf } from './certificates';
import type { Der } from './der';
import { bitsOf, bytesToBigInt, derChildren, derContent, hexPairs, oidOf } from './der';
import { extensionsText } from './extensions';
import { rsaNumbers, shapeOf, traditionalKeyDer } from './keys';
import { nameText } from './names';

const indented = (text: string, margin: number): string => text.replace(/^(?=.)/gm, ' '.repeat(margin));

/** Formats a long number as openssl does: a title, then rows of hexadecimal bytes. */
const rows = (title: string, bytes: Uint8Array, width = 15): string =>
  `${title}:\n${hexPairs(bytes)
    .toLowerCase()
    .replace(new RegExp(`.{1,${width * 3}}`, 'g'), '    $&\n')}`;

const bothWays = (number: bigint): string => `${number} (0x${number.toString(16)})`;

/** Formats a DER integer in hexadecimal, without the leading zero byte that keeps it positive. */
export const digitsOf = (number: Der | undefined, mark = ''): string =>
  hexPairs(derContent(number), mark).replace(new RegExp(`^00${mark}(?=.)`), '');

/** Formats a date as openssl does, such as `Dec 14 13:34:46 2026 GMT`. */
export function dateText(at: number): string {
  const [, day, month, year, time] = new Date(at).toUTCString().split(' ');
  return `${month} ${String(Number(day)).padStart(2)} ${time} ${year} GMT`;
}

export const modulusText = (publicKey: Der): string =>
  `Modulus=${shapeOf(publicKey).kind === 'RSA' ? digitsOf(rsaNumbers(publicKey)[0]) : 'No modulus for this public key type'}\n`;

export const keyName = (publicKey: Der): string =>
  ({ RSA: 'rsaEncryption', EC: 'id-ecPublicKey', ED25519: 'ED25519' })[shapeOf(publicKey).kind];

export function keySize(publicKey: Der): number {
  const { kind, curve } = shapeOf(publicKey);
  return kind === 'RSA' ? bytesToBigInt(derContent(rsaNumbers(publicKey)[0])).toString(2).length : (curve?.size ?? 256);
}

/** Formats the components of a public key, or of its private key if given, as `-text` prints them. */
export function keyText(publicKey: Der, secret?: Der): string {
  const { kind, curve } = shapeOf(publicKey);
  const title = secret ? 'Private-Key:' : 'Public-Key:';
  const inner = secret && traditionalKeyDer(secret);
  if (kind !== 'RSA') {
    const numbers =
      (inner ? rows('priv', derContent(curve ? derChildren(inner)[1] : inner)) : '') +
      rows('pub', bitsOf(derChildren(publicKey)[1]));
    if (!curve) return `${kind} ${title}\n${numbers}`;
    return `${title} (${curve.size} bit)\n${numbers}ASN1 OID: ${curve.name}\nNIST CURVE: ${curve.title}\n`;
  }
  const names = (
    inner ? 'modulus publicExponent privateExponent prime1 prime2 exponent1 exponent2 coefficient' : 'Modulus Exponent'
  ).split(' ');
  const numbers = (inner ? derChildren(inner).slice(1) : rsaNumbers(publicKey)).map(derContent);
  const lines = numbers.map((one, at) =>
    one.length > 8 ? rows(names[at]!, one) : `${names[at]}: ${bothWays(bytesToBigInt(one))}\n`,
  );
  return `${title} (${keySize(publicKey)} bit${inner ? ', 2 primes' : ''})\n${lines.join('')}`;
}

function subjectText({ subject, publicKey }: Request, style: string | undefined): string {
  return `Subject: ${nameText(subject, style)}\nSubject Public Key Info:\n    Public Key Algorithm: ${keyName(publicKey)}\n${indented(keyText(publicKey), 8)}`;
}

const algorithmText = (signed: Request): string =>
  `Signature Algorithm: ${signatureOf(signed)?.[3] ?? oidOf(derChildren(signed.bytes, 1)[0])}\n`;

const framed = (title: string, data: string, signed: Request): string =>
  `${title}:\n    Data:\n${indented(data, 8)}${indented(algorithmText(signed) + rows('Signature Value', bitsOf(derChildren(signed.bytes)[2]), 18), 4)}`;

/** Formats a certificate as `openssl x509 -text` does. */
export function certificateText(certificate: Certificate, style?: string): string {
  const { version, serial, issuer, from, until, extensions } = certificate;
  const number = derContent(serial);
  const data =
    `Version: ${version} (0x${version - 1})\n` +
    `Serial Number:${number.length > 8 ? `\n    ${digitsOf(serial, ':').toLowerCase()}` : ` ${bothWays(bytesToBigInt(number))}`}\n` +
    `${algorithmText(certificate)}Issuer: ${nameText(issuer, style)}\n` +
    `Validity\n    Not Before: ${dateText(from)}\n    Not After : ${dateText(until)}\n${subjectText(certificate, style)}` +
    (extensions.length > 0 ? `X509v3 extensions:\n${extensionsText(extensions, 4)}` : '');
  return framed('Certificate', data, certificate);
}

/** Formats a signing request as `openssl req -text` does. */
export function requestText(request: Request, style?: string): string {
  const { extensions } = request;
  const data =
    `Version: 1 (0x0)\n${subjectText(request, style)}Attributes:\n${extensions.length > 0 ? '' : '    (none)\n'}` +
    `    Requested Extensions:\n${extensionsText(extensions, 8)}`;
  return framed('Certificate Request', data, request);
}
