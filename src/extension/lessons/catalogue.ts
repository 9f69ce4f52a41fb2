import * as vscode from 'vscode';
import { decodeTextFile } from '../../formats/text';
import { lessonEnding, lessonFile, lessonNames } from '../../trials/exercises/lesson/lesson';
import { readLesson } from '../../trials/exercises/lesson/read-lesson';
import type { CourseOutline } from '../../views/course/outline';
import { addFinished, outlineCourse } from '../../views/course/outline';
import { readLastLesson } from '../cluster/saved-lesson';
import { lessonFiles } from './files';

export interface PackagedLesson {
  readonly name: string;
  readonly title: string;
  readonly file: vscode.Uri;
}

/** Returns the bundled lessons in order, in the editor's language. */
export async function packagedLessons(context: vscode.ExtensionContext): Promise<PackagedLesson[]> {
  const folder = vscode.Uri.joinPath(context.extensionUri, 'examples', 'lessons');
  const files = await lessonFiles(folder);
  return Promise.all(
    lessonNames(files).map(async (name) => {
      const file = vscode.Uri.joinPath(folder, lessonFile(files, name, vscode.env.language));
      return { name, file, title: readLesson(decodeTextFile(await vscode.workspace.fs.readFile(file))).lesson.title };
    }),
  );
}

/** Returns the place of the user's copy of a bundled lesson or a mystery. The user types into it. */
export const findCopy = ({ globalStorageUri }: vscode.ExtensionContext, name: string): vscode.Uri =>
  vscode.Uri.joinPath(globalStorageUri, 'lessons', `${name}${lessonEnding}`);

/** Returns the name of a copy's lesson, or undefined for a lesson that the user has written. */
export function nameCopy(context: vscode.ExtensionContext, uri: string): string | undefined {
  const name = uri.slice(uri.lastIndexOf('/') + 1, -lessonEnding.length);
  return findCopy(context, name).toString() === uri ? name : undefined;
}

/** The marks belong to the user, and so count in every workspace. */
const finishedKey = 'swarmscope.finishedLessons';

const readFinished = ({ globalState }: vscode.ExtensionContext) => globalState.get<readonly string[]>(finishedKey, []);

export const markFinished = (context: vscode.ExtensionContext, name: string): Thenable<void> =>
  context.globalState.update(finishedKey, addFinished(readFinished(context), name));

export async function readCourse(context: vscode.ExtensionContext): Promise<CourseOutline> {
  const last = readLastLesson(context.workspaceState);
  const begun = last && !last.isFinished ? nameCopy(context, last.uri) : undefined;
  const standing = { finished: readFinished(context), begun: begun === undefined ? [] : [begun] };
  return outlineCourse(await packagedLessons(context), standing);
}
