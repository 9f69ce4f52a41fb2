import type { Ids, Micros } from '../../runtime';
import type { ClusterConfig } from '../config';
import type { Blobs } from './blobs';
import type { Lines } from './lines';

/** The version of the journal format. `docs/stored-swarms.md` describes it and the earlier versions. */
export const journalVersion = 2;

/** A journal's first line. The entries continue from a stored state, or from a new cluster with this configuration. */
export interface JournalHeader {
  readonly swarmscope: number;
  readonly config: ClusterConfig;
  /** The behaviour mark of the build that wrote the journal. */
  readonly behaviour?: string;
  /**
   * The approximate number of state records, absent if there is no state. The records follow the header and end with
   * `stateEnd`.
   */
  readonly state?: number;
  /** The virtual time of the state. */
  readonly t?: Micros;
  /** The numbers of entries, and of requests among them, before the state. */
  readonly entries?: number;
  readonly requests?: number;
  /** Increases whenever the history is replaced. Entry numbers are valid only within one history. */
  readonly history?: number;
}

/** The line after a state's last record. */
export const stateEnd = '{"kind":"end"}';

/** A mutating request. It is journaled before it is answered. */
export interface RequestEntry {
  /** The virtual time at which the request was handled. */
  readonly t: Micros;
  readonly node: string;
  /** The client's `User-Agent` header. */
  readonly by?: string;
  readonly method: string;
  /** The path as requested, with version prefix and query. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** The body as received: a parsed value, a text, or other bytes in base64. */
  readonly body?: unknown;
  readonly text?: string;
  readonly bytes?: string;
  /** The digest of a large body, which is stored as a blob. */
  readonly blob?: string;
  /** The IDs that the request generated, by object kind. A replay reuses them. */
  readonly ids?: Ids;
  /** False if the engine refused the request at once. Absent in journals of earlier releases. */
  readonly accepted?: boolean;
  /** The number of objects that a prune removed. */
  readonly pruned?: number;
  /** The refusal of a removal, or of a request whose large body isn't stored. A replay skips such a request. */
  readonly refused?: { readonly status: number; readonly message?: string };
}

/**
 * Later input from the client of request number `of` (from 0): bytes in base64, the end of input, or a disconnect. It
 * may also hold IDs that the request generated after waiting.
 */
export interface InputEntry {
  readonly t: Micros;
  readonly of: number;
  readonly input?: string;
  readonly end?: true;
  readonly gone?: true;
  readonly ids?: Ids;
}

/**
 * The IDs that the cluster generated on its own since the last such entry, by purpose: those of tasks and their
 * containers.
 */
export interface MadeEntry {
  readonly t: Micros;
  readonly made: Ids;
}

/** Records that virtual time has reached `t` without a request, and optionally the clock's new speed or pause. */
export interface Checkpoint {
  readonly t: Micros;
  readonly speed?: number;
  readonly paused?: boolean;
}

export type JournalEntry = RequestEntry | InputEntry | MadeEntry | Checkpoint;

export function isRequest(entry: JournalEntry): entry is RequestEntry {
  return 'method' in entry;
}

export function isInput(entry: JournalEntry): entry is InputEntry {
  return 'of' in entry;
}

export function isMade(entry: JournalEntry): entry is MadeEntry {
  return 'made' in entry;
}

/** Returns true if an entry records only the time. */
export function isTimeOnly(entry: JournalEntry): boolean {
  return (
    !isRequest(entry) && !isInput(entry) && !isMade(entry) && entry.speed === undefined && entry.paused === undefined
  );
}

/** Shortens a history by keeping only the last of consecutive time-only entries. */
export function foldTimes(entries: readonly JournalEntry[]): readonly JournalEntry[] {
  return entries.filter((entry, index) => {
    const next = entries[index + 1];
    return next === undefined || !isTimeOnly(entry) || !isTimeOnly(next);
  });
}

/** The journal of one run of the program, from the moment that it opened the swarm. */
export interface StoredChapter {
  /** The behaviour mark of the program that wrote the chapter. */
  readonly behaviour: string;
  readonly lines: Lines;
}

/** Storage for the timeline: the earlier journals, and the lines that a `TimelineWriter` wrote. */
export interface PastStorage {
  /** Returns the earlier journals, newest first. */
  chapters(): Promise<readonly StoredChapter[]>;
  /** The size at which a timeline file counts as full. */
  readonly enough: number;
  /** Appends timeline lines, to a new file if `fresh`. Returns the file's size. */
  note(lines: Lines, fresh: boolean): Promise<number>;
  /** Returns all timeline lines, oldest first. */
  notes(): Lines;
}

/** The lines that a sink has stored. */
export type StoredLines = Lines & {
  /**
   * True if another program wrote the lines in its own layout, so that nothing can be appended. Known only after all
   * lines were read.
   */
  readonly foreign?: boolean;
};

/**
 * Stores journal lines. A returned promise delays the response until the line is durable. After a failed write, a sink
 * with `resume` refuses all lines until `resume` succeeds.
 */
export interface JournalSink {
  readonly past?: PastStorage;
  /** The large contents that lines refer to. A line counts as written only when its blobs are. */
  readonly blobs?: Blobs;
  /** Returns the stored journal, or undefined if there is none. */
  read?(): Promise<StoredLines | undefined>;
  /** Archives the stored journal for the timeline, before it is replaced. */
  keep?(): Promise<void>;
  /** Appends one line, given without its newline. */
  append(line: string): void | Promise<void>;
  /**
   * Replaces the whole journal atomically. With `anew`, the lines belong to another swarm, so the archived past is
   * obsolete.
   */
  replace(lines: Lines, options?: { readonly anew?: boolean }): void | Promise<void>;
  /**
   * Replaces the journal so far with a state, while later lines are still appended behind that state. Appends wait only
   * briefly, at the end. With `keep`, the old journal is archived for the timeline. On failure it rejects and changes
   * nothing.
   */
  renew?(state: Lines, options: { readonly keep: boolean }): Promise<void>;
  /** Discards a partly written line, and accepts lines again. */
  resume?(): Promise<void>;
  close?(): void | Promise<void>;
}
