import fs from 'node:fs';
import { crc32 } from 'node:zlib';
import { parsed } from '../../formats/json';
import type { InputEntry, JournalEntry, RequestEntry } from '../journal/format';
import { isInput, isRequest } from '../journal/format';
import { readJournalFile } from './journal-file';

/** Milliseconds that the note outlives a replay: the work of the last entry may begin a moment after the journal's end. */
const afterwards = 2_000;

export const noteOf = (journal: string): string => `${journal}.opening`;

/** Names an entry without its contents, always with the same length. */
const markOf = (entry: JournalEntry): string => `${entry.t} ${crc32(JSON.stringify(entry))}`.padEnd(32);

/** Whether an entry can start work. Clients ask for sizes and exit codes right after they start a program. */
const startsWork = (entry: JournalEntry): boolean =>
  isRequest(entry)
    ? !entry.refused && !/\/(?:resize|wait)(?:\?|$)/.test(entry.path)
    : isInput(entry) && entry.input !== undefined;

/** A note beside a journal that names the entry that is being played again. It stays if the program freezes or dies there. */
export class Opening {
  readonly #file: string;
  #descriptor: number | undefined;
  #hasPlayed = false;

  constructor(journal: string) {
    this.#file = noteOf(journal);
    try {
      if (fs.existsSync(journal)) this.#descriptor = fs.openSync(this.#file, 'w');
    } catch {
      // A swarm also opens where nothing can be written.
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

  /** The replay has reached its end. */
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

/** The entry at which the last replay of a journal stopped: its name, and the journal without it. */
export async function stoppedAt(journal: string) {
  const mark = await fs.promises.readFile(noteOf(journal), 'utf8').catch(() => '');
  const lines = (mark && (await readJournalFile(journal))) || [];
  const start = `{"t":${mark.split(' ')[0]},`;
  const index = lines.findIndex((line) => line.startsWith(start) && markOf(Object(parsed(line))) === mark);
  if (index < 0) return undefined;
  const entry = JSON.parse(lines[index]!) as RequestEntry | InputEntry;
  // A refused request keeps its number, by which later entries name theirs.
  const refused = { status: 500, message: 'left out, because its replay did not finish' };
  return {
    name: isRequest(entry) ? `${entry.method} ${entry.path}` : 'the input of a client',
    without: lines.with(index, JSON.stringify(isRequest(entry) ? { ...entry, refused } : { t: entry.t, of: entry.of })),
  };
}
