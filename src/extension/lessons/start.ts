// Chooses a lesson, and continues or starts it.
import * as vscode from 'vscode';
import { readLesson } from '../../trials/exercises/lesson/read-lesson';
import { writeMystery } from '../../views/course/mystery';
import { anyMystery, drawMysteryNumber, mysteryName, mysteryNumberIn } from '../../views/course/mystery-name';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { CommandInput } from '../commands/command';
import { confirm } from '../ui/buttons';
import type { ActiveLesson } from './active-lesson';
import { findCopy, packagedLessons, readCourse } from './catalogue';
import { markdownOf } from './notebook';

/** Opens the lesson that the user picks, or that a link (`'01-first-service'`) or the notebook's button names. */
export async function startLesson(
  app: App,
  activeLesson: ActiveLesson,
  input: CommandInput,
): Promise<string | undefined> {
  if (app.real !== undefined)
    throw new Error(t('Lessons run on the simulated swarm. Disconnect from {0} first.', app.real));

  const opened = (input.form?.notebookEditor as { readonly notebookUri?: vscode.Uri } | undefined)?.notebookUri;
  const uri = opened ?? (await prepareCopy(app, activeLesson, input));
  if (!uri) return undefined;

  const notebook = await vscode.workspace.openNotebookDocument(uri);
  const { lesson, problems } = readLesson(markdownOf(notebook));
  const [problem] = problems;
  if (problem) throw new Error(t('Line {0} of the lesson can’t be read: {1}', problem.line, problem.message));

  const continues = activeLesson.canContinue(uri, lesson);
  if (!continues && !(await mayReplace(activeLesson))) return undefined;

  await vscode.window.showNotebookDocument(notebook, { viewColumn: vscode.ViewColumn.One, preview: false });
  await (continues ? activeLesson.continue(lesson) : activeLesson.begin(uri, lesson));
  // The map draws services and nodes, which the earlier eras lack. In a mystery, it has little to say.
  if (app.model.era === '1.12' && !lesson.isMystery) await showMapBeside();
  return uri.toString();
}

/** The lesson gets the larger part, because its commands and their output have long lines. */
async function showMapBeside(): Promise<void> {
  const layout = { orientation: 0, groups: [{ size: 0.6 }, { size: 0.4 }] };
  if (vscode.window.tabGroups.all.length === 1) await vscode.commands.executeCommand('vscode.setEditorLayout', layout);
  await vscode.commands.executeCommand('swarmscope.showTopology', { beside: true });
}

async function mayReplace({ unfinished }: ActiveLesson): Promise<boolean> {
  if (!unfinished) return true;

  const { title = decodeURIComponent(unfinished.uri.slice(unfinished.uri.lastIndexOf('/') + 1)) } = unfinished;
  const detail = t('This deletes the lesson’s swarm. Your own swarm is kept.');
  return confirm(t('Give up the unfinished lesson “{0}”?', title), t('Start the New Lesson'), detail);
}

/** Returns the user's copy of a lesson. It is a fresh one, unless that lesson is unfinished. */
async function prepareCopy(
  app: App,
  { unfinished }: ActiveLesson,
  input: CommandInput,
): Promise<vscode.Uri | undefined> {
  const wanted = input.text('lesson', 'id') ?? (await chooseLesson(app));
  const name = wanted === anyMystery ? await chooseMystery() : wanted;
  if (name === undefined) return undefined;

  const { fs, notebookDocuments } = vscode.workspace;
  const uri = findCopy(app.context, name);
  const exists = () => Promise.resolve(fs.stat(uri)).then(Boolean, () => false);
  if (unfinished?.uri === uri.toString() && (await exists())) return uri;

  const text = await readOriginal(app, name);
  // Save earlier edits first, so that the editor reloads the overwritten file.
  await notebookDocuments.find((notebook) => notebook.uri.toString() === uri.toString())?.save();
  await fs.writeFile(uri, text);
  return uri;
}

async function readOriginal({ context }: App, name: string): Promise<Uint8Array> {
  const number = mysteryNumberIn(name);
  if (number !== undefined) return new TextEncoder().encode(writeMystery(number));

  const lessons = await packagedLessons(context);
  const lesson = lessons.find((one) => one.name === name);
  if (lesson) return vscode.workspace.fs.readFile(lesson.file);

  const names = [...lessons.map((one) => one.name), anyMystery];
  throw new Error(`"${name}" isn’t a lesson. Choose one of: ${names.join(', ')}`);
}

async function chooseLesson({ context }: App): Promise<string | undefined> {
  const items = (await readCourse(context)).chapters.flatMap(({ heading, description, lessons }) => [
    { label: heading, kind: vscode.QuickPickItemKind.Separator, name: '' },
    ...lessons.map(({ label, name }) => ({ label, description, name })),
  ]);
  const title = t('Start a Lesson');
  const placeHolder = t('Each lesson uses a new swarm. Your own swarm is kept.');
  return (await vscode.window.showQuickPick(items, { title, placeHolder, matchOnDescription: true }))?.name;
}

async function chooseMystery(): Promise<string | undefined> {
  const toName = (typed: string) => mysteryName(typed.trim());
  const typed = await vscode.window.showInputBox({
    title: t('Solve a Mystery…'),
    prompt: t('Take this number, or type the one of your class. The same number gives the same mystery.'),
    value: String(drawMysteryNumber()),
    validateInput: (text) =>
      mysteryNumberIn(toName(text)) === undefined ? t('A mystery’s number has one to nine digits.') : undefined,
  });
  return typed === undefined ? undefined : toName(typed);
}
