import { saveAsBranch } from '../journal/branches';
import { isRequest } from '../journal/format';
import { readJournal } from '../journal/read';
import { BranchFiles } from './branch-files';
import { FileSink } from './file-sink';
import { readJournalFile } from './journal-file';
import type { PastFile } from './past-files';
import { PastFiles } from './past-files';
import { findStuckEntry } from './replay-marker';

/** Saves a journal as a branch before it is abandoned, unless it never had a request. */
export async function keepHistory(file: string): Promise<void> {
  await saveAsBranch((await readJournalFile(file)) ?? [], new BranchFiles(file));
}

/**
 * Skips the entry at which the last replay got stuck, and returns its name. The original journal is saved as a branch.
 */
export async function skipUnfinished(file: string): Promise<string | undefined> {
  const stopped = await findStuckEntry(file);
  if (stopped) await rewriteJournal(file, stopped.without);
  return stopped?.name;
}

/** Replaces a journal's lines, and saves the old ones as a branch. */
export async function rewriteJournal(file: string, lines: readonly string[]): Promise<void> {
  await keepHistory(file);
  const sink = new FileSink(file);
  await sink.replace(lines);
  await sink.close();
}

/** Matches requests that act only inside containers, and don't change the cluster. */
const inContainerPaths = /\/(?:exec|attach|resize|wait)\b/;

/**
 * Removes a journal's last change and all later entries, and returns the removed request. The original journal is saved
 * as a branch. `unanswered` lists changes that got no response, such as `POST /networks/create`. If it lists any but
 * not the journal's last change, they never reached the journal, and nothing is undone.
 */
export async function undoLastChange(file: string, unanswered: readonly string[] = []): Promise<string | undefined> {
  let lines = (await readJournalFile(file)) ?? [];
  if (readJournal(lines).damage !== undefined) return undefined;
  let last = lastChange(lines);
  const past = new PastFiles(file);
  const parts = [...(await past.list())].reverse();
  const left: PastFile[] = [];
  for (const part of last < 0 ? parts : []) {
    // A stored state has replaced the last change, so search the archived journals.
    lines = (await readJournalFile(part.file)) ?? [];
    last = lastChange(lines);
    left.push(part);
    if (last >= 0) break;
  }
  if (last < 0) return undefined;
  const { t, method, path } = JSON.parse(lines[last]!);
  const lost = unanswered.filter((change) => !inContainerPaths.test(change));
  if (lost.length > 0 && !lost.includes(`${method} ${path}`)) return undefined;
  await rewriteJournal(file, [...lines.slice(0, last), JSON.stringify({ t })]);
  for (const part of left) await past.remove(part);
  return `${method} ${path}`;
}

/** Returns the index of the last request that changed the cluster, or -1. */
function lastChange(lines: readonly string[]): number {
  return lines.findLastIndex((line) => {
    if (!/^\{"t":\d+,"node":/.test(line)) return false;
    const entry = JSON.parse(line);
    return isRequest(entry) && !inContainerPaths.test(entry.path);
  });
}
