// Reads the ends of running tasks' logs, within limits.
import type { EngineClient } from '../../client/engine-client';
import { logLines } from '../../client/log-lines';
import { forEachConcurrently } from '../../diagnosis/requests';
import { budgetOf } from '../manager/budget';

export interface LogRequest {
  /** The ID of a task, or of a plain container. */
  readonly id: string;
  readonly isContainer: boolean;
  readonly isTty: boolean;
  /** The earliest time, in milliseconds since 1970. Without it, the lines may be of any age. */
  readonly since: number | undefined;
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
}

/** Returns the logs that could be read, by the IDs of their requests. */
export type ReadLogs = (requests: readonly LogRequest[]) => Promise<ReadonlyMap<string, TaskLog>>;

/** The limits for one task's log. */
const most = { lines: 200, bytes: 256 * 1024, characters: 2_000 };
/** In milliseconds. */
const timeouts = { each: 3_000, total: 6_000 };

const timestamp = /^\d{4}-\d\d-\d\dT[\d:.]+Z /;
const colour = /\p{Cc}\[[\d;]*m/gu;
const engineError = /^Error grabbing logs: |incomplete log stream/;

export const logReader =
  (client: EngineClient, signal?: AbortSignal): ReadLogs =>
  async (requests) => {
    const budget = budgetOf(timeouts, signal);
    const logs = new Map<string, TaskLog>();

    await forEachConcurrently(requests, async (request) => {
      const log = await budget.run((stop) => readLog(client, request, stop)).catch(() => undefined);
      if (log) logs.set(request.id, log);
    });
    return logs;
  };

async function readLog(client: EngineClient, request: LogRequest, signal: AbortSignal): Promise<TaskLog> {
  const { id, isContainer, isTty } = request;
  const since = request.since === undefined ? undefined : String(Math.floor(request.since / 1_000));
  const stream = (isContainer ? client.containers : client.tasks).logs(id, {
    tail: String(most.lines),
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
  }
  return { lines: lines.slice(-most.lines), isCut: size >= most.bytes || lines.length >= most.lines };
}
