// Reads the ends and the starts of running tasks' logs, within limits.
import type { EngineClient } from '../../../client/engine-client';
import { logLines } from '../../../client/log-lines';
import { forEachConcurrently } from '../../../observation/requests';
import { budgetOf } from '../manager/budget';

export interface LogRequest {
  /** The ID of a task, or of a plain container. */
  readonly id: string;
  readonly isContainer: boolean;
  readonly isTty: boolean;
  /** The earliest time, in milliseconds since 1970. Without it, the lines may be of any age. */
  readonly since: number | undefined;
  /** True if the first lines matter too. */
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
  /** The first lines of a log that is cut, if they were asked for and could be read. */
  readonly start?: readonly LoggedLine[];
}

/** Returns the logs that could be read, by the IDs of their requests. */
export type ReadLogs = (requests: readonly LogRequest[]) => Promise<ReadonlyMap<string, TaskLog>>;

/** The limits for one task's log. */
const limits = {
  usual: { lines: 200, bytes: 256 * 1024, characters: 2_000 },
  proxy: { lines: 1_000, bytes: 4 * 1024 ** 2, characters: 8_000 },
};
/** In milliseconds. */
const timeouts = { each: 3_000, total: 6_000 };

const timestamp = /^\d{4}-\d\d-\d\dT[\d:.]+Z /;
const colour = /\p{Cc}\[[\d;]*m/gu;
const engineError = /^Error grabbing logs: |incomplete log stream/;

type Part = 'start' | 'end';

export const logReader =
  (client: EngineClient, signal?: AbortSignal): ReadLogs =>
  async (requests) => {
    const budget = budgetOf(timeouts, signal);
    const logs = new Map<string, TaskLog>();

    const read = (request: LogRequest, part: Part) =>
      budget.run((stop) => readLog(client, request, part, stop)).catch(() => undefined);

    await forEachConcurrently(requests, async (request) => {
      const log = await read(request, 'end');
      if (log) logs.set(request.id, log);
    });

    await forEachConcurrently(requests, async (request) => {
      const log = logs.get(request.id);
      const start = request.needsStart && log?.isCut && (await read(request, 'start'));
      if (log && start) logs.set(request.id, { ...log, start: start.lines });
    });
    return logs;
  };

async function readLog(client: EngineClient, request: LogRequest, part: Part, signal: AbortSignal): Promise<TaskLog> {
  const { id, isContainer, isTty } = request;
  const most = request.isProxy ? limits.proxy : limits.usual;
  const since = request.since === undefined ? undefined : String(Math.floor(request.since / 1_000));
  const stream = (isContainer ? client.containers : client.tasks).logs(id, {
    tail: part === 'end' ? String(most.lines) : 'all',
    timestamps: true,
    since,
    signal,
  });

  let size = 0;
  async function* limited(): AsyncIterable<Uint8Array> {
    for await (const chunk of stream) {
      yield chunk.subarray(0, most.bytes - size);
      size += chunk.length;
      if (size >= most.bytes) return;
    }
  }

  const lines: LoggedLine[] = [];
  for await (const { text } of logLines(limited(), isTty)) {
    const [stamp = ''] = timestamp.exec(text) ?? [];
    if (!stamp && engineError.test(text)) throw new Error(text);

    // A cut in the middle of a word could leave half of a credential, which the rule for credentials wouldn't know.
    const whole = text.slice(stamp.length);
    const kept =
      whole.length > most.characters ? whole.slice(0, Math.max(0, whole.lastIndexOf(' ', most.characters))) : whole;
    lines.push({ time: Date.parse(stamp.trim()) || undefined, text: kept.replace(colour, '') });
    // The API can't limit a log to its first lines, so the reader hangs up.
    if (part === 'start' && lines.length >= most.lines) break;
  }
  return { lines: lines.slice(-most.lines), isCut: size >= most.bytes || lines.length >= most.lines };
}
