import * as vscode from 'vscode';

/** Lists the files in the folder of the bundled lessons. */
export async function lessonFiles(folder: vscode.Uri): Promise<readonly string[]> {
  return (await vscode.workspace.fs.readDirectory(folder)).map(([name]) => name);
}
