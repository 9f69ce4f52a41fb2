import { bytesOf } from '../../../../formats/octets';
import type { Process } from '../../../../simulation/unix/process';
import type { HttpOutcome, HttpRequest } from '../../../../simulation/unix/programs/http/http';
import { databaseQuery } from '../../../../simulation/unix/programs/http/http';

/** An answer of Redis: a number, a text, nothing, several of them, a state such as OK, or an error. */
export type Reply = number | string | null | readonly Reply[] | { readonly state?: string; readonly error?: string };

export const errorOf = (reply: Reply | undefined): string | undefined => Object(reply).error;

type Words = readonly (string | number)[];
export type Headers = { readonly database?: string; readonly user?: string; readonly authorization?: string };

/** Sends a command to an address; undefined where nothing answers. */
export function askRedis(
  process: Process,
  address: string,
  port: number,
  words: Words,
  headers: Headers = {},
): Reply | undefined {
  return replyOf(process.http(address, port, redisRequest(words, headers)), words);
}

export const redisRequest = (words: Words, headers: Headers): HttpRequest =>
  databaseQuery('redis', { headers, body: JSON.stringify(words) });

/** The reply in the answer to such a request. */
export function replyOf(outcome: HttpOutcome, words: Words): Reply | undefined {
  if (outcome.kind !== 'answer' || outcome.raw === '') return undefined;
  if (outcome.headers['content-type'] === 'application/redis') return JSON.parse(outcome.body);
  // Others than Redis itself answer what shows that they are there.
  const [command = '', ...rest] = words.map(String);
  if (command.toLowerCase() === 'ping') return { state: rest.join(' ') || 'PONG' };
  if (command.toLowerCase() === 'echo') return rest.join(' ');
  return { error: `ERR the simulated server doesn't know ${command}` };
}

/** An answer as `redis-cli` prints it into a pipe. */
export function plainReply(value: Reply): string {
  if (value === null) return '';
  if (typeof value !== 'object') return String(value);
  if ('length' in value) return value.map(plainReply).join('\n');
  return value.state ?? `${value.error}\n`;
}

/** An answer as it prints it on a terminal. */
export function prettyReply(value: Reply): string {
  if (value === null) return '(nil)';
  if (typeof value === 'number') return `(integer) ${value}`;
  if (typeof value === 'string') return JSON.stringify(value);
  if (!('length' in value)) return value.state ?? `(error) ${value.error}`;
  const width = String(value.length).length;
  const item = (one: Reply, index: number) =>
    `${String(index + 1).padStart(width)}) ${prettyReply(one).replaceAll('\n', `\n${' '.repeat(width + 2)}`)}`;
  return value.length === 0 ? '(empty array)' : value.map(item).join('\n');
}

/** The first number of the version that a container's Redis has. */
export const redisMajor = ({ env }: Process): number => Number.parseInt(env.get('REDIS_VERSION') ?? '7', 10);

/** The words of a line, which may be in quotes. */
export const wordsOf = (line: string): string[] =>
  (line.match(/"(?:\\.|[^"\\])*"|'[^']*'|\S+/g) ?? []).map((word) =>
    word.replace(/^(["'])(.*)\1$/, (_, quote, text: string) =>
      quote === '"'
        ? text.replace(/\\(.)/g, (_, one) => ({ n: '\n', r: '\r', t: '\t', x: '\\x' })[one as 'n'] ?? one)
        : text,
    ),
  );

/** The commands of a text: lines of words, or the arrays of Redis's protocol. */
export function commandsOf(text: string): string[][] {
  const lines = text.split(/\r?\n/);
  const commands: string[][] = [];
  for (let at = 0; at < lines.length; at++) {
    const count = Number(/^\*(\d+)$/.exec(lines[at]!)?.[1] ?? 0);
    const parts = lines.slice(at + 1, at + 1 + 2 * count);
    commands.push(count > 0 ? parts.filter((_, index) => index % 2 === 1) : wordsOf(lines[at]!));
    at += 2 * count;
  }
  return commands.filter((words) => words.length > 0);
}

/** An answer as it travels in Redis's protocol. */
export function wireReply(value: Reply): string {
  if (value === null) return '$-1\r\n';
  if (typeof value === 'number') return `:${value}\r\n`;
  if (typeof value === 'string') return `$${bytesOf(value).length}\r\n${value}\r\n`;
  if ('length' in value) return `*${value.length}\r\n${value.map(wireReply).join('')}`;
  return value.error === undefined ? `+${value.state}\r\n` : `-${value.error}\r\n`;
}

/** The headers for the later commands of a connection: a successful `AUTH` or `SELECT` changes them. */
export function headersAfter(headers: Headers, [name = '', ...words]: readonly string[], reply: Reply): Headers {
  if (Object(reply).state !== 'OK') return headers;
  if (/^select$/i.test(name)) return { ...headers, database: words[0]! };
  return /^auth$/i.test(name) ? { ...headers, user: words.at(-2) ?? 'default', authorization: words.at(-1)! } : headers;
}
