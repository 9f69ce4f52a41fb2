import type { Service } from '../../api';
import type { SwarmProblem } from '../../diagnosis';
import { splitWords } from '../../formats/words';
import { imageMissing } from '../../rules/images/image-missing';
import { t } from './l10n';
import { fingerprintOf, offersRollback, rollbackLabel } from './rollback';

/** A button that fixes a diagnosed problem by running one of the editor's commands. */
export interface Remedy {
  /** The command's ID, without the prefix `swarmscope.`. */
  readonly command: string;
  readonly label: string;
  /** The node labels that the finding suggests. `node` is their node, and is absent if the user must choose one. */
  readonly entries?: readonly string[];
  readonly node?: string;
  /** The stack whose file the command acts on. */
  readonly stack?: string;
  /** The fingerprint of the spec to which a rollback leads. */
  readonly target?: string;
}

/** Returns a finding's command if a terminal can run it. The editor has buttons in place of `swarmscope`. */
export const editorCommand = (command: string | undefined): string | undefined =>
  command?.startsWith('swarmscope ') ? undefined : command;

/** Returns the buttons that replace `swarmscope plan --stack STACK FILE` and `swarmscope export STACK`. */
function stackRemedies(command: string): Remedy[] {
  if (editorCommand(command) !== undefined) return [];

  const [, verb, stack] = splitWords(command).filter((word) => word !== '--stack');
  const open = { command: 'openStackFile', label: t('Open Stack File'), stack };
  return verb === 'plan' ? [open, { command: 'planStack', label: t('Plan Stack'), stack }] : [open];
}

/**
 * Returns the editor commands that match a finding's command, and the command that shows its log. `variable` is the one
 * that the service's image lacks.
 */
export function remediesOf(
  { code, command = '', task, mayRollBack }: Partial<Pick<SwarmProblem, 'code' | 'command' | 'task' | 'mayRollBack'>>,
  service?: Service,
  variable?: string,
): Remedy[] {
  // For a service in a stack, the diagnosis suggests `swarmscope plan`. Treat that like `docker service update`,
  // because the editor's forms change the service directly.
  const update = service && /^(?:docker service update|swarmscope plan) (.*)/.exec(command)?.[1];
  const isRollback =
    service !== undefined && offersRollback(service) && (mayRollBack || command.startsWith('docker service rollback '));
  const isImage = update && (update.includes('--image ') || code === imageMissing.code);
  const isRestart = update?.startsWith('--force ');
  const offers: readonly (readonly [unknown, string, string])[] = [
    [service && variable, 'addMissingVariable', t('Add {0}…', variable ?? '')],
    [isRollback, 'rollbackService', service ? rollbackLabel(service) : ''],
    [isRollback || isImage, 'updateImage', t('Update Image…')],
    [isRestart, 'restartService', t('Restart All Tasks')],
    [update && !isImage && !isRestart, 'updateService', t('Update Service…')],
    [command.startsWith('docker node update --label-add '), 'editNodeLabels', t('Edit Node Labels…')],
    [command.startsWith('docker node update --availability active '), 'activateNode', t('Activate Node…')],
    [command.startsWith('docker node promote '), 'promoteNode', t('Promote Node…')],
    [service && (task || command.startsWith('docker service logs ')), 'showLogs', t('Show Logs')],
  ];
  const detailsOf = (name: string) => {
    if (name === 'rollbackService') return { target: fingerprintOf(service?.PreviousSpec) };
    return name === 'editNodeLabels' ? labelsIn(command) : {};
  };
  const direct = offers.flatMap(([fits, name, label]) => (fits ? { command: name, label, ...detailsOf(name) } : []));
  return [...stackRemedies(command), ...direct];
}

function labelsIn(command: string): Pick<Remedy, 'entries' | 'node'> {
  const words = splitWords(command);
  const entries = words.filter((_, index) => words[index - 1] === '--label-add');
  return words.at(-1) === 'NODE' ? { entries } : { entries, node: words.at(-1) };
}
