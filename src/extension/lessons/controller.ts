import * as vscode from 'vscode';
import { messageOf } from '../../api/errors';
import type { CellShell } from '../../terminal/session/cell-shell';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { lessonLanguage } from '../manifest/lesson-language';
import { machineFor } from '../terminals/swarm/machine';
import { notebookType } from './notebook';

/** The time for which output is buffered before the cell shows it, in milliseconds. */
const outputDelay = 50;

/** Registers the kernel that runs lesson cells on the simulated swarm. Each notebook has its own shell. */
export function registerController(app: App): void {
  const controller = vscode.notebooks.createNotebookController('swarmscope.lesson', notebookType, t('Simulated swarm'));
  controller.supportedLanguages = [lessonLanguage];
  const shells = new WeakMap<vscode.NotebookDocument, Promise<CellShell>>();
  const shellOf = (notebook: vscode.NotebookDocument): Promise<CellShell> => {
    const shell = shells.get(notebook) ?? openShell(app);
    shells.set(notebook, shell);
    return shell;
  };
  /** The end of each notebook's queue. One shell runs a notebook's cells, so each waits for the earlier ones. */
  const queues = new WeakMap<vscode.NotebookDocument, Promise<void>>();
  controller.executeHandler = async (cells, notebook) => {
    const executions = cells.map((cell) => controller.createNotebookCellExecution(cell));
    const run = async (before: Promise<void> | undefined): Promise<void> => {
      await before;
      for (const execution of executions) await runCell(app, execution, () => shellOf(notebook));
    };
    const all = run(queues.get(notebook));
    queues.set(notebook, all);
    await all;
  };
  // Marks this kernel as preferred, so that the editor doesn't prompt for one.
  const prefer = (notebook: vscode.NotebookDocument): void => {
    if (notebook.notebookType === notebookType)
      controller.updateNotebookAffinity(notebook, vscode.NotebookControllerAffinity.Preferred);
  };
  vscode.workspace.notebookDocuments.forEach(prefer);
  app.context.subscriptions.push(
    controller,
    vscode.workspace.onDidOpenNotebookDocument(prefer),
    vscode.workspace.onDidCloseNotebookDocument((notebook) => {
      void shells.get(notebook)?.then((shell) => shell.close());
      shells.delete(notebook);
    }),
  );
}

async function openShell(app: App): Promise<CellShell> {
  const { CellShell, loadShellLibrary } = await import('../terminals/swarm/shell-bundle');
  await loadShellLibrary();
  return new CellShell(await machineFor(app, 'swarm-1'));
}

async function runCell(
  app: App,
  execution: vscode.NotebookCellExecution,
  shellOf: () => Promise<CellShell>,
): Promise<void> {
  execution.start(Date.now());
  if (execution.token.isCancellationRequested) {
    execution.end(undefined);
    return;
  }
  const { ShownText } = await import('../terminals/swarm/shell-bundle');
  const shown = new ShownText();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const show = (): Thenable<void> => {
    clearTimeout(timer);
    timer = undefined;
    const { text } = shown;
    return execution.replaceOutput(
      text === '' ? [] : [new vscode.NotebookCellOutput([vscode.NotebookCellOutputItem.stdout(text)])],
    );
  };
  const write = (more: string): void => {
    shown.write(more);
    timer ??= setTimeout(show, outputDelay);
  };
  let status = 1;
  try {
    if (app.real !== undefined)
      throw new Error(t('Lessons run on the simulated swarm. Disconnect from {0} first.', app.real));
    await app.start(true);
    const shell = await shellOf();
    const interrupt = execution.token.onCancellationRequested(() => shell.interrupt());
    status = await shell.run(execution.cell.document.getText(), write);
    interrupt.dispose();
  } catch (error) {
    write(`${messageOf(error)}\r\n`);
  }
  await show();
  execution.end(status === 0, Date.now());
}
