// The lines that nginx writes about a request.

import type { HttpReply } from '../../../../simulation/daemon/guest';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { addToLog } from '../../../../simulation/unix/log-file';
import { byteLength } from '../../../../simulation/unix/programs/http/http-client';
import { formattedTime } from '../../../../simulation/unix/programs/system/date';
import { all } from './conf';
import type { Question } from './request';
import { expanded, inherited, setting, variable } from './request';

const combined =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"';

const usualLogs = /^\/var\/log\/nginx\/(?:access|error)\.log$/;

/** The official image has links to its output there. A new volume gets them, and a machine's folder hides them. */
const isLink = ({ env, fs }: Process, file: string): boolean =>
  env.has('NGINX_VERSION') && usualLogs.test(file) && !fs.isBound?.(file);

/** The complaint about its settings. It goes to the usual error log as well, with a date. */
export function emergency(process: Process, error: unknown): string {
  const { pid, sim } = process;
  const { message } = error as Error;
  const dated = `${formattedTime(sim.now, '%Y/%m/%d %H:%M:%S')} [emerg] ${pid}#${pid}: ${message}\n`;
  const isShown = !process.isOfMachine && isLink(process, '/var/log/nginx/error.log');
  return `${isShown ? dated : ''}nginx: [emerg] ${message}\n`;
}

/** A value in a log, by the format's `escape=`. */
function escaped(value: string, how: string | undefined): string {
  if (how === 'escape=json') return JSON.stringify(value).slice(1, -1);
  return how === 'escape=none' ? value : value.replaceAll('"', '\\x22') || '-';
}

/** Writes a line into a log file, or to a stream of the container where the file leads there. Files get no lines of health checks. */
function writeLine(
  process: Process,
  { check }: HttpRequest,
  path: string,
  line: string,
  stream: 'stdout' | 'stderr',
): void {
  const { fs } = process;
  const file = fs.resolve(path);
  if (file === '/dev/null') return;
  const isFile = !isLink(process, file) && /^\/(?!dev\/|proc\/)/.test(file) && fs.isFolder(normalizePath('..', file));
  try {
    if (!check && isFile) addToLog(fs, file, line);
    else if (!check) process[stream](line);
    else if (!isFile) check.log(stream, line);
  } catch {
    // The real one wouldn't have started.
    process[stream](line);
  }
}

/** Writes the lines of the access logs. */
export function logAnswer(process: Process, question: Question, { status, body }: HttpReply): void {
  const { request, scope = [], http } = question;
  if (request.isProbe && !request.check) return;
  const own = {
    status: String(status),
    body_bytes_sent: String(request.method === 'HEAD' ? 0 : byteLength(body)),
    request_time: '0.001',
  };
  const logs = inherited(scope, 'access_log').map(({ args }) => args);
  if (logs.some(([file]) => file === 'off')) return;
  for (const [file = '/var/log/nginx/access.log', ...words] of logs.length > 0 ? logs : [[]]) {
    const format = words.find((word) => !word.includes('=')) ?? 'combined';
    const condition = words.find((word) => word.startsWith('if='))?.slice(3);
    if (condition && /^0?$/.test(expanded(condition, question, process, own))) continue;
    const [, ...parts] = all(http, 'log_format').find(({ args }) => args[0] === format)?.args ?? [format, combined];
    const how = parts[0]?.startsWith('escape=') ? parts.shift() : undefined;
    const filled = (name: string) => escaped(expanded(name, question, process, own), how);
    writeLine(process, request, file, `${parts.join('').replace(/\$(?:\{\w+\}|\w+)/g, filled)}\n`, 'stdout');
  }
}

/** Writes a line of the error log. */
export function logError(process: Process, question: Question, why: string, more?: string, level = 'error'): void {
  const { request } = question;
  if (request.isProbe && !request.check) return;
  const about = [
    `client: ${request.client ?? '127.0.0.1'}`,
    `server: ${variable('server_name', question, process)}`,
    `request: "${request.method} ${request.path} ${question.protocol}"`,
    ...(more === undefined ? [] : [more]),
    `host: "${request.headers.host ?? ''}"`,
  ];
  const time = formattedTime(process.sim.now, '%Y/%m/%d %H:%M:%S');
  const [file = '/var/log/nginx/error.log'] = setting(question.scope ?? [], 'error_log') ?? [];
  writeLine(process, request, file, `${time} [${level}] 29#29: *1 ${why}, ${about.join(', ')}\n`, 'stderr');
}

/** Logs that variables have left a `proxy_pass` without its host, and gives the answer's status. */
export function refuseUrl(process: Process, question: Question, url: string): number {
  const rest = /^https?:\/\/(.+)/.exec(url)?.[1];
  logError(process, question, rest ? `no host in upstream "${rest}"` : `invalid URL prefix in "${url}"`);
  return 500;
}
