// nginx's access log and error log.

import type { HttpReply } from '../../simulation/daemon/guest';
import type { HttpRequest, Process } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { addToLog } from '../../simulation/unix/log-file';
import { byteLength } from '../../simulation/unix/programs/http/http-client';
import { formattedTime } from '../../simulation/unix/programs/system/date';
import { nginxDirectivesNamed } from './conf';
import type { Question } from './request';
import { builtInVariable, directiveArguments, expandNginxVariables, inheritedDirectives } from './request';

const combined =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"';

const usualLogs = /^\/var\/log\/nginx\/(?:access|error)\.log$/;

/**
 * Returns true if a log file is the official image's link to stdout or stderr. A new volume copies these links, and a
 * bind mount hides them.
 */
const isLink = ({ env, fs }: Process, file: string): boolean =>
  env.has('NGINX_VERSION') && usualLogs.test(file) && !fs.isBound?.(file);

/**
 * Formats an `[emerg]` startup error. It appears twice if the default error log, which adds a date, goes to the
 * container's output.
 */
export function emergMessage(process: Process, error: unknown): string {
  const { pid, sim } = process;
  const { message } = error as Error;
  const dated = `${formattedTime(sim.now, '%Y/%m/%d %H:%M:%S')} [emerg] ${pid}#${pid}: ${message}\n`;
  const isShown = !process.isOfMachine && isLink(process, '/var/log/nginx/error.log');
  return `${isShown ? dated : ''}nginx: [emerg] ${message}\n`;
}

/** Escapes a log value according to the format's `escape=` option. */
function escaped(value: string, how: string | undefined): string {
  if (how === 'escape=json') return JSON.stringify(value).slice(1, -1);
  return how === 'escape=none' ? value : value.replaceAll('"', '\\x22') || '-';
}

/**
 * Appends a line to a log file, or to the container's stdout or stderr if the file links there. Health checks aren't
 * logged to files.
 */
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
    // Falls back to the container's output. A real nginx wouldn't have started with an unwritable log.
    process[stream](line);
  }
}

/** Writes a request to the access logs. */
export function logAnswer(process: Process, question: Question, { status, body }: HttpReply): void {
  const { request, scope = [], http } = question;
  if (request.isProbe && !request.check) return;
  const own = {
    status: String(status),
    body_bytes_sent: String(request.method === 'HEAD' ? 0 : byteLength(body)),
    request_time: '0.001',
  };
  const logs = inheritedDirectives(scope, 'access_log').map(({ args }) => args);
  if (logs.some(([file]) => file === 'off')) return;
  for (const [file = '/var/log/nginx/access.log', ...words] of logs.length > 0 ? logs : [[]]) {
    const format = words.find((word) => !word.includes('=')) ?? 'combined';
    const condition = words.find((word) => word.startsWith('if='))?.slice(3);
    if (condition && /^0?$/.test(expandNginxVariables(condition, question, process, own))) continue;
    const [, ...parts] = nginxDirectivesNamed(http, 'log_format').find(({ args }) => args[0] === format)?.args ?? [
      format,
      combined,
    ];
    const how = parts[0]?.startsWith('escape=') ? parts.shift() : undefined;
    const filled = (name: string) => escaped(expandNginxVariables(name, question, process, own), how);
    writeLine(process, request, file, `${parts.join('').replace(/\$(?:\{\w+\}|\w+)/g, filled)}\n`, 'stdout');
  }
}

/** Writes a line to the error log. */
export function logError(process: Process, question: Question, why: string, more?: string, level = 'error'): void {
  const { request } = question;
  if (request.isProbe && !request.check) return;
  const about = [
    `client: ${request.client ?? '127.0.0.1'}`,
    `server: ${builtInVariable('server_name', question, process)}`,
    `request: "${request.method} ${request.path} ${question.protocol}"`,
    ...(more === undefined ? [] : [more]),
    `host: "${request.headers.host ?? ''}"`,
  ];
  const time = formattedTime(process.sim.now, '%Y/%m/%d %H:%M:%S');
  const [file = '/var/log/nginx/error.log'] = directiveArguments(question.scope ?? [], 'error_log') ?? [];
  writeLine(process, request, file, `${time} [${level}] 29#29: *1 ${why}, ${about.join(', ')}\n`, 'stderr');
}

/** Logs that a `proxy_pass` has no host after its variables were expanded. Returns the response status. */
export function refuseUrl(process: Process, question: Question, url: string): number {
  const rest = /^https?:\/\/(.+)/.exec(url)?.[1];
  logError(process, question, rest ? `no host in upstream "${rest}"` : `invalid URL prefix in "${url}"`);
  return 500;
}
