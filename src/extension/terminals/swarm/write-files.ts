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

/** Returns the real folders that a swarm's containers may change. There are none if another window owns the swarm. */
function writable(swarm: OpenCluster): readonly string[] {
  const { isTrusted, workspaceFolders = [] } = vscode.workspace;
  if (!isTrusted || swarm.guest || !setting('writeFiles')) return [];
  const folders = workspaceFolders.filter(({ uri }) => uri.scheme === 'file').map(({ uri }) => shownPath(uri.fsPath));
  return folders.filter((folder) => !isSharedFolder(folder));
}

/**
 * Returns the object that writes containers' file changes back to the real files, if the `writeFiles` setting allows
 * it. All of a swarm's terminals share it, and it uses the swarm's present state even while the views show the past.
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
      say: (text) =>
        void notify(
          'warning',
          t("A container changed a mounted file, but the change couldn't be saved to disk: {0}", text),
        ),
    });
  known.set(swarm, writeBack);
  return writeBack;
}
