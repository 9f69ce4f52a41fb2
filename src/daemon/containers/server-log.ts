import type { Micros } from '../../sim';
import { second } from '../../sim';
import type { Process, Wait } from '../../unix';
import { hostAddresses, httpRequest, sleep } from '../../unix';
import { formattedTime } from '../../unix/programs/date';
import { databaseQuery } from '../../unix/programs/http';
import type { LogPart } from '../guest';
import { GuestHost } from '../guest';
import type { Behaviour } from '../images/definition';
import { askGuests, guestNamed, guestOf } from '../installed-guests';
import type { Container, StartedServer } from './container';
import type { Chunk } from './log-buffer';

/** The characters that a log keeps in place of what servers write when they start, answer and stop. */
export const serverLines: Readonly<Record<string, LogPart>> = {
  '\u0001': 'logs',
  '\u0002': 'firstLogs',
  '\u0003': 'readyLogs',
  '\u0004': 'stopLogs',
};

const marks = new Map(Object.entries(serverLines).map(([mark, part]) => [part, mark]));

/** The character for a text of the container's own image; undefined for texts that differ from container to container. */
function markOf(container: Container, behaviour: Behaviour, part: LogPart): string | undefined {
  if (behaviour !== container.definition.behaviour || behaviour[part]?.includes('{{address')) return undefined;
  return marks.get(part);
}

/** A text of an image's log with its names and times. */
export function serverLog(
  { hostname, definition }: Pick<Container, 'hostname' | 'definition'>,
  text: string | undefined,
  time: Micros,
): string {
  return (text ?? '').replace(/\{\{(hostname|time|env) ?([^}]*)\}\}/g, (_, what: string, word: string) => {
    if (what === 'hostname') return hostname;
    return what === 'time'
      ? formattedTime(time, word)
      : (definition.env?.find((one) => one.startsWith(`${word}=`))?.slice(word.length + 1) ?? '');
  });
}

/** The same text by its streams: the part behind `{{stderr}}` goes to the error output, which a terminal doesn't have. */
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

/** Writes what a server says at one of these moments. `started` is given where it has taken a shell's place. */
export function say(
  container: Container,
  behaviour: Behaviour,
  part: LogPart,
  process: Process,
  started?: StartedServer,
): void {
  const usual = behaviour[part];
  const guest = guestOf(behaviour);
  // A server's settings may ask for lines that its image doesn't write by itself.
  if (usual === undefined && !(guest?.log && part === 'logs')) return;
  let text = usual ?? '';
  for (const [path, fresh] of Object.entries((behaviour.writesOnce && behaviour.writes) || {}))
    text = text.replace(fresh, () => process.fs.read(path) ?? fresh);
  text = filledByGuests(
    guest?.log?.(text, new GuestHost(container, process, started), part) ?? text,
    container,
    process,
  );
  // Only the first process writes to the log itself, which knows what the character means.
  const mark = process.pid === process.commandPid && text === usual ? markOf(container, behaviour, part) : undefined;
  if (mark) process.stdout(mark);
  else write(container, text, process);
}

/** Writes that a server is ready. A member of a cluster waits for a majority first, and looks for it more and more rarely. */
export function* sayReady(container: Container, behaviour: Behaviour, process: Process, started?: StartedServer) {
  while (guestOf(behaviour)?.awaitsPeers?.(new GuestHost(container, process, started)))
    yield sleep(process.sim, Math.max(second, Math.round((process.sim.now - container.startedAt) / 20)));
  say(container, behaviour, 'readyLogs', process);
}

/** Whether a member of a cluster still waited for a majority when it was stored. */
export const awaitsMajority = ({ logs, startedAt }: Container, { site }: Behaviour): boolean =>
  guestNamed(site)?.awaitsPeers !== undefined && !logs.chunks.some(({ time }) => time >= startedAt);

/** Whether a server waits for others while it starts. */
export const awaitsOthers = ({ logs }: Behaviour): boolean => logs?.includes('{{await') ?? false;

/** Writes the first lines of such a server. One that `goesOn` after it was stored does so only if its last line tells that it waits. */
export function* sayAndWait(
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
