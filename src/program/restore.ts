import type { Run } from '../client/user-files/node/backup/journal';
import { listRuns, summarizeFileChanges } from '../client/user-files/node/backup/journal';
import type { RestoreResult } from '../client/user-files/node/backup/restore';
import { restoreRun } from '../client/user-files/node/backup/restore';
import { disk, shownPath } from '../client/user-files/node/disk';
import { formatJson, oneLine } from '../formats/one-line';
import { relativeIfInside } from '../formats/paths';
import { withoutLinks } from '../simulation/unix/files/paths';
import { printHelp } from './options/help';
import { readCommandLine } from './options/read';
import { handleStopSignals } from './signals';
import { UsageError } from './usage';

function summaryOf({ id, started, name, changes, isRestored }: Run) {
  const { changed, created } = summarizeFileChanges(changes);
  const time = new Date(started).toISOString().replace(/\.\d+/, '');
  return { run: id, started: time, changed: changed.length, created: created.length, script: name, isRestored };
}

function tableOf(runs: readonly Run[]): string[] {
  const rows = runs
    .map(summaryOf)
    .map(({ run, started, changed, created, script, isRestored }) => [
      run,
      started,
      `${changed}`,
      `${created}`,
      isRestored ? `${script} (restored)` : script,
    ]);
  return [['RUN', 'STARTED', 'CHANGED', 'CREATED', 'SCRIPT'], ...rows].map((row) =>
    row.map((cell, at) => cell.padEnd([17, 23, 10, 10][at] ?? 0)).join(''),
  );
}

const print = (lines: readonly string[], stream: NodeJS.WriteStream = process.stdout): void =>
  void stream.write(lines.map((line) => `${oneLine(line)}\n`).join(''));

/** Restores the files from before a shell run. Returns undefined if a signal made the restore roll back. */
async function restoreUntilSignal(run: Run): Promise<RestoreResult | undefined> {
  const controller = new AbortController();
  using _signals = handleStopSignals(() => controller.abort());
  try {
    return await restoreRun(run, controller.signal);
  } catch (error) {
    if (controller.signal.aborted) return undefined;
    throw error;
  }
}

export async function restore(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('restore', args);
  if (values.help) return printHelp('restore');

  if (positionals.length > (values.list ? 0 : 1)) throw new UsageError('give one run, or --list');
  if (values.format === 'json' && !values.list) throw new UsageError('--format needs --list');
  const [wanted] = positionals;
  const here = withoutLinks(disk, shownPath(process.cwd()));
  const runs = listRuns((folder) => wanted !== undefined || folder === here);
  if (values.list) {
    if (values.format === 'json') process.stdout.write(formatJson(runs.map(summaryOf)));
    else print(tableOf(runs));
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
