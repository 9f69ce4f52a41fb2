import { sha1 } from '@noble/hashes/legacy.js';
import ipaddr from 'ipaddr.js';
import type { Configuration } from './configuration';
import type { Der } from './der';
import {
  bits,
  bitsOf,
  contextTag,
  decoded,
  der,
  derChildren,
  derContent,
  derTrue,
  hexPairs,
  integer,
  numberOf,
  octets,
  oid,
  oidOf,
  sequence,
  tags,
  utf8,
} from './der';
import { Failure } from './failure';
import { nameText } from './names';

/** The certificate or request for which extensions are being created. */
export interface Context {
  readonly configuration: Configuration;
  readonly publicKey: Der;
  /** The issuer's key identifier, plus the issuer name and serial number in the issuer's own certificate. */
  readonly issuer?: { readonly identifier: Uint8Array | undefined; readonly name: Der; readonly serial: Der };
  readonly isSelfSigned?: boolean;
}

interface Kind {
  readonly number: string;
  readonly title: string;
  /** Encodes the extension, or returns undefined to leave it out. Throws a Failure for an invalid value. */
  make(words: readonly string[], context: Context, text: string): Der | undefined;
  show(value: Der): string;
}

/** Returns a public key's identifier, which is the SHA-1 hash of its bits. */
export const identifierOf = (publicKey: Der): Uint8Array => sha1(bitsOf(derChildren(publicKey)[1]));

function wrong(word: string): never {
  throw new Failure(`invalid value: ${word}`);
}

/** Parses a table written as `name=Title,name=Title`. */
const table = (text: string): string[][] => text.split(',').map((one) => one.split('='));

/** Defines an extension whose value is a bit string of flags, such as keyUsage. */
function flags(number: string, title: string, names: string[][]): Kind {
  return {
    number,
    title,
    make(words) {
      const places = words.map((word) => names.indexOf(names.find((one) => one.includes(word)) ?? wrong(word)));
      const [all, last] = [places.reduce((sum, place) => sum | (0x8000 >> place), 0), Math.max(...places)];
      return bits(Uint8Array.of(all >> 8, all).slice(0, (last >> 3) + 1), 7 - (last % 8));
    },
    show: (value) =>
      names.flatMap(([, text], at) => ((bitsOf(value)[at >> 3] ?? 0) & (0x80 >> (at % 8)) ? [text] : [])).join(', '),
  };
}

const purposes = table(
  'serverAuth=TLS Web Server Authentication=1,clientAuth=TLS Web Client Authentication=2,codeSigning=Code Signing=3,' +
    'emailProtection=E-mail Protection=4,timeStamping=Time Stamping=8,OCSPSigning=OCSP Signing=9',
).map(([name, title, last]) => [name, title, `1.3.6.1.5.5.7.3.${last}`]);
const isNumber = (word: string): boolean => /^[012](\.\d+)+$/.test(word);

const nameTags: Readonly<Record<string, number>> = { email: 0x81, DNS: 0x82, URI: 0x86, IP: 0x87, RID: 0x88 };

/** Encodes a subject alternative name, such as `DNS:web` or `IP.1:10.0.0.1`. */
function alternative(word: string): Der {
  const [, kind = '', text = ''] = /^(\w+)(?:\.[^:]*?)?\s*:\s*(.+)$/.exec(word) ?? wrong(word);
  if (/^(otherName|dirName)$/.test(kind) || (kind === 'email' && /^(copy|move)$/.test(text)))
    throw new Error(`subjectAltName: ${word} isn't simulated`);
  const tag = Object.hasOwn(nameTags, kind) ? nameTags[kind]! : wrong(word);
  if (kind !== 'IP')
    return der(tag, kind === 'RID' ? derContent(oid(isNumber(text) ? text : wrong(word))) : utf8(text));
  if (!ipaddr.IPv4.isValidFourPartDecimal(text) && !ipaddr.IPv6.isValid(text)) wrong(word);
  return der(tag, Uint8Array.from(ipaddr.parse(text).toByteArray()));
}

export function alternativeText(name: Der): string {
  const content = derContent(name);
  if (name[0] === nameTags.RID) return `Registered ID:${oidOf(name)}`;
  if (name[0] === nameTags.IP)
    return `IP Address:${
      content.length === 4
        ? content.join('.')
        : ipaddr
            .fromByteArray([...content])
            .toNormalizedString()
            .toUpperCase()
    }`;
  if (name[0] === 0xa4) return `DirName:${nameText(content, 'compat')}`;
  const kind = Object.keys(nameTags).find((one) => nameTags[one] === name[0]);
  return kind ? `${kind}:${decoded(content)}` : 'othername:<unsupported>';
}

const kinds = {
  subjectKeyIdentifier: {
    number: '2.5.29.14',
    title: 'X509v3 Subject Key Identifier',
    make: ([word = ''], { publicKey }) =>
      word === 'none' ? undefined : word === 'hash' ? octets(identifierOf(publicKey)) : wrong(word),
    show: (value) => hexPairs(derContent(value)),
  },
  authorityKeyIdentifier: {
    number: '2.5.29.35',
    title: 'X509v3 Authority Key Identifier',
    make(words, { issuer, isSelfSigned }) {
      if (words.includes('none')) return undefined;
      if (!issuer) throw new Failure('no issuer certificate');
      const wantsKey = words.includes('keyid:always') || (words.includes('keyid') && !isSelfSigned);
      const identifier = wantsKey ? issuer.identifier : undefined;
      if (wantsKey && !identifier && (words.includes('keyid:always') || words.length === 1))
        throw new Failure('unable to get issuer keyid');
      const isNamed = words.includes('issuer:always') || (words.includes('issuer') && !identifier);
      const named = isNamed ? [contextTag(1, contextTag(4, issuer.name)), der(0x82, derContent(issuer.serial))] : [];
      return identifier || isNamed ? sequence(identifier && der(0x80, identifier), ...named) : undefined;
    },
    show: (value) =>
      derChildren(value)
        .map((one, _, all) => {
          if (one[0] === 0xa1) return alternativeText(derContent(one));
          if (one[0] === 0x82) return `serial:${hexPairs(derContent(one)).replace(/^00:/, '')}`;
          return `${all.length > 1 ? 'keyid:' : ''}${hexPairs(derContent(one))}`;
        })
        .join('\n'),
  },
  basicConstraints: {
    number: '2.5.29.19',
    title: 'X509v3 Basic Constraints',
    make(words) {
      for (const word of words) if (!/^(CA\s*:\s*\w+|pathlen\s*:\s*\d+)$/.test(word)) wrong(word);
      const length = words.find((word) => word.startsWith('pathlen'))?.split(':')[1];
      const isAuthority = words.some((word) => /^CA\s*:\s*(true|y|yes)$/i.test(word));
      return sequence(isAuthority ? derTrue : undefined, length === undefined ? undefined : integer(Number(length)));
    },
    show(value) {
      const { isAuthority, length } = constraintsOf(value);
      return `CA:${isAuthority ? 'TRUE' : 'FALSE'}${length === undefined ? '' : `, pathlen:${length}`}`;
    },
  },
  keyUsage: flags(
    '2.5.29.15',
    'X509v3 Key Usage',
    table(
      'digitalSignature=Digital Signature,nonRepudiation=Non Repudiation,keyEncipherment=Key Encipherment,' +
        'dataEncipherment=Data Encipherment,keyAgreement=Key Agreement,keyCertSign=Certificate Sign,cRLSign=CRL Sign,' +
        'encipherOnly=Encipher Only,decipherOnly=Decipher Only',
    ),
  ),
  extendedKeyUsage: {
    number: '2.5.29.37',
    title: 'X509v3 Extended Key Usage',
    make: (words) =>
      sequence(
        ...words.map((word) =>
          oid(purposes.find((one) => one.includes(word))?.[2] ?? (isNumber(word) ? word : wrong(word))),
        ),
      ),
    show: (value) =>
      derChildren(value)
        .map(oidOf)
        .map((number) => purposes.find((one) => one[2] === number)?.[1] ?? number)
        .join(', '),
  },
  subjectAltName: {
    number: '2.5.29.17',
    title: 'X509v3 Subject Alternative Name',
    make: (words) => sequence(...words.map(alternative)),
    show: (value) => derChildren(value).map(alternativeText).join(', '),
  },
  nsCertType: flags(
    '2.16.840.1.113730.1.1',
    'Netscape Cert Type',
    table(
      'client=SSL Client,server=SSL Server,email=S/MIME,objsign=Object Signing,reserved=Unused,sslCA=SSL CA,emailCA=S/MIME CA,objCA=Object Signing CA',
    ),
  ),
  nsComment: {
    number: '2.16.840.1.113730.1.13',
    title: 'Netscape Comment',
    make: (_, __, text) => der(tags.ascii, utf8(text)),
    show: (value) => decoded(derContent(value)),
  },
} satisfies Record<string, Kind>;

export function constraintsOf(value: Der): { readonly isAuthority: boolean; readonly length: number | undefined } {
  const [flag, length] = [tags.boolean, tags.integer].map((tag) => derChildren(value).find((one) => one[0] === tag));
  return { isAuthority: flag !== undefined && numberOf(flag) > 0, length: length && numberOf(length) };
}

const numberIn = (extension: Der): string => oidOf(derChildren(extension)[0]);
const valueIn = (extension: Der): Der => derContent(derChildren(extension).at(-1));

/** Returns the value of the named extension, or undefined if the list doesn't have it. */
export function extensionOf(extensions: readonly Der[], name: keyof typeof kinds): Der | undefined {
  const found = extensions.find((one) => numberIn(one) === kinds[name].number);
  return found && valueIn(found);
}

/** Merges two lists of extensions. A later extension replaces an earlier one of the same type. */
export const mergeExtensions = (before: readonly Der[], later: readonly Der[]): Der[] => [
  ...before.filter((one) => !later.some((other) => numberIn(other) === numberIn(one))),
  ...later,
];

/**
 * Encodes extensions from settings such as `keyUsage = critical, digitalSignature`. `failure` is openssl's first error
 * line for an invalid one.
 */
export function makeExtensions(settings: Iterable<readonly [string, string]>, context: Context, failure = ''): Der[] {
  return [...settings].flatMap(([name, written]) => {
    if (!Object.hasOwn(kinds, name))
      throw new Error(`the extension ${name} isn't simulated: ${Object.keys(kinds).join(', ')} are`);
    const kind: Kind = kinds[name as keyof typeof kinds];
    const text = written.replace(/^critical,\s*/, '');
    try {
      const section = text.startsWith('@') ? (context.configuration.get(text.slice(1)) ?? wrong(text)) : undefined;
      const words = section ? [...section].map((pair) => pair.join(':')) : text.split(',').map((word) => word.trim());
      const value = kind.make(words, context, text);
      return value ? [sequence(oid(kind.number), text === written ? undefined : derTrue, octets(value))] : [];
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      throw new Failure(`${failure}\nerror in extension: name=${name}, value=${written}: ${error.message}`);
    }
  });
}

/** Formats extensions as openssl prints them. `wanted` selects them by short name, such as `subjectAltName`. */
export function extensionsText(extensions: readonly Der[], margin: number, wanted?: readonly string[]): string {
  const space = ' '.repeat(margin);
  return extensions
    .map((one) => {
      const [name = '', kind] = Object.entries<Kind>(kinds).find(([, { number }]) => number === numberIn(one)) ?? [];
      if (wanted && !wanted.includes(name)) return '';
      const text = (kind?.show ?? hexPairs)(valueIn(one)).replace(/^/gm, `${space}    `);
      return `${space}${kind?.title ?? numberIn(one)}: ${derChildren(one).length > 2 ? 'critical' : ''}\n${text}\n`;
    })
    .join('');
}
