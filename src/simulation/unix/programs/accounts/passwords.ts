import { md5, sha1 } from '@noble/hashes/legacy.js';
import { concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { encodeBase64, hashSync } from 'bcryptjs';
import { normalizePath } from '../../files/file-system';
import { reportGap } from '../../gap';
import { hasKeyboard, readAll, readNewPassword, readPassword } from '../../input';
import { readOptions, refuse } from '../../options';
import type { Process, Program } from '../../process';
import type { Run } from '../../run-command';
import { randomForSecrets } from '../chance';

const letters = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

function saltOf(process: Process, length: number): string {
  const next = randomForSecrets(process);
  return Array.from({ length }, () => letters[next() % letters.length]).join('');
}

/** Hashes a password with the MD5 scheme of crypt(3): `$1$` for Unix, `$apr1$` for Apache. */
function md5Crypt(password: string, salt: string, magic: '$1$' | '$apr1$'): string {
  const [key, grain] = [utf8ToBytes(password), utf8ToBytes(salt)];
  let hash = md5(concatBytes(key, grain, key));
  const parts = [key, utf8ToBytes(magic), grain];
  for (let left = key.length; left > 0; left -= 16) parts.push(hash.subarray(0, Math.min(16, left)));
  for (let left = key.length; left > 0; left >>= 1) parts.push(left & 1 ? Uint8Array.of(0) : key.subarray(0, 1));
  hash = md5(concatBytes(...parts));
  for (let round = 0; round < 1_000; round++) {
    const [first, last] = round & 1 ? [key, hash] : [hash, key];
    hash = md5(concatBytes(first, ...(round % 3 ? [grain] : []), ...(round % 7 ? [key] : []), last));
  }
  let text = '';
  const add = (high: number, middle: number, low: number, count: number) => {
    let bits = (high << 16) | (middle << 8) | low;
    for (let index = 0; index < count; index++, bits >>= 6) text += letters[bits & 63];
  };
  for (const [high, middle, low] of [
    [0, 6, 12],
    [1, 7, 13],
    [2, 8, 14],
    [3, 9, 15],
    [4, 10, 5],
  ] as const)
    add(hash[high]!, hash[middle]!, hash[low]!, 4);
  add(0, 0, hash[11]!, 2);
  return `${magic}${salt}$${text}`;
}

/** A cache of recent bcrypt hashes. Each takes 50 ms or more, and a client sends its password with every request. */
const hashes = new Map<string, string>();

/** Returns a password's bcrypt hash. `salt` is a salt, or another hash whose salt is reused. */
export function bcryptOf(password: string, salt: string): string {
  const key = salt.slice(0, 29) + password;
  const hash = hashes.get(key) ?? hashSync(password, salt.slice(0, 29));
  if (hashes.size >= 100) hashes.clear();
  hashes.set(key, hash);
  return hash;
}

const fitsBcrypt = (password: string, hash: string): boolean => hash.length === 60 && bcryptOf(password, hash) === hash;

const shaOf = (password: string): string => `{SHA}${btoa(String.fromCharCode(...sha1(utf8ToBytes(password))))}`;

function fitsHash(password: string, hash: string): boolean {
  const [, magic, salt = ''] = /^(\$1\$|\$apr1\$)([^$]*)/.exec(hash) ?? [];
  if (magic) return md5Crypt(password, salt, magic as '$1$') === hash;
  if (/^\$2[aby]\$(?:0[4-9]|1[0-7])\$[\w./]{53}$/.test(hash)) return fitsBcrypt(password, hash);
  return hash === `{PLAIN}${password}` || hash === shaOf(password);
}

const hashOf = (lines: readonly string[], user = ''): string | undefined =>
  lines.map((line) => line.trim().split(':')).find(([name]) => name === user)?.[1];

/**
 * The `Authorization` value that an engine sends to a registry, or to its proxy, instead of real credentials, so that
 * saved swarms hold no passwords.
 */
export const engineLogin = 'Engine';

/**
 * Returns the placeholder password of an account that the simulation makes up. It stands for the correct password that
 * a user would type.
 */
export const madeUpPassword = (username: string): string => `${username}-password`;

/** Parses the user name and password from a Basic `Authorization` header. */
export function basicAccount(authorization: string): readonly string[] | undefined {
  try {
    const bytes = atob(/^Basic (.*)/i.exec(authorization)?.[1] ?? '');
    return new TextDecoder().decode(Uint8Array.from(bytes, (one) => one.charCodeAt(0))).split(/:(.*)/s);
  } catch {
    return undefined;
  }
}

/** Returns true if the `Authorization` header matches one of the lines of an `htpasswd` file. */
export function isLoggedIn(lines: readonly string[], authorization = ''): boolean {
  if (authorization === engineLogin) return true;
  const [user, password] = basicAccount(authorization) ?? [];
  const hash = hashOf(lines, user);
  return password !== undefined && hash !== undefined && fitsHash(password, hash);
}

/** `openssl passwd [-1|-apr1] [-salt TEXT] [-stdin] [PASSWORD...]` prints MD5 password hashes. */
export function* opensslPasswd(process: Process): Run {
  const words = process.argv.slice(2);
  const at = words.indexOf('-salt');
  const [, given] = at < 0 ? [] : words.splice(at, 2);
  const other = words.find((word) => word.startsWith('-') && !['-1', '-apr1', '-stdin', '-noverify'].includes(word));
  if (other) {
    reportGap(process, `openssl passwd: ${other} isn't simulated: use -apr1 or -1\n`);
    return 1;
  }
  const operands = words.filter((word) => !word.startsWith('-'));
  let passwords: readonly string[] = operands;
  if (operands.length === 0 && words.includes('-stdin')) passwords = (yield* readAll(process)).match(/.+/g) ?? [];
  else if (operands.length === 0) {
    // Piped input delivers the password and its confirmation in a single read.
    const [first = '', second] = (yield* readPassword(process, 'Password: ')).split('\n');
    if (first === '') return 1;
    if (given === undefined && !words.includes('-noverify')) {
      const again = yield* readPassword(process, 'Verifying - Password: ');
      if ((second || again) !== first) return 1;
    }
    passwords = [first];
  }
  const magic = words.includes('-apr1') ? '$apr1$' : '$1$';
  const salt = given?.slice(0, 8) ?? saltOf(process, 8);
  process.stdout(passwords.map((password) => `${md5Crypt(password, salt, magic)}\n`).join(''));
  return 0;
}

/** Checks a user's password against the text of an `htpasswd` file, prints the result and returns the exit code. */
function verified({ stderr }: Process, text: string, user: string, password: string): number {
  const hash = hashOf(text.split('\n'), user);
  const fits = hash !== undefined && fitsHash(password, hash);
  const why = hash === undefined ? `User ${user} not found` : 'password verification failed';
  stderr(`${fits ? `Password for user ${user} correct.` : why}\n`);
  return fits ? 0 : hash === undefined ? 6 : 3;
}

/**
 * `htpasswd [-nbicBmsDv] [-C COST] [FILE] USER [PASSWORD]` adds, changes, deletes or verifies an entry of a password
 * file.
 */
export const htpasswd: Program = function* (process) {
  const { has, value, operands, wrong } = readOptions(process.argv.slice(1), { flags: 'nbicBmsDv', values: 'C' });
  const rest = [...operands];
  const named = has('n') ? undefined : rest.shift();
  const file = named && normalizePath(named, process.cwd);
  const [user, given] = rest;
  if (wrong !== undefined || user === undefined || rest.length !== (has('b') ? 2 : 1)) {
    if (wrong !== undefined) process.stderr(`htpasswd: ${wrong}\n`);
    process.stderr(
      'Usage:\n\thtpasswd [-cimBD] [-C cost] passwordfile username\n\thtpasswd -b[cmBD] [-C cost] passwordfile username password\n\n\thtpasswd -n[imB] [-C cost] username\n\thtpasswd -nb[mB] [-C cost] username password\n',
    );
    return 2;
  }
  const cost = Number(value('C') ?? 5);
  if (!Number.isInteger(cost) || cost < 4 || cost > 17) {
    process.stderr('htpasswd: argument to -C must be a positive integer from 4 to 17\n');
    return 2;
  }
  const before = file === undefined || has('c') ? '' : process.fs.read(file);
  if (before === undefined) {
    process.stderr(`htpasswd: cannot modify file ${named}; use '-c' to create it\n`);
    return 1;
  }
  let line = '';
  if (!has('D')) {
    let password = given;
    if (has('i') || !hasKeyboard(process)) password ??= (yield* readAll(process)).split(/\r?\n/, 1)[0]!;
    else if (has('v')) password ??= yield* readPassword(process, 'Enter password: ');
    else password ??= yield* readNewPassword(process, 'New password: ', 'Re-type new password: ');
    if (password === undefined) {
      process.stderr('htpasswd: password verification error\n');
      return 3;
    }
    if (has('v')) return verified(process, before, user, password);
    const salt = () => `$2b$${String(cost).padStart(2, '0')}$${encodeBase64(utf8ToBytes(saltOf(process, 16)), 16)}`;
    const hash = has('B')
      ? hashSync(password, salt()).replace('$2b$', '$2y$')
      : has('s')
        ? shaOf(password)
        : md5Crypt(password, saltOf(process, 8), '$apr1$');
    line = `${user}:${hash}\n`;
  }
  if (file === undefined) {
    process.stdout(`${line}\n`);
    return 0;
  }
  const lines = before.split('\n').filter((one) => one !== '');
  const others = lines.filter((one) => !one.startsWith(`${user}:`));
  const verb = has('D') ? 'Deleting' : others.length < lines.length ? 'Updating' : 'Adding';
  process.fs.write(file, others.map((one) => `${one}\n`).join('') + line);
  process.stderr(`${verb} password for user ${user}\n`);
  return 0;
};

/** `pwgen [OPTIONS] [LENGTH] [COUNT]` prints COUNT random passwords (default 1), one per line. */
export const pwgen: Program = (process) => {
  const { argv, stdout } = process;
  const { has, value, operands } = readOptions(argv.slice(1), {
    flags: '01ABCacnsvy',
    values: 'Nr',
    long: { 'num-passwords': 'N', 'remove-chars': 'r', 'no-numerals': '0', 'no-capitalize': 'A', symbols: 'y' },
  });
  const [length = 8, count = Number(value('N') ?? 1)] = operands.map(Number);
  const left = `${value('r') ?? ''}${has('B') ? 'B8G6I1l0OQDS5Z2' : ''}`;
  const signs = [...`${letters.slice(2)}${has('y') ? '!#$%&()*+,-./:;<=>?@[]^_{|}~' : ''}`].filter(
    (sign) => !left.includes(sign) && !(has('0') && /\d/.test(sign)) && !(has('A') && /[A-Z]/.test(sign)),
  );
  const next = randomForSecrets(process);
  for (let line = 0; line < count; line++)
    stdout(`${Array.from({ length }, () => signs[next() % signs.length]).join('')}\n`);
  return 0;
};

/**
 * `caddy hash-password [--plaintext PASSWORD]` prints a bcrypt hash. It uses cost 5, because Caddy's 14 takes seconds
 * for each hash and login.
 */
export const caddyPassword: Program = function* (process) {
  const words = process.argv.slice(2).map((word) => word.replace(/^-plaintext/, '--plaintext'));
  const { value, wrong } = readOptions(words, { values: 'pa', long: { plaintext: 'p', algorithm: 'a' } });
  if (wrong !== undefined || (value('a') ?? 'bcrypt') !== 'bcrypt') return refuse(process, words.join(' '));
  const password =
    value('p') ||
    (hasKeyboard(process)
      ? yield* readNewPassword(process, 'Enter password: ', 'Confirm password: ')
      : (yield* readAll(process)).replace(/\n.*/s, ''));
  if (!password) {
    process.stderr(`Error: ${password === '' ? 'plaintext is required' : 'password does not match'}\n`);
    return 1;
  }
  process.stdout(`${hashSync(password, `$2a$05$${saltOf(process, 21)}.`)}\n`);
  return 0;
};
