import { hmac } from '@noble/hashes/hmac.js';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes } from '@noble/hashes/utils.js';
import { messageOf } from '../../api/errors';
import { contentOf } from '../../formats/octets';
import { fromBase64, toBase64 } from '../../simulation/runtime/base64';
import { readOptions } from '../../simulation/unix/options';
import { folderOf } from '../../stack/compose/paths';
import { resolvePath } from '../../terminal/docker/paths';
import type { HostProcess, HostProgram } from '../../terminal/host-process';
import { toPem } from './openssl/der';
import { traditionalKeyPem } from './openssl/keys';

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);

function count(number: number): Uint8Array {
  const bytes = new Uint8Array(4);
  new DataView(bytes.buffer).setUint32(0, number);
  return bytes;
}

/** Encodes bytes or text as an SSH string, prefixed with its length. */
export const sshString = (bytes: Uint8Array | string): Uint8Array => {
  const content = typeof bytes === 'string' ? utf8(bytes) : bytes;
  return concatBytes(count(content.length), content);
};

/** Decodes a base64url field of a JSON Web Key (RFC 7517). */
const partOf = (text: string | undefined): Uint8Array =>
  fromBase64(
    (text ?? '')
      .replaceAll('-', '+')
      .replaceAll('_', '/')
      .padEnd(Math.ceil((text ?? '').length / 4) * 4, '='),
  );

/** Encodes a big integer as an SSH mpint, with a leading zero byte if needed to keep it positive. */
const large = (text: string | undefined): Uint8Array => {
  const bytes = partOf(text);
  return sshString(bytes[0]! & 0x80 ? concatBytes(new Uint8Array(1), bytes) : bytes);
};

interface Made {
  readonly name: string;
  readonly publicKey: Uint8Array;
  readonly secret: Uint8Array;
  /** The private key in PKCS #8 format, for RSA keys only. */
  readonly pkcs8?: Uint8Array;
}

async function make(type: string, bits: number): Promise<Made> {
  const { subtle } = crypto;
  if (type === 'ed25519') {
    const pair = await subtle.generateKey('Ed25519', true, ['sign', 'verify']);
    const { x, d } = await subtle.exportKey(
      'jwk',
      (pair as { privateKey: Parameters<typeof subtle.exportKey>[1] }).privateKey,
    );
    const point = partOf(x);
    const secret = concatBytes(sshString(point), sshString(concatBytes(partOf(d), point)));
    return { name: 'ssh-ed25519', publicKey: concatBytes(sshString('ssh-ed25519'), sshString(point)), secret };
  }
  if (type === 'ecdsa') {
    const { privateKey } = await subtle.generateKey({ name: 'ECDSA', namedCurve: `P-${bits}` }, true, ['sign']);
    const { x, y, d } = await subtle.exportKey('jwk', privateKey);
    const name = `ecdsa-sha2-nistp${bits}`;
    const point = concatBytes(
      sshString(`nistp${bits}`),
      sshString(concatBytes(Uint8Array.of(4), partOf(x), partOf(y))),
    );
    return { name, publicKey: concatBytes(sshString(name), point), secret: concatBytes(point, large(d)) };
  }
  const how = {
    name: 'RSASSA-PKCS1-v1_5',
    hash: 'SHA-256',
    modulusLength: bits,
    publicExponent: new Uint8Array([1, 0, 1]),
  };
  const { privateKey } = await subtle.generateKey(how, true, ['sign', 'verify']);
  const { n, e, d, p, q, qi } = await subtle.exportKey('jwk', privateKey);
  return {
    name: 'ssh-rsa',
    publicKey: concatBytes(sshString('ssh-rsa'), large(e), large(n)),
    secret: concatBytes(...[n, e, d, qi, p, q].map(large)),
    pkcs8: new Uint8Array(await subtle.exportKey('pkcs8', privateKey)),
  };
}

/** Formats a private key file. `format` is the lowercased value of `-m`, which affects only RSA keys. */
function privateFile({ name, publicKey, secret, pkcs8 }: Made, comment: string, format: string | undefined): string {
  if (pkcs8 && format === 'pem') return traditionalKeyPem(pkcs8);
  if (pkcs8 && format === 'pkcs8') return toPem('PRIVATE KEY', pkcs8);
  const check = crypto.getRandomValues(new Uint8Array(4));
  const content = concatBytes(check, check, sshString(name), secret, sshString(comment));
  const rest = Uint8Array.from({ length: -content.length & 7 }, (_, at) => at + 1);
  const none = concatBytes(sshString('none'), sshString('none'), sshString(''));
  const whole = concatBytes(
    utf8('openssh-key-v1\0'),
    none,
    count(1),
    sshString(publicKey),
    sshString(concatBytes(content, rest)),
  );
  return `-----BEGIN OPENSSH PRIVATE KEY-----\n${toBase64(whole).replace(/.{1,70}/g, '$&\n')}-----END OPENSSH PRIVATE KEY-----\n`;
}

const fingerprint = (publicKey: Uint8Array): string => `SHA256:${toBase64(sha256(publicKey)).replace(/=+$/, '')}`;

/** Draws a key's randomart image: a walk across a grid, steered by the bits of the key's hash. */
function picture(publicKey: Uint8Array, title: string): string {
  const [width, height] = [17, 9];
  const field = new Uint8Array(width * height);
  let [x, y] = [8, 4];
  for (const byte of sha256(publicKey))
    for (let bits = byte, step = 0; step < 4; step++, bits >>= 2) {
      x = Math.min(width - 1, Math.max(0, x + (bits & 1 ? 1 : -1)));
      y = Math.min(height - 1, Math.max(0, y + (bits & 2 ? 1 : -1)));
      if (field[y * width + x]! < 14) field[y * width + x]!++;
    }
  const signs = [...field].map((times) => ' .o+=*BOX@%&#/^'[times]);
  [signs[4 * width + 8], signs[y * width + x]] = ['S', 'E'];
  const rows = Array.from(
    { length: height },
    (_, row) => `|${signs.slice(row * width, (row + 1) * width).join('')}|\n`,
  );
  const framed = (text: string): string => {
    const front = Math.floor((width - text.length) / 2);
    return `+${'-'.repeat(front)}${text}${'-'.repeat(width - front - text.length)}+\n`;
  };
  return `${framed(`[${title}]`)}${rows.join('')}${framed('[SHA256]')}`;
}

/** Prompts until the same passphrase is typed twice. Returns '' if the input isn't interactive. */
async function newPassphrase(process: HostProcess): Promise<string> {
  const { stdin, stdout, stderr } = process;
  const ask = async (prompt: string): Promise<string> => {
    stderr.write(prompt);
    const show = stdin.hide?.();
    const typed = await (stdin.hasPerson ? answer(process, '') : Promise.resolve('')).finally(show);
    stderr.write('\n');
    return typed;
  };
  for (;;) {
    const first = await ask('Enter passphrase (empty for no passphrase): ');
    if ((await ask('Enter same passphrase again: ')) === first) return first;
    stdout.write('Passphrases do not match.  Try again.\n');
  }
}

/** Prints a question and reads one line of input. Returns '' at the end of input. */
async function answer({ stdin, stderr }: HostProcess, question: string): Promise<string> {
  stderr.write(question);
  let text = '';
  while (!text.includes('\n')) {
    const chunk = await stdin.read();
    if (!chunk) break;
    text += new TextDecoder().decode(chunk);
  }
  return text.split('\n')[0]!.trim();
}

/**
 * Formats a public key's size and fingerprint as `ssh-keygen -l` does. Returns undefined if the text isn't a public
 * key.
 */
export function keyLine(text: string, isMd5 = false): string | undefined {
  const [name = '', body = '', ...comment] = text.trim().split(' ');
  if (!/^(?:ecdsa|ssh)-/.test(name)) return undefined;
  const key = fromBase64(body);
  const type = /ecdsa|ed25519|rsa/.exec(name)?.[0].toUpperCase();
  const size = type === 'RSA' ? Math.floor((key.length - 22) / 64) * 512 : (/nistp(\d+)/.exec(name)?.[1] ?? 256);
  const print = isMd5 ? `MD5${bytesToHex(md5(key)).replace(/../g, ':$&')}` : fingerprint(key);
  return `${size} ${print} ${comment.join(' ') || 'no comment'} (${type})\n`;
}

async function show(process: HostProcess, path: string, isMd5: boolean): Promise<number> {
  const { stdout, stderr } = process;
  const text =
    path === '-' ? await answer(process, '') : (await textOf(process, `${path}.pub`)) || (await textOf(process, path));
  const line = keyLine(text, isMd5);
  if (line) stdout.write(line);
  else stderr.write(`ssh-keygen: ${path}: ${text ? 'is not a public key file.' : 'No such file or directory'}\n`);
  return line ? 0 : 255;
}

const textOf = async ({ files, cwd }: HostProcess, path: string): Promise<string> =>
  new TextDecoder().decode(await files.read(resolvePath(cwd, path)).catch(() => undefined));

/** Hashes a host name as `known_hosts` files store it. */
export const hiddenHost = (host: string, salt: Uint8Array): string =>
  `|1|${toBase64(salt)}|${toBase64(hmac(sha1, salt, utf8(host)))}`;

/** Implements `ssh-keygen -F`, which prints a host's lines in a `known_hosts` file. */
async function findHost(process: HostProcess, host: string, path: string): Promise<number> {
  const found = (await textOf(process, path)).split('\n').flatMap((line, at) => {
    const [names = ''] = line.split(' ');
    const salt = /^\|1\|([A-Za-z\d+/]{27}=)\|/.exec(names)?.[1];
    const fits = names.split(',').includes(salt ? hiddenHost(host, fromBase64(salt)) : host);
    return fits ? `# Host ${host} found: line ${at + 1} \n${line}\n` : [];
  });
  process.stdout.write(found.join(''));
  return found.length > 0 ? 0 : 1;
}

/** Implements `ssh-keygen -y` by printing the `.pub` file next to the private key. */
async function showPublic(process: HostProcess, path: string): Promise<number> {
  const text = await textOf(process, `${path}.pub`);
  if (text) process.stdout.write(text);
  else process.stderr.write(`ssh-keygen: -y needs ${path}.pub here: the shell reads no private keys\n`);
  return text ? 0 : 255;
}

/**
 * Implements `ssh-keygen`, which generates real RSA, ECDSA and Ed25519 keys. It never overwrites an existing key, which
 * may be the user's own.
 */
export const sshKeygen: HostProgram = async (process) => {
  const { stdout, stderr, files, env } = process;
  const options = readOptions(process.args, { flags: 'AHqlyvo', values: 'tbNPfCEamRFO' });
  if (options.wrong !== undefined) {
    stderr.write(
      `unknown option${options.wrong.replace(/^.*--/, ' --')}\nusage: ssh-keygen [-q] [-b bits] [-C comment] [-f output_keyfile] [-t rsa | ecdsa | ed25519]\n`,
    );
    return 1;
  }
  const given = options.value('f');
  if (options.has('l'))
    return show(process, given ?? `${env.HOME}/.ssh/id_rsa.pub`, /^md5$/i.test(options.value('E') ?? ''));
  // `-A` and `-R` do nothing: simulated machines already have host keys, and their `ssh` doesn't check `known_hosts`.
  if (options.values.has('R') || options.has('A')) return 0;
  const host = options.value('F');
  if (host !== undefined) return findHost(process, host, given ?? `${env.HOME}/.ssh/known_hosts`);
  if (options.has('y')) return showPublic(process, given ?? `${env.HOME}/.ssh/id_rsa`);
  if (options.has('H')) return 0;
  const type = options.value('t') ?? 'rsa';
  const say = (text: string): void => {
    if (!options.has('q')) stdout.write(text);
  };
  if (!/^(?:ecdsa|ed25519|rsa)$/.test(type)) {
    stderr.write(`ssh-keygen: keys of the type ${type} aren't simulated: rsa, ecdsa and ed25519 are\n`);
    return 1;
  }
  const bits = type === 'ed25519' ? 256 : Number(options.value('b') ?? (type === 'rsa' ? 3_072 : 256));
  if (type === 'ecdsa' && ![256, 384, 521].includes(bits)) {
    stderr.write('Invalid ECDSA key length: valid lengths are 256, 384 or 521 bits\n');
    return 255;
  }
  if (options.value('N') || options.value('P')) {
    stderr.write("ssh-keygen: keys with a passphrase aren't simulated: use -N ''\n");
    return 1;
  }
  say(`Generating public/private ${type} key pair.\n`);
  const usual = `${env.HOME}/.ssh/id_${type}`;
  const name = given ?? ((await answer(process, `Enter file in which to save the key (${usual}): `)) || usual);
  const path = resolvePath(process.cwd, name);
  const folder = folderOf(usual);
  if (folderOf(path) === folder && (await files.kind(folder)) === undefined) {
    const isMade = await files.makeFolder(folder).then(
      () => true,
      () => false,
    );
    if (isMade && !options.has('q')) stderr.write(`Created directory '${folder}'.\n`);
  }
  if ((await files.kind(path)) !== undefined) {
    stdout.write(`${name} already exists.\n`);
    if ((await answer(process, 'Overwrite (y/n)? ')) === 'y')
      stderr.write(`ssh-keygen: ${name} stays: the shell replaces no keys\n`);
    return 1;
  }
  const passphrase = options.values.has('N') || options.values.has('P') ? '' : await newPassphrase(process);
  if (passphrase !== '') {
    stderr.write("ssh-keygen: keys with a passphrase aren't simulated: run it again, and leave the passphrase empty\n");
    return 1;
  }
  const work = make(type, bits);
  const made = await (process.clock.hold?.(work) ?? work);
  const machine = await files.read('/etc/hostname').then(contentOf, () => 'swarm-1');
  const comment = options.value('C') ?? `${env.USER ?? 'root'}@${machine.trim()}`;
  try {
    await files.write(path, privateFile(made, comment, options.value('m')?.toLowerCase()), 0o600);
  } catch (error) {
    stderr.write(`Saving key "${name}" failed: ${messageOf(error).replace(/^ENOENT: n(.*?),.*/, 'N$1')}\n`);
    return 1;
  }
  await files.write(`${path}.pub`, `${made.name} ${toBase64(made.publicKey)} ${comment}\n`);
  const title = `${type.toUpperCase()} ${bits}`;
  say(
    `Your identification has been saved in ${name}\nYour public key has been saved in ${name}.pub\nThe key fingerprint is:\n` +
      `${fingerprint(made.publicKey)} ${comment}\nThe key's randomart image is:\n${picture(made.publicKey, title)}`,
  );
  return 0;
};
