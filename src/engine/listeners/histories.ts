import { keepLeft } from '../journal/branches';
import { isRequest } from '../journal/format';
import { readJournal } from '../journal/read';
import { BranchFiles } from './branch-files';
import { FileSink } from './file-sink';
import { readJournalFile } from './journal-file';
import { stoppedAt } from './opening';
import type { Part } from './past-files';
import { PastFiles } from './past-files';

/** Keeps the cluster that is to be left among the histories, if anything was done in it. */
export async function keepHistory(file: string): Promise<void> {
  await keepLeft((await readJournalFile(file)) ?? [], new BranchFiles(file));
}

/** Leaves out the entry at which the last replay stopped, and returns its name. The whole is kept among the histories. */
export async function skipUnfinished(file: string): Promise<string | undefined> {
  const stopped = await stoppedAt(file);
  if (stopped) await rewrite(file, stopped.without);
  return stopped?.name;
}

/** Replaces the lines of a journal, and keeps the old ones among the histories. */
export async function rewrite(file: string, lines: readonly string[]): Promise<void> {
  await keepHistory(file);
  const sink = new FileSink(file);
  await sink.replace(lines);
  await sink.close();
}

/** What goes on inside containers; the cluster is the same without it. */
const inside = /\/(?:exec|attach|resize|wait)\b/;

/**
 * Takes the last change out of a journal, and all that came after it: the cluster is then as it was just before. The whole is
 * kept among the histories. Of changes that were never answered (`POST /networks/create`), the last may not have come into
 * the journal: then nothing is left to undo. Gives the change that was taken out.
 */
export async function undoLastChange(file: string, unanswered: readonly string[] = []): Promise<string | undefined> {
  let lines = (await readJournalFile(file)) ?? [];
  if (readJournal(lines).damage !== undefined) return undefined;
  let last = lastChange(lines);
  const past = new PastFiles(file);
  const parts = [...(await past.list())].reverse();
  const left: Part[] = [];
  for (const part of last < 0 ? parts : []) {
    // A stored state has taken its place: what came before that has it.
    lines = (await readJournalFile(part.file)) ?? [];
    last = lastChange(lines);
    left.push(part);
    if (last >= 0) break;
  }
  if (last < 0) return undefined;
  const { t, method, path } = JSON.parse(lines[last]!);
  const lost = unanswered.filter((change) => !inside.test(change));
  if (lost.length > 0 && !lost.includes(`${method} ${path}`)) return undefined;
  await rewrite(file, [...lines.slice(0, last), JSON.stringify({ t })]);
  for (const part of left) await past.remove(part);
  return `${method} ${path}`;
}

/** Where the last request stands that changed something; -1 without one. */
function lastChange(lines: readonly string[]): number {
  return lines.findLastIndex((line) => {
    if (!/^\{"t":\d+,"node":/.test(line)) return false;
    const entry = JSON.parse(line);
    return isRequest(entry) && !inside.test(entry.path);
  });
}
