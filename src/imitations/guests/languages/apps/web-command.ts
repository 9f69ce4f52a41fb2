import type { Process } from '../../../../simulation/unix';
import { toolName } from '../../../../simulation/unix';
import { optionValue } from '../../../../simulation/unix/option-value';
import { goProgramOf } from '../go/build';
import type { JavaProgram } from '../java/build';
import { javaProgramOf } from '../java/build';
import type { NodeCommand } from '../node/command';
import { nodeCommand } from '../node/command';
import { pythonCommand } from '../python/python';
import type { Watcher } from './watchers';
import { nodemon, nodeWatch, pm2 } from './watchers';

/** The program of a container: a file, or an application object in a module that a server such as Gunicorn runs. */
export interface Application extends Partial<NodeCommand> {
  readonly language: 'python' | 'javascript';
  readonly module?: string;
  /** The folder that contains `module`, if it isn't the working directory. */
  readonly folder?: string;
  readonly name?: string;
  readonly port?: number;
  /** The address that the application listens on. */
  readonly host?: string;
  readonly debug?: boolean;
  /** True if the application restarts when one of its source files changes. */
  readonly reloads?: boolean;
  /** True if the application has been reloaded. If it then exits, its watcher waits for the next change. */
  readonly isAgain?: boolean;
  readonly watcher?: Watcher;
  /** True if the application is started by a runner that reads TypeScript. */
  readonly isTyped?: boolean;
  /** True if the application's output is unbuffered. */
  readonly isUnbuffered?: boolean;
  /** The program's arguments. */
  readonly argv?: readonly string[];
  /** The application's name as the user wrote it. */
  readonly title?: string;
  /** A translated Go program, in the form that `_go/run.js` expects. */
  readonly go?: { readonly main: string; readonly texts: Readonly<Record<string, string>> };
  /** A translated Java program, in the form that `_java/run.js` expects. */
  readonly java?: Omit<JavaProgram, 'sources'> & { readonly texts: readonly string[] };
  /**
   * The folder that `serve` or `http-server` serves. With `isSingle`, the index page is served in place of missing
   * files.
   */
  readonly shown?: { readonly folder: string | undefined; readonly isSingle: boolean };
  /** The script that npm runs to start the application, and the heading that npm prints first. */
  readonly npm?: { readonly script: string; readonly heading: string };
  /** The application server, such as `gunicorn`, and its options. */
  readonly server?: string;
  readonly options?: Readonly<Record<string, string | number>>;
}

/**
 * Returns true if a command line starts an interpreter or an application server. If the container `hasFiles`, a program
 * from a simulated build counts too.
 */
export const mayBeWebApp = (process: Process, argv: readonly string[], hasFiles: boolean): boolean =>
  /^(?:python[\d.]*|fastapi|flask|gunicorn|http-server|serve|uvicorn|uwsgi|node|nodejs|nodemon|php|pm2-runtime|ts-node(?:-dev)?|tsnd|tsx|npm|yarn|pnpm)$/.test(
    toolName(argv[0] ?? ''),
  ) ||
  (hasFiles && (goProgramOf(process, argv, process.cwd) ?? javaProgramOf(process, argv, process.cwd)) !== undefined);

const usualPorts: Readonly<Record<string, number>> = { fastapi: 8_000, flask: 5_000, gunicorn: 8_000, uvicorn: 8_000 };

/** Strips a leading tool that only selects the packages for a command: `uv run`, `poetry run`, `npx`. */
export function withoutRunner(argv: readonly string[]): readonly string[] {
  const words = /^(?:(?:uv|poetry|pipenv|pdm) run|npx)\b/.exec([toolName(argv[0] ?? ''), argv[1]].join(' '))?.[0];
  if (words === undefined) return argv;
  const rest = argv.slice(words.split(' ').length);
  const command = rest.slice(
    Math.max(
      0,
      rest.findIndex((word) => !word.startsWith('-')),
    ),
  );
  return command[0]?.endsWith('.py') ? ['python', ...command] : command;
}

/** Looks up the script that `npm start` or `yarn dev` runs in the text of package.json. */
export function npmScriptOf([name = '', ...words]: readonly string[], manifest: string): Application['npm'] {
  const wanted = name === 'npm' ? (words[0] === 'run' ? words[1] : words[0]) : words.find((word) => word !== 'run');
  try {
    const { scripts, name: own, version } = JSON.parse(manifest);
    const script = scripts?.[wanted ?? ''] ?? (wanted === 'start' ? 'node server.js' : undefined);
    if (typeof script !== 'string') return undefined;
    return { script, heading: `\n> ${own && version ? `${own}@${version} ` : ''}${wanted}\n> ${script}\n\n` };
  } catch {
    return undefined;
  }
}

/** Parses the command line of an npm file server: `serve -s build -l 3000` or `http-server dist -p 80`. */
function fileServer(name: string, words: readonly string[], env: ReadonlyMap<string, string>): Application {
  const isServe = name === 'serve';
  const given = optionValue(words, '--port', '-p', '--listen', '-l') ?? env.get('PORT') ?? '';
  const folder = words.find(
    (word, at) => !word.startsWith('-') && !/^-(?:[aclpP]|-listen|-port|-proxy)$/.test(words[at - 1] ?? ''),
  );
  const isSingle = isServe && words.some((word) => word === '-s' || word === '--single');
  const port = Number(/\d+$/.exec(given)?.[0] ?? (isServe ? 3_000 : 8_080));
  return { language: 'javascript', server: name, port, shown: { folder, isSingle } };
}

/** Reads a file by its path relative to the working directory. */
type Reader = (path: string) => string | undefined;

/**
 * Returns Gunicorn arguments for the address and the application that its configuration file and environment variables
 * specify.
 */
function gunicornWords(words: readonly string[], env: ReadonlyMap<string, string>, read: Reader): readonly string[] {
  const text = read(optionValue(words, '--config', '-c') ?? 'gunicorn.conf.py') ?? '';
  const line = (name: string) => new RegExp(`^${name} *=(.*)`, 'm').exec(text)?.[1];
  const bind = line('bind');
  // The configuration file is Python code. If it computes the address, this uses the PORT variable or the last number
  // in it as the port.
  const port =
    (/PORT/.test(text) && env.get('PORT')) || (bind?.match(/\d{2,5}(?![\d.])/g) ?? text.match(/\b\d{4}\b/g))?.at(-1);
  const plain = /^ *\[?["']([^"'{%]+)["']\]?\s*(?:#|$)/.exec(bind ?? '')?.[1];
  const given = bind === undefined ? env.get('PORT') : (port ?? '8000');
  const address = plain ?? (given && `0.0.0.0:${given}`);
  const application = /["'](.+)["']/.exec(line('wsgi_app') ?? '')?.[1];
  const more = [...(env.get('GUNICORN_CMD_ARGS')?.split(/\s+/) ?? []), ...(application ? [application] : [])];
  return address && optionValue([...words, ...more], '--bind', '-b') === undefined
    ? [...more, '--bind', address]
    : more;
}

/** Matches the options of ts-node, ts-node-dev and tsx that take a value, other than Node's own. */
const ofRunners = /^(?:-[OP]|--(?:compiler-options|exclude|ignore(?:-watch)?|include|project|tsconfig|watch))$/;

/** Matches the modules that let Node read TypeScript. */
const readsTypes = /^(?:ts-node|tsx)(?:\/|$)/;

/** Returns the application that `ts-node`, `ts-node-dev` or `tsx` starts. */
function typedApplication(name: string, words: readonly string[]): Application | undefined {
  const watches = name === 'tsx' && /^(?:--)?watch$/.test(words[0] ?? '');
  const rest = words.slice(watches ? 1 : 0);
  const command = nodeCommand(rest.filter((_, at) => !ofRunners.test(rest[at - 1] ?? '')));
  const reloads = watches || name === 'ts-node-dev' || name === 'tsnd';
  return command.file === undefined ? undefined : { language: 'javascript', ...command, isTyped: true, reloads };
}

/**
 * Returns the application that a command line starts: `python app.py`, `flask run`, `gunicorn app:app`, `node
 * server.js`.
 */
export function applicationOf(
  argv: readonly string[],
  env: ReadonlyMap<string, string>,
  read: Reader = () => undefined,
): Application | undefined {
  const [program = '', ...words] = argv;
  let name = toolName(program);
  if (/^(?:npm|yarn|pnpm)$/.test(name)) {
    const npm = npmScriptOf([name, ...words], read('package.json') ?? '');
    // The server is the script's last command, after any variable assignments.
    const command = npm?.script.replace(/^.*&&/, '').replace(/^\s*(?:cross-env\s+)?(?:\w+=\S*\s+)*/, '');
    const application =
      command === undefined
        ? undefined
        : applicationOf(withoutRunner(command.trim().split(/\s+/)), env, /^nodemon\b/.test(command) ? read : undefined);
    return application && npm && name === 'npm' ? { ...application, npm } : application;
  }
  if (/^(?:ts-node(?:-dev)?|tsnd|tsx)$/.test(name)) return typedApplication(name, words);
  if (name === 'nodemon') {
    const main = /"main":\s*"([^"]+)"/.exec(read('package.json') ?? '')?.[1];
    const { argv: command, watcher } = nodemon(words, main ?? '.');
    const application = applicationOf(withoutRunner(command), env);
    return application?.language === 'javascript' ? { ...application, reloads: true, watcher } : undefined;
  }
  if (/^(?:node|nodejs|pm2-runtime)$/.test(name)) {
    const command = nodeCommand(words[0] === 'start' && name === 'pm2-runtime' ? words.slice(1) : words);
    // A pm2 configuration file only lists programs, and isn't an application itself.
    if (name === 'pm2-runtime' && /\.(?:config\.c?js|json|ya?ml)$/.test(command.file ?? '')) return undefined;
    const reloads = words.slice(0, words.indexOf(command.file ?? '')).some((word) => /^--watch(?:-path|$)/.test(word));
    if ((command.file ?? command.code) === undefined) return undefined;
    const preloads = command.preloads.filter((one) => !readsTypes.test(one));
    const isTyped = preloads.length < command.preloads.length;
    const watcher = name === 'pm2-runtime' ? pm2 : reloads && nodeWatch([command.file, ...command.words].join(' '));
    return { language: 'javascript', ...command, preloads, reloads, isTyped, ...(watcher && { watcher }) };
  }
  // Images without Node may have an unrelated program named `serve`.
  if (/^(?:serve|http-server)$/.test(name) && env.has('NODE_VERSION')) return fileServer(name, words, env);
  const python = pythonCommand(argv);
  if (python) {
    if (python.module === undefined) return undefined;
    name = python.module;
    words.splice(0, words.length, ...python.words);
  }
  if (name === 'gunicorn') words.push(...gunicornWords(words, env, read));
  const value = (...options: readonly string[]) => optionValue(words, ...options);
  const bound = value('--bind', '-b') ?? '';
  const port = Number(value('--port', '-p') ?? (/(?<=:)\d+$/.exec(bound)?.[0] || usualPorts[name]));
  const reloads =
    words.includes('--reload') || (name === 'fastapi' && words[0] === 'dev' && !words.includes('--no-reload'));
  if (name === 'flask' && words.includes('run')) {
    const title = value('--app', '-A') ?? env.get('FLASK_APP') ?? 'app.py';
    const [module = '', app] = title.split(':');
    const debug =
      words.includes('--debug') ||
      /^(?:1|true)$/i.test(env.get('FLASK_DEBUG') ?? '') ||
      env.get('FLASK_ENV') === 'development';
    return {
      language: 'python',
      module: module.replace(/\.py$/, ''),
      ...(app !== undefined && { name: app }),
      title,
      port: value('--port', '-p') ? port : Number(env.get('FLASK_RUN_PORT') ?? port),
      host: value('--host', '-h') ?? env.get('FLASK_RUN_HOST') ?? '127.0.0.1',
      debug,
      reloads: reloads || (debug && !words.includes('--no-reload')),
    };
  }
  if (name === 'fastapi') {
    const file = words.slice(1).find((word) => word.endsWith('.py')) ?? 'main.py';
    const module = file.replace(/^\.\//, '').replace(/\.py$/, '').replaceAll('/', '.');
    const host = value('--host') ?? (words[0] === 'run' ? '0.0.0.0' : '127.0.0.1');
    return { language: 'python', module, port, host, server: 'uvicorn', reloads };
  }
  if (name === 'uwsgi') {
    // Only HTTP ports count: with `--socket`, uWSGI speaks its own protocol.
    const [, host, at] = /^(.*):(\d+)$/.exec(value('--http', '--http-socket') ?? '') ?? [];
    const [module, app = value('--callable') ?? 'application'] =
      value('--module', '-w', '--wsgi-file')
        ?.replace(/^.*\/|\.py$/g, '')
        .split(':') ?? [];
    if (at === undefined || module === undefined) return undefined;
    return { language: 'python', module, name: app, port: Number(at), host: host || '0.0.0.0', server: name };
  }
  if (name !== 'gunicorn' && name !== 'uvicorn') return undefined;
  const target =
    words.find((word) => /^[A-Za-z_][\w.]*:\w+(?:\(\))?$/.test(word)) ??
    words.find((word, at) => /^[A-Za-z_][\w.]*$/.test(word) && !words[at - 1]?.startsWith('-'));
  if (target === undefined) return undefined;
  const [module = '', app = 'application'] = target.split(':');
  const host = value('--host') ?? (bound === '' ? '127.0.0.1' : bound.replace(/:\d*$/, ''));
  const workers = Number(value('--workers', '-w') ?? env.get('WEB_CONCURRENCY')) || 1;
  const options = name === 'gunicorn' ? { workers, worker: value('--worker-class', '-k') ?? 'sync' } : undefined;
  const folder = value('--chdir', '--app-dir', '--pythonpath');
  return {
    language: 'python',
    module,
    name: app,
    port,
    host,
    server: name,
    reloads,
    ...(options && { options }),
    ...(folder && { folder }),
  };
}

/**
 * Returns how a container's first process exits on SIGINT or SIGTERM if the application has no handler, or undefined if
 * it keeps running.
 */
export function endBySignal(
  { go, java, language, npm, reloads, server, watcher }: Application,
  signal: number,
  { cwd }: Process,
): { readonly code: number; readonly said?: string } | undefined {
  if (signal !== 2 && signal !== 15) return undefined;
  // Go's runtime sends itself the signal again, which has no effect on PID 1, and then exits with 2.
  if (go) return { code: 2 };
  if (java) return { code: 128 + signal };
  if (/^(?:gunicorn|http-server|serve|uvicorn)$/.test(server ?? '')) return { code: 0 };
  // Python installs a handler for SIGINT, so that signal also stops PID 1. Flask's reloader installs one for SIGTERM.
  if (language === 'python' && (signal === 2 || reloads)) return { code: 0 };
  if (!npm) return watcher && { code: watcher.showsSignal ? 128 + signal : 0 };
  const lines = [
    `path ${cwd}`,
    'command failed',
    `signal SIG${signal === 2 ? 'INT' : 'TERM'}`,
    `command sh -c ${npm.script}`,
  ];
  return { code: 1, said: lines.map((line) => `npm error ${line}\n`).join('') };
}
