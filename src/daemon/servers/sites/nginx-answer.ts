// nginx's own pages, its refusals, and the headers that it adds to any answer.
import { overlaps } from '../../../network/ipam';
import type { Process } from '../../../unix';
import { httpDate, statusLine } from '../../../unix/programs/http-client';
import { isLoggedIn } from '../../../unix/programs/passwords';
import type { HttpReply } from '../server';
import { all } from './nginx-conf';
import type { Question, Scope } from './nginx-question';
import { expanded, setting } from './nginx-question';

const titles: Readonly<Record<number, string>> = {
  401: 'Authorization Required',
  405: 'Not Allowed',
  413: 'Request Entity Too Large',
  503: 'Service Temporarily Unavailable',
};

/** One transparent pixel. `\udcXX` is the byte XX. */
const pixel =
  'GIF89a\x01\0\x01\0\udc80\x01\0\0\0\0\udcff\udcff\udcff!\udcf9\x04\x01\0\0\x01\0,\0\0\0\0\x01\0\x01\0\0\x02\x02L\x01\0;';
const counters =
  'Active connections: 1 \nserver accepts handled requests\n 1 1 1 \nReading: 0 Writing: 1 Waiting: 0 \n';

/** The answers of directives that always give the same. */
export const fixedPages: ReadonlyMap<string, HttpReply> = new Map([
  ['empty_gif', { status: 200, headers: { 'content-type': 'image/gif' }, body: pixel }],
  ['stub_status', { status: 200, headers: { 'content-type': 'text/plain' }, body: counters }],
]);

/** nginx's own page for a status. */
export function page(status: number, location?: string): HttpReply {
  const title = titles[status] ? `${status} ${titles[status]}` : statusLine(status).slice('HTTP/1.1 '.length);
  return {
    status,
    headers: { 'content-type': 'text/html', ...(location !== undefined && { location }) },
    body: `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n<hr><center>nginx</center>\r\n</body>\r\n</html>\r\n`,
  };
}

/** The answer to a request that is too large, or whose client may not ask. */
export function refusal({ fs }: Process, { request }: Question, scope: Scope): HttpReply | undefined {
  const [, most, unit = ''] =
    /^(\d+)([kmg])?/.exec(setting(scope, 'client_max_body_size')?.[0]?.toLowerCase() ?? '1m') ?? [];
  if (Number(most) > 0 && request.body.length > Number(most) * 1_024 ** ' kmg'.indexOf(unit)) return page(413);
  const rules = scope
    .map((block) => block.filter(({ name }) => name === 'allow' || name === 'deny'))
    .find(({ length }) => length > 0);
  const client = request.client ?? '127.0.0.1';
  const rule = rules?.find(({ args: [who = ''] }) =>
    /^[\d.]+\/\d+$/.test(who) ? overlaps(who, `${client}/32`) : who === 'all' || who === client,
  );
  if (rule?.name === 'deny') return page(403);
  const realm = setting(scope, 'auth_basic')?.[0];
  const file = setting(scope, 'auth_basic_user_file')?.[0];
  if (realm === undefined || realm === 'off' || file === undefined) return undefined;
  const { authorization } = request.headers;
  const users = fs.read(file.startsWith('/') ? file : `/etc/nginx/${file}`);
  if (authorization && users === undefined) return page(403);
  if (isLoggedIn(users?.split('\n') ?? [], authorization)) return undefined;
  return { ...page(401), headers: { 'content-type': 'text/html', 'www-authenticate': `Basic realm="${realm}"` } };
}

const hours: Readonly<Record<string, number>> = { m: 1 / 60, h: 1, d: 24, w: 168, M: 720, y: 8_760 };

/** `charset`, `expires` and `add_header`. */
export function withHeaders(process: Process, question: Question, scope: Scope, reply: HttpReply): HttpReply {
  const headers = { ...reply.headers };
  const [charset = 'off'] = setting(scope, 'charset') ?? [];
  if (charset !== 'off' && /^text\/(?:html|plain|xml)$|javascript$/.test(headers['content-type'] ?? ''))
    headers['content-type'] += `; charset=${charset}`;
  const [, count, unit = ''] = /^(-?\d+)(\w?)$/.exec(setting(scope, 'expires')?.[0]?.replace('max', '10y') ?? '') ?? [];
  if (count && reply.status < 400) {
    const age = Math.round(Number(count) * (hours[unit] ? hours[unit] * 3_600 : 1));
    headers.expires = httpDate(process.sim.now + age * 1e6);
    headers['cache-control'] = age < 0 ? 'no-cache' : `max-age=${age}`;
  }
  for (const { args } of all(
    scope.find((block) => all(block, 'add_header').length > 0),
    'add_header',
  )) {
    const [name, value] = [args[0]!.toLowerCase(), expanded(args[1] ?? '', question, process)];
    // A name stands once here, with all its values.
    if (value && (reply.status < 400 || args[2] === 'always'))
      headers[name] = headers[name] && name !== 'content-type' ? `${headers[name]}, ${value}` : value;
  }
  return { ...reply, headers };
}
