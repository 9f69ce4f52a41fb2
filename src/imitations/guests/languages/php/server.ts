import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { noteUnchecked } from '../../../../simulation/runtime/unchecked';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { sleep, toolName } from '../../../../simulation/unix';
import { timed } from '../../../../simulation/unix/answer-time';
import { looksStandIn } from '../../../../simulation/unix/built-program';
import { clientPort } from '../../../../simulation/unix/capture';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { optionValue } from '../../../../simulation/unix/option-value';
import { formattedTime } from '../../../../simulation/unix/programs/system/date';
import type { Run } from '../../../../simulation/unix/run-command';
import { askedPath, below, typeOf } from '../../common/site';
import { JavaScript } from '../node/quickjs';
import { givenAnswer } from '../python/python';
import type { Interpreter } from '../runtime/interpreter';
import { ProgramError } from '../runtime/interpreter';
import { interpreterLibrary } from '../runtime/library';
import { ProgramHost } from '../runtime/program-host';

/** The server that PHP is in, by the name that `php_sapi_name()` gives. */
type Sapi = 'apache2handler' | 'cli' | 'cli-server' | 'fpm-fcgi';

/** A request, with the path and the query of the front controller that answers it. */
type PageRequest = HttpRequest & { readonly script?: string; readonly query?: string | undefined };

/** Runs pages of PHP in a container. */
export class Php {
  #interpreter: Interpreter | undefined;
  #asked: (Partial<HttpRequest> & { readonly file: string; readonly sapi: Sapi }) | undefined;
  #reply: HttpReply | undefined;
  /** Whether the page needed something that isn't simulated, also where it caught the error. */
  #lacks = false;

  constructor(
    private readonly process: Process,
    private readonly sapi: Sapi,
    private readonly command = { argv: [] as readonly string[], cwd: '/' },
  ) {}

  /** The answer to a request, or a program's output and exit status; undefined where it needs more than is simulated. */
  page(file: string, request?: HttpRequest): HttpReply | undefined {
    this.#asked = { ...(request && { client: '127.0.0.1', ...request }), file, sapi: this.sapi };
    this.#reply = undefined;
    this.#lacks = false;
    try {
      this.#interpreter ??= this.#start();
      this.#interpreter.answer();
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      // It may have stopped anywhere, so the next page gets a new one.
      this.#interpreter = undefined;
      return undefined;
    }
    return this.#lacks ? undefined : this.#reply;
  }

  /** The answer to a request. A page that needs more than is simulated says so, and which container answers. */
  answer(file: string, request: PageRequest): HttpReply {
    const body = `Hostname: ${this.process.hostname} (the simulation can't run ${file})\n`;
    return this.page(file, request) ?? { status: 200, body };
  }

  #start(): Interpreter {
    const { env, hostname } = this.process;
    const program = {
      php: true,
      ...this.command,
      env: Object.fromEntries(env),
      hostname,
      folder: '/',
      version: 'v22',
    };
    noteUnchecked(this.process.sim, 'language', 'PHP');
    const host = new ProgramHost(this.process, program, (kind, given, value) =>
      this.#answerTo(host, kind, given, value),
    );
    const interpreter = new JavaScript(interpreterLibrary().javaScript, host);
    interpreter.start();
    return interpreter;
  }

  /** Whether the real container lacks an included file. A folder without files of PHP may stand for a download or a clone. */
  #isMissing(path: string): boolean {
    const { process } = this;
    const folder = normalizePath('..', path);
    const isThere = process.fs.isFolder(folder) && process.fs.list(folder).some((name) => name.endsWith('.php'));
    return isThere && process.lacks?.(path, true) === true;
  }

  #answerTo(host: ProgramHost, kind: string, given: Readonly<Record<string, unknown>>, value: unknown): unknown {
    if (kind === 'request') {
      host.waited = 0;
      return this.#asked;
    }
    if (kind === 'php') {
      const source = this.process.fs.read(String(value));
      // An empty file stands for one that Composer makes.
      if (source === '' && String(value).endsWith('vendor/autoload.php')) return undefined;
      if (source === undefined) return this.#isMissing(String(value)) ? false : undefined;
      return interpreterLibrary().translatePhp(source.replace(/^#!.*\r?\n/, ''));
    }
    if (kind === 'lacks') {
      this.#lacks = true;
      throw new ProgramError(`${value} isn't simulated`);
    }
    if (kind !== 'answer') return undefined;
    this.#reply = givenAnswer(given);
    return true;
  }
}

/** The file and the arguments of `php [-d SETTING] [-f] FILE [WORD...]`; undefined for other command lines. */
export function phpCommand([name = '', ...words]: readonly string[]): readonly string[] | undefined {
  while (/^-(?:[cd].*|[fnq])$/.test(words[0] ?? '')) words.splice(0, /^-[cd]$/.test(words[0]!) ? 2 : 1);
  return toolName(name) === 'php' && /^[^-]/.test(words[0] ?? '') ? words : undefined;
}

/** Runs `php FILE` for a shell or an exec, and gives its exit status; undefined where the simulation doesn't know the result. */
export function* phpProgram(process: Process, words: readonly string[]): Run<number | undefined> {
  const argv = phpCommand(words);
  if (!argv) return undefined;
  const { cwd, fs, sim } = process;
  const file = normalizePath(argv[0]!, cwd);
  const source = fs.read(file);
  if (source === undefined || looksStandIn(source)) return undefined;
  const [printed, took] = timed(() => new Php(process, 'cli', { argv, cwd }).page(file));
  // The swarm stands still while the program waits for it, and a step that isn't simulated may have made a missing file.
  if (!printed || (printed.status !== 0 && (took > 0 || printed.body.includes('Failed opening')))) return undefined;
  if (took > 0) yield sleep(sim, took);
  process.stdout(printed.body);
  return printed.status;
}

/** Headers by which nginx tells PHP-FPM what FastCGI has as parameters. */
export const fastcgi = { file: 'fastcgi-script-filename', client: 'fastcgi-remote-addr' } as const;

/** PHP-FPM, which other servers ask for pages. */
export class PhpFpm implements Server {
  readonly #php: Php;

  constructor(private readonly process: Process) {
    this.#php = new Php(process, 'fpm-fcgi');
  }

  answer(_port: number, request: HttpRequest): HttpReply {
    const { [fastcgi.file]: file, [fastcgi.client]: client, ...headers } = request.headers;
    // It speaks FastCGI alone, which no browser understands.
    if (file === undefined) return { status: 200, body: '', raw: '' };
    if (this.process.fs.read(file) === undefined) return { status: 404, body: 'File not found.\n' };
    return this.#php.answer(file, { ...request, headers, client });
  }
}

/** PHP-FPM's first lines, with its notices where it can't become the user of its pool. */
export function fpmLog(usual: string, { user }: Process): string {
  if (/^(?:root|0)?(?::|$)/.test(user)) return usual;
  const notice = (name: string) => `$1[pool www] '${name}' directive is ignored when FPM is not running as root\n`;
  return usual.replace(/(\[[^\]]*\] NOTICE: )(?=fpm is running)/, `${notice('user')}${notice('group')}$1`);
}

/** `php -S ADDRESS -t FOLDER`: the files of a folder, and its pages. `isQuiet`: it has logged its start before. */
export class PhpServer implements Server {
  readonly #php: Php;
  readonly #root: string;
  readonly #address: string;

  constructor(
    private readonly process: Process,
    argv: readonly string[],
    cwd: string,
    isQuiet: boolean,
  ) {
    this.#php = new Php(process, 'cli-server');
    this.#root = normalizePath(optionValue(argv, '-t') ?? '.', cwd);
    this.#address = optionValue(argv, '-S') ?? '';
    const version = process.env.get('PHP_VERSION') ?? '8.4.7';
    if (!isQuiet) this.#log(`PHP ${version} Development Server (http://${this.#address}) started`);
  }

  #log(line: string): void {
    this.process.stderr(`[${formattedTime(this.process.sim.now, '%a %b %e %T %Y')}] ${line}\n`);
  }

  listens(port: number, client = '127.0.0.1'): boolean {
    return (
      this.#address.endsWith(`:${port}`) && (client.startsWith('127.') || !/^(?:localhost|127\.)/.test(this.#address))
    );
  }

  answer(_port: number, request: HttpRequest): HttpReply {
    const reply = this.#reply(request);
    const { client, method, path, isProbe } = request;
    if (!isProbe) this.#log(`${client}:${clientPort(this.process.sim.now)} [${reply.status}]: ${method} ${path}`);
    return reply;
  }

  #reply(request: HttpRequest): HttpReply {
    const { fs } = this.process;
    const name = askedPath(request);
    const place = below(this.#root, name);
    const indexes = [place, this.#root].flatMap((folder) => [`${folder}/index.php`, `${folder}/index.html`]);
    const file = [place, ...indexes].map((path) => normalizePath(path)).find((path) => fs.read(path) !== undefined);
    if (file === undefined)
      return { status: 404, body: `The requested resource ${name} was not found on this server.` };
    if (!file.endsWith('.php')) return { status: 200, headers: { 'content-type': typeOf(file) }, body: fs.read(file)! };
    return this.#php.answer(file, request);
  }
}
