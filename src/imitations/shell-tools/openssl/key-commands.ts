import type { Der } from './der';
import { integer, oid, oidOf, pemOrDerBlocks, sequence, toPem } from './der';
import { safePrime } from './groups';
import type { Key, Shape } from './keys';
import { curveOf, makeKey, shapeOf, traditionalKeyDer, traditionalKeyPem } from './keys';
import { keyText, modulusText } from './text';
import type { Command, Work } from './work';
import { cipherNames } from './work';

/**
 * Returns the type and size of a new key, from `-pkeyopt` and an algorithm such as `rsa:4096`, `EC`, `ec:FILE` or
 * `ed25519`.
 */
export async function requestedKeyShape(work: Work, algorithm: string, usualSize = 2_048): Promise<Shape> {
  const [, name = '', detail] = /^([^:]*)(?::(.*))?$/s.exec(algorithm.replace(/^\d/, 'rsa:$&'))!;
  const settings = new Map(work.options.values('pkeyopt').map((one) => one.split(':') as [string, string]));
  const other = [...settings].find(
    (pair) =>
      !/^(rsa_keygen_bits,|ec_paramgen_curve,|ec_param_enc,named_curve|rsa_keygen_pubexp,65537)/.test(pair.join()),
  );
  if (other) throw new Error(`-pkeyopt ${other.join(':')} isn't simulated`);
  const kind = name.toUpperCase();
  if (kind === 'RSA') return { kind, size: Number(settings.get('rsa_keygen_bits') ?? detail ?? usualSize) };
  if (kind === 'ED25519') return { kind };
  if (kind !== 'EC') throw new Error(`${name} keys aren't simulated: RSA, EC and ED25519 are`);
  const [parameters] = detail === undefined ? [] : pemOrDerBlocks(await work.bytes(detail), /^EC PARAMETERS$/);
  const curve = parameters ? oidOf(parameters) : settings.get('ec_paramgen_curve');
  return { kind, curve: curveOf(curve ?? work.fail('Error generating EC key')) };
}

/** Writes a private key, encrypted with a password if an option names a cipher. */
async function putKey(work: Work, { secret }: Key, text: string, isOld: boolean): Promise<void> {
  const { kind } = shapeOf(secret);
  if (work.options.has(...cipherNames) && !work.options.has('noout'))
    await work.put(text, ...(await work.lock(secret)));
  else if (isOld && kind !== 'ED25519') await work.put(text, `${kind} PRIVATE KEY`, traditionalKeyDer(secret));
  else await work.put(text, 'PRIVATE KEY', secret);
}

export const publicKeyIn = async (file: Uint8Array): Promise<Der | undefined> =>
  pemOrDerBlocks(file, /^PUBLIC KEY$/)[0];

async function generate(work: Work, algorithm: string): Promise<void> {
  const { options } = work;
  const key = await work.here(makeKey(await requestedKeyShape(work, algorithm)));
  await putKey(work, key, '', options.has('traditional') || /^der$/i.test(options.value('outform') ?? ''));
}

/** Implements `openssl rsa`, `ec` and `pkey`, which print a key or its public part and convert its format. */
async function convert(work: Work): Promise<void> {
  const { options } = work;
  const { command } = options;
  const path = options.value('in');
  if (command === 'ec') work.say('read EC key\n');
  const [what, after] = [command === 'pkey' ? 'key' : 'private key', command === 'ec' ? '\nunable to load Key' : ''];
  const key = options.has('pubin') ? undefined : await work.key(path, what, after);
  const publicKey = key?.publicKey ?? (await work.load(path, 'public key', publicKeyIn, after));
  if (command === 'rsa' && shapeOf(publicKey).kind !== 'RSA') work.fail('Not an RSA key');
  let text = options.has('text', 'text_pub') ? keyText(publicKey, options.has('text') ? key?.secret : undefined) : '';
  if (options.has('modulus')) text += modulusText(publicKey);
  if (options.has('check') && command === 'ec') work.say('EC Key valid.\n');
  else if (options.has('check')) text += command === 'rsa' ? 'RSA key ok\n' : 'Key is valid\n';
  if (command !== 'pkey' && !options.has('noout')) work.say(`writing ${command.toUpperCase()} key\n`);
  const isDer = /^der$/i.test(options.value('outform') ?? '');
  if (!key || options.has('pubout')) await work.put(text, 'PUBLIC KEY', publicKey);
  else await putKey(work, key, text, command === 'ec' || options.has('traditional') || (isDer && command === 'pkey'));
}

async function ecparam(work: Work): Promise<void> {
  const { options } = work;
  const name = options.value('name');
  if (name === undefined) throw new Error('ecparam: name the curve with -name');
  const curve = curveOf(name);
  if (name === 'secp256r1') work.say('using curve name prime256v1 instead of secp256r1\n');
  const parameters = options.has('noout') ? '' : toPem('EC PARAMETERS', oid(curve.number));
  const key = options.has('genkey') ? await work.here(makeKey({ kind: 'EC', curve })) : undefined;
  await work.write(options.value('out'), parameters + (key ? traditionalKeyPem(key.secret) : ''), key !== undefined);
}

async function pkcs8(work: Work): Promise<void> {
  const { options } = work;
  const { secret } = await work.key(options.value('in'), 'key');
  if (!options.has('topk8') || options.has('nocrypt')) return work.put('', 'PRIVATE KEY', secret);
  const password = options.has('passout') ? undefined : await work.askTwice('Enter Encryption Password:');
  await work.put('', ...(await work.lock(secret, password)));
}

/** Implements `openssl dhparam`. It writes a standard group, which is also safe for a real server. */
async function dhparam(work: Work): Promise<void> {
  const size = Number(work.options.operands[0]) || 2_048;
  work.say(`Generating DH parameters, ${size} bit long safe prime\n`);
  await work.put('', 'DH PARAMETERS', sequence(integer(safePrime(size)), integer(2)));
}

const ciphers = cipherNames.join(' ');
const converting = `in= inform= out= outform= passin= passout= pubin pubout text noout check ${ciphers}`;

export const keyCommands: Readonly<Record<string, Command>> = {
  genrsa: [
    `out= passout= traditional f4 F4 rand= ${ciphers} .`,
    (work) => generate(work, `rsa:${work.options.operands[0] ?? 2_048}`),
  ],
  genpkey: [
    `algorithm= paramfile= pkeyopt= out= outform= pass= quiet ${ciphers}`,
    (work) => {
      const [algorithm, file] = [work.options.value('algorithm'), work.options.value('paramfile')];
      if (algorithm === undefined && file === undefined) throw work.options.misuse();
      return generate(work, algorithm ?? `ec:${file}`);
    },
  ],
  ecparam: ['name= genkey noout out=', ecparam],
  rsa: [`${converting} modulus traditional`, convert],
  ec: [converting, convert],
  pkey: [`${converting} text_pub traditional`, convert],
  pkcs8: ['in= inform= out= outform= passin= passout= topk8 nocrypt v1= v2=', pkcs8],
  dhparam: ['out= outform= 2 dsaparam .', dhparam],
};
