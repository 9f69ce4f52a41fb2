import { sha256 } from '@noble/hashes/sha2.js';
import { attempt } from '../../../api/errors';
import type { Process } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import type { Handshake } from '../../../simulation/unix/outside';
import { isAddress } from '../../../simulation/unix/programs/dns/dns-client';
import type { OwnCertificate } from '../../../simulation/unix/programs/http/http';
import { certificateChainSeparator } from '../../../simulation/unix/programs/http/http';
import type { Certificate } from './certificates';
import { certificateMatchesHost, day, derTime, readCertificate } from './certificates';
import {
  bits,
  bytesToBigInt,
  contextTag,
  derChildren,
  derNull,
  integer,
  isSameBytes,
  octets,
  oid,
  oidOf,
  pemOrDerBlocks,
  sequence,
  toPem,
  utf8,
} from './der';
import { extensionOf, makeExtensions } from './extensions';
import { curveOf } from './keys';
import { nameAttributes, parseSubject } from './names';
import { dateText } from './text';
import { chainOf, isIssuer, problems } from './verify';

/** The paths where administrators add their own CA certificates to a machine. */
const ownPlaces = [
  '/usr/local/share/ca-certificates',
  '/etc/pki/ca-trust/source/anchors',
  '/etc/ssl/certs/ca-certificates.crt',
];
/** The OID of the Authority Information Access extension, which public authorities put in every certificate. */
const authorityAccess = '1.3.6.1.5.5.7.1.1';

export const isPublic = ({ extensions }: Certificate): boolean =>
  extensions.some((one) => oidOf(derChildren(one)[0]) === authorityAccess);

const certificatesIn = (text: string): Certificate[] =>
  pemOrDerBlocks(utf8(text), /^CERTIFICATE$/).flatMap((block) => attempt(() => readCertificate(block)) ?? []);

function ownAuthorities({ fs }: Process): Certificate[] {
  const inside = (path: string) => (fs.isFolder(path) ? fs.list(path).map((name) => `${path}/${name}`) : [path]);
  return ownPlaces
    .flatMap(inside)
    .flatMap(inside)
    .flatMap((path) => certificatesIn(fs.read(path) ?? ''));
}

const nameOf = (name: Uint8Array): string =>
  nameAttributes(name)
    .flat()
    .map((field) => field.join('='))
    .join('; ');

/**
 * Returns openssl's error number for a chain, if it has a problem. It never reports "not yet valid", since the swarm's
 * clock may lag behind the user's.
 */
function problemOf(chain: readonly Certificate[], trusted: readonly Certificate[], now: number, trustsPublic: boolean) {
  const top = chain.at(-1)!;
  const isKnown = chain.some((one) => trusted.some(({ bytes }) => isSameBytes(bytes, one.bytes)));
  if (!isKnown && !(trustsPublic && isPublic(chain[0]!))) return !isIssuer(top, top) ? 20 : chain.length > 1 ? 19 : 18;
  return chain.some(({ until }) => now >= until) ? 10 : undefined;
}

/** Builds the PEM certificate that a server has generated for itself. Its key and signature are fake. */
function madeUp({ name, subject, issuer, kind, from, hours, ...more }: OwnCertificate): string {
  const hash = sha256(utf8(`${from} ${name}`));
  const isRsa = kind === 'RSA';
  const publicKey = isRsa
    ? sequence(
        sequence(oid('1.2.840.113549.1.1.1'), derNull),
        bits(sequence(integer((1n << 2047n) | (bytesToBigInt(hash) ** 7n) | 1n), integer(65_537))),
      )
    : sequence(
        sequence(oid('1.2.840.10045.2.1'), oid(curveOf('P-256').number)),
        bits(Uint8Array.of(4, ...hash, ...hash)),
      );
  const algorithm = isRsa ? sequence(oid('1.2.840.113549.1.1.11'), derNull) : sequence(oid('1.2.840.10045.4.3.2'));
  const named = (text?: string) => (text ? parseSubject(text.replace(/^(?!\/)/, '/CN=')) : sequence());
  const alternative = `${isAddress(name) ? 'IP' : 'DNS'}:${name}`;
  const extensions = makeExtensions([['subjectAltName', alternative]], { publicKey, configuration: new Map() });
  if (more.isPublic) extensions.push(sequence(oid(authorityAccess), octets(sequence())));
  const content = sequence(
    contextTag(0, integer(2)),
    integer(bytesToBigInt(hash) >> 129n),
    algorithm,
    named(issuer ?? subject),
    sequence(derTime(from), derTime(from + (hours * day) / 24)),
    named(subject),
    publicKey,
    contextTag(3, sequence(...extensions)),
  );
  return toPem('CERTIFICATE', sequence(content, algorithm, bits(hash)));
}

/**
 * Picks the certificate chain for a host name from a server's answer to `tlsHello`. Returns '' if the server has
 * several chains and one of them is only a placeholder.
 */
export function shownChain(text: string, host: string): string {
  const chains = text
    .split(certificateChainSeparator)
    .map((one) => one.replace(/^own (.*)$/, (_, terms) => attempt(() => madeUp(JSON.parse(terms))) ?? ''));
  const leaves = chains.map((chain) => certificatesIn(chain)[0]);
  if (chains.length > 1 && leaves.includes(undefined)) return '';
  return chains.at(leaves.findIndex((leaf) => leaf && !isAddress(host) && certificateMatchesHost(leaf, host, 'DNS')))!;
}

/**
 * Checks a server's certificates as `curl` and `wget` do, by issuer, dates and names, but doesn't verify signatures.
 * `authorities` is the user's CA file. Returns undefined if `text` has no real certificates.
 */
export function checkServerCertificates(
  process: Process,
  text: string,
  host: string,
  authorities?: string,
): Handshake | undefined {
  const [leaf, ...others] = certificatesIn(shownChain(text, host));
  if (!leaf) return undefined;
  const given = authorities === undefined ? '' : (process.fs.read(normalizePath(authorities, process.cwd)) ?? '');
  // Skip the check if the user's CA file has no certificates. The script probably copied the server's own CA, which has
  // no file in the simulation.
  const meansOwn = authorities !== undefined && certificatesIn(given).length === 0;
  if (meansOwn && text.startsWith('own ') && !isIssuer(leaf, leaf)) return undefined;
  // Skip the check if the certificate only pretends to come from a public authority, because the user's CA file may
  // contain the real authority.
  if (authorities !== undefined && isPublic(leaf) && text.includes('"isPublic"')) return undefined;
  const trusted = [...certificatesIn(given), ...ownAuthorities(process)];
  const number = problemOf(chainOf(leaf, trusted, others), trusted, process.sim.now / 1_000, given === '');
  const hasAlternatives = extensionOf(leaf.extensions, 'subjectAltName') !== undefined;
  return {
    subject: nameOf(leaf.subject),
    issuer: nameOf(leaf.issuer),
    dates: [dateText(leaf.from), dateText(leaf.until)],
    commonName: hasAlternatives ? undefined : (/(?:^|; )CN=([^;]*)/.exec(nameOf(leaf.subject))?.[1] ?? ''),
    fits: certificateMatchesHost(leaf, host, hasAlternatives && isAddress(host) ? 'IP Address' : 'DNS'),
    problem: number && { number, text: problems[number] },
  };
}
