import type { Ids, Micros } from '../../sim';
import type { ClusterConfig } from '../config';
import type { Blobs } from './blobs';
import type { Lines } from './lines';

/** Version of the journal's format. `docs/stored-swarms.md` describes it, and lists the versions before it. */
export const journalVersion = 2;

/** The first line: what the entries go on from. That is a stored state, or a new cluster of this configuration. */
export interface JournalHeader {
  readonly swarmscope: number;
  readonly config: ClusterConfig;
  /** The behaviour that wrote it: see `behaviour`. */
  readonly behaviour?: string;
  /** About how many records the state has; absent without one. They follow this line, and end with `stateEnd`. */
  readonly state?: number;
  /** The virtual time of the state. */
  readonly t?: Micros;
  /** How many entries, and how many requests among them, came before the state. */
  readonly entries?: number;
  readonly requests?: number;
  /** Grows when another history takes this one's place: entry numbers of another history mean other entries. */
  readonly history?: number;
}

/** The line after a state's last record. */
export const stateEnd = '{"kind":"end"}';

/** A request that could change something, written before it is answered. */
export interface RequestEntry {
  /** Virtual time at which it was handled. */
  readonly t: Micros;
  readonly node: string;
  /** The program that asked, as it calls itself (`User-Agent`). */
  readonly by?: string;
  readonly method: string;
  /** As it was asked for, with version prefix and query. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** The body as it came: a parsed value, a text, or other bytes in base64. */
  readonly body?: unknown;
  readonly text?: string;
  readonly bytes?: string;
  /** The digest of a large body, which is kept apart. */
  readonly blob?: string;
  /** The IDs that it gave out, by the kind of what they name. A replay gives out the same. */
  readonly ids?: Ids;
  /** Whether the engine took it, rather than refusing it at once. Absent in the files of earlier releases. */
  readonly accepted?: boolean;
  /** How many objects a prune removed. */
  readonly pruned?: number;
  /** It was refused, and is a removal or has a large body, which isn't kept. A replay doesn't handle it again. */
  readonly refused?: { readonly status: number; readonly message?: string };
}

/**
 * What the client of request number `of` (from 0) sent later: bytes in base64, the end of its input, its going away. Also IDs
 * that the request gave out after it had waited.
 */
export interface InputEntry {
  readonly t: Micros;
  readonly of: number;
  readonly input?: string;
  readonly end?: true;
  readonly gone?: true;
  readonly ids?: Ids;
}

/** IDs that the cluster gave out by itself since the last such line, by what they are for: those of tasks and their containers. */
export interface MadeEntry {
  readonly t: Micros;
  readonly made: Ids;
}

/** Virtual time has come this far, though nothing was asked; from here on it ran at this pace, if one is given. */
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

/** Whether an entry tells how far time came, and no more. */
export function tellsTime(entry: JournalEntry): boolean {
  return (
    !isRequest(entry) && !isInput(entry) && !isMade(entry) && entry.speed === undefined && entry.paused === undefined
  );
}

/** The same history in fewer entries: of times that follow one another the last one says it all. */
export function fold(entries: readonly JournalEntry[]): readonly JournalEntry[] {
  return entries.filter((entry, index) => {
    const next = entries[index + 1];
    return next === undefined || !tellsTime(entry) || !tellsTime(next);
  });
}

/** What a program did with a swarm from opening it on: a journal of its own. */
export interface KeptChapter {
  /** The behaviour of that program. */
  readonly behaviour: string;
  readonly lines: Lines;
}

/** What is kept for looking back: the journals so far, and what a `Tape` wrote down. */
export interface KeptPast {
  /** The newest first. */
  chapters(): Promise<readonly KeptChapter[]>;
  /** A file of this size has enough. */
  readonly enough: number;
  /** Adds lines; `fresh`: they begin a new file. Gives the file's size. */
  note(lines: Lines, fresh: boolean): Promise<number>;
  /** All lines, oldest first. */
  notes(): Lines;
}

/** Lines that a sink holds. */
export type KeptLines = Lines & {
  /** Known after a walk through all of them: nothing can be appended, since another program wrote them in its own way. */
  readonly foreign?: boolean;
};

/**
 * Where journal lines go. A promise keeps the answer back until the line is safe. A sink with `resume` refuses all lines
 * after one that it could not keep, until `resume` went well.
 */
export interface JournalSink {
  readonly past?: KeptPast;
  /** Large contents that lines name. A line counts as written when they are, too. */
  readonly blobs?: Blobs;
  /** What is there from before; undefined when there is nothing. */
  read?(): Promise<KeptLines | undefined>;
  /** Keeps what is there from before for looking back: something else is about to take its place. */
  keep?(): Promise<void>;
  /** One line without its newline. */
  append(line: string): void | Promise<void>;
  /**
   * Puts these lines in place of all that was written, wholly or not at all. `anew`: they are of another swarm, so what was kept
   * of earlier times is worth nothing.
   */
  replace(lines: Lines, options?: { readonly anew?: boolean }): void | Promise<void>;
  /**
   * Puts a stored state in place of what was written until now, while further lines are appended: those come after the state.
   * Nothing waits for it but a moment at its end. `keep`: what was written until now is kept for looking back. Rejects when that
   * wasn't possible: then all is as before.
   */
  renew?(state: Lines, options: { readonly keep: boolean }): Promise<void>;
  /** Forgets what was half written, and takes lines again. */
  resume?(): Promise<void>;
  close?(): void | Promise<void>;
}
