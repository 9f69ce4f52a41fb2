// Imitates `gpg` for package repository keys and for files encrypted with a passphrase.
import { messageOf } from '../../../api/errors';
import { bytesOf, contentOf } from '../../../formats/octets';
import { millisecond } from '../../../simulation/runtime';
import { fromBase64, toBase64 } from '../../../simulation/runtime/base64';
import type { Process, Program } from '../../../simulation/unix';
import { sleep } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { readAll } from '../../../simulation/unix/input';
import type { Options } from '../../../simulation/unix/options';
import { readOptions } from '../../../simulation/unix/options';
import { BrokenPipe } from '../../../simulation/unix/pipe';
import { textInput } from '../../../simulation/unix/process';
import { readFileOrStdin } from '../../../simulation/unix/programs/given';
import { writeFile } from '../../../simulation/unix/programs/text/tee';
import type { Run } from '../../../simulation/unix/run-command';
import { derive } from '../../../simulation/unix/run-command';
import { ciphers, decodeS2kCount, encryptWithPassphrase, noData, readEncryptedMessage } from './message';

const each = (letter: string, names: string) => Object.fromEntries(names.split(' ').map((name) => [name, letter]));

/** `X` stands for ignored options with a value, and `Y` for ignored options without one. */
const spec = {
  flags: 'acdeqsvBDJY',
  values: 'orzCFNPSX',
  long: {
    ...{ armor: 'a', symmetric: 'c', decrypt: 'd', encrypt: 'e', quiet: 'q', sign: 's', output: 'o', recipient: 'r' },
    ...{ batch: 'B', dearmor: 'D', yes: 'J', 'cipher-algo': 'C', 's2k-cipher-algo': 'C', 's2k-count': 'S' },
    ...{ passphrase: 'P', 'passphrase-file': 'F', 'passphrase-fd': 'N' },
    ...each('X', 'compress-algo compress-level digest-algo homedir pinentry-mode s2k-digest-algo s2k-mode'),
    ...each('Y', 'force-mdc no-symkey-cache no-tty no-use-agent verbose'),
  },
};

/** Decodes an ASCII-armored key or message. Returns undefined for other text. */
function dearmored(text: string): Uint8Array | undefined {
  const body = /^-----BEGIN.*\n(?:.+\n)*\n([\w+/=\n]*?)(?:=.{4}\n)?-----END/m.exec(text.replaceAll('\r\n', '\n'))?.[1];
  return body === undefined ? undefined : fromBase64(body.replace(/\s/g, ''));
}

function armored(bytes: Uint8Array): string {
  let sum = 0xb704ce;
  for (const byte of bytes) {
    sum ^= byte << 16;
    for (let bit = 0; bit < 8; bit++) sum = (sum << 1) ^ (sum & 0x800000 ? 0x1864cfb : 0);
  }
  const check = toBase64(Uint8Array.of(sum >> 16, sum >> 8, sum));
  return `-----BEGIN PGP MESSAGE-----\n\n${toBase64(bytes).replace(/.{1,64}/g, '$&\n')}=${check}\n-----END PGP MESSAGE-----\n`;
}

/** Reads the passphrase that the options specify. Also returns the process with the remaining input. */
function* passphraseOf(process: Process, options: Options): Run<readonly [Uint8Array, Process]> {
  const [word, file, number] = ['P', 'F', 'N'].map((letter) => options.value(letter));
  if (word !== undefined) return [bytesOf(word), process];
  if (file === undefined && number === undefined)
    throw new Error("the question for a passphrase isn't simulated: use --batch with --passphrase-file FILE");
  const isInput = number === '0' || file === '-' || file === '/dev/stdin';
  const stdin = isInput ? process.stdin : process.descriptors?.get(Number(number))?.source;
  const text = stdin
    ? yield* readAll(derive(process, { stdin }))
    : yield* readFileOrStdin(process, file ?? `/dev/fd/${number}`);
  if (text === undefined) throw new Error('no passphrase given');
  const [, line = '', rest = ''] = /^([^\n]*)\n?(.*)/s.exec(text)!;
  return [bytesOf(line), isInput ? derive(process, { stdin: textInput(rest) }) : process];
}

/** Encrypts (`gpg -c`) or decrypts (`gpg -d`) the input. If it is missing, prints an error and returns undefined. */
function* crypted(process: Process, options: Options): Run<string | undefined> {
  if (options.wrong) throw new Error(`${options.wrong.replace(/.* '(.*)'/, '$1')} isn't simulated`);
  const [passphrase, reader] = yield* passphraseOf(process, options);
  const text = yield* readFileOrStdin(reader, options.operands[0]);
  if (text === undefined) return undefined;
  const rest = () => sleep(process.sim, millisecond);
  if (!options.has('c')) {
    const { cipher, open } = readEncryptedMessage(dearmored(text) ?? bytesOf(text));
    if (cipher && !options.has('q'))
      process.stderr(`gpg: ${cipher}.CFB encrypted data\ngpg: encrypted with 1 passphrase\n`);
    return contentOf(yield* open(passphrase, rest));
  }
  if (passphrase.length === 0) throw new Error('error creating passphrase: Invalid passphrase');
  const name = (options.value('C') ?? 'AES256').toUpperCase().replace(/128$/, '');
  const [cipher] = [...ciphers].find(([, [one]]) => one === name) ?? [];
  if (cipher === undefined) throw new Error(`the cipher ${name} isn't simulated: AES, AES192 and AES256 are`);
  let count = 255;
  while (count > 96 && decodeS2kCount(count - 1) >= Number(options.value('S'))) count--;
  const message = yield* encryptWithPassphrase(bytesOf(text), passphrase, { cipher, count }, rest);
  return options.has('a') ? armored(message) : contentOf(message);
}

function* work(process: Process, options: Options): Run {
  const [file = '-'] = options.operands;
  const isKey = options.has('D');
  if (options.has('e') || (options.has('c') && options.has('s')))
    throw new Error("work with keys isn't simulated: gpg -c encrypts with a passphrase");
  const hasPassphrase = ['P', 'F', 'N'].some((letter) => options.value(letter) !== undefined);
  // Without a command, gpg decrypts a file into a new file next to it.
  const isBare = hasPassphrase && !options.wrong && /\.(?:asc|gpg|pgp)$/.test(file) && !options.has('s');
  if (!isKey && !options.has('c') && !options.has('d') && !isBare) return 0;
  const beside = options.has('c') ? `${file}.${options.has('a') ? 'asc' : 'gpg'}` : file.replace(/\.\w+$/, '');
  const target = options.value('o') ?? (file === '-' || isKey || options.has('d') ? '-' : beside);
  const text = yield* isKey ? readFileOrStdin(process, file) : crypted(process, options);
  if (text === undefined) return 2;
  const key = isKey ? dearmored(text) : undefined;
  if (isKey && !key) throw new Error(noData);
  const isKept = !isKey && !options.has('J') && !/^(?:-|\/dev\/.*)$/.test(target);
  if (isKept && process.fs.exists(normalizePath(target, process.cwd)))
    throw new Error(
      `${options.has('c') ? `symmetric encryption of '${file}'` : 'handle plaintext'} failed: File exists`,
    );
  return writeFile(process, target === '-' ? '/dev/stdout' : target, key ? contentOf(key) : text) ? 0 : 2;
}

/** Imitates `gpg --dearmor`, `-c` and `-d`. Other key operations have no effect. */
export const gpg: Program = function* (process) {
  try {
    return yield* work(process, readOptions(process.argv.slice(1), spec));
  } catch (error) {
    if (error instanceof BrokenPipe) throw error;
    process.stderr(`gpg: ${messageOf(error)}\n`);
    return 2;
  }
};
