import * as vscode from 'vscode';
import { lessonEnding } from '../../trials/exercises/lesson/lesson';
import { readLesson } from '../../trials/exercises/lesson/read-lesson';
import { t } from '../../views/model/l10n';
import { groupLessons } from '../../views/model/lesson-groups';
import type { App } from '../app';
import type { CommandInput } from '../commands/command';
import { registerAll } from '../commands/command';
import { setStatusPart } from '../status-bar';
import { notifyWithButtons } from '../ui/buttons';
import { showError } from '../ui/errors';
import { notify } from '../ui/notify';
import { ActiveLesson } from './active-lesson';
import { packagedLessons } from './catalogue';
import { registerController } from './controller';
import { endLessonOfEarlierRelease } from './earlier-release';
import { markdownOf, notebookType, serializer } from './notebook';
import { registerReasons, registerStatus, stepOf } from './status';

export function registerLessons(app: App): void {
  const activeLesson = new ActiveLesson(app, (lesson) => void offerNext(app, lesson.title));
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
        const started = start(app, activeLesson, input);
        // Show the error to a user who clicked a link or button, although their argument makes the call look like a
        // program's.
        return input.text('lesson') === undefined
          ? started.catch((error: unknown) => showError(app.log, error))
          : started;
      },
    },
    { id: 'leaveLesson', run: leave },
    { id: 'showExperiments', opens: false, run: async () => vscode.commands.executeCommand('swarmscope.startLesson') },
    { id: 'doLessonStep', opens: false, run: (_, input) => doStep(activeLesson, input) },
    {
      id: 'showLessonHint',
      opens: false,
      async run(_, input) {
        const cell = cellOf(input);
        const hint = cell && activeLesson.progressOf(cell.notebook.uri)?.lesson.steps[stepOf(cell)]?.hint;
        if (hint === undefined) return;

        // The editor shows only the first line of a notification without a button.
        const solve = { label: t('Do It for Me'), run: () => doStep(activeLesson, input) };
        notifyWithButtons(app.log, 'information', hint.replace(/\s+/g, ' ').replaceAll('`', ''), [solve]);
      },
    },
  ]);
}

function showInStatusBar({ session }: App): void {
  const command = { title: t('Leave the Lesson'), command: 'swarmscope.leaveLesson' };
  setStatusPart('lesson', session.isInLesson ? { icon: 'mortar-board', text: t('Lesson'), command } : undefined);
}

/** Starts the lesson that the user picks, or that a link (`'01-first-service'`) or the notebook's button names. */
async function start(app: App, activeLesson: ActiveLesson, input: CommandInput): Promise<string | undefined> {
  if (app.real !== undefined)
    throw new Error(t('Lessons run on the simulated swarm. Disconnect from {0} first.', app.real));
  const opened = (input.form?.notebookEditor as { readonly notebookUri?: vscode.Uri } | undefined)?.notebookUri;
  const uri = opened ?? (await packagedCopy(app, input));
  if (!uri) return undefined;
  const notebook = await vscode.workspace.openNotebookDocument(uri);
  const { lesson, problems } = readLesson(markdownOf(notebook));
  const [problem] = problems;
  if (problem) throw new Error(t('Line {0} of the lesson can’t be read: {1}', problem.line, problem.message));
  await vscode.window.showNotebookDocument(notebook, { viewColumn: vscode.ViewColumn.One, preview: false });
  await activeLesson.begin(uri, lesson);
  // The map draws services and nodes, which the earlier eras lack.
  if (app.model.era === '1.12') await vscode.commands.executeCommand('swarmscope.showTopology', { beside: true });
  return uri.toString();
}

/** Returns a fresh copy of a bundled lesson, because the user types into it. */
async function packagedCopy(app: App, input: CommandInput): Promise<vscode.Uri | undefined> {
  const lessons = await packagedLessons(app.context);
  const wanted = input.text('lesson', 'id');
  const lesson = wanted === undefined ? await choose(lessons) : lessons.find(({ name }) => name === wanted);
  if (!lesson) {
    if (wanted === undefined) return undefined;
    throw new Error(`"${wanted}" isn’t a lesson. Choose one of: ${lessons.map(({ name }) => name).join(', ')}`);
  }
  const uri = vscode.Uri.joinPath(app.context.globalStorageUri, 'lessons', `${lesson.name}${lessonEnding}`);
  // Save earlier edits first, so that the editor reloads the overwritten file.
  await vscode.workspace.notebookDocuments.find((notebook) => notebook.uri.toString() === uri.toString())?.save();
  await vscode.workspace.fs.copy(lesson.file, uri, { overwrite: true });
  return uri;
}

async function choose(lessons: Awaited<ReturnType<typeof packagedLessons>>) {
  const items = Object.values(groupLessons(lessons)).flatMap(({ heading, description, lessons: listed }) => [
    { label: heading, kind: vscode.QuickPickItemKind.Separator, name: '' },
    ...listed.map(({ label, name }) => ({ label, description, name })),
  ]);
  const title = t('Start a Lesson');
  const placeHolder = t('Each lesson uses a new swarm. Your own swarm is kept.');
  const chosen = await vscode.window.showQuickPick(items, { title, placeHolder, matchOnDescription: true });
  return lessons.find(({ name }) => name === chosen?.name);
}

/** Announces that a lesson is finished, and offers the next lesson or the user's own swarm. */
async function offerNext(app: App, title: string): Promise<void> {
  const lessons = await packagedLessons(app.context);
  const at = lessons.findIndex((lesson) => lesson.title === title);
  const next = at < 0 ? undefined : lessons[at + 1];
  const [onward, back] = [t('Next Lesson'), t('Return to My Swarm')];
  const buttons = [...(next ? [onward] : []), back];
  const text = t('You finished the lesson “{0}”.', title);
  const chosen = await notify('information', text, ...buttons);
  if (chosen === onward) await vscode.commands.executeCommand('swarmscope.startLesson', next!.name);
  if (chosen === back) await vscode.commands.executeCommand('swarmscope.leaveLesson');
}

const cellOf = ({ form }: CommandInput): vscode.NotebookCell | undefined =>
  form && 'notebook' in form && 'document' in form ? (form as unknown as vscode.NotebookCell) : undefined;

/**
 * Runs the cells of a lesson step. If their text differs from the step's commands, first writes the commands into the
 * clicked cell.
 */
async function doStep(activeLesson: ActiveLesson, input: CommandInput): Promise<void> {
  const cell = cellOf(input);
  const at = cell && stepOf(cell);
  const step = cell && activeLesson.progressOf(cell.notebook.uri)?.lesson.steps[at!];
  if (!step) return;
  const { document, notebook } = cell;
  let cells = notebook
    .getCells()
    .filter((candidate) => candidate.kind === vscode.NotebookCellKind.Code && stepOf(candidate) === at);
  const typed = cells.map((stepCell) => stepCell.document.getText()).join('\n');
  if (typed.trim() !== step.commands) {
    const edit = new vscode.WorkspaceEdit();
    edit.replace(document.uri, new vscode.Range(0, 0, document.lineCount, 0), step.commands);
    await vscode.workspace.applyEdit(edit);
    cells = [cell];
  }
  await vscode.commands.executeCommand('notebook.cell.execute', {
    ranges: cells.map(({ index }) => ({ start: index, end: index + 1 })),
    document: notebook.uri,
  });
}
