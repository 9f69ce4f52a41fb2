// Prepares, forecasts and sends a user's deployment, for *Deploy* and for a plan's page.

import * as vscode from 'vscode';
import type { Service } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { LoadedStack, StackHost } from '../../stack';
import { shortName } from '../../stack';
import type { RegistryAnswers } from '../../stack/change/registry';
import { imagesOf, resolveImages } from '../../stack/change/registry';
import type { DeployedService } from '../../stack/deploy/deploy';
import type { ReleaseRecord } from '../../stack/releases/record';
import type { JudgedPlan } from '../../trials/plan/plan';
import type { AppliedChange } from '../../trials/run/prepared/apply';
import { describeStep } from '../../trials/run/prepared/apply';
import { deploymentChanges } from '../../trials/run/prepared/changes';
import { prepareDeployment } from '../../trials/run/prepared/deployment';
import type { Step } from '../../trials/run/prepared/prepare';
import { t } from '../../views/model/l10n';
import { editorInputs, sourceOf } from '../analysis/inputs';
import type { App } from '../app';
import { userFilesFor } from '../cluster/user-files';
import { isComplete, stoppedText, throwUnlessComplete } from '../commands/change-texts';
import type { Intent } from '../commands/confirm-write';
import type { CopyOptions, Proposal } from '../commands/forecast-change';
import type { Variables } from '../stack-files/variables';
import { trials } from '../thread/trials';
import { takeBackButton } from '../timeline/undo';
import { notifyWithButtons } from '../ui/buttons';
import { followChange } from '../ui/convergence';
import { notifyProgress } from '../ui/notify';
import type { ChosenStack } from './choose-stack';
import { baseName, usesVariables } from './files';
import { describeHalfWay, prepareRelease, rollBack } from './real-deployment';
import type { EditorDialogs, StackChange } from './send-deployment';
import { servicesOfStack, startDeployment } from './send-deployment';

export interface DeployResult {
  readonly stack: string;
  readonly services: readonly string[];
}

/** A stack's files, as they were read once. */
export interface StackInputs extends ChosenStack {
  readonly loaded: LoadedStack;
  readonly variables: Pick<Variables, 'env' | 'title'>;
  readonly read: StackHost['read'];
  /** If this is undefined, the user decides about the services that the files no longer have. */
  readonly prune: boolean | undefined;
}

export interface Deployment extends StackInputs {
  readonly client: EngineClient;
  readonly registryAuth: (image: string) => string | undefined;
  readonly createsFolders?: boolean;
  /** Called when something was sent. */
  readonly onSent: () => Promise<unknown>;
  /** Called as soon as the services run, in place of the success message. */
  readonly onReady?: () => void;
}

/** Returns a client that is bound to this swarm: another one that is active later may run a stack of the same name. */
export function deploymentClient(
  app: App,
  { files }: ChosenStack,
  client = app.session.clientForCommand(),
): EngineClient {
  return app.real ? client : userFilesFor(app, [vscode.Uri.joinPath(files[0], '..').fsPath]).withFiles(client);
}

/** Returns the plan that both the dialog and the page present. */
export function planDeployment(
  inputs: StackInputs,
  registry: RegistryAnswers | undefined,
  copy: CopyOptions,
  isOwnDeployment = false,
): Promise<JudgedPlan> {
  const { file, variables, read, prune } = inputs;
  // A deployment sends the files as they are, also their placeholders.
  const evidence = { level: 'stated', source: 'argument', isVerbatim: true, isOwnDeployment } as const;

  return trials.run('planForPage', {
    ...editorInputs([{ ...sourceOf(inputs, variables), evidence }], file),
    ...copy,
    read,
    prune,
    registry,
    // The registries were asked with the logins that the deployment sends.
    withRegistryAuth: true,
    translations: vscode.l10n.bundle,
  });
}

/** Only a real swarm gets a release. The simulation deploys as Docker does, and can go back in time. */
export function prepareStack(
  app: App,
  deployment: Deployment,
  running: readonly Service[],
  registry: RegistryAnswers | undefined,
): Promise<StackChange<DeployedService[]>> {
  if (app.real !== undefined) return prepareRelease(deployment, registry ?? new Map());

  const { client, stack, loaded, read, prune, registryAuth, createsFolders = false } = deployment;
  return prepareDeployment(client, {
    config: loaded.config,
    stack,
    read,
    prune,
    registryAuth,
    createsFolders,
    running,
  });
}

export async function proposeDeployment(
  app: App,
  deployment: Deployment,
  running: readonly Service[],
  registry: RegistryAnswers | undefined,
): Promise<Proposal<DeployedService[]>> {
  const { files, stack, loaded, variables } = deployment;
  const change = await prepareStack(app, deployment, running, registry);
  const { config } = change.real?.release.loaded ?? loaded;
  const warning = change.real && describeHalfWay(change.real.release.history);

  return {
    change,
    ...(warning && { warning }),
    changes: (cluster) => deploymentChanges(change.steps, { ...cluster, services: running }, config, stack),
    forecast: (copy) => planDeployment(deployment, registry, copy, change.real !== undefined),
    notes: [t('Files: {0}', files.map(shownPath).join(', ')), ...(usesVariables(loaded) ? [variables.title] : [])],
  };
}

const shownPath = (file: vscode.Uri): string =>
  vscode.workspace.workspaceFolders ? vscode.workspace.asRelativePath(file) : file.fsPath;

export function deploymentIntent(app: App, deployment: Deployment): Intent<DeployedService[], DeployResult> {
  const { client, stack, loaded, registryAuth } = deployment;
  const isReal = app.real !== undefined;
  const title = t('Deploying the stack {0}', stack);

  return {
    question: t('Deploy the stack {0}?', stack),
    button: t('Deploy'),
    async prepare(signal) {
      const registry = isReal ? await resolveImages(client, imagesOf(loaded.config), registryAuth, signal) : undefined;
      const running = await servicesOfStack(client, stack);
      const prune = deployment.prune ?? (await askPrune(deployment, running));
      return prune === undefined ? undefined : proposeDeployment(app, { ...deployment, prune }, running, registry);
    },
    send: (change) => startDeployment(app, client, change, deploymentDialogs(app, deployment, title)),
    done(applied) {
      if (applied.sent.length === 0 && !isCancelled(applied)) throwUnlessComplete(app, applied);
      return { stack, services: isComplete(applied) ? applied.result.map(({ name }) => name) : [] };
    },
  };
}

const isCancelled = (applied: AppliedChange): boolean =>
  applied.failed.length + applied.conflicts.length === 0 && !isComplete(applied);

/** Returns a function that logs and shows each step, in the words of the `docker` command. */
export function stepReporter({ log }: App, progress: vscode.Progress<{ message: string }>) {
  return (step: Step): void => {
    const message = describeStep(step);
    log.info(message);
    progress.report({ message });
  };
}

/** They say what a stopped deployment has sent, or show the progress until the services run. Both offer the way back. */
function deploymentDialogs(
  app: App,
  { client, stack, registryAuth, onSent, onReady }: Deployment,
  title: string,
): EditorDialogs<DeployedService[]> {
  const revertTo = (saved: ReleaseRecord | undefined) =>
    saved && (() => rollBack(app, { client, stack, registryAuth }, saved.number));

  return {
    async showSending(send) {
      const { applied, saved } = await notifyProgress({ title, cancellable: true }, (progress, signal) =>
        send({ signal, onStep: stepReporter(app, progress) }),
      );
      if (applied.sent.length === 0) return { applied, saved };

      app.model.touchAll();
      for (const warning of applied.sent.flatMap(({ warnings }) => warnings)) app.log.warn(warning);
      await onSent();

      if (!isComplete(applied)) {
        const text = `${t('The deployment of {0} was stopped.', stack)} ${stoppedText(app, applied)}`;
        const takeBack = takeBackButton(app, revertTo(saved));
        app.log.warn(text);
        notifyWithButtons(app.log, isCancelled(applied) ? 'information' : 'error', text, [takeBack]);
      }
      return { applied, saved };
    },
    follow({ applied, saved }) {
      const ids = applied.result.map(({ id }) => id);
      const done =
        ids.length === 1
          ? t('The stack {0} is deployed: its service is ready.', stack)
          : t('The stack {0} is deployed: {1} services are ready.', stack, ids.length);
      const onRealSwarm = app.real !== undefined && {
        isThorough: true,
        failed: t('The deployment of {0} has failed.', stack),
      };
      return followChange(app, ids, title, { done, revert: revertTo(saved), ready: onReady, ...onRealSwarm });
    },
  };
}

/** Asks whether to remove the services that the file no longer has. Returns undefined if the user cancels. */
async function askPrune({ file, stack, loaded }: StackInputs, running: readonly Service[]) {
  const isObsolete = (name: string) => !Object.hasOwn(loaded.config.services, shortName(stack, name));
  const obsolete = running.map(({ Spec }) => Spec.Name).filter(isObsolete);
  if (obsolete.length === 0) return false;

  const names = obsolete.join(', ');
  const items = [
    { label: t('Keep them'), description: names, prune: false },
    { label: t('Remove them'), description: names, prune: true },
  ];
  const title = t('Some services of the deployed stack are no longer in the file {0}', baseName(file));
  return (await vscode.window.showQuickPick(items, { title }))?.prune;
}
