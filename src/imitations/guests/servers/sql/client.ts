import { second } from '../../../../simulation/runtime';
import { moreInput } from '../../../../simulation/unix/input';
import { readAtPrompt } from '../../../../simulation/unix/line-editor/prompt';
import { askHttp } from '../../../../simulation/unix/outside';
import type { Process } from '../../../../simulation/unix/process';
import { sleep } from '../../../../simulation/unix/process';
import { addressesOf } from '../../../../simulation/unix/programs/dns/dns-client';
import { databaseQuery, httpRequest } from '../../../../simulation/unix/programs/http/http';
import { failureOf } from '../../../../simulation/unix/programs/network/connection';
import type { Run } from '../../../../simulation/unix/run-command';

export type SqlValue = string | number | boolean | null;

/** The result of a statement: rows, or a word such as `INSERT 0 1`. Lists of `psql` also have a title and lines below. */
export interface SqlResult {
  readonly columns?: readonly string[];
  readonly rows?: readonly (readonly SqlValue[])[];
  /** Columns of numbers; decimal ones come as texts, with all their digits. */
  readonly numbers?: readonly boolean[];
  /** Columns of dates and timestamps, which come as texts. */
  readonly times?: readonly boolean[];
  readonly tag?: string;
  /** The first number that `INSERT` counted for its rows. */
  readonly id?: number;
  readonly error?: string;
  /** A note of the simulation, which the client shows among its errors. */
  readonly remark?: string;
  /** PostgreSQL's messages of the level NOTICE. Those of another level begin with its name. */
  readonly notices?: readonly string[];
  readonly code?: string;
  readonly line?: number;
  readonly title?: string;
  readonly footer?: readonly string[];
  /** The text in place of an empty list. */
  readonly none?: string;
}

export interface SqlAnswer {
  readonly results: readonly SqlResult[];
  readonly error?: { readonly message: string; readonly code: string; readonly line: number };
  /** The database that is in use now. */
  readonly database: string;
  /** The connection's variables and its open transaction, for the header of that name in the next request. */
  readonly held?: string;
}

/** Choices of a client for its dump. `has` names those without a value. */
export interface DumpOptions {
  readonly has: readonly string[];
  readonly all?: boolean;
  readonly databases?: readonly string[] | undefined;
  readonly tables?: readonly string[] | undefined;
  readonly schemas?: readonly string[] | undefined;
  readonly withoutSchemas?: readonly string[] | undefined;
  /** Tables that are left out, and those that come without rows. */
  readonly without?: readonly string[] | undefined;
  readonly withoutData?: readonly string[] | undefined;
  readonly where?: string | undefined;
}

/** Where a client asks, and as whom. */
export interface SqlPlace {
  readonly host: string;
  readonly port: number;
  /** Whether the client takes the server's socket file, which a container doesn't share with its machine. */
  readonly overSocket: boolean;
  /** The client probes its connection after so many seconds of silence. */
  readonly keepAlive?: number;
  readonly headers: Readonly<Record<string, string>>;
}

/** Why a server can't be asked at all. `address` is that of its name, where that was found. */
export class NoServer extends Error {
  constructor(
    message: string,
    readonly address?: string,
  ) {
    super(message);
  }
}

/** A connection that was open has failed. */
export class LostConnection extends NoServer {}

/** Clients that have their connection: all their statements reach one task of a service. */
const connected = new WeakSet<Process>();

/** Asks a database server. Throws `NoServer` when none is there, or when it lets nobody in of that name and password. */
export function* askSql<Answer>(process: Process, place: SqlPlace, body: string, path = '/'): Run<Answer> {
  const { host, port, headers, keepAlive } = place;
  if (place.overSocket && process.outside) throw new NoServer('Connection refused');
  const [address] = yield* addressesOf(process, host);
  if (address === undefined) throw new NoServer('Unknown host');
  const tried = yield* askHttp(
    process,
    address,
    port,
    httpRequest('/', { isProbe: true, isSequel: connected.has(process), isBound: true, keepAlive }),
  );
  if (tried.kind !== 'answer') throw yield* unanswered(process, tried, address);
  connected.add(process);
  const outcome = yield* askHttp(process, address, port, databaseQuery('sql', { path, headers, body, isSequel: true }));
  if (outcome.kind !== 'answer') throw yield* unanswered(process, outcome, address);
  if (outcome.raw === '') throw new NoServer('server closed the connection unexpectedly', address);
  if (outcome.headers['content-type'] !== 'application/sql')
    throw new NoServer('the simulation knows no tables of this server', address);
  const answer = JSON.parse(outcome.body);
  if (outcome.status !== 200) throw new NoServer(String(answer), address);
  return answer as Answer;
}

function* unanswered(process: Process, outcome: Parameters<typeof failureOf>[1], address: string): Run<NoServer> {
  const failure = yield* failureOf(process, outcome);
  if (!outcome.broken) return new NoServer('Connection refused', address);
  return new LostConnection(
    failure === 'refused'
      ? 'server closed the connection unexpectedly'
      : 'could not receive data from server: Connection timed out',
    address,
  );
}

/** Whether a text has only whole, plain statements. */
const isWhole = (text: string): boolean =>
  /;\s*$/.test(text) && !/['"`$\\]|\/\*|--|\b(?:stdin|delimiter)\b/i.test(text.replace(/'[^'\\]*'|"[^"\\]*"/g, ''));

/** Runs piped statements, each time that the input pauses behind whole ones, and at its end. A status other than 0 ends that. */
export function* runPiped({ stdin, sim }: Process, run: (text: string) => Run): Run {
  let text = stdin.take();
  while (!stdin.ended) {
    yield (resume) => {
      const stop = () => {
        for (const one of stops) one();
      };
      const stops = [sleep(sim, second), moreInput(stdin)].map((wait) =>
        wait(() => {
          stop();
          resume();
        }),
      );
      return stop;
    };
    const more = stdin.take();
    text += more;
    if (more !== '' || stdin.ended) continue;
    if (isWhole(text)) {
      const status = yield* run(text);
      if (status !== 0) return status;
      text = stdin.take();
      if (text !== '' || stdin.ended) continue;
    }
    yield moreInput(stdin);
    text += stdin.take();
  }
  return yield* run(text + stdin.take());
}

/** The statements that make a server's tables again, or why there are none. */
export const askDump = (process: Process, place: SqlPlace, options: DumpOptions) =>
  askSql<string | { readonly error: string }>(process, place, JSON.stringify(options), '/dump');

export const asText = (lines: string): string => `'${lines.replaceAll('\\', '\u0001').replaceAll("'", "''")}'`;

/**
 * Puts the lines below each `COPY … FROM stdin;` into a text behind it, as the simulated server wants them. A backslash
 * would end that text, so another character stands for it.
 */
export function withCopies(text: string): string {
  // What went through a terminal has other ends of lines.
  return text
    .replaceAll('\r\n', '\n')
    .replace(
      /^(copy [^;]* from stdin)([^;]*);\n([\s\S]*?)^\\\.$/gim,
      (_, statement: string, options: string, lines: string) => `${statement} ${asText(lines)}${options};\n`,
    );
}

/** Statements as they are typed, each with what prompts for it; undefined when the input ends. */
export function* typedStatement(process: Process, promptAfter: (text: string) => string): Run<string | undefined> {
  let text = '';
  for (;;) {
    const prompt = promptAfter(text);
    process.stdout(prompt);
    const line = yield* readAtPrompt(process, prompt);
    if (line === '') return undefined;
    // Ctrl-C drops the statement.
    if (line.includes('\x03')) process.stdout('\n');
    text = (text + line).split('\x03').at(-1)!;
    const whole = text.trim();
    if (whole === '') text = '';
    else if (/^do\b/i.test(whole) && whole.split(/\$\w*\$/).length % 2 === 0) continue;
    else if (/;$|\\g$|^\\|^(exit|quit|help)$/i.test(whole)) return whole;
  }
}
