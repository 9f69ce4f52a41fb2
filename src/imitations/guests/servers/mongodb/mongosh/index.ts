import { noteUnchecked } from '../../../../../simulation/runtime/unchecked';
import { normalizePath } from '../../../../../simulation/unix/files/file-system';
import { hasKeyboard, readPassword } from '../../../../../simulation/unix/input';
import { readAtPrompt } from '../../../../../simulation/unix/line-editor/prompt';
import type { Program } from '../../../../../simulation/unix/process';
import type { Run } from '../../../../../simulation/unix/run-command';
import type { Scope } from '../javascript/program';
import { runProgram, Thrown } from '../javascript/program';
import { isPlainDocument } from '../javascript/values';
import { JavaScriptError } from '../javascript/words';
import { valueText } from './print';
import { mongoCommandSender, parseMongoArgs, selectMongoServer } from './server';
import type { Shell } from './shell';
import { cursorOf, Quit, shellScope } from './shell';

const oldRefusal = (host: string): string =>
  `Error: couldn't connect to server ${host}, connection attempt failed: SocketException: Error connecting to ${host} :: caused by :: Connection refused :\nconnect@src/mongo/shell/mongo.js:372:17\n@(connect):2:6\nexception: connect failed\nexiting with code 1\n`;

/** Translates shell commands such as `show dbs` and `use shop` into JavaScript. */
function translated(text: string): string {
  const [, command, name = ''] = /^\s*(?:\.(?=exit))?(show|use|exit|quit)\b\s*([\w.-]*)\s*;?\s*$/.exec(text) ?? [];
  if (command === 'use') return `use(${JSON.stringify(name)})`;
  if (command === 'exit' || command === 'quit') return 'quit()';
  if (command !== 'show') return text;
  return /^(?:dbs|databases)$/.test(name)
    ? 'db.adminCommand({listDatabases: 1}).databases.forEach(one => print(one.shown))'
    : name === 'users'
      ? 'db.getUsers()'
      : 'db.getCollectionNames().forEach(one => print(one))';
}

/** Returns true if a parse error means that the statement continues on the next line. */
const isOpen = (error: unknown): boolean =>
  error instanceof JavaScriptError && /Unexpected end of input/.test(error.message);

/** Imitates `mongosh` and the legacy `mongo` shell, which run JavaScript against a server. */
export const mongosh: Program = function* (process) {
  const isModern = /mongosh$/.test(process.argv[0] ?? '');
  if (process.argv.includes('--version')) {
    const version = process.env.get('MONGO_VERSION') ?? '4.4.29';
    process.stdout(isModern ? '2.5.0\n' : `MongoDB shell version v${version}\n`);
    return 0;
  }
  const wanted = parseMongoArgs(process.argv.slice(1), isModern ? 'admin' : undefined);
  if (wanted.user !== '' && wanted.password === '' && hasKeyboard(process))
    wanted.password = yield* readPassword(process, 'Enter password: ');
  const { host, why } = yield* selectMongoServer(process, wanted);
  if (why !== undefined) {
    const kind = wanted.seeksPrimary ? 'ServerSelection' : 'Network';
    process.stderr(isModern ? `Mongo${kind}Error: ${why}\n` : oldRefusal(host));
    return 1;
  }
  const shell: Shell = {
    process,
    isModern,
    database: wanted.database,
    takesSecondary: isModern || Boolean(wanted.takesSecondary),
    login(user, password, source) {
      const before = { isIn: false, ...wanted };
      Object.assign(wanted, { user, password, source, isIn: false });
      return () => Object.assign(wanted, before);
    },
    ask: yield* mongoCommandSender(process, host, wanted, isModern),
  };
  const scope = shellScope(shell);
  // The legacy shell has a different exit code for a failure at each stage: login, `--eval` and script files.
  let status = 1;
  try {
    if (wanted.user !== '') yield* shell.ask(wanted.database, { connectionStatus: 1 });
    const hasWork = wanted.programs.length + wanted.files.length > 0;
    if (!wanted.quiet && (!isModern || !hasWork)) yield* greet(shell, host);
    if (!process.isProbe) noteUnchecked(process.sim, 'language', 'mongosh');
    status = 252;
    const isJson = process.argv.some((word) => /^--json\b/.test(word));
    for (const [at, given] of wanted.programs.entries()) {
      // mongosh treats everything after `use` as its arguments, and prints only the result of the last `--eval`.
      const program = isModern ? given.replace(/^\s*use\s+([\w.;-]+)\s+\S.*/s, 'use("$1")') : given;
      if (at < wanted.programs.length - 1) yield* runProgram(translated(program), scope);
      else yield* shownResult(program, scope, shell, isJson);
    }
    status = 253;
    for (const file of wanted.files) {
      const path = normalizePath(file, process.cwd);
      const program = process.fs.read(path);
      if (program === undefined) {
        process.stderr(
          isModern ? `Error: ENOENT: no such file or directory, open '${path}'\n` : `failed to load: ${file}\n`,
        );
        return isModern ? 1 : 253;
      }
      yield* runProgram(translated(program), scope);
    }
    return hasWork ? 0 : yield* typed(shell, scope, wanted.quiet);
  } catch (error) {
    if (error instanceof Quit) return error.status;
    if (isModern) process.stderr(`${(error as Error).message}\n`);
    else process.stdout(`uncaught exception: ${(error as Error).message}\n`);
    return isModern ? 1 : status;
  }
};

function* shownResult(program: string, scope: Scope, { process, isModern }: Shell, isJson = false): Run<void> {
  const value = yield* runProgram(translated(program), scope);
  const documents = cursorOf(value);
  const list = documents && (yield* documents);
  if (isJson) process.stdout(`${JSON.stringify(list ?? value ?? null, undefined, 2)}\n`);
  else if (list && !isModern) for (const one of list) process.stdout(`${valueText(one, false)}\n`);
  else if (value !== undefined && !(typeof value === 'string' && value === '')) {
    const result = list?.length === 0 ? '' : (list ?? value);
    process.stdout(`${typeof result === 'string' ? result : valueText(result, isModern)}\n`);
  }
}

/** Prints the shell's startup banner. */
function* greet({ process, ask, isModern }: Shell, host: string): Run<void> {
  const { version = '' } = yield* ask('admin', { buildInfo: 1 });
  process.stdout(
    isModern
      ? `Connecting to:\t\tmongodb://${host}/?directConnection=true&serverSelectionTimeoutMS=2000&appName=mongosh+2.5.0\nUsing MongoDB:\t\t${version}\nUsing Mongosh:\t\t2.5.0\n\nFor mongosh info see: https://www.mongodb.com/docs/mongodb-shell/\n\n`
      : `MongoDB shell version v${version}\nconnecting to: mongodb://${host}/?compressors=disabled&gssapiServiceName=mongodb\nImplicit session: session { "id" : UUID("7c1d3a52-6f0e-4b8b-9a55-2d2f0f0a6f0e") }\nMongoDB server version: ${version}\n`,
  );
}

/** Reads statements from stdin and runs them, printing a prompt before each. */
function* typed(shell: Shell, scope: Scope, isQuiet: boolean): Run {
  const { process, isModern } = shell;
  const isTyped = process.isTerminal?.(0) ?? process.tty;
  let text = '';
  let lines: string[] = [];
  let isWarned = false;
  for (;;) {
    let prompt = '';
    if (isModern || isTyped) {
      const { setName, isWritablePrimary, secondary } = yield* shell.ask('admin', { hello: 1 });
      const state = isWritablePrimary ? 'primary' : secondary ? 'secondary' : 'other';
      const [old, set] = setName ? [`${setName}:${state.toUpperCase()}`, `${setName} [direct: ${state}] `] : ['', ''];
      prompt = text === '' ? `${isModern ? set + shell.database : old}> ` : '... ';
      process.stdout(prompt);
    }
    if (lines.length === 0) {
      const more = yield* readAtPrompt(process, prompt);
      if (more === '\x03' && !isModern) {
        process.stdout('\n');
        return 130;
      }
      const leaves: boolean = more === '\x03' && text === '';
      if (more === '' || (leaves && isWarned)) {
        process.stdout(isModern ? '\n' : isQuiet ? '' : 'bye\n');
        return 0;
      }
      isWarned = leaves;
      if (more.includes('\x03')) {
        process.stdout(leaves ? '\n(To exit, press Ctrl+C again or Ctrl+D or type .exit)\n' : '\n');
        text = '';
        continue;
      }
      lines = more.replace(/\n$/, '').split('\n');
    }
    text += `${lines.shift()}\n`;
    try {
      if (text.trim() !== '') yield* shownResult(text, scope, shell);
    } catch (error) {
      if (error instanceof Quit) throw error;
      if (isOpen(error)) continue;
      const code = isModern && error instanceof Thrown && isPlainDocument(error.value) && error.value.codeName;
      process.stdout(`${(error as Error).message.replace(':', code ? `[${code}]:` : ':')}\n`);
    }
    text = '';
  }
}
