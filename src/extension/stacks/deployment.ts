// Plans a user's deployment, and prepares one for the simulation, for *Deploy* and for a plan's page.

import * as vscode from 'vscode';
import type { Service } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { prepareDeployment } from '../../deploy/writes/deployment';
import type { LoadedStack, StackHost } from '../../stack';
import { shortName } from '../../stack';
import type { RegistryAnswers } from '../../stack/change/registry';
import type { DeployedService } from '../../stack/deploy/deploy';
import type { SwarmSettings } from '../../stack/project/types';
import { t } from '../../views/model/l10n';
import { editorInputs, sourceOf } from '../analysis/inputs';
import type { App } from '../app';
import { userFilesFor } from '../cluster/user-files';
import { isComplete, throwUnlessSent } from '../commands/change-texts';
import type { Intent } from '../commands/confirm-write';
import type { CopyOptions, Proposal } from '../commands/forecast-change';
import type { Variables } from '../stack-files/variables';
import type { ChosenStack } from './choose-stack';
import { baseName } from './files';
import { deployWithProgress, servicesOfStack } from './send-deployment';

export interface DeployResult {
  readonly stack: string;
  readonly services: readonly string[];
}

/** A stack's files, as they were read once. */
export interface StackInputs extends ChosenStack {
  readonly loaded: LoadedStack;
  readonly variables: Pick<Variables, 'env' | 'title' | 'variableFiles' | 'origins'>;
  readonly read: StackHost['read'];
  /** The variables of a converted stack whose values lack a part. */
  readonly cutVariables?: readonly string[] | undefined;
  /** What the project file states for the connected real swarm. */
  readonly settings: SwarmSettings;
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

/** Returns the inputs of the plan that both the dialog and the page present. */
export function planInputs(stack: StackInputs, registry: RegistryAnswers | undefined, copy: CopyOptions) {
  const { file, variables, read, prune, settings } = stack;
  // A deployment sends the files as they are, also their placeholders.
  const evidence = { level: 'stated', source: 'argument', isVerbatim: true } as const;

  return {
    ...editorInputs([{ ...sourceOf(stack, variables), evidence }], file),
    ...copy,
    read,
    prune,
    registry,
    resolveImage: settings['resolve-image'],
    // The registries were asked with the logins that the deployment sends.
    withRegistryAuth: true,
    translations: vscode.l10n.bundle,
  };
}

/** The simulation deploys as Docker does, and needs no release, because it can go back in time. */
export function prepareSimulated(deployment: Deployment, running: readonly Service[]) {
  const { client, stack, loaded, read, prune, registryAuth, createsFolders = false } = deployment;
  const { config } = loaded;
  return prepareDeployment(client, { config, stack, read, prune, registryAuth, createsFolders, running });
}

/** The simulation asks no question, so it needs no forecast. */
export async function proposeSimulated(
  app: App,
  deployment: Deployment,
  running: readonly Service[],
): Promise<Proposal<DeployedService[]>> {
  const change = await prepareSimulated(deployment, running);
  return { change, changes: () => [], forecast: '', send: () => deployWithProgress(app, deployment, change) };
}

export function simulatedIntent(app: App, deployment: Deployment): Intent<DeployedService[], DeployResult> {
  const { client, stack } = deployment;
  return {
    question: t('Deploy the stack {0}?', stack),
    async prepare() {
      const running = await servicesOfStack(client, stack);
      const prune = deployment.prune ?? (await askPrune(deployment, running));
      return prune === undefined ? undefined : proposeSimulated(app, { ...deployment, prune }, running);
    },
    done(applied) {
      throwUnlessSent(app, applied);
      return { stack, services: isComplete(applied) ? applied.result.map(({ name }) => name) : [] };
    },
  };
}

/** Asks whether to remove the services that the file no longer has. Returns undefined if the user cancels. */
export async function askPrune({ file, stack, loaded }: StackInputs, running: readonly Service[]) {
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
