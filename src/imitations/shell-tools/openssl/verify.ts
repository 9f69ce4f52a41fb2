import type { Certificate } from './certificates';
import { certificateMatchesHost, isSignedBy, signatureOf } from './certificates';
import { bitsOf, derChildren, derContent, isSameBytes, oidOf } from './der';
import { constraintsOf, extensionOf } from './extensions';
import { Failure } from './failure';
import { shapeOf } from './keys';
import { nameText } from './names';
import { isOfSwarm } from './node-certificate';
import type { Command, Work } from './work';

export const problems = {
  2: 'unable to get issuer certificate',
  7: 'certificate signature failure',
  9: 'certificate is not yet valid',
  10: 'certificate has expired',
  18: 'self-signed certificate',
  19: 'self-signed certificate in certificate chain',
  20: 'unable to get local issuer certificate',
  21: 'unable to verify the first certificate',
  25: 'path length constraint exceeded',
  26: 'unsuitable certificate purpose',
  32: 'key usage does not include certificate signing',
  62: 'hostname mismatch',
  64: 'IP address mismatch',
  79: 'invalid CA certificate',
} as const;
type Problem = readonly [number: keyof typeof problems, depth: number];

/** The error numbers after which openssl stops verifying. */
const final: readonly number[] = [2, 7, 9, 19, 20, 32, 62, 64];
const purposes: Readonly<Record<string, string>> = {
  sslserver: '1.3.6.1.5.5.7.3.1',
  sslclient: '1.3.6.1.5.5.7.3.2',
  any: '',
};

/**
 * Returns true if `issuer` could have issued `issued`: the names and key types match, and so do the key identifiers if
 * both have them.
 */
export function isIssuer(issuer: Certificate, issued: Certificate): boolean {
  const own = extensionOf(issuer.extensions, 'subjectKeyIdentifier');
  const named = extensionOf(issued.extensions, 'authorityKeyIdentifier');
  const [key, serial] = [0x80, 0x82].map((tag) => named && derChildren(named).find((one) => one[0] === tag));
  return (
    nameText(issuer.subject).toLowerCase() === nameText(issued.issuer).toLowerCase() &&
    (isOfSwarm(issued) || [undefined, shapeOf(issuer.publicKey).kind].includes(signatureOf(issued)?.[0])) &&
    (!own || !key || isSameBytes(derContent(own), derContent(key))) &&
    (!serial || isSameBytes(derContent(serial), derContent(issuer.serial)))
  );
}

/**
 * Builds the chain from a certificate up through its known issuers. Above a trusted issuer, only trusted certificates
 * are used.
 */
export function chainOf(
  leaf: Certificate,
  trusted: readonly Certificate[],
  others: readonly Certificate[],
): Certificate[] {
  const chain = [trusted.find(({ bytes }) => isSameBytes(bytes, leaf.bytes) && isIssuer(leaf, leaf)) ?? leaf];
  for (let last = leaf; !isIssuer(last, last); last = chain.at(-1)!) {
    const next = [...trusted, ...(trusted.includes(last) ? [] : others)].find(
      (one) => !chain.includes(one) && isIssuer(one, last),
    );
    if (!next) break;
    chain.push(next);
  }
  return chain;
}

export async function* problemsOf(
  work: Work,
  chain: readonly Certificate[],
  trusted: readonly Certificate[],
): AsyncGenerator<Problem> {
  const { options, process } = work;
  const [leaf, top, height] = [chain[0]!, chain.at(-1)!, chain.length - 1];
  const isPartial =
    options.has('partial_chain') && chain.some((one) => trusted.some(({ bytes }) => isSameBytes(bytes, one.bytes)));
  if (!isPartial && !isIssuer(top, top)) yield [trusted.includes(top) ? 2 : 20, height];
  else if (!isPartial && !trusted.includes(top)) yield [height > 0 ? 19 : 18, height];
  const purpose = purposes[options.value('purpose') ?? 'any'];
  if (purpose === undefined)
    throw new Error(`-purpose ${options.value('purpose')} isn't simulated: sslserver and sslclient are`);
  const signs = ({ extensions }: Certificate) => {
    const usage = extensionOf(extensions, 'keyUsage');
    return usage && (bitsOf(usage)[0]! & 4) > 0;
  };
  for (const [depth, one] of chain.entries()) {
    const [constraints, uses] = [
      extensionOf(one.extensions, 'basicConstraints'),
      extensionOf(one.extensions, 'extendedKeyUsage'),
    ];
    // A root needs no basicConstraints if it is version 1 or its key usage allows signing certificates.
    const { isAuthority, length } = constraints
      ? constraintsOf(constraints)
      : { isAuthority: one === top && (one.version === 1 || signs(one)), length: undefined };
    if (depth > 0 && (!isAuthority || signs(one) === false)) yield [79, depth];
    if (purpose && uses && !derChildren(uses).map(oidOf).includes(purpose)) yield [26, depth];
    if (depth - 1 > (length ?? Infinity)) yield [25, depth];
  }
  if (options.has('verify_hostname') && !certificateMatchesHost(leaf, options.value('verify_hostname')!, 'DNS'))
    yield [62, 0];
  if (options.has('verify_ip') && !certificateMatchesHost(leaf, options.value('verify_ip')!, 'IP Address'))
    yield [64, 0];
  const now = options.has('attime') ? Number(options.number('attime')) * 1_000 : process.clock.now();
  for (const [depth, one] of [...chain.entries()].reverse()) {
    const issuer = chain[depth + 1];
    if (issuer && signs(issuer) === false) yield [32, depth + 1];
    if (issuer && !isOfSwarm(one) && !(await work.here(isSignedBy(one, issuer.publicKey)))) yield [7, depth];
    if (!options.has('no_check_time') && (now < one.from || now >= one.until)) yield [now < one.from ? 9 : 10, depth];
  }
}

/** Loads the certificates from the files that the given options name. */
export async function certificatesFromOptions(work: Work, ...names: readonly string[]): Promise<Certificate[]> {
  const found: Certificate[] = [];
  for (const path of names.flatMap((name) => work.options.values(name))) {
    const certificates = await work.certificates((await work.find(path)) ?? new Uint8Array());
    found.push(...(certificates.length > 0 ? certificates : work.fail(`Error loading file ${path}`)));
  }
  return found;
}

/** Implements `openssl verify`. It trusts only the certificates that it is given, and no public authority. */
async function run(work: Work): Promise<void> {
  const { options, process } = work;
  const [trusted, others] = [
    await certificatesFromOptions(work, 'CAfile', 'trusted'),
    await certificatesFromOptions(work, 'untrusted'),
  ];
  for (const path of options.operands.length > 0 ? options.operands : [undefined]) {
    try {
      const chain = chainOf(await work.certificate(path, 'certificate file'), trusted, others);
      let isGood = true;
      for await (const [number, depth] of problemsOf(work, chain, trusted)) {
        work.say(`${nameText(chain[depth]!.subject)}\nerror ${number} at ${depth} depth lookup: ${problems[number]}\n`);
        isGood = false;
        if (final.includes(number)) break;
      }
      if (!isGood) work.fail(`error ${path ?? 'stdin'}: verification failed`);
      const lines = chain.map(
        (one, depth) => `depth=${depth}: ${nameText(one.subject)}${trusted.includes(one) ? '' : ' (untrusted)'}\n`,
      );
      process.stdout.write(`${path ?? 'stdin'}: OK\n${options.has('show_chain') ? `Chain:\n${lines.join('')}` : ''}`);
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      work.say(`${error.message}\n`);
      work.status = 2;
    }
  }
}

export const verify: Command = [
  'CAfile= trusted= untrusted= partial_chain purpose= verify_hostname= verify_ip= attime= no_check_time show_chain verbose no-CAfile no-CApath ...',
  run,
];
