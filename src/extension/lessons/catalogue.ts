import * as vscode from 'vscode';
import { decodeTextFile } from '../../formats/text';
import { lessonFile, lessonNames } from '../../trials/exercises/lesson/lesson';
import { readLesson } from '../../trials/exercises/lesson/read-lesson';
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
