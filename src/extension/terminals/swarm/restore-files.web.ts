import { disk } from '../../../client/user-files/node/disk';
import { t } from '../../../views/model/l10n';
import { notify } from '../../ui/notify';

/** In a browser, the shell works on copies in memory, which need no backup. */
export const backupIn = () => ({ files: disk, end: () => 0 });

export async function restoreFiles(): Promise<void> {
  void notify('information', t('There are no changes to undo in this folder.'));
}
