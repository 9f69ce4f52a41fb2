import type { Service } from '../../api';
import type { Finding } from '../../diagnosis';
import { splitWords } from '../../formats/words';
import { t } from './l10n';

/** A button that fixes a diagnosed problem by running one of the editor's commands. */
export interface Remedy {
  /** The command's ID, without the prefix `swarmscope.`. */
  readonly command: string;
  readonly label: string;
  /** The node labels that the finding suggests. `node` is their node, and is absent if the user must choose one. */
  readonly entries?: readonly string[];
  readonly node?: string;
}

/** Returns the editor commands that match a finding's docker command, and the command that shows its log. */
export function remediesOf(
  { code, command = '', task, mayRollBack }: Partial<Pick<Finding, 'code' | 'command' | 'task' | 'mayRollBack'>>,
  service?: Service,
): Remedy[] {
  // For a service in a stack, the diagnosis suggests `swarmscope plan`. Treat that like `docker service update`,
  // because the editor's forms change the service directly.
  const update = service && /^(?:docker service update|swarmscope plan) (.*)/.exec(command)?.[1];
  const isRollback =
    service?.PreviousSpec !== undefined && (mayRollBack || command.startsWith('docker service rollback '));
  const isImage = update && (update.includes('--image ') || code === 'image-missing');
  const isRestart = update?.startsWith('--force ');
  const offers: readonly (readonly [unknown, string, string])[] = [
    [isRollback, 'rollbackService', t('Roll Back')],
    [isRollback || isImage, 'updateImage', t('Update Image…')],
    [isRestart, 'restartService', t('Restart All Tasks')],
    [update && !isImage && !isRestart, 'updateService', t('Update Settings…')],
    [command.startsWith('docker node update --label-add '), 'editNodeLabels', t('Edit Node Labels…')],
    [command.startsWith('docker node update --availability active '), 'activateNode', t('Activate Node…')],
    [command.startsWith('docker node promote '), 'promoteNode', t('Promote Node…')],
    [service && (task || command.startsWith('docker service logs ')), 'showLogs', t('Show Logs')],
  ];
  return offers.flatMap(([fits, name, label]) =>
    fits ? { command: name, label, ...(name === 'editNodeLabels' && labelsIn(command)) } : [],
  );
}

function labelsIn(command: string): Pick<Remedy, 'entries' | 'node'> {
  const words = splitWords(command);
  const entries = words.filter((_, index) => words[index - 1] === '--label-add');
  return words.at(-1) === 'NODE' ? { entries } : { entries, node: words.at(-1) };
}
