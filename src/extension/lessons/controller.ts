import * as vscode from 'vscode';
import { messageOf } from '../../api/errors';
import type { CellShell } from '../../terminal/session/cell-shell';
import { readLesson } from '../../trials/exercises/lesson/read-lesson';
import { batched } from '../../views/batched';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { changeLastLesson, readLastLesson } from '../cluster/saved-lesson';
import { lessonLanguage } from '../manifest/lesson-language';
import { notifyWithButtons } from '../ui/buttons';
import type { ActiveLesson } from './active-lesson';
import { wrappingOutput } from './cell-output';
import { hasRun, markdownOf, notebookType } from './notebook';
import { openLessonShell } from './shell';

/** The time for which output is buffered before the cell shows it, in milliseconds. */
const outputDelay = 50;

/** Registers the kernel that runs lesson cells on the lesson's swarm. They share one shell, which ends with that swarm. */
export function registerController(app: App, activeLesson: ActiveLesson): void {
  const controller = vscode.notebooks.createNotebookController('swarmscope.lesson', notebookType, t('Simulated swarm'));
  controller.supportedLanguages = [lessonLanguage];
  let shell: Promise<CellShell> | undefined;
  const closeShell = (): void => {
    void shell?.then((open) => open.close()).catch(() => {});
    shell = undefined;
  };
  const shellOf = async (notebook: vscode.NotebookDocument): Promise<CellShell> => {
    const checkRunning = (): void => {
      if (activeLesson.uri !== notebook.uri.toString()) throw new Error(notRunningText());
    };
    if (activeLesson.uri !== notebook.uri.toString()) offerLesson(app, activeLesson, notebook);
    checkRunning();

    await app.start(true);
    await activeLesson.whenReady();
    checkRunning();

    shell ??= openLessonShell(app, checkRunning, readLastLesson(app.context.workspaceState)?.files);
    return shell;
  };
  const keepFiles = async ({ uri }: vscode.NotebookDocument): Promise<void> => {
    const open = await shell?.catch(() => undefined);
    if (open && activeLesson.uri === uri.toString())
      await changeLastLesson(app.context.workspaceState, { files: open.keepFiles() });
  };
  /** The end of each notebook's queue. One shell runs a notebook's cells, so each waits for the earlier ones. */
  const queues = new WeakMap<vscode.NotebookDocument, Promise<void>>();
  controller.executeHandler = async (cells, notebook) => {
    const executions = cells.map((cell) => controller.createNotebookCellExecution(cell));
    const run = async (before: Promise<void> | undefined): Promise<void> => {
      await before;
      for (const execution of executions) {
        const hasFailed = await runCell(app, execution, () => shellOf(notebook));
        if (hasFailed) activeLesson.progressOf(notebook.uri)?.offerHint();
        await keepFiles(notebook);
      }
    };
    const all = run(queues.get(notebook));
    queues.set(notebook, all);
    await all;
  };
  // The ticks and outputs of the cells tell of a swarm that is gone.
  const clearCells = async (): Promise<void> => {
    const notebook = vscode.workspace.notebookDocuments.find(({ uri }) => uri.toString() === activeLesson.uri);
    if (!notebook) return;

    await queues.get(notebook);
    for (const cell of notebook.getCells().filter(hasRun)) {
      const execution = controller.createNotebookCellExecution(cell);
      execution.start();
      await execution.clearOutput();
      execution.end(undefined);
    }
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
    app.onDidChangeLab((path) => path === '/lab/reset' && closeShell()),
    activeLesson.onDidReplaceSwarm(() => clearCells().catch((error: unknown) => app.log.warn(String(error)))),
    { dispose: closeShell },
  );
}

const notRunningText = (): string => t('This lesson isn’t running, and its cells never touch your own swarm.');

function offerLesson(app: App, activeLesson: ActiveLesson, notebook: vscode.NotebookDocument): void {
  const notebookEditor = { notebookUri: notebook.uri };
  const canContinue = activeLesson.canContinue(notebook.uri, readLesson(markdownOf(notebook)).lesson);
  const start = {
    label: canContinue ? t('Continue the Lesson') : t('Start the Lesson'),
    run: () => vscode.commands.executeCommand('swarmscope.startLesson', { notebookEditor }),
  };
  notifyWithButtons(app.log, 'information', notRunningText(), [start]);
}

/** Returns true if the cell has failed. */
async function runCell(
  app: App,
  execution: vscode.NotebookCellExecution,
  shellOf: () => Promise<CellShell>,
): Promise<boolean> {
  execution.start(Date.now());
  if (execution.token.isCancellationRequested) {
    execution.end(undefined);
    return false;
  }
  const { ShownText } = await import('../terminals/swarm/shell-bundle');
  const shown = new ShownText();
  const showSoon = batched(() => show(), outputDelay);
  const show = (hasFailed = false): Thenable<void> => {
    showSoon.cancel();
    const { text } = shown;
    if (text === '') return execution.replaceOutput([]);

    const markdown = wrappingOutput(text, hasFailed);
    const { NotebookCellOutputItem: Item } = vscode;
    const item = markdown === undefined ? Item.stdout(text) : Item.text(markdown, 'text/markdown');
    return execution.replaceOutput([new vscode.NotebookCellOutput([item])]);
  };
  const write = (more: string): void => {
    shown.write(more);
    showSoon();
  };
  let status = 1;
  try {
    if (app.real !== undefined)
      throw new Error(t('Lessons run on the simulated swarm. Disconnect from {0} first.', app.real));
    const shell = await shellOf();
    const interrupt = execution.token.onCancellationRequested(() => shell.interrupt());
    status = await shell.run(execution.cell.document.getText(), write);
    interrupt.dispose();
  } catch (error) {
    write(`${messageOf(error)}\r\n`);
  }
  await show(status !== 0);
  execution.end(status === 0, Date.now());
  return status !== 0;
}
