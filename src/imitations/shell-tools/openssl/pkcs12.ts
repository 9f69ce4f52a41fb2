import { hmac } from '@noble/hashes/hmac.js';
import { sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes } from '@noble/hashes/utils.js';
import { attempt } from '../../../api/errors';
import type { Certificate } from './certificates';
import { readCertificate } from './certificates';
import type { Der } from './der';
import {
  contextTag,
  der,
  derChildren,
  derContent,
  derNull,
  hexPairs,
  integer,
  isSameBytes,
  numberOf,
  octets,
  oid,
  oidOf,
  sequence,
  set,
  tags,
  toPem,
} from './der';
import { nameText } from './names';
import { decryptWithPassword, encryptionParameters, encryptWithPassword, randomBytes, rounds } from './passwords';
import { chainOf } from './verify';
import type { Command, Work } from './work';
import { cipherNames } from './work';

const numbers = {
  data: '1.2.840.113549.1.7.1',
  encrypted: '1.2.840.113549.1.7.6',
  key: '1.2.840.113549.1.12.10.1.2',
  certificate: '1.2.840.113549.1.12.10.1.3',
  x509: '1.2.840.113549.1.9.22.1',
  friendlyName: '1.2.840.113549.1.9.20',
  localKeyID: '1.2.840.113549.1.9.21',
  sha1: '1.3.14.3.2.26',
  sha256: '2.16.840.1.101.3.4.2.1',
} as const;
type Kind = keyof typeof numbers;

/** Encodes a PKCS #12 value preceded by its type's OID and, for a bag, followed by its attributes. */
const typed = (kind: Kind, value: Der, attributes?: Der): Der =>
  sequence(oid(numbers[kind]), contextTag(0, value), attributes);
const kindOf = (value: Der | undefined) =>
  (Object.keys(numbers) as Kind[]).find((kind) => numbers[kind] === oidOf(derChildren(value)[0]));
const innerOf = (value: Der | undefined): Der => derContent(derChildren(value)[1]);

/** Encodes a string as big-endian UTF-16. */
const wide = (text: string): Uint8Array =>
  Uint8Array.from(text.split('').flatMap((one) => [one.charCodeAt(0) >> 8, one.charCodeAt(0)]));

/**
 * Computes the MAC of a PKCS #12 file, with the key derived from the password as in RFC 7292, appendix B. One hash
 * block is enough for the key.
 */
function seal(
  hash: typeof sha1 | typeof sha256,
  password: string,
  salt: Uint8Array,
  count: number,
  content: Uint8Array,
): Uint8Array {
  const filled = (bytes: Uint8Array) =>
    Uint8Array.from({ length: Math.ceil(bytes.length / 64) * 64 }, (_, at) => bytes[at % bytes.length]!);
  let key: Uint8Array = concatBytes(...[Uint8Array.of(3), salt, wide(`${password}\0`)].map(filled));
  for (let round = 0; round < count; round++) key = hash(key);
  return hmac(hash, key, content);
}

function attributes(name: string | undefined, owner?: Certificate): Der | undefined {
  const all = [
    ...(name === undefined ? [] : [sequence(oid(numbers.friendlyName), set(der(tags.wide, wide(name))))]),
    ...(owner ? [sequence(oid(numbers.localKeyID), set(octets(sha1(owner.bytes))))] : []),
  ];
  return all.length > 0 ? set(...all) : undefined;
}

async function write(work: Work): Promise<void> {
  const { options } = work;
  const path = options.value('in');

  const file = await work.find(path);

  const key = options.has('nokeys')
    ? undefined
    : options.has('inkey')
      ? await work.key(options.value('inkey'), 'private key from -inkey file')
      : file &&
        ((await work.keyIn(file, path)) ??
          work.fail(`Could not read private key from -in file from ${path ?? '<stdin>'}`));
  const given = await work.list(path, 'certificates from -in file', file);
  const own =
    key &&
    (given.find(({ publicKey }) => isSameBytes(publicKey, key.publicKey)) ??
      work.fail(`No cert in -in file '${path}' matches private key`));
  const others = given.filter((one) => one !== own);
  if (options.has('chain')) {
    const known = options.has('CAfile') ? await work.list(options.value('CAfile'), 'trusted certificates') : [];
    const chain = chainOf(own ?? given[0]!, known, others);
    if (!known.includes(chain.at(-1)!)) work.fail('Error getting chain: unable to get local issuer certificate');
    others.push(...chain.filter((one) => !given.includes(one)));
  }
  if (options.has('certfile'))
    others.push(...(await work.list(options.value('certfile'), 'extra certificates from -certfile')));
  const password =
    (await work.password('password')) ??
    (await work.password('passout')) ??
    (await work.askTwice('Enter Export Password:'));
  const bag = ({ bytes }: Certificate, named: Der | undefined) =>
    typed('certificate', typed('x509', octets(bytes)), named);
  const ownAttributes = attributes(options.value('name'), own);
  const bags = [
    ...(own ? [bag(own, ownAttributes)] : []),
    ...others.map((one, at) => bag(one, attributes(options.values('caname')[at]))),
  ];
  const [algorithm, hidden] = derChildren(await work.here(encryptWithPassword(sequence(...bags), password)));
  const content = sequence(
    typed('encrypted', sequence(integer(0), sequence(oid(numbers.data), algorithm, der(0x80, derContent(hidden))))),
    key &&
      typed(
        'data',
        octets(sequence(typed('key', await work.here(encryptWithPassword(key.secret, password)), ownAttributes))),
      ),
  );
  const salt = randomBytes(8);
  const sum = sequence(sequence(oid(numbers.sha256), derNull), octets(seal(sha256, password, salt, rounds, content)));
  await work.write(
    options.value('out'),
    sequence(integer(3), typed('data', octets(content)), sequence(sum, octets(salt), integer(rounds))),
    true,
  );
}

function attributesText(bag: Der): string {
  const all = derChildren(derChildren(bag)[2] ?? set()).map((one) => {
    const value = derContent(derChildren(one, 1)[0]);
    const text =
      kindOf(one) === 'friendlyName' ? new TextDecoder('utf-16be').decode(value) : `${hexPairs(value, ' ')} `;
    return `    ${kindOf(one) ?? oidOf(derChildren(one)[0])}: ${text}\n`;
  });
  return all.length > 0 ? `Bag Attributes\n${all.join('')}` : 'Bag Attributes: <No Attributes>\n';
}

async function read(work: Work): Promise<void> {
  const { options } = work;
  const tell = (text: string) => options.has('info') && work.say(`${text}\n`);
  const lockText = (algorithm: Der | undefined) => {
    const { size, count, hash } = encryptionParameters(algorithm);
    return `PBES2, PBKDF2, AES-${size}-CBC, Iteration ${count}, PRF hmacWith${hash.replace('-', '')}`;
  };
  const file = await work.bytes(options.value('in'));
  const [content, [sum, salt, count] = []] =
    attempt(() => [derContent(innerOf(derChildren(file)[1])), derChildren(file, 2)] as const) ?? [];
  if (!content) throw new Error(`${options.value('in') ?? 'the input'} isn't a file of PKCS #12`);
  const password =
    (await work.password('password')) ??
    (await work.password('passin')) ??
    (await work.ask('Enter Import Password:', 'passin'));
  const [hash, expected, times] = [
    kindOf(derChildren(sum)[0]),
    derContent(derChildren(sum)[1]),
    count ? numberOf(count) : 1,
  ];
  if (hash !== 'sha1' && hash !== 'sha256')
    throw new Error("the file has a checksum that isn't simulated: SHA-1 and SHA-256 are");
  tell(`MAC: ${hash}, Iteration ${times}\nMAC length: ${expected.length}, salt length: ${derContent(salt).length}`);
  const wrong = () => work.fail('Mac verify error: invalid password?');
  if (!isSameBytes(seal({ sha1, sha256 }[hash], password, derContent(salt), times, content), expected)) wrong();
  const open = async (both: readonly Der[]) => (await work.here(decryptWithPassword(both, password))) ?? wrong();
  let text = '';
  for (const safe of derChildren(content)) {
    const hidden = kindOf(safe) === 'encrypted' ? derChildren(innerOf(safe), 1).slice(1) : undefined;
    tell(hidden ? `PKCS7 Encrypted data: ${lockText(hidden[0])}` : 'PKCS7 Data');
    for (const bag of derChildren(hidden ? await open(hidden) : derContent(innerOf(safe)))) {
      if (kindOf(bag) === 'key') {
        tell(`Shrouded Keybag: ${lockText(derChildren(innerOf(bag))[0])}`);
        if (options.has('nokeys', 'noout')) continue;
        const secret = await open(derChildren(innerOf(bag)));
        const pem = options.has('nodes', 'noenc') ? toPem('PRIVATE KEY', secret) : toPem(...(await work.lock(secret)));
        text += `${attributesText(bag)}Key Attributes: <No Attributes>\n${pem}`;
      } else if (kindOf(bag) === 'certificate') {
        tell('Certificate bag');
        const named = attributesText(bag);
        if (options.has('nocerts', 'noout', named.includes('localKeyID: ') ? 'cacerts' : 'clcerts')) continue;
        const { bytes, subject, issuer } = readCertificate(derContent(innerOf(innerOf(bag))));
        text += `${named}subject=${nameText(subject)}\nissuer=${nameText(issuer)}\n${toPem('CERTIFICATE', bytes)}`;
      } else throw new Error(`entries of the kind ${oidOf(derChildren(bag)[0])} aren't simulated`);
    }
  }
  await work.write(options.value('out'), text, true);
}

/** Implements `openssl pkcs12`, which reads and writes password-protected files with a key and certificates. */
export const pkcs12: Command = [
  'export in= inkey= certfile= chain CAfile= name= caname= out= passin= passout= password= info noout nokeys nocerts clcerts cacerts nodes noenc noiter nomaciter keyex keysig ' +
    cipherNames.join(' '),
  (work) => (work.options.has('export') ? write(work) : read(work)),
];
