import * as vscode from 'vscode';
import { stackLabel } from '../../stack';
import { t } from '../../views/model/l10n';
import { selectedRows } from '../../views/model/rows/row-tree';
import { stackNameOfRow } from '../../views/model/rows/stack-rows';
import type { App } from '../app';
import { checkManagerIsOn } from '../commands/command';
import { isExample } from '../examples/files';
import { changesSwarm } from '../manifest/commands';
import type { StackDocuments } from '../stack-files/documents';
import { currentSwarm } from '../stack-files/variables';
import { notifyWithButtons } from '../ui/buttons';
import { eachSecond } from '../ui/each-second';
import { showError } from '../ui/errors';
import type { StackCall } from './call';
import { readCall } from './call';
import { chooseFile, chooseStack, renameStack } from './choose-stack';
import { chooseVariables } from './choose-variables';
import { StackDifferences } from './differences';
import { baseName } from './files';
import { StackLenses } from './lenses';
import { openPlace } from './open-place';
import { StackPlans } from './plan';
import { choosePlanCluster } from './plan-cluster';
import { ReleasePages } from './real/release-pages';
import { remove } from './remove';
import { runAll } from './run-all';
import { deployOrUpdate, runHere } from './run-here';

export function registerStacks(app: App, documents: StackDocuments): void {
  const { context } = app;
  const plans = new StackPlans(app, documents);
  const differences = new StackDifferences(app, documents);
  const releases = new ReleasePages(app);
  const command = (id: string, run: (call: StackCall, selected: readonly string[]) => Promise<unknown>, opens = true) =>
    vscode.commands.registerCommand(`swarmscope.${id}`, async (argument?: unknown, selection?: unknown) => {
      const call = readCall(argument);
      try {
        if (opens) await app.start(true);
        if (changesSwarm(id) && !call.isProgram && !(await checkManagerIsOn(app))) return undefined;
        return await run(
          call,
          selectedRows(argument, selection).flatMap((row) => stackNameOfRow(row) ?? []),
        );
      } catch (error) {
        if (call.isProgram) throw error;
        void showError(app.log, error);
        return undefined;
      }
    });
  const rename = async (call: StackCall) => {
    const file = await chooseFile(documents, call);
    return file && renameStack(documents, file);
  };
  const choose = async (call: StackCall) => {
    const chosen = await chooseStack(documents, call, { asksName: false });
    return chosen && chooseVariables(documents.variables, chosen, currentSwarm(app));
  };
  const open = async (call: StackCall) => {
    const file = await chooseFile(documents, call);
    if (file) await vscode.window.showTextDocument(file, { viewColumn: vscode.ViewColumn.One });
  };
  const treat =
    (isStack: boolean) =>
    async ({ file = vscode.window.activeTextEditor?.document.uri }: StackCall) => {
      if (!file) return;
      const before = documents.names.choiceFor(file);
      await documents.names.choose(file, isStack);
      if (isStack) return;
      const text = t('Swarmscope no longer checks {0} in this workspace.', baseName(file));
      const run = () => documents.names.choose(file, before);
      notifyWithButtons(app.log, 'information', text, [{ label: t('Treat as a Stack File'), run }]);
    };
  /** The last value of the context key `swarmscope.stacks`, which enables the Stacks view while there are stacks. */
  let had = false;
  const updateStacksKey = () => {
    const has = app.model.objects.services.values().some(({ Spec }) => Spec.Labels?.[stackLabel]);
    if (has !== had) void vscode.commands.executeCommand('setContext', 'swarmscope.stacks', has);
    had = has;
  };
  const updateKeySoon = eachSecond(() => updateStackFileKey(documents, vscode.window.activeTextEditor));
  const noticeEdit = ({ document }: { readonly document: vscode.TextDocument }) => {
    if (document === vscode.window.activeTextEditor?.document) updateKeySoon();
  };
  context.subscriptions.push(
    plans,
    releases,
    new StackLenses(app, documents),
    command('deployStack', (call) => deployOrUpdate(app, documents, call)),
    command('runHere', (call) => runHere(app, documents, call)),
    command('runAllStacks', (call) => runAll(app, documents, call)),
    command('planStack', (call) => plans.run(call)),
    // If a plan's page passed its stack file, plan that file again at once on the new cluster.
    command(
      'choosePlanCluster',
      async (call) =>
        (await choosePlanCluster(app, call.file)) && call.file && plans.run({ ...call, isForShownSwarm: false }),
      false,
    ),
    command('chooseVariables', choose, false),
    command('choosePlanVariables', (call) => plans.chooseVariables(call)),
    command('showDifferences', (call) => differences.show(call)),
    command('showReleases', (call) => releases.show(call)),
    command('removeStack', async (call, selected) => {
      let removed = await remove(app, documents, call);
      // Each stack is a change of its own, and declining one skips the rest.
      for (const stack of selected)
        if (removed && stack !== call.stack) removed = await remove(app, documents, { ...call, stack });
      return removed;
    }),
    command('ignoreStackFile', treat(false), false),
    command('treatAsStackFile', treat(true), false),
    documents.names.onDidChange(() => updateStackFileKey(documents, vscode.window.activeTextEditor)),
    command('nameStack', rename, false),
    command('openStackFile', open, false),
    vscode.commands.registerCommand('swarmscope.openPlace', (place?: unknown) =>
      openPlace(app, documents, place).catch((error: unknown) => void showError(app.log, error)),
    ),
    new vscode.Disposable(app.model.onDidChange(({ services }) => services.size > 0 && updateStacksKey())),
    vscode.window.onDidChangeActiveTextEditor((editor) => updateStackFileKey(documents, editor)),
    vscode.workspace.onDidChangeTextDocument(noticeEdit),
    // The editor opens a document again when its language changes.
    vscode.workspace.onDidOpenTextDocument((document) => noticeEdit({ document })),
  );
  updateStackFileKey(documents, vscode.window.activeTextEditor);
}

/** Sets the context key that shows the editor's buttons for a stack file. */
function updateStackFileKey(documents: StackDocuments, editor: vscode.TextEditor | undefined): void {
  const isStack = editor !== undefined && documents.isStackDocument(editor.document);
  const kind = isStack && (isExample(editor.document.uri) ? 'example' : 'own');
  void vscode.commands.executeCommand('setContext', 'swarmscope.stackFile', kind);
}
