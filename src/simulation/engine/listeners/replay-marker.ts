import fs from 'node:fs';
import { crc32 } from 'node:zlib';
import { tryParseJson } from '../../../formats/json';
import type { InputEntry, JournalEntry, RequestEntry } from '../journal/format';
import { isInput, isRequest } from '../journal/format';
import { readJournalFile } from './journal-file';

/**
 * The milliseconds for which the marker file stays after a replay, since the last entry's work may start just after the
 * journal's end.
 */
const afterwards = 2_000;

export const markerFileOf = (journal: string): string => `${journal}.opening`;

/** Returns a fixed-length fingerprint of an entry, without its contents. */
const markOf = (entry: JournalEntry): string => `${entry.t} ${crc32(JSON.stringify(entry))}`.padEnd(32);

/**
 * Returns true if a journal entry can start work that might freeze a replay. Resize and wait requests don't count,
 * since they directly follow a program's start.
 */
const startsWork = (entry: JournalEntry): boolean =>
  isRequest(entry)
    ? !entry.refused && !/\/(?:resize|wait)(?:\?|$)/.test(entry.path)
    : isInput(entry) && entry.input !== undefined;

/**
 * A marker file beside a journal that identifies the entry being replayed. It remains if the program freezes or crashes
 * there.
 */
export class ReplayMarker {
  readonly #file: string;
  #descriptor: number | undefined;
  #hasPlayed = false;

  constructor(journal: string) {
    this.#file = markerFileOf(journal);
    try {
      if (fs.existsSync(journal)) this.#descriptor = fs.openSync(this.#file, 'w');
    } catch {
      // Ignore the error, because a swarm must also open in a read-only folder.
    }
  }

  readonly playing = (entry: JournalEntry): void => {
    if (this.#descriptor === undefined || !startsWork(entry)) return;
    this.#hasPlayed = true;
    try {
      fs.writeSync(this.#descriptor, markOf(entry), 0);
    } catch {
      this.remove();
    }
  };

  /** Removes the marker after the replay has ended. */
  finish(): void {
    if (this.#hasPlayed) setTimeout(() => this.remove(), afterwards).unref();
    else this.remove();
  }

  remove(): void {
    if (this.#descriptor === undefined) return;
    fs.closeSync(this.#descriptor);
    this.#descriptor = undefined;
    fs.rmSync(this.#file, { force: true });
  }
}

/** Finds the entry at which the last replay got stuck. Returns its name, and the journal without it. */
export async function findStuckEntry(journal: string) {
  const mark = await fs.promises.readFile(markerFileOf(journal), 'utf8').catch(() => '');
  const lines = (mark && (await readJournalFile(journal))) || [];
  const start = `{"t":${mark.split(' ')[0]},`;
  const index = lines.findIndex((line) => line.startsWith(start) && markOf(Object(tryParseJson(line))) === mark);
  if (index < 0) return undefined;
  const entry = JSON.parse(lines[index]!) as RequestEntry | InputEntry;
  // Mark the request as refused rather than deleting it, because later entries refer to requests by number.
  const refused = { status: 500, message: 'left out, because its replay did not finish' };
  return {
    name: isRequest(entry) ? `${entry.method} ${entry.path}` : 'the input of a client',
    without: lines.with(index, JSON.stringify(isRequest(entry) ? { ...entry, refused } : { t: entry.t, of: entry.of })),
  };
}
