import { concatBytes } from '@noble/hashes/utils.js';
import { attempt } from '../../../api/errors';
import { resolvePath } from '../../../terminal/docker/paths';
import { secretLine } from '../../../terminal/docker/prompt';
import type { HostProcess } from '../../../terminal/host-process';
import type { Certificate } from './certificates';
import { readCertificate } from './certificates';
import type { Configuration } from './configuration';
import { readConfiguration, usualSettings } from './configuration';
import type { Der } from './der';
import { decoded, derChildren, pemOrDerBlocks, tags, toPem } from './der';
import { Failure } from './failure';
import type { Key } from './keys';
import { readKey } from './keys';
import { swarmFile, swarmRoot } from './node-certificate';
import type { Options } from './options';
import { decryptWithPassword, encryptWithPassword } from './passwords';

export const digestNames = ['md5', 'sha1', 'sha224', 'sha256', 'sha384', 'sha512'] as const;
/** The options that encrypt a key with a password. In the simulation, all of them use AES-256. */
export const cipherNames = ['des3', 'aes128', 'aes192', 'aes256', 'aes-128-cbc', 'aes-256-cbc'];

/** The password used in place of one that a tutorial's reader would type. */
const madeUp = 'swarmscope';

/** openssl's error line for a missing file, without the thread ID and source location. */
const notFound = 'error:80000002:system library:file_open:No such file or directory';

/** An openssl subcommand: its options, in the format that `Options` takes, and its implementation. */
export type Command = readonly [options: string, run: (work: Work) => Promise<void>];

/** One invocation of an openssl subcommand, with helpers for its options, files and passwords. */
export class Work {
  /** The exit code, unless the command throws. */
  status = 0;
  /** Input that has been read but not yet consumed. */
  #typed: Uint8Array = new Uint8Array();

  constructor(
    readonly process: HostProcess,
    readonly options: Options,
  ) {}

  /** The last digest named in the options, such as `sha256`. */
  get digest(): (typeof digestNames)[number] | undefined {
    return digestNames.find((name) => name === this.options.flags.findLast((flag) => /^(md5|sha\d+)$/.test(flag)));
  }

  say(text: string): void {
    this.process.stderr.write(text);
  }

  /** Reads a file, or stdin if there is no path. Returns undefined if the file can't be read. */
  async find(path: string | undefined): Promise<Uint8Array | undefined> {
    const { cwd, files, stdin } = this.process;
    if (path === '/dev/null') return new Uint8Array();
    if (path !== undefined && path !== '-') {
      const whole = resolvePath(cwd, path);
      const bytes = await files.read(whole).catch(() => undefined);
      return bytes?.length ? bytes : ((await swarmFile(this.process, whole, (work) => this.here(work))) ?? bytes);
    }
    const chunks = [this.#typed];
    for (let chunk = await stdin.read(); chunk; chunk = await stdin.read()) chunks.push(chunk);
    this.#typed = new Uint8Array();
    return concatBytes(...chunks);
  }

  async bytes(path: string | undefined): Promise<Uint8Array> {
    return (await this.find(path)) ?? this.fail(`Can't open "${path}" for reading, No such file or directory`);
  }

  fail(text: string): never {
    throw new Failure(text);
  }

  /**
   * Loads a file and parses it with `read`, which returns undefined if the file doesn't contain `what`. `after` is
   * appended to the error message.
   */
  async load<Result>(
    path: string | undefined,
    what: string,
    read: (file: Uint8Array) => Promise<Result | undefined>,
    after = '',
  ): Promise<Result> {
    const file =
      (await this.find(path)) ??
      this.fail(`Could not open file or uri for loading ${what} from ${path}\n${notFound}${after}`);
    return (await read(file)) ?? this.fail(`Could not read ${what} from ${path ?? '<stdin>'}${after}`);
  }

  /** Loads the certificates in a file, and fails if there are none. */
  async list(path: string | undefined, what: string, read?: Uint8Array): Promise<Certificate[]> {
    const file =
      read ??
      (await this.find(path)) ??
      this.fail(`Could not open file or uri for loading certs of ${what} from ${path}`);
    const all = await this.certificates(file);
    return all.length > 0 ? all : this.fail(`Could not read any ${what} from ${path ?? '<stdin>'}`);
  }

  /** Parses all certificates in a file's content. */
  async certificates(file: Uint8Array): Promise<Certificate[]> {
    const found: (Certificate | undefined)[] = [];
    for (const block of pemOrDerBlocks(file, /^CERTIFICATE$/))
      found.push(
        attempt(() => readCertificate(block)) ?? (await swarmRoot(this.process, block, (work) => this.here(work))),
      );
    return found.filter((one) => one !== undefined);
  }

  certificate(path: string | undefined, what = 'certificate'): Promise<Certificate> {
    return this.load(path, what, async (file) => (await this.certificates(file))[0], `\nUnable to load ${what}`);
  }

  /** Parses the private key in a file, decrypting it with the `-passin` password or a typed one. */
  async keyIn(file: Uint8Array, path: string | undefined): Promise<Key | undefined> {
    if (decoded(file).includes('Proc-Type: 4,ENCRYPTED'))
      throw new Error("encrypted keys in the old form aren't simulated: those in PKCS #8 are");
    let [block] = pemOrDerBlocks(file, /^(?!OPENSSH).*PRIVATE KEY$/);
    const inner = attempt(() => derChildren(block)) ?? [];
    if (inner.length === 2 && inner[0]![0] === tags.sequence) {
      const password = (await this.password('passin')) ?? (await this.ask(`Enter pass phrase for ${path}:`, 'passin'));
      block = await this.here(decryptWithPassword(inner, password));
    }
    return block && attempt(() => derChildren(block)[0]![0]) === tags.integer ? this.here(readKey(block)) : undefined;
  }

  key(path: string | undefined, what = 'private key', after = ''): Promise<Key> {
    return this.load(path, what, (file) => this.keyIn(file, path), after);
  }

  /**
   * Loads a configuration file. If the system's openssl.cnf is missing, built-in defaults apply. Debian's copy in
   * `/usr/lib` is a link to the one in `/etc`.
   */
  async configuration(path: string | undefined): Promise<Configuration> {
    const isUsual = path === undefined || /^\/(etc\/ssl|etc\/pki\/tls|usr\/lib\/ssl)\/openssl\.cnf$/.test(path);
    const file = isUsual
      ? await this.find(path?.replace('usr/lib', 'etc') ?? '/etc/ssl/openssl.cnf')
      : await this.bytes(path);
    const where = (line: number) => `${this.options.command}: Error on line ${line} of config file "${path}"`;
    return readConfiguration(file ? decoded(file) : usualSettings, this.process.env, where);
  }

  /** Writes a file, or stdout if there is no path. A file with a secret is readable only by its owner. */
  async write(path: string | undefined, content: string | Uint8Array, isSecret = false): Promise<void> {
    const { cwd, files, stdout } = this.process;
    if (path === undefined || path === '-' || path === '/dev/stdout') return stdout.write(content);
    if (path === '/dev/null') return;
    await files.write(resolvePath(cwd, path), content, isSecret ? 0o600 : undefined).catch(({ code }) => {
      const why = { EACCES: 'Permission denied', EISDIR: 'Is a directory', EROFS: 'Read-only file system' }[
        code as string
      ];
      const text = `Can't open "${path}" for writing, ${why ?? 'No such file or directory'}`;
      this.fail(isSecret ? `${this.options.command}: ${text}` : text);
    });
  }

  /** Writes `text` to `-out`, along with `value` in the `-outform` format unless `-noout` is given. */
  async put(text: string, label: string, value: Der): Promise<void> {
    const { options } = this;
    const isDer = /^der$/i.test(options.value('outform') ?? '');
    const both = options.command === 'pkey' ? toPem(label, value) + text : text + toPem(label, value);
    const content = options.has('noout') ? text : isDer ? value : both;
    await this.write(options.value('out'), content, label.endsWith('PRIVATE KEY'));
  }

  /** Encrypts a private key with a password from an option or the user. Returns the PEM label and the bytes. */
  async lock(secret: Der, given?: string): Promise<readonly [label: string, value: Der]> {
    const password =
      (await this.password('passout')) ??
      (await this.password('pass')) ??
      given ??
      (await this.askTwice('Enter PEM pass phrase:'));
    return ['ENCRYPTED PRIVATE KEY', await this.here(encryptWithPassword(secret, password))];
  }

  /** Reads the next line of input, or undefined at the end of input. */
  async line(): Promise<string | undefined> {
    const end = () => this.#typed.indexOf(10);
    while (end() < 0) {
      const chunk = await this.process.stdin.read();
      if (!chunk && this.#typed.length === 0) return undefined;
      this.#typed = concatBytes(this.#typed, chunk ?? Uint8Array.of(10));
    }
    const line = decoded(this.#typed.subarray(0, end()));
    this.#typed = this.#typed.subarray(end() + 1);
    return line;
  }

  /** Prompts for a password. `option` is the option that could supply it instead. */
  async ask(prompt: string, option: string): Promise<string> {
    this.say(prompt);
    const password = this.process.stdin.isTerminal ? await secretLine(this.process.stdin) : await this.line();
    this.say('\n');
    if (password !== undefined) return password;
    if (!prompt.startsWith('Verifying'))
      this.say(`openssl: nothing was typed, so the password is "${madeUp}": name your own with -${option}\n`);
    return madeUp;
  }

  async askTwice(prompt: string): Promise<string> {
    const option = this.options.command === 'genpkey' ? 'pass' : 'passout';
    const password = await this.ask(prompt, option);
    return password === (await this.ask(`Verifying - ${prompt}`, option)) ? password : this.fail('Verify failure');
  }

  /**
   * Reads a password option: `pass:TEXT`, `env:NAME`, `file:PATH` or `stdin`. Returns undefined if the option isn't
   * given.
   */
  async password(option: string): Promise<string | undefined> {
    const source = this.options.value(option);
    if (source === undefined) return undefined;
    const [, kind, value = ''] = /^(pass|env|file):(.*)$/s.exec(source) ?? [];
    const failed = (text: string) =>
      this.fail(`${text}\nError getting password${/^(x509|gen|enc|dgst)/.test(this.options.command) ? '' : 's'}`);
    if (kind === 'pass') return value;
    if (kind === 'env') return this.process.env[value] ?? failed(`No environment variable ${value}`);
    if (kind === 'file') return decoded((await this.find(value)) ?? failed(`Can't open file ${value}`)).split('\n')[0];
    if (source !== 'stdin') failed("Invalid password argument, missing ':' within the first 5 chars");
    return (await this.line()) ?? failed('Error reading password from BIO');
  }

  /** Pauses the swarm's clock while the real machine computes a key or a signature. */
  here<Result>(work: Promise<Result>): Promise<Result> {
    return this.process.clock.hold?.(work) ?? work;
  }
}
