// Returns a stack on a real swarm to an earlier release.
import * as vscode from 'vscode';
import type { EngineClient } from '../../../client/engine-client';
import { rollBack as runRollback } from '../../../deploy/roll-back';
import type { Rollback } from '../../../deploy/rollback';
import type { Ending, Proposal } from '../../../deploy/run';
import { hasPassed, toRunSettings } from '../../../deploy/run';
import type { RollbackTarget } from '../../../deploy/way-back';
import type { SwarmSettings } from '../../../stack/project/types';
import { hasFailed } from '../../../stack/releases/facts';
import { compareStates, describeCommit, describeTime } from '../../../stack/releases/words';
import { joinVersionChanges } from '../../../trials/plan/version-changes';
import { t } from '../../../views/model/l10n';
import type { App } from '../../app';
import { tellNothingToSend } from '../../commands/confirm-write';
import type { Button } from '../../ui/buttons';
import { endRelease } from './ending';
import type { Dialog } from './surface';
import { EditorSurface } from './surface';

export interface RollbackRequest {
  /** It is bound to the stack's swarm. */
  readonly client: EngineClient;
  readonly stack: string;
  readonly settings: SwarmSettings;
  readonly to: Extract<RollbackTarget, object>;
}

function describeRollback({ release: { history, state, target } }: Proposal<Rollback>) {
  const changes = compareStates(history.state, state);
  const newest = history.records.at(-1);
  // A release that has stopped before its first service still leaves unused objects.
  if (changes.length === 0 && newest && !hasFailed(newest)) return void tellNothingToSend();

  const details = [describeTime(target), target.sender ?? t('made by another tool'), describeCommit(target)];
  return {
    changes: changes.map(({ service, change, fields }) => ({
      change,
      kind: 'services',
      name: service,
      fields: joinVersionChanges(fields),
    })),
    notes: target.number > 0 ? [t('Release {0}: {1}', target.number, details.filter(Boolean).join(', '))] : [],
  };
}

/** Asks with a forecast, like any other change. On a read-only connection, it first offers to allow changes. */
export async function rollBack(app: App, request: RollbackRequest, agreed?: Proposal<Rollback>): Promise<void> {
  const { client, stack, settings, to } = request;
  if (app.readOnly) await vscode.commands.executeCommand('swarmscope.allowChanges');
  if (app.readOnly) return;

  const dialog: Dialog<Proposal<Rollback>> = {
    question:
      'number' in to
        ? t('Roll back the stack {0} to release {1}?', stack, to.number)
        : t('Roll back the deployment of {0}?', stack),
    button: t('Roll Back'),
    agreed,
    again: (shown) => rollBack(app, request, shown),
    describe: describeRollback,
  };

  const surface = new EditorSurface(app, client, stack, dialog);
  const running = runRollback({ ...toRunSettings(settings, 'ask-always'), stack, to }, surface);
  await surface.follow(running, (ending) => endRelease(app, ending));
}

/** Returns the button that leads to the state before a deployment, if the swarm keeps that state. */
export function rollBackButton(
  app: App,
  client: EngineClient,
  settings: SwarmSettings,
  ending: Ending,
): Button | undefined {
  const { stack, outcome, record, target, rollback } = ending;
  if (!record || !target || outcome === 'replaced' || (rollback && hasPassed(rollback))) return undefined;

  const to = target.number === 0 ? { before: record } : target;
  return {
    label: target.number === 0 ? t('Roll Back…') : t('Roll Back to Release {0}…', target.number),
    run: () => rollBack(app, { client, stack, settings, to }),
  };
}
