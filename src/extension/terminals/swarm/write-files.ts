import * as vscode from 'vscode';
import { nativePath, shownPath } from '../../../client/user-files/node/disk';
import { isSharedFolder, WriteBack } from '../../../client/user-files/node/write-back';
import { t } from '../../../views/model/l10n';
import type { OpenCluster } from '../../../views/session';
import { setting } from '../../cluster/settings';
import { machineOfFiles } from '../../cluster/user-files';
import { notify } from '../../ui/notify';
import { backupIn } from './restore-files';

const known = new WeakMap<OpenCluster, WriteBack>();

let backup: ReturnType<typeof backupIn> | undefined;

/**
 * Ends the current backup of files that containers wrote, and returns the number of existing files that they changed.
 */
export const endContainerRun = (): number => backup?.end() ?? 0;

/**
 * Returns the folders that a swarm's containers may change. A window that follows another window's swarm allows none.
 */
function writable(swarm: OpenCluster): readonly string[] {
  const { isTrusted, workspaceFolders = [] } = vscode.workspace;
  if (!isTrusted || swarm.guest || !setting('writeFiles')) return [];
  const folders = workspaceFolders.filter(({ uri }) => uri.scheme === 'file').map(({ uri }) => shownPath(uri.fsPath));
  return folders.filter((folder) => !isSharedFolder(folder));
}

/**
 * Returns a swarm's writer to real files, which obeys the setting `writeFiles`. All terminals share it, and it reads
 * the present even while views show the past.
 */
export function writeBackOf(swarm: OpenCluster): WriteBack {
  const writeBack =
    known.get(swarm) ??
    new WriteBack({
      folders: () => writable(swarm),
      get files() {
        backup ??= backupIn(nativePath(writable(swarm)[0]!), t('Containers'));
        return backup.files;
      },
      machine: machineOfFiles,
      ask: (method, path, body) => swarm.transportFor().request({ method, path, body }),
      say: (text) => void notify('warning', t("A container's change wasn't written: {0}", text)),
    });
  known.set(swarm, writeBack);
  return writeBack;
}
