import { fastcgi } from '../../../../proxies/nginx/fastcgi';
import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { askedPath, joinWithin, mediaTypeOfFile } from '../../../../simulation/daemon/guests/site';
import { noteUnchecked } from '../../../../simulation/runtime/unchecked';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { sleep, toolName } from '../../../../simulation/unix';
import { withAnswerDelay } from '../../../../simulation/unix/answer-time';
import { looksStandIn } from '../../../../simulation/unix/built-program';
import { clientPort } from '../../../../simulation/unix/capture';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { optionValue } from '../../../../simulation/unix/option-value';
import { formattedTime } from '../../../../simulation/unix/programs/system/date';
import type { Run } from '../../../../simulation/unix/run-command';
import { JavaScript } from '../node/quickjs';
import { httpAnswerFromProgram } from '../python/python';
import type { Interpreter } from '../runtime/interpreter';
import { ProgramError } from '../runtime/interpreter';
import { interpreterLibrary } from '../runtime/library';
import { ProgramHost } from '../runtime/program-host';

/** The server that PHP runs in, as `php_sapi_name()` names it. */
type Sapi = 'apache2handler' | 'cli' | 'cli-server' | 'fpm-fcgi';

/** A request, with the path and query of the front controller that handles it. */
type PageRequest = HttpRequest & { readonly script?: string; readonly query?: string | undefined };

/** Runs PHP pages in a container. */
export class Php {
  #interpreter: Interpreter | undefined;
  #asked: (Partial<HttpRequest> & { readonly file: string; readonly sapi: Sapi }) | undefined;
  #reply: HttpReply | undefined;
  /** True if the page needed an unsimulated feature, even if it caught the error. */
  #lacks = false;

  constructor(
    private readonly process: Process,
    private readonly sapi: Sapi,
    private readonly command = { argv: [] as readonly string[], cwd: '/' },
  ) {}

  /**
   * Runs a PHP file and returns its response, or a script's output and exit code. Returns undefined if it needs an
   * unsimulated feature.
   */
  page(file: string, request?: HttpRequest): HttpReply | undefined {
    this.#asked = { ...(request && { client: '127.0.0.1', ...request }), file, sapi: this.sapi };
    this.#reply = undefined;
    this.#lacks = false;
    try {
      this.#interpreter ??= this.#start();
      this.#interpreter.answer();
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      // The interpreter may have stopped in any state, so the next page gets a new one.
      this.#interpreter = undefined;
      return undefined;
    }
    return this.#lacks ? undefined : this.#reply;
  }

  /** Returns a page's response. If the page can't be simulated, the body says so and names the container. */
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

  /**
   * Returns true if the real container would also lack an included file. A folder without PHP files may be the empty
   * result of an unsimulated download or clone.
   */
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
      // An empty autoload.php is a placeholder for the one that Composer generates.
      if (source === '' && String(value).endsWith('vendor/autoload.php')) return undefined;
      if (source === undefined) return this.#isMissing(String(value)) ? false : undefined;
      return interpreterLibrary().translatePhp(source.replace(/^#!.*\r?\n/, ''));
    }
    if (kind === 'lacks') {
      this.#lacks = true;
      throw new ProgramError(`${value} isn't simulated`);
    }
    if (kind !== 'answer') return undefined;
    this.#reply = httpAnswerFromProgram(given);
    return true;
  }
}

/** Returns the file and arguments of `php [-d SETTING] [-f] FILE [ARG...]`, or undefined for other command lines. */
export function phpCommand([name = '', ...words]: readonly string[]): readonly string[] | undefined {
  while (/^-(?:[cd].*|[fnq])$/.test(words[0] ?? '')) words.splice(0, /^-[cd]$/.test(words[0]!) ? 2 : 1);
  return toolName(name) === 'php' && /^[^-]/.test(words[0] ?? '') ? words : undefined;
}

/**
 * Runs `php FILE` for a shell or an exec and returns its exit code, or undefined if the simulation can't determine the
 * result.
 */
export function* phpProgram(process: Process, words: readonly string[]): Run<number | undefined> {
  const argv = phpCommand(words);
  if (!argv) return undefined;
  const { cwd, fs, sim } = process;
  const file = normalizePath(argv[0]!, cwd);
  const source = fs.read(file);
  if (source === undefined || looksStandIn(source)) return undefined;
  const [printed, took] = withAnswerDelay(() => new Php(process, 'cli', { argv, cwd }).page(file));
  // A failure counts as unknown in two cases: the script slept, while the simulated swarm couldn't advance, or it
  // couldn't open a file that an unsimulated step may have created.
  if (!printed || (printed.status !== 0 && (took > 0 || printed.body.includes('Failed opening')))) return undefined;
  if (took > 0) yield sleep(sim, took);
  process.stdout(printed.body);
  return printed.status;
}

/** PHP-FPM, which runs pages on behalf of a web server. */
export class PhpFpm implements Server {
  readonly #php: Php;

  constructor(private readonly process: Process) {
    this.#php = new Php(process, 'fpm-fcgi');
  }

  answer(_port: number, request: HttpRequest): HttpReply {
    const { [fastcgi.file]: file, [fastcgi.client]: client, ...headers } = request.headers;
    // PHP-FPM speaks only FastCGI, so a plain HTTP request gets an empty reply.
    if (file === undefined) return { status: 200, body: '', raw: '' };
    if (this.process.fs.read(file) === undefined) return { status: 404, body: 'File not found.\n' };
    return this.#php.answer(file, { ...request, headers, client });
  }
}

/** Returns PHP-FPM's startup log. Adds its notices about the pool's user and group if it doesn't run as root. */
export function fpmLog(usual: string, { user }: Process): string {
  if (/^(?:root|0)?(?::|$)/.test(user)) return usual;
  const notice = (name: string) => `$1[pool www] '${name}' directive is ignored when FPM is not running as root\n`;
  return usual.replace(/(\[[^\]]*\] NOTICE: )(?=fpm is running)/, `${notice('user')}${notice('group')}$1`);
}

/**
 * PHP's built-in server, `php -S ADDRESS -t FOLDER`, which serves a folder's files and pages. `isQuiet` suppresses the
 * startup line.
 */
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
    const place = joinWithin(this.#root, name);
    const indexes = [place, this.#root].flatMap((folder) => [`${folder}/index.php`, `${folder}/index.html`]);
    const file = [place, ...indexes].map((path) => normalizePath(path)).find((path) => fs.read(path) !== undefined);
    if (file === undefined)
      return { status: 404, body: `The requested resource ${name} was not found on this server.` };
    if (!file.endsWith('.php'))
      return { status: 200, headers: { 'content-type': mediaTypeOfFile(file) }, body: fs.read(file)! };
    return this.#php.answer(file, request);
  }
}
