import { memoize } from 'es-toolkit/function';
import type { EngineClient } from '../../client/engine-client';
import type { LoadedStack, StackHost } from '../../stack';
import { beforeDeploy } from '../../stack';
import { imagesOf } from '../../stack/change/registry';
import { findDefaultedValues } from '../../stack/change/unset-uses';
import { unsetVariables } from '../../trials/plan/unset-variables';
import type { App } from '../app';
import { loginsFor } from '../cluster/logins';
import { runChange, wantsNewForecast } from '../commands/confirm-write';
import type { StackDocuments } from '../stack-files/documents';
import type { Variables } from '../stack-files/variables';
import { currentSwarm } from '../stack-files/variables';
import type { StackCall } from './call';
import { chooseStack } from './choose-stack';
import { settleVariables } from './choose-variables';
import type { Deployment, DeployResult } from './deployment';
import { deploymentClient, prepareSimulated, simulatedIntent } from './deployment';
import { loadDeployable, throwRefusal, usesVariables } from './files';
import { deployForProgram, deployForUser } from './real/deploy';
import { connectionOf, readSettings } from './real/settings';
import { snapshotStack } from './restore';
import { saveStackFiles, saveUsedFiles } from './save-files';
import { deployUnasked, servicesOfStack } from './send-deployment';

export type { DeployResult };

export interface PreparedStack {
  readonly loaded: LoadedStack;
  readonly env: Variables['env'];
  readonly read: StackHost['read'];
  readonly cutVariables?: readonly string[];
  readonly createsFolders: boolean;
  /** The client that has added objects for this stack, so that they are one change with its deployment. */
  readonly client: EngineClient;
}

/**
 * Runs `docker stack deploy` on a file, with progress. Programs pass `{ file, stack?, prune?, allowUnset?,
 * wait? }`. If given, `ready` is called as soon as the services run, and replaces the success message.
 */
export async function deploy(
  app: App,
  documents: StackDocuments,
  call: StackCall,
  ready?: () => void,
  prepared?: PreparedStack,
): Promise<DeployResult | undefined> {
  const chosen = await chooseStack(documents, call, { connection: connectionOf(app) });
  if (!chosen) return undefined;
  const { stack } = chosen;
  await saveStackFiles(chosen);

  const client = deploymentClient(app, chosen, prepared?.client);
  const swarm = currentSwarm(app);
  const settings = await readSettings(app, chosen);
  const asks = swarm.name !== undefined && !call.isProgram;
  const store = documents.variables;
  const defaultedIn = defaultsFinder(app, client, stack);
  const variables = await (asks ? settleVariables(store, chosen, swarm, defaultedIn) : store.usable(chosen, swarm));
  if (!variables) return undefined;
  await saveUsedFiles(chosen, variables);
  const { env, read, loaded, cutVariables } = prepared ?? (await loadDeployable(chosen, variables.env));
  await throwRefusal(loaded, env);
  if (swarm.name !== undefined && call.isProgram && !call.allowUnset) {
    const defaulted = (await defaultedIn(loaded, env)).map(({ variable }) => variable);
    const unset = [...new Set([...unsetVariables(loaded, env).map(({ name }) => name), ...defaulted])].join(', ');
    if (unset) throw new Error(`These variables aren't set: ${unset}. Choose their source, or add "allowUnset": true.`);
  }
  const { notes } = beforeDeploy(loaded);
  if (notes) app.log.info(notes.trimEnd());

  const withRegistryAuth = call.withRegistryAuth ?? settings['with-registry-auth'];
  const registryAuth = await loginsFor(app, client, imagesOf(loaded.config), { ...call, withRegistryAuth });
  if (!registryAuth) return undefined;
  const deployment: Deployment = {
    ...chosen,
    client,
    loaded,
    variables: { ...variables, env },
    read: memoize(read),
    cutVariables,
    settings,
    prune: call.prune ?? settings.prune,
    registryAuth,
    createsFolders: prepared?.createsFolders,
    onSent: () => documents.names.remember(chosen, stack, swarm),
    onReady: ready,
  };
  if (call.isProgram) return deployWithoutQuestion(app, deployment, call.wait);
  return app.real === undefined
    ? runChange(app, client, simulatedIntent(app, deployment))
    : deployForUser(app, deployment);
}

async function deployWithoutQuestion(app: App, deployment: Deployment, waits = false): Promise<DeployResult> {
  const { client, stack } = deployment;
  await deployment.onSent();
  if (app.real !== undefined) return deployForProgram(app, deployment, waits);

  const change = await prepareSimulated(deployment, await servicesOfStack(client, stack));
  return { stack, services: (await deployUnasked(app, client, change, waits)).map(({ name }) => name) };
}

export interface PlannedDeployment {
  readonly deployment: Deployment;
  /** Goes on with what the plan has shown. */
  readonly resume: () => Promise<DeployResult | undefined>;
  /** Returns a sentence for each file or variable that has changed since the plan. */
  readonly changedFiles: () => Promise<readonly string[]>;
}

/** *Deploy* on a plan's page: sends the change that was prepared with the plan. */
export async function deployPlanned(
  app: App,
  documents: StackDocuments,
  { deployment, resume, changedFiles }: PlannedDeployment,
): Promise<DeployResult | undefined> {
  const { client, file, stack, prune } = deployment;
  await saveStackFiles(deployment);
  await saveUsedFiles(deployment, deployment.variables);
  const defaultedIn = defaultsFinder(app, client, stack);
  if (
    app.real !== undefined &&
    !(await settleVariables(documents.variables, deployment, currentSwarm(app), defaultedIn))
  )
    return undefined;

  const changed = await changedFiles();
  if (changed.length === 0) return resume();
  if (!(await wantsNewForecast(app, changed))) return undefined;
  return deploy(app, documents, { file, stack, prune, isProgram: false });
}

/** Returns a function that finds the variables whose defaults would replace running values. */
function defaultsFinder(app: App, client: EngineClient, stack: string) {
  return async (loaded: LoadedStack, env: Variables['env']) => {
    if (!usesVariables(loaded)) return [];
    const cluster = { ...(await snapshotStack(client, stack)), networks: app.model.objects.networks.values() };
    return findDefaultedValues(cluster, loaded, stack, env);
  };
}
