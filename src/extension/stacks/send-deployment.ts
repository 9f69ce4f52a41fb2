// Sends a stack to the simulated swarm, which deploys as Docker does. A real swarm gets a release: see `real`.

import type * as vscode from 'vscode';
import type { Service } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { describeDeployed } from '../../deploy/words';
import type { AppliedChange } from '../../deploy/writes/apply';
import { applyChange, describeStep } from '../../deploy/writes/apply';
import { stackLabel } from '../../stack';
import type { DeployedService } from '../../stack/deploy/deploy';
import { daemonText, StackError } from '../../stack/deploy/errors';
import type { PreparedChange, Step } from '../../trials/run/prepared/prepare';
import { editorText } from '../../views/model/editor-text';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { isCancelled, isComplete, stoppedText, throwUnlessComplete } from '../commands/change-texts';
import { pause } from '../commands/confirm-write';
import { takeBackButton } from '../timeline/undo';
import { notifyWithButtons } from '../ui/buttons';
import { converge, showProgress } from '../ui/convergence';
import { notifyProgress } from '../ui/notify';
import type { Deployment } from './deployment';

type Progress = vscode.Progress<{ message: string }>;
type StackChange = PreparedChange<DeployedService[]>;

export const servicesOfStack = (client: EngineClient, stack: string): Promise<Service[]> =>
  client.services.list({ filters: { label: [`${stackLabel}=${stack}`] } });

/** Returns a function that logs and shows each step, in the words of the `docker` command. */
export function stepReporter({ log }: App, progress?: Progress) {
  return (step: Step): void => {
    const message = describeStep(step);
    log.info(message);
    progress?.report({ message });
  };
}

async function send(app: App, client: EngineClient, change: StackChange, progress?: Progress, signal?: AbortSignal) {
  const onStep = stepReporter(app, progress);
  const applied = await applyChange(client, change, { stopsAtRefusal: true, pause, signal, onStep });

  app.model.touchAll();
  for (const warning of applied.sent.flatMap(({ warnings }) => warnings)) app.log.warn(warning);
  return applied;
}

/** Says what a stopped deployment has sent, or shows the progress until the services run. Both offer *Undo*. */
export async function deployWithProgress(
  app: App,
  { client, stack, onSent, onReady }: Deployment,
  change: StackChange,
): Promise<AppliedChange<DeployedService[]>> {
  const title = t('Deploying the stack {0}', stack);
  const applied = await notifyProgress({ title, cancellable: true }, (progress, signal) =>
    send(app, client, change, progress, signal),
  );
  if (applied.sent.length === 0) return applied;

  await onSent();
  if (isComplete(applied)) {
    const ids = applied.result.map(({ id }) => id);
    showProgress(app, ids, title, { done: editorText(describeDeployed(stack, ids.length)), ready: onReady });
  } else {
    const text = `${t('The deployment of {0} was stopped.', stack)} ${stoppedText(app, applied)}`;
    app.log.warn(text);
    notifyWithButtons(app.log, isCancelled(applied) ? 'information' : 'error', text, [takeBackButton(app)]);
  }
  return applied;
}

/** Deploys a stack without a question or a notification, and returns its services. Throws if that fails. */
export async function deployUnasked(app: App, client: EngineClient, change: StackChange, waits = false) {
  const applied = await send(app, client, change);
  throwForProgram(app, applied);

  const ids = applied.result.map(({ id }) => id);
  if (waits) await converge(app, ids);
  return applied.result;
}

/** Throws unless every step was sent. A program may look for Docker's own message. */
export function throwForProgram(app: App, applied: AppliedChange): void {
  for (const { step, error } of applied.failed) {
    const doing = `failed to ${step.action} ${step.kind.slice(0, -1)} ${step.name}`;
    throw new StackError(`${doing}: ${daemonText(error)}`, { cause: error });
  }
  throwUnlessComplete(app, applied);
}
