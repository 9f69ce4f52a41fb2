// Packs the simulated swarm for sharing, and shows the user which files it would pass on.
import * as vscode from 'vscode';
import { readUserIgnores } from '../../client/node/git/user-ignores';
import { listFiles } from '../../simulation/engine/journal/sharing/files';
import { t } from '../../views/model/l10n';
import type { PackedSwarm } from '../../views/sharing/file';
import { toFileInSteps } from '../../views/sharing/file';
import { findIgnoredOnDisk } from '../../views/sharing/ignored-files';
import type { App } from '../app';
import { inSlices } from '../slices';
import { projectDiskOf } from '../stack-files/projects';

export async function packSwarm(app: App): Promise<PackedSwarm | undefined> {
  const journal = (await app.client.lab.journal()).split('\n').filter((line) => line !== '');
  const files = (await inSlices(listFiles(journal), () => true))?.flat() ?? [];
  const ignored = await Promise.all(
    (vscode.workspace.workspaceFolders ?? []).map(({ uri }) =>
      findIgnoredOnDisk(files, uri.fsPath, projectDiskOf(uri), readUserIgnores),
    ),
  );

  const { version } = app.context.extension.packageJSON as { version: string };
  return inSlices(toFileInSteps(journal, { by: version, at: new Date().toISOString() }, ignored.flat()), () => true);
}

/** A dialog can't scroll, but this list can, and it can be searched. */
export async function confirmFiles(keptFiles: readonly string[]): Promise<boolean> {
  if (keptFiles.length === 0) return true;

  const share = { label: `$(check) ${t('Share the swarm with these files')}`, alwaysShow: true };
  const chosen = await vscode.window.showQuickPick<vscode.QuickPickItem>(
    [
      share,
      { label: t('Included: {0}', keptFiles.length), kind: vscode.QuickPickItemKind.Separator },
      ...keptFiles.map((description) => ({ label: '$(file)', description })),
    ],
    {
      title: t('These files are included'),
      placeHolder: t('Whoever gets the swarm can read them. Press Escape to cancel'),
      matchOnDescription: true,
      ignoreFocusOut: true,
    },
  );
  return chosen === share || (chosen !== undefined && confirmFiles(keptFiles));
}
