import type { HostTimers } from '../lifecycle/pacer';
import type { BlobWriter } from '../state/state';
import type { Checkpoint, JournalHeader } from './format';
import { journalVersion, stateEnd } from './format';

/** The state at the end of a journal in an earlier format. */
interface FormerResult {
  readonly t: number;
  readonly count: number;
  readonly entries: number;
  readonly requests: number;
  /** The clock's last speed and pause setting. */
  readonly pace: Checkpoint | undefined;
  /** A description of the damage to the journal, if any. The state then comes from the readable part. */
  readonly damage: string | undefined;
  readonly records: Iterable<object>;
  /** The timeline's lines, as a `TimelineWriter` writes them, in one list per file. */
  readonly seen: readonly (readonly string[])[];
}

/** Replays a journal in an earlier format with the behaviour of the release that wrote it. */
export type FormerOpener = (
  lines: readonly string[],
  blobs: BlobWriter,
  options: { readonly host: HostTimers; readonly progress?: (share: number) => void; readonly signal?: AbortSignal },
) => Promise<FormerResult>;

/** The `behaviour` value for a state that was converted from a journal in an earlier format. */
export const formerBehaviour = 'format 1';

/** Converts the result of an earlier format's journal to journal lines in the current format. */
export function toCurrentFormat(header: JournalHeader, former: FormerResult): string[] {
  const { t, count, entries, requests, pace } = former;
  const { config } = header;
  const head = { swarmscope: journalVersion, behaviour: formerBehaviour, config, state: count, t, entries, requests };
  const lines = [JSON.stringify(head)];
  for (const record of former.records) lines.push(JSON.stringify(record));
  lines.push(stateEnd);
  if (pace) lines.push(JSON.stringify({ ...pace, t }));
  return lines;
}
