import { messageOf } from '../../../../api/errors';
import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { unknownReply } from '../../../../simulation/daemon/guests/http';
import type { Micros, Timer } from '../../../../simulation/runtime';
import { millisecond, second } from '../../../../simulation/runtime';
import { noteUnchecked } from '../../../../simulation/runtime/unchecked';
import type { HttpRequest, Process, Wait } from '../../../../simulation/unix';
import { toolName } from '../../../../simulation/unix';
import { withAnswerDelay } from '../../../../simulation/unix/answer-time';
import { markStandIn } from '../../../../simulation/unix/built-program';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { pythonAccess } from '../../../../simulation/unix/log-time';
import { goProgramArgv, goProgramOf } from '../go/build';
import { javaProgramOf } from '../java/build';
import { JavaScript } from '../node/quickjs';
import { withoutTypes } from '../node/typescript';
import { Php, PhpServer, phpCommand } from '../php/server';
import { programFiles, wholeProgram } from '../python/files';
import { Python } from '../python/micropython';
import {
  failUnsimulated,
  httpAnswerFromProgram,
  noAnswer,
  programPath,
  pythonCommand,
  pythonProcessInfo,
} from '../python/python';
import { PythonWork } from '../python/work';
import { isOpenTo } from '../runtime/bound-address';
import type { Interpreter } from '../runtime/interpreter';
import { ProgramError } from '../runtime/interpreter';
import { interpreterLibrary } from '../runtime/library';
import { ProgramHost } from '../runtime/program-host';
import { oldLibraries, unknownFilesMarker } from './libraries';
import type { Application } from './web-command';
import { applicationOf, endBySignal } from './web-command';

/** The maximum number of times that a program is woken up for its timers. */
const mostTurns = 10_000;

/**
 * The number of consecutive health checks after which a program's responses count as stable. Further checks would only
 * cost time and memory.
 */
const mostProbes = 200;

/** The maximum number of output chunks that are held back. */
const mostHeld = 200;

/** Matches common packages that add no routes to an application. */
const withoutPages = new RegExp(
  `^(?:${`aio_pika aiohttp amqplib apscheduler asyncpg bcrypt boto3 bs4 celery confluent_kafka cryptography cv2 dateutil decimal elasticsearch fastapi\\.middleware
  flask_bcrypt flask_limiter flask_login flask_migrate flask_session httpx joblib jose jsonwebtoken jwt kafka kafkajs keras lightgbm loguru matplotlib minio mlflow moment motor nltk numpy onnxruntime openai
  pandas passlib pika PIL psutil pytz scipy sentence_transformers sklearn spacy sqlite3 structlog tensorflow torch torchvision tqdm transformers
  werkzeug\\.security winston xgboost`.replace(/\s+/g, '|')})(?:$|[./])`,
);

/**
 * A web application in Python or JavaScript that runs in a container. Only the modules in `python/modules` and
 * `node/modules` are simulated. Other modules are replaced by stand-ins, and a response that depends on a stand-in is
 * unknown.
 */
export class WebApp implements Server {
  readonly waits = true;
  readonly #application: Application;
  readonly #host: ProgramHost;
  readonly #interpreter: Interpreter;
  readonly #work: PythonWork | undefined;
  /** True once the program has listened on a port. */
  #serves = false;
  /** True if the server has opened its port but is still loading its application, as Gunicorn does. */
  #isLoading = false;
  /** The open ports, each with the address that it is bound to. */
  readonly #ports = new Map<number, string>();
  /** Ports that the program serves without logging while it does other work, such as a metrics port. */
  readonly #sidePorts = new Set<number>();
  /** True once the program has received a signal. From then on it may exit as soon as it is idle. */
  #isStopping = false;
  #isOver = false;
  /** True if the program has queried a database. The open connection may keep it running. */
  #isConnected = false;
  /** True if the program handles its own access log, or writes none. */
  #logs = false;
  #isQuiet: boolean;
  /** True if the program is "lost": it used an unsimulated feature, so its later behaviour can't be trusted. */
  #isLost = false;
  /** True if an unsimulated package may have added routes. */
  #mayHavePages = false;
  /** True if the current request matched one of the program's own routes, so that a 404 is intended. */
  #isRouted = false;
  /** True if the current response depends on a stand-in for an unsimulated package. */
  #isDoubtful = false;
  /**
   * Output printed after the program used an unsimulated feature. It is held back until the program turns out to be a
   * server.
   */
  #held: (readonly [stream: 'stdout' | 'stderr', text: string])[] = [];
  readonly #ends: (code: number) => void;
  #next: Timer | undefined;
  #turns = 0;
  /** The time at which the last waiting client gets its response. */
  #busyUntil = 0;
  /** The number of health checks since the last ordinary request. */
  #probes = 0;
  #asked: (HttpRequest & { readonly port: number }) | undefined;
  #reply: HttpReply | undefined;
  readonly #cwd: string;
  /** True if the application restarts when its code changes. */
  #reloads: boolean;
  /** The application's source files, each with the contents that were loaded. */
  readonly #code = new Map<string, string | undefined>();
  /** True if the code has changed and the simulation can't run the new version. */
  #isOutdated = false;
  /** True if the application has exited while its watcher keeps running. */
  #awaitsChange = false;
  readonly #started: Micros;

  /** Starts the application. Throws if it needs an unsimulated feature, or serves nothing. */
  constructor(process: Process, cwd: string, application: Application, isQuiet: boolean, ends: (code: number) => void) {
    this.#application = application;
    this.#ends = ends;
    this.#cwd = cwd;
    this.#started = process.sim.now;
    this.#reloads = application.reloads ?? false;
    this.#isQuiet = isQuiet;
    const { env } = process;
    const file = application.file && normalizePath(application.file, cwd);
    const folder = (file?.replace(/\/[^/]*$/, '') ?? normalizePath(application.folder ?? '', cwd)) || '/';
    const version = `v${env.get('NODE_VERSION') ?? '22.20.0'}`;
    const program = {
      ...application,
      file,
      folder,
      cwd,
      version,
      argv: application.argv ?? [...(file ? [file] : []), ...(application.words ?? [])],
      standsIn: application.language !== 'python' || !file || serving.test(wholeProgram(process, file)),
      loadsAtOnce: isQuiet || application.isAgain,
      ...pythonProcessInfo(process, application.isUnbuffered ?? false),
    };
    const language = application.go
      ? 'Go'
      : application.java
        ? 'Java'
        : application.language === 'python'
          ? 'Python'
          : 'JavaScript';
    if (!application.shown) noteUnchecked(process.sim, 'language', language);
    this.#host = new ProgramHost(process, program, (kind, given, value) => this.#answerTo(kind, given, value));
    const { python, javaScript } = interpreterLibrary();
    if (application.language === 'python') {
      this.#work = new PythonWork(this.#host, () => this.#serves);
      this.#code = new Map(programFiles(process, folder));
      // A program that is mounted as a swarm config has the config's name, which may lack `.py`, so its file is added
      // separately.
      const text = (file && process.fs.read(file)) ?? '';
      if (file && /\bserve_forever\b/.test(text)) this.#code.set(file, text);
      this.#interpreter = new Python(python, this.#host, this.#code as Map<string, string>, file);
    } else {
      this.#interpreter = new JavaScript(javaScript, this.#host);
      this.#host.subscribers.onMessage = () => process.alive && this.#goOn();
    }
    if (!isQuiet && application.npm && !application.isAgain) process.stdout(application.npm.heading);
    if (!isQuiet) process.stdout(application.watcher?.[application.isAgain ? 'again' : 'first'] ?? '');
    try {
      this.#interpreter.start();
    } catch (error) {
      if (!this.#awaitsChange) throw error;
    }
    this.#isQuiet = false;
    if (this.#work) {
      const { status } = this.#work;
      if (this.#work.isDoubtful || (status !== undefined && !this.#endsTruly(status)))
        throw new ProgramError(this.#work.failure);
      return;
    }
    this.#follow(true);
    if (this.#isLost && !this.#serves && !this.#next) throw new ProgramError('it serves nothing');
  }

  #end(code: number, after = 0): void {
    if (this.#isOver || (this.#awaitsChange && !this.#isStopping)) return;
    const { process, subscribers } = this.#host;
    subscribers.close();
    const { isAgain, isTyped, reloads, watcher } = this.#application;
    if (!(watcher || isAgain || (isTyped && reloads)) || this.#isStopping) {
      this.#isOver = true;
      process.sim.after(after, () => this.#ends(code));
      return;
    }
    this.#awaitsChange = true;
    this.#ports.clear();
    process.stdout(watcher?.[code === 0 ? 'done' : 'failed'] ?? '');
    // pm2 gives up after 16 tries if a program exits within a second of its start.
    const isUnstable =
      watcher?.restarts && !isAgain && !this.#asked && process.sim.now + after < this.#started + second;
    this.#isOver = Boolean(isUnstable || (watcher?.givesUp && code !== 0));
    if (this.#isOver)
      process.sim.after(isUnstable ? 10 * second : 0, () => process.alive && this.#ends(isUnstable ? 2 : 1));
  }

  get #busyFor(): Micros {
    return Math.max(0, this.#busyUntil - this.#host.process.sim.now);
  }

  reloaded(): Server | undefined {
    const { process } = this.#host;
    const isDue =
      (this.#awaitsChange && this.#application.watcher?.restarts) ||
      (this.#reloads && [...this.#code].some(([path, text]) => process.fs.read(path) !== text));
    if (!isDue || this.#isStopping || this.#isOver) return undefined;
    this.#awaitsChange = false;
    for (const path of this.#code.keys()) this.#code.set(path, process.fs.read(path));
    this.#next?.cancel();
    this.#host.subscribers.close();
    this.#isOutdated = true;
    try {
      const next = new WebApp(
        process,
        this.#cwd,
        { ...this.#application, reloads: this.#reloads, isAgain: true },
        false,
        this.#ends,
      );
      // Keeps the old server if the reloaded Python program waits before it serves, since nothing would resume it.
      if (next.#work && !next.#serves && next.#work.status === undefined) return undefined;
      process.stderr(next.#work?.failure ?? '');
      return next;
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      markStandIn(process);
      return undefined;
    }
  }

  hears(signal: number): boolean {
    const interpreter = this.#interpreter;
    if (interpreter instanceof JavaScript && !this.#awaitsChange && interpreter.hears(signal)) {
      this.#isStopping = true;
      this.#turns = 0;
      this.#goOn(signal);
      return true;
    }
    const last = endBySignal({ ...this.#application, reloads: this.#reloads }, signal, this.#host.process);
    if (!last) return false;
    this.#isStopping = true;
    this.#host.process.stderr(last.said ?? '');
    // Java servers, Gunicorn and Uvicorn finish their open requests before they exit.
    const isOrderly = this.#application.java || /^(?:gunicorn|uvicorn)$/.test(this.#application.server ?? '');
    this.#end(last.code, isOrderly ? this.#busyFor : 0);
    return true;
  }

  /**
   * Returns true if the real program would also exit with this code. After an unsimulated feature, an exit counts only
   * if it follows a signal or a refused database connection.
   */
  #endsTruly(code: number | undefined): boolean {
    return !this.#isLost || this.#isStopping || (this.#host.isRefused && Boolean(code));
  }

  #release(): void {
    for (const [stream, text] of this.#held.splice(0)) this.#host.process[stream](text);
  }

  /** Keeps a Python program running until it exits or serves requests. */
  *work(): Generator<Wait, number | undefined, void> {
    const work = this.#work;
    if (!work) return undefined;
    const { process } = this.#host;
    try {
      // Servers such as Gunicorn have their own signal handlers.
      const status = yield* work.follow(this.#interpreter, !this.#application.server);
      this.#host.subscribers.close();
      if (work.isDoubtful) this.#loseStart();
      this.#isLoading = false;
      if (!this.#endsTruly(status)) return undefined;
      this.#release();
      if (status !== undefined) process.stderr(work.failure ?? '');
      return status;
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      this.#loseStart();
      return this.#isLost ? undefined : yield* failUnsimulated(process, error.message);
    }
  }

  /** Replaces a server with a stand-in if it waited during startup and then needed an unsimulated feature. */
  #loseStart(): void {
    const { process, program } = this.#host;
    const isServer = !program.file || /\b(?:django|fastapi|flask)\b/.test(wholeProgram(process, String(program.file)));
    this.#isLoading = false;
    if (isServer && !this.#serves) this.#host.ask('lacks', '"its start"');
  }

  /** Schedules the program's next timer, up to `mostTurns` times, or ends the program if it has nothing left to do. */
  #follow(isStart = false): void {
    this.#next?.cancel();
    this.#next = undefined;
    const due = this.#interpreter.due();
    // An idle program exits. A Go program exits only when its `main` returns, and `main` may be waiting for a signal.
    const mayEnd = !this.#application.go && (isStart || this.#isStopping || !this.#isConnected);
    if (due === undefined && mayEnd && !this.#work && this.#ports.size === 0 && this.#endsTruly(0))
      this.#end(0, this.#serves ? 0 : this.#host.slept * millisecond);
    if (due === undefined || this.#awaitsChange || ++this.#turns > mostTurns) return;
    const { process } = this.#host;
    this.#next = process.sim.after(due * millisecond, () => {
      if (process.alive && !process.isStopped) this.#goOn();
    });
  }

  #goOn(signal?: number): void {
    this.#host.waited = 0;
    try {
      this.#interpreter.goOn(signal);
      this.#follow();
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
    }
  }

  get mayChange(): boolean {
    return this.#probes < mostProbes;
  }

  listens(port: number, client?: string): boolean | undefined {
    if (this.#isLost && !this.#serves && !this.#isLoading) return undefined;
    const address = this.#ports.get(port);
    return address !== undefined && (client === undefined || isOpenTo(client, address, this.#host.process));
  }

  /** Returns true if a port is bound to IPv4 only. Go and Java treat 0.0.0.0 as all IPv4 and IPv6 addresses. */
  lacksIPv6(port: number): boolean {
    // A program isn't limited to IPv4 if its command line also names an IPv6 address.
    if (this.#host.process.argv.some((word) => word.includes('[::'))) return false;
    return !this.#application.go && !this.#application.java && /^\d+\./.test(this.#ports.get(port) ?? '');
  }

  answer(port: number, request: HttpRequest): HttpReply {
    this.#probes = request.isProbe ? this.#probes + 1 : 0;
    // A simulated request can't wait for the application to load, so it makes loading finish at once. A program that is
    // waiting for its database isn't hurried, because it would use up its retries.
    const hurries = this.#isLoading && !this.#sidePorts.has(port) && !request.isProbe && this.#work?.isIdle;
    if (hurries && this.#host.isRefused) return noAnswer;
    if (this.#isOutdated || (!this.#serves && !this.#sidePorts.has(port) && !hurries)) return unknownReply;
    // Saves the state of the outer request: the program may send a request to itself before it responds.
    const before = [this.#asked, this.#reply, this.#isDoubtful, this.#isRouted] as const;
    this.#isDoubtful = this.#isRouted = false;
    this.#asked = { ...request, port };
    this.#reply = undefined;
    this.#host.waited = 0;
    try {
      const [, took] = withAnswerDelay(() =>
        this.#work ? this.#work.answer(this.#interpreter) : this.#interpreter.answer(),
      );
      this.#busyUntil = Math.max(this.#busyUntil, this.#host.process.sim.now + took);
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      if (hurries) this.#loseStart();
    }
    if (hurries && this.#work.status !== undefined && !this.#work.isDoubtful) this.#reply ??= noAnswer;
    this.#follow();
    const reply = this.#reply ?? unknownReply;
    [this.#asked, this.#reply, this.#isDoubtful, this.#isRouted] = before;
    if (this.#work && reply !== noAnswer && !hurries && !this.#logs && !this.#sidePorts.has(port))
      this.#logAccess(request, 'stderr', pythonAccess(this.#host.process.sim.now, request, reply.status));
    return reply;
  }

  #logAccess({ isProbe, check }: HttpRequest, stream: 'stdout' | 'stderr', line: string): void {
    if (isProbe) check?.log(stream, line);
    else this.#host.process[stream](line);
  }

  /** Handles the host calls that are specific to servers. Returns undefined for calls that all programs share. */
  #answerTo(kind: string, given: Readonly<Record<string, unknown>>, value: unknown): unknown {
    if (this.#work && (kind !== 'exit' || !this.#serves)) {
      const told = this.#work.answerTo(kind, value);
      if (told !== undefined) return told;
    }
    if (kind === 'print') {
      if (this.#isQuiet) return true;
      if (!this.#isLost || this.#serves) return undefined;
      if (this.#held.length < mostHeld) this.#held.push([given[0] === 2 ? 'stderr' : 'stdout', String(given[1])]);
      return true;
    }
    if (kind === 'access' && this.#asked) {
      this.#logAccess(this.#asked, given[0] === 2 ? 'stderr' : 'stdout', String(given[1]));
      return true;
    }
    // If the build had unsimulated steps, a failing page may just lack their output files, so its response can't be
    // trusted.
    if (kind === 'page fails' && this.#host.process.hasTool(unknownFilesMarker)) this.#isDoubtful = true;
    if (kind === 'page fails' && (this.#isLost || this.#isDoubtful)) return true;
    if (kind === 'without types') return withoutTypes(String(value));
    if (kind === 'routed') this.#isRouted = true;
    if (kind === 'is old') return oldLibraries(this.#host.process).includes(String(value));
    if (kind === 'reloads') this.#reloads = true;
    if (kind === 'read' && this.#reloads && /^\/.*\.(?:[cm]?js|ts)$/.test(String(value)) && !this.#work)
      this.#code.set(String(value), this.#host.process.fs.read(String(value)));
    if (kind === 'server') this.#isConnected = true;
    if (kind === 'doubts') {
      this.#isDoubtful = true;
      return true;
    }
    if (kind === 'request') {
      const python = `Python/${this.#host.process.env.get('PYTHON_VERSION') ?? '3.12.10'}`;
      const server = this.#application.server ?? `Werkzeug/3.1.3 ${python}`;
      return { client: '127.0.0.1', ...this.#asked, python, server };
    }
    if (kind === 'lacks' || kind === 'uses') this.#mayHavePages ||= !withoutPages.test(String(value));
    if (kind === 'lacks') {
      this.#isLost = true;
      this.#host.isRefused = false;
      return true;
    }
    if (kind === 'fails') {
      if (this.#isLost) return true;
      this.#host.process.stderr(String(value));
      return this.#answerTo('exit', {}, 1);
    }
    if (kind === 'busy') return Math.ceil(this.#busyFor / millisecond);
    if (kind === 'closes') return this.#ports.delete(Number(value));
    if (kind === 'exit') {
      this.#reply ??= noAnswer;
      if (!this.#endsTruly(Number(value))) return true;
      this.#release();
      // If a Python thread slept where the interpreter couldn't be suspended, the exit is delayed by that time instead.
      this.#end(Number(value), this.#work && !this.#asked ? this.#host.slept * millisecond : 0);
      return true;
    }
    if (kind === 'side port') {
      this.#ports.set(Number(given[0]), String(given[1]));
      this.#sidePorts.add(Number(given[0]));
      return true;
    }
    if (kind === 'binds') {
      this.#isLoading = true;
      this.#ports.set(Number(given[0]), String(given[1]));
      return true;
    }
    if (kind === 'port') {
      this.#serves = true;
      this.#isLoading = false;
      this.#ports.set(Number(given[0]), String(given[1]));
      this.#logs = given[2] === true;
      this.#release();
      return true;
    }
    if (kind === 'status') return this.#isUnknown(Number(value)) ? unknownReply.status : value;
    if (kind !== 'answer') return undefined;
    this.#reply ??= this.#isUnknown(Number(given.status)) ? unknownReply : httpAnswerFromProgram(given);
    return true;
  }

  /**
   * Returns true if a response can't be trusted. An unsimulated package might have served the missing page or prevented
   * the error.
   */
  #isUnknown(status: number): boolean {
    return (
      this.#isDoubtful || (this.#mayHavePages && !this.#isRouted && status === 404) || (this.#isLost && status >= 500)
    );
  }
}

/** Starts PHP's built-in server, or runs a PHP script that prints its output and exits. */
function openPhp(
  process: Process,
  argv: readonly string[],
  cwd: string,
  isQuiet: boolean,
  ends: (code: number) => void,
) {
  if (argv.includes('-S')) return new PhpServer(process, argv, cwd, isQuiet);
  const words = isQuiet ? undefined : phpCommand(argv);
  const printed = words && new Php(process, 'cli', { argv: words, cwd }).page(normalizePath(words[0]!, cwd));
  if (printed) {
    process.stdout(printed.body);
    process.sim.after(0, () => ends(printed.status));
  } else markStandIn(process);
  unknown.add(process);
  return undefined;
}

/**
 * Translates a Go or Java program from a simulated build into JavaScript. Throws a `ProgramError` for code that can't
 * be translated.
 */
function translated(process: Process, argv: readonly string[], cwd: string): Application | undefined {
  const go = goProgramOf(process, argv, cwd);
  const java = go ? undefined : javaProgramOf(process, argv, cwd);
  try {
    if (java) {
      const { sources, ...more } = java;
      const texts = sources.map((source) => interpreterLibrary().translateJava(source));
      return { language: 'javascript', java: { texts, ...more } };
    }
    if (!go) return undefined;
    const texts = Object.entries(go.packages).map(([path, sources]) => [
      path,
      interpreterLibrary().translateGo(sources, go.values?.[path]),
    ]);
    return {
      language: 'javascript',
      argv: goProgramArgv(argv),
      go: { main: go.main, texts: Object.fromEntries(texts) },
    };
  } catch (error) {
    throw new ProgramError(messageOf(error));
  }
}

/** Returns the application that `python` starts, if its file exists. */
function pythonApplication(process: Process, argv: readonly string[], cwd: string): Application | undefined {
  const command = pythonCommand(argv);
  const file = command && programPath(process, command, cwd);
  if (file === undefined || !process.fs.exists(file)) return undefined;
  return {
    language: 'python',
    file,
    argv: [command!.file ?? file, ...command!.words],
    isUnbuffered: command!.isUnbuffered,
  };
}

/** Matches identifiers that are typical of programs that wait for requests. */
const serving =
  /\b(?:aiohttp|bind|bottle|cherrypy|dash|django|fastapi|flask|grpc|HTTPServer|listen|runserver|sanic|serve\w*|socketserver|streamlit|tornado|uvicorn)\b/i;

/**
 * Returns a placeholder server that prints why the program can't be simulated. If the image installed packages, the
 * real program would probably work, so the placeholder keeps running.
 */
const failed = (process: Process, why: string): Server => ({
  answer: () => unknownReply,
  listens: () => false,
  *work() {
    const status = yield* failUnsimulated(process, why);
    if (!process.hasUnlistedFiles) return status;
    process.stderr('# The simulation takes this program as running\n');
    return undefined;
  },
});

/** Processes whose program has already been tried and isn't a web application that can be simulated. */
const unknown = new WeakSet<Process>();

/**
 * Starts the web application of a command line. Returns undefined if there is none, or if it needs unsimulated
 * features. `isQuiet` suppresses startup messages that were printed before. `ends` is called when the program exits by
 * itself.
 */
export function openWebApp(
  process: Process,
  argv: readonly string[],
  cwd: string,
  isQuiet: boolean,
  ends: (code: number) => void,
): Server | undefined {
  if (unknown.has(process)) return undefined;
  if (toolName(argv[0] ?? '') === 'php') return openPhp(process, argv, cwd, isQuiet, ends);
  try {
    const application =
      translated(process, argv, cwd) ??
      pythonApplication(process, argv, cwd) ??
      applicationOf(argv, process.env, (path) => process.fs.read(normalizePath(path, cwd)));
    if (application) return new WebApp(process, cwd, application, isQuiet, ends);
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    markStandIn(process);
    const file = pythonApplication(process, argv, cwd)?.file;
    if (file !== undefined && !serving.test(wholeProgram(process, file))) return failed(process, error.message);
  }
  markStandIn(process);
  unknown.add(process);
  return undefined;
}
