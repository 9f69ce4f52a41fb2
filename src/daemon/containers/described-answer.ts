import type { Micros } from '../../sim';
import type { HttpRequest } from '../../unix';
import { clientPort } from '../../unix/capture';
import type { HttpReply } from '../guest';
import type { Behaviour } from '../images/definition';
import type { Container } from './container';
import { filledByGuests, serverLog } from './server-log';

/** Kinds of pages by how they begin. */
const kinds: readonly (readonly [RegExp, string])[] = [
  [/^\s*</, 'text/html; charset=UTF-8'],
  [/^\s*[[{]/, 'application/json'],
];

/** The page of a server that isn't described. It shows what people look for in a swarm: which container answers, of which image. */
function unknownPage({ config }: Container, path: string): string {
  const note = `the simulation doesn't know the pages of ${config.Image?.replace(/@.*/, '')}`;
  // All applications of Spring Boot have this page, and scripts read it with jq.
  if (/\/actuator\/health(?:\/(?:live|readi)ness)?$/.test(path)) return JSON.stringify({ status: 'UP', assumed: note });
  return `Hostname: {{hostname}} (${note})\n`;
}

/** The variables of a container's server in JSON, by their names. */
function environmentOf(container: Container): string {
  const variables = [...(container.serverProcess()?.env ?? [])].sort(([a], [b]) => (a < b ? -1 : 1));
  return JSON.stringify(Object.fromEntries(variables));
}

/** A text with the container's variables: `{{$NAME}}`, and as in a shell `{{$NAME:-default}}` and `{{$NAME:+text with $NAME}}`. */
function withVariables(container: Container, text: string): string {
  return text.replace(/\{\{\$(\w+)(?::([-+])(.*?))?\}\}/g, (_, name: string, sign?: string, word: string = '') => {
    const value = container.serverProcess()?.env.get(name) ?? '';
    return sign === '+' ? value && word.replaceAll(`$${name}`, () => value) : value || word;
  });
}

/** A line of the log with what it says about a request. */
function withRequest(text: string, { client = '127.0.0.1', method, path }: HttpRequest, now: Micros): string {
  const facts: Record<string, string | number> = { client, clientPort: clientPort(now), method, path };
  return text.replace(/\{\{(\w+)\}\}/g, (all, name: string) => String(facts[name] ?? all));
}

/** Answers of an image's server, from the texts of its description. */
export function describedAnswer(
  container: Container,
  { http, headers = {}, requestLogs }: Behaviour,
  request: HttpRequest,
): HttpReply & { readonly headers: Readonly<Record<string, string>>; readonly assumed?: true } {
  const path = request.path.split('?')[0]!;
  const ofApi = path.startsWith('/api/') ? http?.['/api/*'] : undefined;
  const given = http ? (http[path] ?? ofApi ?? http['*']) : '{{unknown}}';
  const text = given === '{{unknown}}' ? unknownPage(container, path) : given;
  // Headers from the description stand behind the date, and the kind of the page comes last.
  const isNamed = Object.keys(headers).length > 0;
  const own = isNamed ? { date: '', ...headers } : {};
  if (text === undefined) return { status: 404, headers: own, body: '404 page not found\n' };
  const process = requestLogs !== undefined && !request.isProbe ? container.serverProcess() : undefined;
  process?.stdout(withRequest(serverLog(container, requestLogs, process.sim.now), request, process.sim.now));
  const page = withVariables(container, serverLog(container, text, container.startedAt)).replace('{{variables}}', () =>
    environmentOf(container),
  );
  const filled = page.includes('{{') ? filledByGuests(page, container, container.serverProcess()!) : page;
  const [, status = 302, target, body = ''] = /^-> (?:(30\d) )?(\S+)(?:\n(.*))?$/s.exec(filled) ?? [];
  if (target !== undefined) {
    const location = target.replaceAll('{{host}}', request.headers.host ?? 'localhost');
    const kind = (isNamed || body !== '') && { 'content-type': kinds[0]![1] };
    return { status: Number(status), headers: { ...own, location, ...kind }, body };
  }
  const type = kinds.find(([form]) => form.test(filled))?.[1];
  // The description names some paths. The simulation assumes the answers of all others.
  const assumed = http?.[path] === undefined ? { assumed: true as const } : {};
  return { status: 200, headers: { ...own, ...(type && { 'content-type': type }) }, body: filled, ...assumed };
}

/** Servers on these ports speak other protocols. They close a connection with HTTP, some after words of their own. */
const otherProtocols: Readonly<Record<number, string>> = {
  3306: 'Got packets out of order',
  4222: "-ERR 'Unknown Protocol Operation'\r\n",
  5432: '',
  5672: 'AMQP\0\0\t\x01',
  6379: '',
  11211: '',
  26379: '',
};

/** The bytes that a database or broker sends to a client of HTTP; undefined for other servers and other clients. */
export function foreignAnswer({ listens }: Behaviour, port: number, request: HttpRequest): string | undefined {
  const isHttp = request.raw === undefined && request.headers.host && /^(?:GET|HEAD|POST|PUT)$/.test(request.method);
  return isHttp && listens?.includes(port) ? otherProtocols[port] : undefined;
}
