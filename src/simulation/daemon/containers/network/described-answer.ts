import type { Micros } from '../../../runtime';
import type { HttpRequest } from '../../../unix';
import { clientPort } from '../../../unix/capture';
import type { HttpReply } from '../../guest';
import type { Behaviour } from '../../images/definition';
import type { Container } from '../container';
import { filledByGuests, serverLog } from '../logs/server-log';

const kinds: readonly (readonly [RegExp, string])[] = [
  [/^\s*</, 'text/html; charset=UTF-8'],
  [/^\s*[[{]/, 'application/json'],
];

/** Returns the page of an unknown server. It shows which container answered, and its image. */
function unknownPage({ config }: Container, path: string): string {
  const note = `the simulation doesn't know the pages of ${config.Image?.replace(/@.*/, '')}`;
  // Spring Boot's /actuator/health must be answered in JSON, because scripts parse it with jq.
  if (/\/actuator\/health(?:\/(?:live|readi)ness)?$/.test(path)) return JSON.stringify({ status: 'UP', assumed: note });
  return `Hostname: {{hostname}} (${note})\n`;
}

function environmentOf(container: Container): string {
  const variables = [...(container.serverProcess()?.env ?? [])].sort(([a], [b]) => (a < b ? -1 : 1));
  return JSON.stringify(Object.fromEntries(variables));
}

/**
 * Expands a container's variables in a text: `{{$NAME}}`, and as in a shell `{{$NAME:-default}}` and `{{$NAME:+text
 * with $NAME}}`.
 */
function withVariables(container: Container, text: string): string {
  return text.replace(/\{\{\$(\w+)(?::([-+])(.*?))?\}\}/g, (_, name: string, sign?: string, word: string = '') => {
    const value = container.serverProcess()?.env.get(name) ?? '';
    return sign === '+' ? value && word.replaceAll(`$${name}`, () => value) : value || word;
  });
}

function withRequest(text: string, { client = '127.0.0.1', method, path }: HttpRequest, now: Micros): string {
  const facts: Record<string, string | number> = { client, clientPort: clientPort(now), method, path };
  return text.replace(/\{\{(\w+)\}\}/g, (all, name: string) => String(facts[name] ?? all));
}

/** Answers a request with the fixed texts in an image's description. */
export function describedAnswer(
  container: Container,
  { http, headers = {}, requestLogs }: Behaviour,
  request: HttpRequest,
): HttpReply & { readonly headers: Readonly<Record<string, string>>; readonly assumed?: true } {
  const path = request.path.split('?')[0]!;
  const ofApi = path.startsWith('/api/') ? http?.['/api/*'] : undefined;
  const given = http ? (http[path] ?? ofApi ?? http['*']) : '{{unknown}}';
  const text = given === '{{unknown}}' ? unknownPage(container, path) : given;
  // Header order: the date, then the description's headers, then the content type.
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
  // The answer is marked as assumed unless the description names this exact path.
  const assumed = http?.[path] === undefined ? { assumed: true as const } : {};
  return { status: 200, headers: { ...own, ...(type && { 'content-type': type }) }, body: filled, ...assumed };
}

/** The ports of non-HTTP servers, with the bytes that each sends to an HTTP client before it closes the connection. */
const otherProtocols: Readonly<Record<number, string>> = {
  3306: 'Got packets out of order',
  4222: "-ERR 'Unknown Protocol Operation'\r\n",
  5432: '',
  5672: 'AMQP\0\0\t\x01',
  6379: '',
  11211: '',
  26379: '',
};

/** Returns the bytes that a database or broker sends to an HTTP client, or undefined for other servers and clients. */
export function foreignAnswer({ listens }: Behaviour, port: number, request: HttpRequest): string | undefined {
  const isHttp = request.raw === undefined && request.headers.host && /^(?:GET|HEAD|POST|PUT)$/.test(request.method);
  return isHttp && listens?.includes(port) ? otherProtocols[port] : undefined;
}
