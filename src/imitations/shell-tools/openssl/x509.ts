import { attempt } from '../../../api/errors';
import type { Certificate, Request, Wanted } from './certificates';
import { certificateMatchesHost, day, isSignedBy, makeCertificate, readRequest } from './certificates';
import { bytesToBigInt, decoded, hexPairs, integer, isSameBytes, pemOrDerBlocks, toPem } from './der';
import { hashes } from './digests';
import { extensionsText, makeExtensions, mergeExtensions } from './extensions';
import type { Key } from './keys';
import { nameText, parseSubject } from './names';
import { randomBytes } from './passwords';
import { certificateText, dateText, digitsOf, modulusText } from './text';
import type { Command, Work } from './work';
import { digestNames } from './work';

/** Loads the signing request from `-in`. `failure` is the error message for a file that contains none. */
export async function requestOf(work: Work, failure: string): Promise<Request> {
  const path = work.options.value('in');
  const file =
    (await work.find(path)) ?? work.fail(`Can't open "${path}" for reading, No such file or directory\n${failure}`);
  return attempt(() => readRequest(pemOrDerBlocks(file, /CERTIFICATE REQUEST$/)[0]!)) ?? work.fail(failure);
}

/**
 * Returns the serial number for a new certificate: that of `-set_serial`, the next one in the CA's serial file, or a
 * random one.
 */
async function nextSerial(work: Work): Promise<bigint> {
  const { options } = work;
  const given = options.number('set_serial');
  if (given !== undefined) return given;
  const beside = options.command === 'x509' ? options.value('CA')?.replace(/(?:\.[^./]*)?$/, '.srl') : undefined;
  const path = options.value('CAserial') ?? beside;
  const file = path === undefined ? undefined : await work.find(path);
  if (!file && options.has('CAserial') && !options.has('CAcreateserial'))
    work.fail(`${path}: No such file or directory`);
  const last = file && decoded(file).trim();
  if (last !== undefined && !/^([\da-f]{2})+$/i.test(last)) work.fail(`Unable to load number from ${path}`);
  const serial = last ? BigInt(`0x${last}`) + 1n : bytesToBigInt(randomBytes(20)) >> 1n;
  if (path !== undefined && (file || options.has('CAcreateserial')))
    await work.write(path, `${digitsOf(integer(serial))}\n`);
  return serial;
}

/** Issues a certificate for a request, signed by the `-CA` authority or else by the subject's own key. */
export async function issue(
  work: Work,
  request: Request,
  own: Key | undefined,
  digest: string,
  extensions: Wanted['extensions'],
): Promise<Certificate> {
  const { options, process } = work;
  const authority = options.has('CA') ? await work.certificate(options.value('CA'), 'CA certificate') : undefined;
  const key = authority
    ? await work.key(options.value('CAkey') ?? options.value('CA'), 'CA private key')
    : (own ?? work.fail('We need a private key to sign with, use -key or -CAkey or -CA with private key'));
  if (authority && !isSameBytes(authority.publicKey, key.publicKey))
    work.fail('CA certificate and CA private key do not match');
  const copied = /^copy/.test(options.value('copy_extensions') ?? '') ? request.extensions : [];
  const from = process.clock.now();
  const wanted: Wanted = {
    subject: request.subject,
    publicKey: request.publicKey,
    serial: integer(await nextSerial(work)),
    from,
    until: from + Number(options.number('days') ?? 30) * day,
    authority,
    key,
    digest,
    extensions: (context) => mergeExtensions(copied, extensions(context)),
  };
  return work.here(makeCertificate(wanted));
}

/** Implements `openssl x509 -req`, which signs a request. */
async function signRequest(work: Work): Promise<Certificate> {
  const { options } = work;
  const file = options.value('extfile');
  const configuration = file === undefined ? new Map<string, never>() : await work.configuration(file);
  const named = options.value('extensions') ?? configuration.get('default')?.get('extensions') ?? 'default';
  if (file === undefined && options.has('extensions'))
    work.say('Warning: ignoring -extensions option without -extfile\n');
  const failure = `Error checking extension section ${named}`;
  const section = file === undefined ? [] : (configuration.get(named) ?? work.fail(failure));
  // Check the extensions first, so that invalid values are reported before the key and the request are read.
  const words = [...section].filter(([name]) => !name.endsWith('KeyIdentifier'));
  makeExtensions(words, { configuration, publicKey: new Uint8Array() }, failure);
  const path = options.value('signkey') ?? options.value('key');
  const key = path === undefined ? undefined : await work.key(path);
  const request = await requestOf(work, 'Unable to load certificate request input');
  if (!(await work.here(isSignedBy(request, request.publicKey))))
    work.fail('Certificate request self-signature did not match the contents');
  work.say(`Certificate request self-signature ok\nsubject=${nameText(request.subject, options.value('nameopt'))}\n`);
  const subject = options.has('subj') ? parseSubject(options.value('subj')!) : request.subject;
  return issue(
    work,
    { ...request, subject, publicKey: options.has('CA') || !key ? request.publicKey : key.publicKey },
    key,
    work.digest ?? 'sha256',
    (context) =>
      makeExtensions(section, { ...context, configuration }, `Error adding extensions from section ${named}`),
  );
}

async function run(work: Work): Promise<void> {
  const { options, process } = work;
  if (!options.has('req') && options.has('CA', 'signkey', 'key'))
    throw new Error("x509: signing without -req isn't simulated");
  const certificate = options.has('req') ? await signRequest(work) : await work.certificate(options.value('in'));
  const { bytes, serial, issuer, subject, from, until, publicKey, extensions } = certificate;
  const style = options.value('nameopt');
  const fits = (option: string, title: string, kind: 'DNS' | 'IP Address') =>
    `${title} ${options.value(option)} does ${certificateMatchesHost(certificate, options.value(option)!, kind) ? '' : 'NOT '}match certificate\n`;
  const lines: Readonly<Record<string, () => string>> = {
    serial: () => `serial=${digitsOf(serial)}\n`,
    issuer: () => `issuer=${nameText(issuer, style)}\n`,
    subject: () => `subject=${nameText(subject, style)}\n`,
    startdate: () => `notBefore=${dateText(from)}\n`,
    enddate: () => `notAfter=${dateText(until)}\n`,
    dates: () => lines.startdate!() + lines.enddate!(),
    text: () => certificateText(certificate, style),
    pubkey: () => toPem('PUBLIC KEY', publicKey),
    modulus: () => modulusText(publicKey),
    fingerprint: () => `${work.digest ?? 'SHA1'} Fingerprint=${hexPairs(hashes[work.digest ?? 'sha1'][1](bytes))}\n`,
    ext: () => {
      const found = extensionsText(extensions, 0, options.value('ext')!.split(','));
      if (found === '') work.say('No extensions in certificate\n');
      return found;
    },
  };
  let text = [...new Set(options.flags)].map((flag) => lines[flag]?.() ?? '').join('');
  if (options.has('checkend')) {
    work.status = until <= process.clock.now() + Number(options.number('checkend')) * 1_000 ? 1 : 0;
    return work.write(options.value('out'), `${text}Certificate will ${work.status ? '' : 'not '}expire\n`);
  }
  if (options.has('checkhost')) text += fits('checkhost', 'Hostname', 'DNS');
  if (options.has('checkip')) text += fits('checkip', 'IP', 'IP Address');
  await work.put(text, 'CERTIFICATE', bytes);
}

export const x509: Command = [
  'in= inform= out= outform= noout nameopt= serial issuer subject startdate enddate dates text pubkey modulus fingerprint ext= ' +
    'checkend= checkhost= checkip= req signkey= key= passin= CA= CAkey= CAserial= CAcreateserial set_serial= days= subj= ' +
    `extfile= extensions= copy_extensions= ${digestNames.join(' ')}`,
  run,
];
