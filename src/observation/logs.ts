// Reads the logs of tasks and containers, within limits.
import type { Task } from '../api';
import type { EngineClient } from '../client/engine-client';
import { logLines } from '../client/log-lines';
import type { CredentialContext } from '../formats/credentials';
import { credentialContextOf, shownOutput } from '../formats/credentials';
import { forEachConcurrently, NoAnswer, withTimeout } from './requests';

export interface LogRequest {
  /** The ID of a task, or of a plain container. A whole service's log would hang if one node didn't respond. */
  readonly id: string;
  /** The ID of the node that has the log. */
  readonly node?: string | undefined;
  readonly isContainer?: boolean;
  readonly isTty: boolean;
  /** The earliest time, in milliseconds since 1970. Without it, the lines may be of any age. */
  readonly since?: number | undefined;
  /** Chooses the first lines since that time, or the last ones. The default is the end. */
  readonly part?: 'start' | 'end';
  /** The number of lines, if it isn't the usual one. */
  readonly lines?: number;
  /** True if the first lines matter beside the last ones. */
  readonly needsStart?: boolean;
  /** True for a log that many routes share, of which more is read. */
  readonly isProxy?: boolean;
}

export interface LoggedLine {
  /** In milliseconds since 1970. Absent if the engine sent none. */
  readonly time: number | undefined;
  /** The text as it was written. It may hold credentials. */
  readonly text: string;
}

export interface TaskLog {
  readonly lines: readonly LoggedLine[];
  /** True if a limit left lines out. */
  readonly isCut: boolean;
  /** True if the answer broke off, so that the newest lines may be missing. */
  readonly isUnfinished?: boolean;
  /** The first lines of a log that is cut, if they were asked for and could be read. */
  readonly start?: readonly LoggedLine[];
}

/** Returns the logs that could be read, by the IDs of their requests. */
export type ReadLogs = (requests: readonly LogRequest[]) => Promise<ReadonlyMap<string, TaskLog>>;

export const logRequestOf = ({ ID, NodeID, Spec }: Task, more: Partial<LogRequest> = {}): LogRequest => ({
  id: ID,
  node: NodeID,
  isTty: Spec.ContainerSpec?.TTY === true,
  ...more,
});

/** The limits for one task's log: its lines, and the characters of each. */
const limits = {
  usual: { lines: 200, characters: 2_000 },
  proxy: { lines: 1_000, characters: 8_000 },
};
/** In milliseconds: for one log, for starting the requests of a list, and for the image that tells what to hide. */
const timeouts = { each: 3_000, total: 6_000, image: 2_000 };

const timestamp = /^\d{4}-\d\d-\d\dT[\d:.]+Z /;
const colour = /\p{Cc}\[[\d;]*m/gu;
/** The engine writes its own failures into the log, without a time. */
export const engineError = /^Error grabbing logs: |incomplete log stream/;

/** A reader serves one look at a swarm, because it doesn't ask a silent node again. */
export class LogReader {
  /** The time-out of each node that has never answered, by its ID. */
  readonly #silences = new Map<string | undefined, NoAnswer>();
  readonly #answering = new Set<string | undefined>([undefined]);

  constructor(
    private readonly client: EngineClient,
    private readonly signal?: AbortSignal,
  ) {}

  get silentNodes(): string[] {
    return [...this.#silences.keys()].flatMap((node) => node ?? []);
  }

  /** Returns the lines that have arrived within the timeout. Throws if there are none, and the log hasn't ended. */
  async read(request: LogRequest, timeout = timeouts.each): Promise<TaskLog> {
    const { node } = request;
    const silence = this.#silences.get(node);
    if (silence) throw silence;

    const most = request.lines ?? limitsOf(request).lines;
    const lines: LoggedLine[] = [];
    let isCut = false;
    try {
      const receive = (signal: AbortSignal) => receiveLines(this.client, request, most, lines, signal);
      isCut = await withTimeout(timeout, receive, this.signal);
    } catch (error) {
      this.signal?.throwIfAborted();
      if (lines.length > 0) return this.#answered(node, { lines: [...lines], isCut: true, isUnfinished: true });

      if (error instanceof NoAnswer && !this.#answering.has(node)) this.#silences.set(node, error);
      throw error;
    }
    return this.#answered(node, { lines, isCut });
  }

  #answered(node: string | undefined, log: TaskLog): TaskLog {
    this.#answering.add(node);
    this.#silences.delete(node);
    return log;
  }

  readonly readAll: ReadLogs = async (requests) => {
    const end = performance.now() + timeouts.total;
    const attempt = async (request: LogRequest) =>
      performance.now() < end ? this.read(request).catch(() => undefined) : undefined;
    const logs = new Map<string, TaskLog>();

    await forEachConcurrently(requests, async (request) => {
      const log = await attempt(request);
      if (log) logs.set(request.id, log);
    });

    await forEachConcurrently(requests, async (request) => {
      const log = logs.get(request.id);
      const start = request.needsStart && log?.isCut && (await attempt({ ...request, part: 'start' }));
      if (log && start) logs.set(request.id, { ...log, start: start.lines });
    });
    return logs;
  };

  /** Returns a task's last lines, without the credentials of its context and of its image's variables. */
  async readCleanLines(
    task: Task,
    { lines, timeout }: { readonly lines: number; readonly timeout: number },
    known: CredentialContext = credentialContextOf(task.Spec),
  ): Promise<LoggedLine[]> {
    const [log, Env] = await Promise.all([
      this.read(logRequestOf(task, { lines }), timeout),
      readImageVariables(this.client, task),
    ]);
    const context = credentialContextOf({ Env }, known);
    return log.lines.map(({ time, text }) => ({ time, text: shownOutput(text, context) }));
  }
}

export const textsOf = (lines: readonly LoggedLine[]): string[] => lines.map(({ text }) => text);

const limitsOf = ({ isProxy }: LogRequest) => (isProxy ? limits.proxy : limits.usual);

/** Fills `lines`, so that they outlast a time-out. Returns true if the log may have more than `most`. */
async function receiveLines(
  client: EngineClient,
  request: LogRequest,
  most: number,
  lines: LoggedLine[],
  signal: AbortSignal,
): Promise<boolean> {
  const { id, isContainer, isTty, part = 'end' } = request;
  const { characters } = limitsOf(request);
  const stream = (isContainer ? client.containers : client.tasks).logs(id, {
    tail: part === 'end' ? String(most) : 'all',
    timestamps: true,
    since: request.since === undefined ? undefined : String(Math.floor(request.since / 1_000)),
    signal,
  });

  // The API can't limit a log to its first lines, so the reader hangs up. The last lines need the whole answer.
  let room = part === 'end' ? Number.POSITIVE_INFINITY : most * characters;
  async function* limited(): AsyncIterable<Uint8Array> {
    for await (const chunk of stream) {
      yield chunk;
      room -= chunk.length;
      if (room <= 0) return;
    }
  }

  for await (const { text } of logLines(limited(), isTty)) {
    const [stamp = ''] = timestamp.exec(text) ?? [];
    if (!stamp && engineError.test(text)) throw new Error(text);
    // The hang-up leaves half of a line.
    if (room <= 0) break;

    const time = Date.parse(stamp.trim()) || undefined;
    if (lines.push({ time, text: shorten(text.slice(stamp.length), characters).replace(colour, '') }) > most)
      lines.shift();
    if (part === 'start' && lines.length >= most) break;
  }
  return room <= 0 || lines.length >= most;
}

/** A cut in the middle of a word could leave half of a credential, which the rule for credentials wouldn't know. */
const shorten = (text: string, characters: number): string =>
  text.length > characters ? text.slice(0, Math.max(0, text.lastIndexOf(' ', characters))) : text;

/** Returns the variables of a task's image, if the engine has that image. */
export async function readImageVariables(client: EngineClient, { Spec }: Task): Promise<unknown> {
  const image = Spec.ContainerSpec?.Image;
  if (!image) return undefined;

  const read = async () => (await client.images.inspect(image)).Config?.Env;
  return withTimeout(timeouts.image, read).catch(() => undefined);
}
