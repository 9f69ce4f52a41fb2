import type { Run } from '../client/user-files/node/backup/journal';
import {
  listRuns,
  maxBackupBytes,
  retentionDays,
  summarizeFileChanges,
} from '../client/user-files/node/backup/journal';
import type { RestoreResult } from '../client/user-files/node/backup/restore';
import { restoreRun } from '../client/user-files/node/backup/restore';
import { disk, shownPath } from '../client/user-files/node/disk';
import { oneLine } from '../formats/one-line';
import { relativeIfInside } from '../formats/paths';
import { withoutLinks } from '../simulation/unix/files/paths';
import { readArguments } from './arguments';
import { UsageError } from './usage';

const usage = `Usage: swarmscope restore [--list] [RUN]

Undo the changes that 'swarmscope sh' or a Swarm terminal made to your files

Without RUN, it undoes the last run that began in the current folder: it brings the originals
back, and removes the files that the run created. A file that has changed since stays as it is.
Runs are kept for ${retentionDays} days, and up to ${maxBackupBytes / 1024 ** 3} GB in all.

Options:
      --list   Show the runs of the current folder, the newest first
`;

function tableOf(runs: readonly Run[]): string[] {
  const rows = runs.map(({ id, started, name, changes, isRestored }) => {
    const { changed, created } = summarizeFileChanges(changes);
    const time = new Date(started).toISOString().replace(/\.\d+/, '');
    return [id, time, `${changed.length}`, `${created.length}`, isRestored ? `${name} (restored)` : name];
  });
  return [['RUN', 'STARTED', 'CHANGED', 'CREATED', 'SCRIPT'], ...rows].map((row) =>
    row.map((cell, at) => cell.padEnd([17, 23, 10, 10][at] ?? 0)).join(''),
  );
}

const print = (lines: readonly string[], stream: NodeJS.WriteStream = process.stdout): void =>
  void stream.write(lines.map((line) => `${oneLine(line)}\n`).join(''));

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Restores the files from before a shell run. Returns undefined if a signal made the restore roll back. */
async function restoreUntilSignal(run: Run): Promise<RestoreResult | undefined> {
  const controller = new AbortController();
  const stop = () => controller.abort();
  for (const name of signals) process.on(name, stop);
  try {
    return await restoreRun(run, controller.signal);
  } catch (error) {
    if (controller.signal.aborted) return undefined;
    throw error;
  } finally {
    for (const name of signals) process.off(name, stop);
  }
}

export async function restore(args: readonly string[]): Promise<number> {
  const options = { list: { type: 'boolean' }, help: { type: 'boolean', short: 'h' } } as const;
  const { values, positionals } = readArguments(args, options, true);
  if (values.help) {
    process.stdout.write(usage);
    return 0;
  }
  if (positionals.length > (values.list ? 0 : 1)) throw new UsageError('give one run, or --list');
  const [wanted] = positionals;
  const here = withoutLinks(disk, shownPath(process.cwd()));
  const runs = listRuns((folder) => wanted !== undefined || folder === here);
  if (values.list) {
    print(tableOf(runs));
    return 0;
  }
  const run = runs.find(({ id, isRestored }) => (wanted === undefined ? !isRestored : id === wanted));
  if (!run && wanted !== undefined)
    throw new Error(`no such run: ${wanted}. 'swarmscope restore --list' shows the runs`);
  if (!run) throw new Error(`nothing to restore in ${process.cwd()}. Run this in the folder that the script began in`);
  const result = await restoreUntilSignal(run);
  if (!result) {
    print(['The restore was interrupted, and no file was changed'], process.stderr);
    return 130;
  }
  const { restored, removed, left } = result;
  print(restored.map((path) => `Restored ${relativeIfInside(here, path)}`));
  print(removed.map((path) => `Removed ${relativeIfInside(here, path)}`));
  if (restored.length + removed.length + left.length === 0) print(['The files are as they were before the run']);
  for (const { path, original, error } of left) {
    const name = relativeIfInside(here, path);
    const why = error ? `Can't restore ${name}: ${error}` : `Left ${name} alone: it was changed since the run`;
    print([original ? `${why}. Its original is ${original}` : why], process.stderr);
  }
  if (!left.some(({ error }) => error)) return 0;
  print(['No file was changed. Remove the cause, and run this command again'], process.stderr);
  return 1;
}
