import type { Micros } from '../../../runtime';
import { second } from '../../../runtime';
import type { Process, Wait } from '../../../unix';
import { hostAddresses, httpRequest, sleep } from '../../../unix';
import { databaseQuery } from '../../../unix/programs/http/http';
import { formattedTime } from '../../../unix/programs/system/date';
import type { LogPart } from '../../guest';
import { GuestHost } from '../../guest';
import type { Behaviour } from '../../images/definition';
import { askGuests, guestNamed, guestOf } from '../../installed-guests';
import type { Container, StartedServer } from '../container';
import type { Chunk } from './log-buffer';

/** The one-character placeholders that a log stores for a server's standard lines at start, readiness and stop. */
export const serverLines: Readonly<Record<string, LogPart>> = {
  '\u0001': 'logs',
  '\u0002': 'firstLogs',
  '\u0003': 'readyLogs',
  '\u0004': 'stopLogs',
};

const marks = new Map(Object.entries(serverLines).map(([mark, part]) => [part, mark]));

/**
 * Returns the placeholder for a log text of the container's own image, or undefined if the text differs between
 * containers.
 */
function markOf(container: Container, behaviour: Behaviour, part: LogPart): string | undefined {
  if (behaviour !== container.definition.behaviour || behaviour[part]?.includes('{{address')) return undefined;
  return marks.get(part);
}

/** Fills the host name, times and variables into a log text of an image. */
export function serverLog(
  { hostname, definition }: Pick<Container, 'hostname' | 'definition'>,
  text: string | undefined,
  time: Micros,
): string {
  return (text ?? '').replace(/\{\{(hostname|time|env) ?([^}]*)\}\}/g, (_, what: string, word: string) => {
    if (what === 'hostname') return hostname;
    return what === 'time'
      ? formattedTime(time, word)
      : (definition.env?.find((pair) => pair.startsWith(`${word}=`))?.slice(word.length + 1) ?? '');
  });
}

/**
 * Splits a server's log text by stream: the part after `{{stderr}}` goes to stderr, unless the container has a
 * terminal.
 */
export function serverWrites(container: Container, text: string | undefined, time: Micros): Chunk[] {
  return serverLog(container, text, time)
    .split('{{stderr}}')
    .map((part, at): Chunk => ({ time, stream: at > 0 && !container.given.Tty ? 'stderr' : 'stdout', text: part }))
    .filter((chunk) => chunk.text !== '');
}

export const filledByGuests = (text: string, container: Container, process: Process): string =>
  askGuests((guest) => guest.fill?.(text, container, process)) ?? text;

function write(container: Container, text: string, process: Process): void {
  for (const chunk of serverWrites(container, withAddresses(text, process), process.sim.now))
    process[chunk.stream](chunk.text);
}

/** Writes one part of a server's log. `started` is set if a shell started the server. */
export function writeServerLog(
  container: Container,
  behaviour: Behaviour,
  part: LogPart,
  process: Process,
  started?: StartedServer,
): void {
  const usual = behaviour[part];
  const guest = guestOf(behaviour);
  // A server's settings may enable lines that its image doesn't log by default.
  if (usual === undefined && !(guest?.log && part === 'logs')) return;
  let text = usual ?? '';
  for (const [path, fresh] of Object.entries((behaviour.writesOnce && behaviour.writes) || {}))
    text = text.replace(fresh, () => process.fs.read(path) ?? fresh);
  text = filledByGuests(
    guest?.log?.(text, new GuestHost(container, process, started), part) ?? text,
    container,
    process,
  );
  // Store a placeholder only for the main process: it writes directly to the log buffer, which expands the placeholder
  // later.
  const mark = process.pid === process.commandPid && text === usual ? markOf(container, behaviour, part) : undefined;
  if (mark) process.stdout(mark);
  else write(container, text, process);
}

/** Logs that a server is ready. A cluster member first waits for a majority, polling less and less often. */
export function* logReady(container: Container, behaviour: Behaviour, process: Process, started?: StartedServer) {
  while (guestOf(behaviour)?.awaitsPeers?.(new GuestHost(container, process, started)))
    yield sleep(process.sim, Math.max(second, Math.round((process.sim.now - container.startedAt) / 20)));
  writeServerLog(container, behaviour, 'readyLogs', process);
}

/** Returns true if a clustered server was still waiting for a majority of its members when the swarm was saved. */
export const awaitsMajority = ({ logs, startedAt }: Container, { site }: Behaviour): boolean =>
  guestNamed(site)?.awaitsPeers !== undefined && !logs.chunks.some(({ time }) => time >= startedAt);

/** Returns true if a server waits for other servers while it starts. */
export const awaitsDependencies = ({ logs }: Behaviour): boolean => logs?.includes('{{await') ?? false;

/**
 * Writes a server's first lines and waits for the servers that it needs. A restored server (`goesOn`) continues only if
 * its last line shows that it was waiting.
 */
export function* logAndAwaitDependencies(
  container: Container,
  { logs = '' }: Behaviour,
  process: Process,
  goesOn = false,
): Generator<Wait, void, void> {
  const steps = logs.split(/(?=\{\{await )/).map((step) => /^(?:\{\{await (\S+):(\d+) (.*?)\}\})?(.*)/s.exec(step)!);
  const first = goesOn
    ? steps.findIndex(([, , , line]) => container.logs.chunks.at(-1)?.text.endsWith(`${line}\n`))
    : 0;
  if (first < 0) return;
  if (goesOn) yield sleep(process.sim, second);
  for (const [, place, port, line, text = ''] of steps.slice(first)) {
    const [, user, authorization = '', host = place] = /^(.*?):(.*)@(.*)/.exec(place ?? '') ?? [];
    const login = user && databaseQuery('sql', { headers: { user, authorization, database: user } });
    const answers = (address: string): boolean => {
      const outcome = process.http(address, Number(port), login || httpRequest('/', { isProbe: true }));
      return outcome.kind === 'answer' && !(login && outcome.status === 403);
    };
    while (host && !hostAddresses(process, host).some(answers)) {
      process.stdout(`${line}\n`);
      yield sleep(process.sim, second);
    }
    write(container, text, process);
  }
}

function withAddresses(text: string, process: Process): string {
  return text.replace(
    /\{\{address ?([^}]*)\}\}/g,
    (_, name: string) => hostAddresses(process, name || process.hostname)[0] ?? '127.0.0.1',
  );
}
