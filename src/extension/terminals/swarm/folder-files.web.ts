import * as vscode from 'vscode';
import { disk } from '../../../client/user-files/node/disk';
import { contentOf } from '../../../formats/octets';

/**
 * The limits on the number of copied files and the size of each. Remote folders are large, and a stack needs little of
 * them.
 */
const limits = { files: 500, bytes: 2 ** 18 };
const skippedFolders = /^(?:\.git|node_modules)$/;

/** The modification time of each file that was copied to the shell. */
const copiedTimes = new Map<string, number>();

let last = Promise.resolve();

/** Copies new and changed workspace files to the shell's file system. The shell's writes aren't copied back. */
export function bringFiles(): Promise<void> {
  last = last.then(bringAll);
  return last;
}

async function bringAll(): Promise<void> {
  const left = { files: limits.files };
  for (const { uri } of vscode.workspace.workspaceFolders ?? []) await bringFolder(uri, left);
}

async function bringFolder(folder: vscode.Uri, left: { files: number }): Promise<void> {
  const { fs } = vscode.workspace;
  const entries = await Promise.resolve(fs.readDirectory(folder)).catch(() => []);
  // Copy files before subfolders: files near the root are needed most.
  for (const [name, type] of entries.sort(([, a], [, b]) => a - b)) {
    const uri = vscode.Uri.joinPath(folder, name);
    if (type === vscode.FileType.Directory && !skippedFolders.test(name)) await bringFolder(uri, left);
    if (name === 'node_modules' && !disk.isFolder(uri.path)) disk.makeFolder(uri.path);
    if (type !== vscode.FileType.File || left.files-- <= 0) continue;
    try {
      const { mtime, size } = await fs.stat(uri);
      if (size > limits.bytes || copiedTimes.get(uri.path) === mtime) continue;
      if (!disk.isFolder(folder.path)) disk.makeFolder(folder.path);
      disk.write(uri.path, contentOf(await fs.readFile(uri)));
      copiedTimes.set(uri.path, mtime);
    } catch {
      // Skip a file that has vanished or can't be read.
    }
  }
}
