import * as vscode from 'vscode';
import { homeFolder } from '../../../client/node/home';
import { Backup } from '../../../client/user-files/node/backup/backup';
import type { Run } from '../../../client/user-files/node/backup/journal';
import { listRuns, summarizeFileChanges } from '../../../client/user-files/node/backup/journal';
import type { RestoreResult, SkippedFile } from '../../../client/user-files/node/backup/restore';
import { restoreRun } from '../../../client/user-files/node/backup/restore';
import { recoverKilledRestores } from '../../../client/user-files/node/backup/transaction';
import { disk, nativePath, shownPath } from '../../../client/user-files/node/disk';
import { isAtOrBelow, relativeIfInside } from '../../../formats/paths';
import { withoutLinks } from '../../../simulation/unix/files/paths';
import { t } from '../../../views/model/l10n';
import type { CommandInput } from '../../commands/command';
import { confirm } from '../../ui/buttons';
import { notify } from '../../ui/notify';

/** Wraps a terminal's access to real files, so that their originals are backed up. */
export function backupIn(folder: string, name: string): Pick<Backup, 'files' | 'end'> {
  recoverKilledRestores();
  return new Backup(shownPath(folder), name);
}

const maxNames = 8;

function namesOf({ folder }: Run, paths: readonly string[]): string {
  const names = paths.slice(0, maxNames).map((path) => relativeIfInside(folder, path));
  return [...names, ...(paths.length > maxNames ? [`… (${paths.length})`] : [])].join(', ');
}

function effectsOf(run: Run): readonly string[] {
  const { changed, created } = summarizeFileChanges(run.changes);
  return [
    ...(changed.length > 0 ? [t('Restores: {0}', namesOf(run, changed))] : []),
    ...(created.length > 0 ? [t('Removes: {0}', namesOf(run, created))] : []),
  ];
}

async function pick(runs: readonly Run[]): Promise<Run | undefined> {
  const items = runs.map((run) => ({
    label: new Date(run.started).toLocaleString(vscode.env.language),
    description: run.name,
    detail: effectsOf(run).join(' · '),
    run,
  }));
  const options = { placeHolder: t('Choose the changes to undo'), matchOnDetail: true };
  const run = (await vscode.window.showQuickPick(items, options))?.run;
  if (!run) return undefined;
  const detail = [...effectsOf(run), t('Files that were edited again after the command ran won’t be restored.')].join(
    '\n',
  );
  return (await confirm(t('Undo these changes to your files?'), t('Restore Files'), detail)) ? run : undefined;
}

/** Lists the files that weren't restored, and compares the chosen one with its original. */
async function showSkipped({ folder }: Run, left: readonly SkippedFile[]): Promise<void> {
  const items = left.map((file) => ({
    label: relativeIfInside(folder, file.path),
    description: t('this file was edited after the command ran'),
    file,
  }));
  const picked = await vscode.window.showQuickPick(items, {
    placeHolder: t('Choose a file to compare with its original'),
  });
  if (!picked) return;
  const { original, path } = picked.file;
  const present = disk.stat(path)?.kind === 'file' ? nativePath(path) : undefined;
  const files = [original, present].flatMap((file) => (file ? vscode.Uri.file(file) : []));
  if (files.length === 2) await vscode.commands.executeCommand('vscode.diff', ...files, picked.label);
  else if (files[0]) await vscode.commands.executeCommand('vscode.open', files[0]);
}

async function report(run: Run, { restored, removed, left }: RestoreResult): Promise<void> {
  const done = t('Files restored: {0}. Removed: {1}.', restored.length, removed.length);
  const failed = left.find(({ error }) => error);
  if (failed) {
    const name = relativeIfInside(run.folder, failed.path);
    await notify('error', t('Can’t restore {0}: {1}. No file was changed, so you can try again.', name, failed.error!));
  } else if (left.length === 0) await notify('information', done);
  else if (await notify('warning', `${done} ${t('Files not restored: {0}.', left.length)}`, t('Show Files')))
    await showSkipped(run, left);
}

/**
 * Runs *Restore Files…*, which undoes the file changes made by a command in one of this workspace's terminals. A
 * program's call undoes the most recent changes.
 */
export async function restoreFiles(input: CommandInput): Promise<RestoreResult | undefined> {
  const open = vscode.workspace.workspaceFolders?.filter(({ uri }) => uri.scheme === 'file') ?? [];
  const folders = open.length > 0 ? open.map(({ uri }) => uri.fsPath) : [homeFolder()];
  const places = folders.map((folder) => withoutLinks(disk, shownPath(folder)));
  const runs = listRuns((folder) => places.some((place) => isAtOrBelow(folder, place))).filter(
    (run) => !run.isRestored,
  );
  if (input.form) return runs[0] && restoreRun(runs[0]);
  if (runs.length === 0) {
    void notify('information', t('There are no changes to undo in this folder.'));
    return undefined;
  }
  const run = await pick(runs);
  if (!run) return undefined;
  const result = await restoreRun(run);
  void report(run, result);
  return result;
}
