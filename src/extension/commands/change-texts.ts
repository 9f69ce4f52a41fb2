// Says why a prepared change wasn't sent, or was sent only in part.
import { messageOf } from '../../api/errors';
import { isRefusal } from '../../client/transport';
import type { AppliedChange } from '../../deploy/writes/apply';
import type { Conflict } from '../../deploy/writes/conflicts';
import type { ClusterView } from '../../stack/checks';
import { namesByID } from '../../stack/compare/compare-stack';
import { specChanges } from '../../trials/run/prepared/changes';
import type { Step } from '../../trials/run/prepared/prepare';
import { engineWords } from '../../views/model/forms/plain-words';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { fieldLines } from './forecast-text';

/** Returns the objects whose names a text may need, without a request. */
export const knownObjects = ({ model }: App): ClusterView => ({ networks: model.objects.networks.values() });

export function conflictLines(conflicts: readonly Conflict[], cluster: ClusterView): string[] {
  const names = namesByID(cluster);
  return conflicts.flatMap(({ kind, name, before, now }) => {
    if (!now) return t('{0} was removed', name);
    if (!before) return t('{0} was created', name);

    const fields = specChanges(kind, before.spec, now.spec, names);
    return fields.length > 0 ? fields.flatMap((field) => fieldLines(name, field)) : t('{0} was changed', name);
  });
}

export const isComplete = ({ failed, unsent }: AppliedChange): boolean => failed.length + unsent.length === 0;

export const isCancelled = (applied: AppliedChange): boolean =>
  applied.failed.length + applied.conflicts.length === 0 && !isComplete(applied);

/** Says why a change has stopped, what was sent, and what wasn't. */
export function stoppedText(app: App, { sent, failed, unsent, conflicts }: AppliedChange): string {
  const sentences = failed.map(({ step, error }) => {
    const why = engineWords(messageOf(error)).replace(/\.$/, '');
    return isRefusal(error)
      ? t('The engine refused the change to {0}: {1}.', step.name, why)
      : t('The change to {0} may not have reached the swarm: {1}.', step.name, why);
  });
  if (conflicts.length > 0)
    sentences.push(
      t('These objects have changed in the meantime: {0}.', conflictLines(conflicts, knownObjects(app)).join('; ')),
    );

  const nameOf = ({ action, name }: Step) => (action === 'remove' ? t('the removal of {0}', name) : name);
  if (sent.length > 0) sentences.push(t('Changes sent: {0}.', sent.map(nameOf).join(', ')));
  if (unsent.length > 0) sentences.push(t('Changes not sent: {0}.', unsent.map(nameOf).join(', ')));
  return sentences.join(' ');
}

/** Throws unless every step was sent. A change of one step fails with the engine's own error. */
export function throwUnlessComplete(app: App, applied: AppliedChange): void {
  if (isComplete(applied)) return;
  const [first, second] = applied.failed;
  if (first && !second && applied.sent.length + applied.unsent.length === 0) throw first.error;
  throw new Error(stoppedText(app, applied));
}

/** Throws if the engine has refused the first step. A deployment that stops later says so itself. */
export function throwUnlessSent(app: App, applied: AppliedChange): void {
  if (applied.sent.length === 0 && !isCancelled(applied)) throwUnlessComplete(app, applied);
}
