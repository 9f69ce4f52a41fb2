import * as vscode from 'vscode';
import { formatMessage } from '../../formats/message';
import type { LoadedStack, StackHost } from '../../stack';
import { beforeDeploy, deployStack, shortName } from '../../stack';
import { defaultedValues, emptiedValues, unsetVariables } from '../../trials/plan/unset-variables';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { loginsFor } from '../cluster/logins';
import { userFilesFor } from '../cluster/user-files';
import type { Write } from '../commands/confirm-write';
import { confirmDeployment, confirmWrite, undoConfirmation } from '../commands/confirm-write';
import type { StackDocuments } from '../stack-files/documents';
import type { Variables } from '../stack-files/variables';
import { currentSwarm } from '../stack-files/variables';
import { converge, showProgress } from '../ui/convergence';
import { notifyProgress } from '../ui/notify';
import { notifyWithUndo } from '../ui/undo';
import type { StackCall } from './call';
import { settleVariables } from './choose-variables';
import { baseName, chooseFile, loadFile, nameStack, readerFor, throwRefusal, usesVariables } from './files';
import { restoreStack, snapshotStack } from './restore';

export interface DeployResult {
  readonly stack: string;
  readonly services: readonly string[];
}

export interface PreparedStack {
  readonly loaded: LoadedStack;
  readonly env: Variables['env'];
  readonly read: StackHost['read'];
  readonly createsFolders: boolean;
  /** Removes the objects that were added to the swarm for this stack. */
  readonly undo: () => Promise<void>;
}

/**
 * Runs `docker stack deploy` on a file, with progress and undo. Programs pass `{ file, stack?, prune?, allowUnset?,
 * wait? }`. If given, `ready` is called as soon as the services run, and replaces the success message.
 */
export async function deploy(
  app: App,
  documents: StackDocuments,
  call: StackCall,
  ready?: () => void,
  prepared?: PreparedStack,
): Promise<DeployResult | undefined> {
  const file = await chooseFile(documents, call);
  if (!file) return undefined;
  await save(file);
  const named = call.isProgram ? documents.names.of(file) : undefined;
  const stack = call.stack ?? named ?? (await nameStack(documents, file));
  if (stack === undefined) return undefined;
  // Bind the client, and so Undo, to this swarm: another one that is active later may run a stack of the same name.
  const plain = app.session.clientForCommand();
  const swarm = currentSwarm(app);
  const asks = swarm.name !== undefined && !call.isProgram;
  const store = documents.variables;
  const defaultedIn = async (loaded: LoadedStack, env: Variables['env']) => {
    if (!usesVariables(loaded)) return [];
    const cluster = { ...(await snapshotStack(plain, stack)), networks: app.model.objects.networks.values() };
    return defaultedValues(cluster, loaded, stack, env);
  };
  const variables = await (asks ? settleVariables(store, file, swarm, defaultedIn) : store.usable(file, swarm));
  if (!variables) return undefined;
  const { env } = prepared ?? variables;
  const loaded = prepared?.loaded ?? (await loadFile(file, env));
  await throwRefusal(loaded, env);
  if (swarm.name !== undefined && call.isProgram && !call.allowUnset) {
    const defaulted = (await defaultedIn(loaded, env)).map(({ variable }) => variable);
    const unset = [...new Set([...unsetVariables(loaded, env).map(({ name }) => name), ...defaulted])].join(', ');
    if (unset) throw new Error(`These variables aren't set: ${unset}. Choose their source, or add "allowUnset": true.`);
  }
  const { notes } = beforeDeploy(loaded);
  if (notes) app.log.info(notes.trimEnd());
  const client = app.real ? plain : userFilesFor(app, [vscode.Uri.joinPath(file, '..').fsPath]).withFiles(plain);
  const before = await snapshotStack(client, stack);
  const isObsolete = (name: string) => !Object.hasOwn(loaded.config.services, shortName(stack, name));
  const obsolete = before.services.map(({ Spec }) => Spec.Name).filter(isObsolete);
  const prune = call.prune ?? (call.isProgram || obsolete.length === 0 ? false : await askPrune(file, obsolete));
  if (prune === undefined) return undefined;
  if (asks) {
    const cluster = { ...before, networks: app.model.objects.networks.values() };
    const defaulted = defaultedValues(cluster, loaded, stack, env).map(({ message }) => message);
    const emptied = [...emptiedValues(cluster, loaded, stack, env), ...defaulted].map((message) =>
      formatMessage(message, t),
    );
    const source = usesVariables(loaded) ? [variables.title] : [];
    const deployment = { stack, loaded, prune, read: readerFor(file) };
    if (!(await confirmDeployment(app, client, deployment, [...source, ...emptied]))) return undefined;
  }
  const images = Object.values(loaded.config.services).flatMap(({ image }) => image ?? []);
  const registryAuth = await loginsFor(app, client, images, call);
  if (!registryAuth) return undefined;
  await documents.names.remember(file, stack);
  const run = (signal: AbortSignal, out: (text: string) => void) =>
    deployStack(
      client,
      loaded.config,
      { stack, prune, registryAuth, createsFolders: prepared?.createsFolders ?? false },
      { read: prepared?.read ?? readerFor(file), out, err: (text) => app.log.warn(text.trimEnd()), signal },
    );
  if (call.isProgram) {
    const services = await run(new AbortController().signal, (text) => app.log.info(text.trimEnd()));
    app.model.touchAll();
    if (call.wait)
      await converge(
        app,
        services.map(({ id }) => id),
      );
    return { stack, services: services.map(({ name }) => name) };
  }
  const undo = async () => {
    const write: Write = (to) => restoreStack(to, stack, before, undefined, registryAuth);
    if (!(await confirmWrite(app, client, undoConfirmation(), write))) return;
    await write(client);
    await prepared?.undo();
  };
  return showDeployment(app, stack, before.services.length === 0, run, undo, ready);
}

type Run = (
  signal: AbortSignal,
  out: (text: string) => void,
) => Promise<readonly { readonly id: string; readonly name: string }[]>;

/** Resolves when all requests are sent. The progress stays visible until the services run. */
function showDeployment(
  app: App,
  stack: string,
  isNew: boolean,
  run: Run,
  revert: () => Promise<void>,
  ready?: () => void,
): Promise<DeployResult> {
  const undo = async () => {
    const title = t('Undoing the deployment of {0}', stack);
    const where = { location: vscode.ProgressLocation.Window, title };
    await vscode.window.withProgress(where, revert);
    app.model.touchAll();
  };
  let isBegun = false;
  const title = isNew ? t('Deploying the stack {0}', stack) : t('Updating the stack {0}', stack);
  return new Promise((resolve, reject) => {
    void notifyProgress({ title, cancellable: true }, async (progress, signal) => {
      const services = await run(signal, (text) => {
        isBegun = true;
        app.log.info(text.trimEnd());
        progress.report({ message: text.trimEnd() });
      }).catch((error: unknown) => error as Error);
      app.model.touchAll();
      if (services instanceof Error) {
        const text = t('The deployment of {0} was stopped. The objects that it already created remain.', stack);
        const isCancelled = signal.aborted;
        if (!isBegun && !isCancelled) return reject(services);
        if (!isCancelled) app.log.error(services.message);
        if (isBegun)
          notifyWithUndo(
            app.log,
            isCancelled ? text : `${services.message}. ${text}`,
            undo,
            isCancelled ? 'information' : 'error',
          );
        return resolve({ stack, services: [] });
      }
      resolve({ stack, services: services.map(({ name }) => name) });
      const text =
        services.length === 1
          ? t('The stack {0} is deployed: its service is ready.', stack)
          : t('The stack {0} is deployed: {1} services are ready.', stack, services.length);
      showProgress(
        app,
        services.map(({ id }) => id),
        title,
        { undo: { text, run: undo }, ready },
      );
    });
  });
}

/** Saves the file's unsaved edits, so that the deployment matches the editor. */
async function save(file: vscode.Uri): Promise<void> {
  const open = vscode.workspace.textDocuments.find(({ uri }) => uri.toString() === file.toString());
  if (open?.isDirty && !(await open.save())) throw new Error(t('Couldn’t save {0}.', baseName(file)));
}

/** Asks whether to remove the services that the file no longer has. Returns undefined if the user cancels. */
async function askPrune(file: vscode.Uri, obsolete: readonly string[]): Promise<boolean | undefined> {
  const names = obsolete.join(', ');
  const items = [
    { label: t('Keep them'), description: names, prune: false },
    { label: t('Remove them'), description: names, prune: true },
  ];
  const title = t('{0} no longer has some services of the stack', baseName(file));
  return (await vscode.window.showQuickPick(items, { title }))?.prune;
}
