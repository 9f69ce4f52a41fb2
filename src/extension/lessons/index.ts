import * as vscode from 'vscode';
import { readLesson } from '../../trials/exercises/lesson/read-lesson';
import { solveStep } from '../../trials/exercises/lesson/solution';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { CommandInput } from '../commands/command';
import { registerAll } from '../commands/command';
import { setStatusPart } from '../status-bar';
import { showError } from '../ui/errors';
import { notify } from '../ui/notify';
import { ActiveLesson } from './active-lesson';
import { registerController } from './controller';
import { endLessonOfEarlierRelease } from './earlier-release';
import { endLesson } from './ending';
import { showExplanation, showHint } from './hints';
import { markdownOf, notebookType, serializer } from './notebook';
import { startLesson } from './start';
import { registerReasons, registerStatus, stepOf } from './status';

export function registerLessons(app: App): void {
  const activeLesson = new ActiveLesson(app, (lesson, uri) => {
    endLesson(app, lesson, uri).catch((error: unknown) => showError(app.log, error));
  });
  const resume = (notebook: vscode.NotebookDocument): void => {
    if (notebook.notebookType !== notebookType) return;
    activeLesson
      .resume(notebook.uri, readLesson(markdownOf(notebook)).lesson)
      .catch((error: unknown) => showError(app.log, error));
  };
  const leave = async (): Promise<void> => {
    if (await activeLesson.leave()) void notify('information', t('You left the lesson. Your own swarm is back.'));
  };
  const isLesson = ({ input }: vscode.Tab) =>
    input instanceof vscode.TabInputNotebook && input.uri.toString() === activeLesson.uri;
  const { tabGroups } = vscode.window;
  app.context.subscriptions.push(
    tabGroups.onDidChangeTabs(({ closed }) => {
      if (!closed.some(isLesson) || tabGroups.all.some(({ tabs }) => tabs.some(isLesson))) return;
      leave().catch((error: unknown) => showError(app.log, error));
    }),
    activeLesson,
    vscode.workspace.registerNotebookSerializer(notebookType, serializer, { transientOutputs: true }),
    registerStatus(activeLesson),
    registerReasons(activeLesson),
    vscode.workspace.onDidOpenNotebookDocument(resume),
    activeLesson.onDidChange(() => showInStatusBar(app)),
  );
  registerController(app, activeLesson);
  showInStatusBar(app);
  endLessonOfEarlierRelease(app).catch((error: unknown) => showError(app.log, error));
  vscode.workspace.notebookDocuments.forEach(resume);
  registerAll(app, [
    {
      id: 'startLesson',
      opens: false,
      async run(_, input) {
        const started = startLesson(app, activeLesson, input);
        // Show the error to a user who clicked a link or button, although their argument makes the call look like a
        // program's.
        return input.text('lesson') === undefined
          ? started.catch((error: unknown) => showError(app.log, error))
          : started;
      },
    },
    { id: 'leaveLesson', run: leave },
    { id: 'doLessonStep', opens: false, run: (_, input) => doStep(app, activeLesson, input) },
    {
      id: 'showLessonHint',
      opens: false,
      async run(_, input) {
        const cell = cellOf(input);
        const progress = cell && activeLesson.progressOf(cell.notebook.uri);
        const step = cell && progress?.lesson.steps[stepOf(cell)];
        if (!cell || !progress || !step) return;

        if (stepOf(cell) < progress.done) await showExplanation(step.title, step.explanation ?? '');
        else showHint(app, step.hints, () => doStep(app, activeLesson, input));
      },
    },
  ]);
}

function showInStatusBar({ session }: App): void {
  const command = { title: t('Leave the Lesson'), command: 'swarmscope.leaveLesson' };
  setStatusPart('lesson', session.isInLesson ? { icon: 'mortar-board', text: t('Lesson'), command } : undefined);
}

const cellOf = ({ form }: CommandInput): vscode.NotebookCell | undefined =>
  form && 'notebook' in form && 'document' in form ? (form as unknown as vscode.NotebookCell) : undefined;

/**
 * Runs the cells of a lesson step. If their text differs from the step's commands, first writes the commands into the
 * clicked cell.
 */
async function doStep(app: App, activeLesson: ActiveLesson, input: CommandInput): Promise<void> {
  const cell = cellOf(input);
  const at = cell && stepOf(cell);
  const step = cell && activeLesson.progressOf(cell.notebook.uri)?.lesson.steps[at!];
  if (!step) return;
  const { document, notebook } = cell;
  let cells = notebook
    .getCells()
    .filter((candidate) => candidate.kind === vscode.NotebookCellKind.Code && stepOf(candidate) === at);
  const typed = cells.map((stepCell) => stepCell.document.getText()).join('\n');
  const commands = await solveStep(step, app.session.client(undefined, { present: true }));
  if (typed.trim() !== commands) {
    const edit = new vscode.WorkspaceEdit();
    edit.replace(document.uri, new vscode.Range(0, 0, document.lineCount, 0), commands);
    await vscode.workspace.applyEdit(edit);
    cells = [cell];
  }
  await vscode.commands.executeCommand('notebook.cell.execute', {
    ranges: cells.map(({ index }) => ({ start: index, end: index + 1 })),
    document: notebook.uri,
  });
}
