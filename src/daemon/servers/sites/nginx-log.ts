// The lines that nginx writes about a request.
import type { Process } from '../../../unix';
import { formattedTime } from '../../../unix/programs/date';
import { byteLength } from '../../../unix/programs/http-client';
import type { HttpReply } from '../server';
import { all } from './nginx-conf';
import type { Question } from './nginx-question';
import { expanded, setting, variable } from './nginx-question';

const combined =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"';

/** A value in a log, by the format's `escape=`. */
function escaped(value: string, how: string | undefined): string {
  if (how === 'escape=json') return JSON.stringify(value).slice(1, -1);
  return how === 'escape=none' ? value : value.replaceAll('"', '\\x22') || '-';
}

/** Writes the line of the access log. */
export function logAnswer(process: Process, question: Question, { status, body }: HttpReply): void {
  const { request, scope = [], http } = question;
  const [file, format = 'combined'] = setting(scope, 'access_log') ?? [];
  if (request.isProbe || file === 'off') return;
  const [, ...parts] = all(http, 'log_format').find(({ args }) => args[0] === format)?.args ?? [format, combined];
  const how = parts[0]?.startsWith('escape=') ? parts.shift() : undefined;
  const own = {
    status: String(status),
    body_bytes_sent: String(request.method === 'HEAD' ? 0 : byteLength(body)),
    request_time: '0.001',
  };
  const filled = (name: string) => escaped(expanded(name, question, process, own), how);
  process.stdout(`${parts.join('').replace(/\$(?:\{\w+\}|\w+)/g, filled)}\n`);
}

/** Writes a line of the error log. */
export function logError(process: Process, question: Question, why: string, more?: string): void {
  const { request } = question;
  if (request.isProbe) return;
  const about = [
    `client: ${request.client ?? '127.0.0.1'}`,
    `server: ${variable('server_name', question, process)}`,
    `request: "${request.method} ${request.path} HTTP/1.1"`,
    ...(more === undefined ? [] : [more]),
    `host: "${request.headers.host ?? ''}"`,
  ];
  const time = formattedTime(process.sim.now, '%Y/%m/%d %H:%M:%S');
  process.stderr(`${time} [error] 29#29: *1 ${why}, ${about.join(', ')}\n`);
}
