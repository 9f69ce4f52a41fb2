// The projects of the workspace. Commands read them anew each time, and the language features use a cache.

import * as vscode from 'vscode';
import { disk, nativePath, shownPath } from '../../client/user-files/node/disk';
import type { FolderEntry, ProjectDisk } from '../../stack/project/disk';
import type { OpenedProject, OpenRequest } from '../../stack/project/open';
import { projectOfFile, stacksWithFiles } from '../../stack/project/project';
import type { Project, ProjectStack } from '../../stack/project/types';
import { projectFileNames } from '../../stack/project/types';
import type { StackOrigin } from '../stacks/files';
import { fileBeside, pathOfUri, placeOf, readerFor } from '../stacks/files';
import { trials } from '../thread/trials';

export const projectFilePattern = `**/{${projectFileNames.join(',')}}`;

function kindOf(type: vscode.FileType): FolderEntry['kind'] {
  if (type & vscode.FileType.Directory) return 'folder';
  return type & vscode.FileType.File ? 'file' : 'other';
}

/** Returns the file system of a URI. After `signal` has aborted, its folders are empty, which ends a search. */
export function projectDiskOf(uri: vscode.Uri, signal?: AbortSignal): ProjectDisk {
  const { fs } = vscode.workspace;
  return {
    read: readerFor(uri),
    async list(folder) {
      const entries = signal?.aborted ? [] : await fs.readDirectory(fileBeside(uri, folder));
      return entries.map(([name, type]) => ({
        name,
        kind: type & vscode.FileType.SymbolicLink ? 'link' : kindOf(type),
      }));
    },
    async stat(path) {
      try {
        const { type, size } = await fs.stat(fileBeside(uri, path));
        // Another extension may provide the file system, and only plain data can go to the trials' thread.
        return { kind: kindOf(type), size: Number(size) };
      } catch {
        return undefined;
      }
    },
    realPath: async (path) => (placeOf(uri).scheme === 'file' ? nativePath(disk.resolve(shownPath(path))) : path),
  };
}

/** Opens paths beside all folders of the workspace. The search parses many files, so it runs in the trials' thread. */
export async function openInWorkspace(
  near: vscode.Uri,
  request: OpenRequest,
  signal?: AbortSignal,
): Promise<OpenedProject> {
  const folders = vscode.workspace.getWorkspaceFolder(placeOf(near)) ? vscode.workspace.workspaceFolders : [];
  const workspace = folders?.filter(({ uri }) => uri.scheme === placeOf(near).scheme).map(({ uri }) => pathOfUri(uri));
  return trials.run('openProject', { ...request, workspace }, projectDiskOf(near, signal));
}

/** Reads the project file in or above a file's folder. Throws if it has a problem. */
export const projectAbove = (file: vscode.Uri): Promise<Project | undefined> =>
  projectOfFile(pathOfUri(file), projectDiskOf(file), true);

/** Reads the project files of the workspace, except those with problems. */
export async function workspaceProjects(): Promise<{ readonly uri: vscode.Uri; readonly project: Project }[]> {
  const found = [];
  for (const uri of await vscode.workspace.findFiles(projectFilePattern, '**/node_modules/**', 100)) {
    const project = await projectAbove(uri).catch(() => undefined);
    if (project) found.push({ uri, project });
  }
  return found;
}

export const declaredStacks = (project: Project | undefined, file: vscode.Uri): ProjectStack[] =>
  project ? stacksWithFiles(project, [pathOfUri(file)]) : [];

/** Returns what the project has for a file that is deployed under the name `stack`. Two swarms may both have that name. */
export function originInProject(
  project: Project | undefined,
  file: vscode.Uri,
  stack: string,
  entry?: ProjectStack,
): StackOrigin {
  const [only, another] = declaredStacks(project, file);
  const named = project?.stacks.find(({ name, files }) => name === stack && files.includes(pathOfUri(file)));
  const declared = entry ?? named ?? (another ? undefined : only);
  if (!declared) return { file, files: [file], project };

  const [base, ...overrides] = declared.files;
  return {
    file,
    files: [fileBeside(file, base), ...overrides.map((path) => fileBeside(file, path))],
    project,
    declared,
  };
}

/** Caches the project of each open file. A project file with a problem counts as none. */
export class StackProjects implements vscode.Disposable {
  readonly #reading = new Map<string, Promise<Project | undefined>>();
  readonly #names = new Map<string, readonly string[]>();
  readonly #subscriptions: vscode.Disposable[];

  constructor(private readonly onChange: () => void) {
    const watcher = vscode.workspace.createFileSystemWatcher(projectFilePattern);
    const forget = () => {
      this.#reading.clear();
      this.#names.clear();
      onChange();
    };
    this.#subscriptions = [
      watcher,
      watcher.onDidCreate(forget),
      watcher.onDidChange(forget),
      watcher.onDidDelete(forget),
      vscode.workspace.onDidCloseTextDocument(({ uri }) => this.#reading.delete(uri.toString())),
    ];
  }

  of(file: vscode.Uri): Promise<Project | undefined> {
    const key = file.toString();
    const known = this.#reading.get(key);
    if (known) return known;

    const reading = projectAbove(file).catch(() => undefined);
    this.#reading.set(key, reading);
    void reading.then((project) => {
      const names = declaredStacks(project, file).map(({ name }) => name);
      if (this.#reading.get(key) !== reading || names.join() === this.namesOf(file).join()) return;

      this.#names.set(key, names);
      this.onChange();
    });
    return reading;
  }

  /** Returns the names of the stacks that use a file, once `of` has read its project. */
  namesOf(file: vscode.Uri): readonly string[] {
    return this.#names.get(file.toString()) ?? [];
  }

  dispose(): void {
    for (const subscription of this.#subscriptions) subscription.dispose();
  }
}
