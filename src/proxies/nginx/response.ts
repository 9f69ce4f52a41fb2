// nginx's built-in pages, and the headers that it adds to responses.

import type { HttpReply } from '../../simulation/daemon/guest';
import type { Process } from '../../simulation/unix';
import { httpDate, statusText } from '../../simulation/unix/programs/http/http-client';
import type { Question, Scope } from './request';
import { directiveArguments, expandNginxVariables, inheritedDirectives } from './request';

const titles: Readonly<Record<number, string>> = { 302: 'Found', 401: 'Authorization Required' };

/** A GIF of one transparent pixel. `\udcXX` stands for the byte XX. */
const pixel =
  'GIF89a\x01\0\x01\0\udc80\x01\0\0\0\0\udcff\udcff\udcff!\udcf9\x04\x01\0\0\x01\0,\0\0\0\0\x01\0\x01\0\0\x02\x02L\x01\0;';
const counters =
  'Active connections: 1 \nserver accepts handled requests\n 1 1 1 \nReading: 0 Writing: 1 Waiting: 0 \n';

/** The responses of directives that always return the same content. */
export const fixedPages: ReadonlyMap<string, HttpReply> = new Map([
  ['empty_gif', { status: 200, headers: { 'content-type': 'image/gif' }, body: pixel }],
  ['stub_status', { status: 200, headers: { 'content-type': 'text/plain' }, body: counters }],
]);

/** The headers whose names nginx always capitalises like this, however the upstream server spelled them. */
export const nginxHeaderNames = ['Server', 'Date', 'Content-Type', 'Content-Length', 'Transfer-Encoding', 'Connection'];

/** Returns nginx's built-in page for a status code. */
export function nginxStatusPage(status: number, location?: string): HttpReply {
  const title = `${status} ${titles[status] ?? statusText(status, 'nginx')}`;
  return {
    status,
    headers: { 'content-type': 'text/html', ...(location !== undefined && { location }) },
    body: `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n<hr><center>nginx</center>\r\n</body>\r\n</html>\r\n`,
  };
}

const plainText = 'The plain HTTP request was sent to HTTPS port';

/** The response to plain HTTP on a TLS port. `error_page` sees status 497, and the client gets 400. */
export const plainRequest: HttpReply = {
  ...nginxStatusPage(400),
  status: 497,
  body: nginxStatusPage(400)
    .body.replace('Bad Request', plainText)
    .replace('<hr>', `<center>${plainText}</center>\r\n<hr>`),
};

const hours: Readonly<Record<string, number>> = { m: 1 / 60, h: 1, d: 24, w: 168, M: 720, y: 8_760 };

/** Applies the `sub_filter` replacements to a response body. */
function filtered(process: Process, question: Question, scope: Scope, { body, headers }: HttpReply): string {
  const types = ['text/html', ...(directiveArguments(scope, 'sub_filter_types') ?? [])];
  if (!types.includes('*') && !types.includes(headers?.['content-type']?.split(';')[0] ?? '')) return body;
  const flags = directiveArguments(scope, 'sub_filter_once')?.[0] === 'off' ? 'gi' : 'i';
  return inheritedDirectives(scope, 'sub_filter').reduce((text, { args }) => {
    const [old = '', next = ''] = args.map((word) => expandNginxVariables(word, question, process));
    return old ? text.replace(new RegExp(RegExp.escape(old), flags), () => next) : text;
  }, body);
}

/** Applies `charset`, `expires`, `add_header` and `sub_filter` to a response. */
export function withHeaders(process: Process, question: Question, scope: Scope, reply: HttpReply): HttpReply {
  const headers = { ...reply.headers };
  const [charset = 'off'] = directiveArguments(scope, 'charset') ?? [];
  if (charset !== 'off' && /^text\/(?:html|plain|xml)$|javascript$/.test(headers['content-type'] ?? ''))
    headers['content-type'] += `; charset=${charset}`;
  const [, count, unit = ''] =
    /^(-?\d+)(\w?)$/.exec(directiveArguments(scope, 'expires')?.[0]?.replace('max', '10y') ?? '') ?? [];
  if (count && reply.status < 400) {
    const age = Math.round(Number(count) * (hours[unit] ? hours[unit] * 3_600 : 1));
    headers.expires = httpDate(process.sim.now + age * 1e6);
    headers['cache-control'] = age < 0 ? 'no-cache' : `max-age=${age}`;
  }
  const spellings = [...(reply.spellings ?? [])];
  for (const { args } of inheritedDirectives(scope, 'add_header')) {
    const [name, value] = [args[0]!.toLowerCase(), expandNginxVariables(args[1] ?? '', question, process)];
    if (!value || (reply.status >= 400 && args[2] !== 'always')) continue;
    spellings.push(args[0]!);
    // A repeated header is stored once, with its values joined.
    headers[name] = headers[name] && name !== 'content-type' ? `${headers[name]}, ${value}` : value;
  }
  const body = filtered(process, question, scope, reply);
  if (body !== reply.body) delete headers['content-length'];
  return { ...reply, headers, spellings, body };
}
