// Reads the other stacks of a file's project, for checks, completion and snippets.
import * as vscode from 'vscode';
import { decodeTextFile } from '../../formats/text';
import { loadStack } from '../../stack';
import { StackView } from '../../stack/checks/stack-view';
import { searchProject } from '../../stack/project/project';
import type { Project, ProjectStack } from '../../stack/project/types';
import { fileBeside, pathOfUri, placeOf, readerFor } from '../stacks/files';
import type { StackDocuments } from './documents';
import { originInProject, projectDiskOf } from './projects';

/** The milliseconds for which the files must rest before the open ones are checked again. */
const settleTime = 500;

/** Caches the stacks of the workspace. */
export class OtherStacks implements vscode.Disposable {
  readonly #searches = new Map<string, Promise<Project | undefined>>();
  readonly #views = new Map<string, Promise<StackView | undefined>>();
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;
  readonly #subscriptions: vscode.Disposable[];
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly documents: StackDocuments) {
    const watcher = vscode.workspace.createFileSystemWatcher('**/*.{yml,yaml,toml}');
    const searchAgain = () => {
      this.#searches.clear();
      this.#forget();
    };
    this.#subscriptions = [
      watcher,
      this.#changed,
      watcher.onDidCreate(searchAgain),
      watcher.onDidDelete(searchAgain),
      watcher.onDidChange(() => this.#forget()),
      documents.variables.onDidChange(() => this.#forget()),
    ];
  }

  #forget(): void {
    if (this.#views.size === 0) return;

    this.#views.clear();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#changed.fire(), settleTime);
  }

  /** Returns the other stacks of a file's project whose text matches `mention`. It parses no others. */
  async beside(document: vscode.TextDocument, mention: RegExp): Promise<StackView[]> {
    const { uri } = document;
    const project = (await this.documents.projects.of(uri)) ?? (await this.#search(uri));
    const stacks = project ? [...project.stacks, ...project.neighbours] : [];

    const views: StackView[] = [];
    for (const stack of stacks.filter(({ files }) => !files.includes(pathOfUri(uri)))) {
      const key = [mention, stack.name, ...stack.files].join('\n');
      const loading = this.#views.get(key) ?? this.#load(uri, project, stack, mention).catch(() => undefined);
      this.#views.set(key, loading);

      const view = await loading;
      if (view) views.push(view);
    }
    return views;
  }

  #search(file: vscode.Uri): Promise<Project | undefined> | undefined {
    const folder = vscode.workspace.getWorkspaceFolder(placeOf(file))?.uri;
    if (!folder) return undefined;

    const key = folder.toString();
    const search =
      this.#searches.get(key) ?? searchProject(pathOfUri(folder), projectDiskOf(folder)).catch(() => undefined);
    this.#searches.set(key, search);
    return search;
  }

  async #load(
    near: vscode.Uri,
    project: Project | undefined,
    stack: ProjectStack,
    mention: RegExp,
  ): Promise<StackView | undefined> {
    const read = readerFor(near);
    const files = [];
    for (const path of stack.files)
      files.push({ name: fileBeside(near, path).toString(), text: decodeTextFile(await read(path)) });
    if (!files.some(({ text }) => mention.test(text))) return undefined;

    const base = fileBeside(near, stack.files[0]);
    const { env } = await this.documents.variables.of(originInProject(project, base, stack.name));
    const folder = pathOfUri(vscode.Uri.joinPath(base, '..'));
    return new StackView(loadStack({ files, folder, env, keepUnset: true }), stack.name);
  }

  dispose(): void {
    clearTimeout(this.#timer);
    for (const subscription of this.#subscriptions) subscription.dispose();
  }
}
