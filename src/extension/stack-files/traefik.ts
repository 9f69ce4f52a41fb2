// Finds the project's Traefik and the names that other stacks define for it, for checks, completion and definitions.
import * as vscode from 'vscode';
import { decodeTextFile } from '../../formats/text';
import type { LoadedStack } from '../../stack';
import { loadStack } from '../../stack';
import { readContents } from '../../stack/checks';
import { StackView } from '../../stack/checks/stack-view';
import { searchProject } from '../../stack/project/project';
import type { Project, ProjectStack } from '../../stack/project/types';
import type { TraefikName, TraefikProject } from '../../stack/proxies/traefik-names';
import { readRoutesTexts, traefikProjectOf, traefikSetupsFor } from '../../stack/proxies/traefik-names';
import { fileBeside, pathOfUri, readerFor } from '../stacks/files';
import type { StackDocuments } from './documents';
import { originInProject, projectDiskOf } from './projects';

const mentionsTraefik = /traefik/i;

/** The milliseconds for which the files must rest before the open ones are checked again. */
const settleTime = 500;

/** Caches the stacks of the workspace that mention Traefik. */
export class TraefikStacks implements vscode.Disposable {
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

  /** Returns the other stacks of a file's project that mention Traefik. */
  async beside(document: vscode.TextDocument): Promise<StackView[]> {
    const { uri } = document;
    const project = (await this.documents.projects.of(uri)) ?? (await this.#search(uri));
    const stacks = project ? [...project.stacks, ...project.neighbours] : [];

    const views: StackView[] = [];
    for (const stack of stacks.filter(({ files }) => !files.includes(pathOfUri(uri)))) {
      const key = [stack.name, ...stack.files].join('\n');
      const loading = this.#views.get(key) ?? this.#load(uri, project, stack).catch(() => undefined);
      this.#views.set(key, loading);

      const view = await loading;
      if (view) views.push(view);
    }
    return views;
  }

  /** Returns the Traefiks that may read a stack's labels, and all names that the project defines for them. */
  async projectOf(document: vscode.TextDocument, view: StackView): Promise<TraefikProject> {
    const others = await this.beside(document);
    const stacks = [view, ...others].map(({ loaded }) => loaded);
    const setups = traefikSetupsFor(view, others, await contentsOf(stacks, readerFor(document.uri)));
    return traefikProjectOf([view, ...others], setups, await readRoutesTexts(setups, projectDiskOf(document.uri)));
  }

  #search(file: vscode.Uri): Promise<Project | undefined> | undefined {
    const folder = vscode.workspace.getWorkspaceFolder(file)?.uri;
    if (!folder) return undefined;

    const key = folder.toString();
    const search =
      this.#searches.get(key) ?? searchProject(pathOfUri(folder), projectDiskOf(folder)).catch(() => undefined);
    this.#searches.set(key, search);
    return search;
  }

  async #load(near: vscode.Uri, project: Project | undefined, stack: ProjectStack): Promise<StackView | undefined> {
    const read = readerFor(near);
    const files = [];
    for (const path of stack.files)
      files.push({ name: fileBeside(near, path).toString(), text: decodeTextFile(await read(path)) });
    if (!files.some(({ text }) => mentionsTraefik.test(text))) return undefined;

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

/** Reads the files that several stacks refer to. */
export async function contentsOf(stacks: readonly LoadedStack[], read: (path: string) => Promise<Uint8Array>) {
  const all = await Promise.all(stacks.map((stack) => readContents(stack, read)));
  return new Map(all.flatMap((contents) => [...contents]));
}

export function locationOfName(near: vscode.Uri, found: TraefikName): vscode.Location {
  const { text, range } = found.locate();
  const positionAt = (offset: number) => {
    const lines = text.slice(0, offset).split('\n');
    return new vscode.Position(lines.length - 1, lines.at(-1)?.length ?? 0);
  };
  const uri = found.provider === 'file' ? fileBeside(near, found.file) : vscode.Uri.parse(found.file);
  return new vscode.Location(uri, new vscode.Range(positionAt(range.start), positionAt(range.end)));
}
