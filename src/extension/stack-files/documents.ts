import * as vscode from 'vscode';
import type { Service } from '../../api';
import type { LoadedStack } from '../../stack';
import { loadStack, SourceDocument } from '../../stack';
import { StackView } from '../../stack/checks/stack-view';
import type { StackFile } from '../../stack/compose/load';
import { StackSymbols } from '../../stack/language';
import { isStackFile } from '../../stack/project/stack-file';
import { setting } from '../cluster/settings';
import { inSlices } from '../slices';
import { folderOf } from './context';
import type { StackProjects } from './projects';
import { originInProject } from './projects';
import type { StackNames } from './stack-names';
import type { StackVariables, Variables } from './variables';

/** The URI scheme of documents that show a stack file with the deployed values. */
export const runningScheme = 'swarmscope-running';
/** The scheme of a running stack's YAML, which has hidden values and must not be deployed. */
export const exportedScheme = 'swarmscope-exported';

/** One parsed version of a stack file, shared by all language features. */
export class ParsedStack {
  #symbols: { readonly name: string; readonly of: StackSymbols } | undefined;

  constructor(
    readonly version: number,
    readonly stack: LoadedStack,
    readonly variables: Variables,
  ) {}

  /** True if the text has no syntax errors. Names in a broken file are unreliable. */
  get isReadable(): boolean {
    return this.stack.problems.every(({ kind }) => kind !== 'syntax');
  }

  symbols(name: string): StackSymbols {
    if (this.#symbols?.name !== name) this.#symbols = { name, of: new StackSymbols(new StackView(this.stack, name)) };
    return this.#symbols.of;
  }
}

/** Parses the open stack files, and caches each version. */
export class StackDocuments implements vscode.Disposable {
  readonly #reading = new Map<
    string,
    { readonly version: number; readonly result: Promise<ParsedStack | undefined> }
  >();
  readonly #lastValid = new Map<string, ParsedStack>();
  readonly #subscriptions: readonly vscode.Disposable[];

  constructor(
    readonly names: StackNames,
    readonly variables: StackVariables,
    readonly projects: StackProjects,
    /** Returns the services of the swarm that the editor shows. */
    readonly runningServices: () => readonly Service[],
  ) {
    this.#subscriptions = [
      vscode.workspace.onDidCloseTextDocument(({ uri }) => {
        this.#reading.delete(uri.toString());
        this.#lastValid.delete(uri.toString());
      }),
      variables.onDidChange(() => this.#reading.clear()),
    ];
  }

  /**
   * Returns true if a document is a stack file for a swarm. The diff view's document of deployed values never counts.
   */
  isStackDocument(document: vscode.TextDocument): boolean {
    if ([runningScheme, exportedScheme].includes(document.uri.scheme)) return false;
    if (document.languageId !== 'yaml' && document.languageId !== 'dockercompose') return false;
    const choice = this.names.choiceFor(document.uri);
    if (choice !== undefined) return choice;

    // If the project lists the file, the names change soon, and the callers ask again.
    void this.projects.of(document.uri);
    const patterns = setting('stackFiles.patterns', document);
    return (
      (this.names.known(document.uri) ?? this.names.suggested(document.uri)) !== undefined ||
      patterns.some((pattern) => vscode.languages.match({ pattern }, document) > 0) ||
      isStackFile(document.uri.path.split('/').at(-1)!, document.getText())
    );
  }

  /** Returns the parsed current version, or undefined if the text changes meanwhile. */
  read(document: vscode.TextDocument): Promise<ParsedStack | undefined> {
    const key = document.uri.toString();
    const known = this.#reading.get(key);
    if (known?.version === document.version) return known.result;
    const result = this.#read(document);
    this.#reading.set(key, { version: document.version, result });
    return result;
  }

  /** Returns the last version without syntax errors, for help while the user types. */
  async readable(document: vscode.TextDocument): Promise<ParsedStack | undefined> {
    const now = await this.read(document);
    return now?.isReadable ? now : (this.#lastValid.get(document.uri.toString()) ?? now);
  }

  async #read(document: vscode.TextDocument): Promise<ParsedStack | undefined> {
    const { version } = document;
    const text = document.getText();
    const source = await inSlices(
      SourceDocument.parseInSteps(text),
      () => document.version === version && !document.isClosed,
    );
    if (!source) return undefined;
    const variables = await this.#variablesOf(document.uri);
    const stack = this.#load(document, variables, [{ name: document.uri.toString(), text, document: source }]);
    const read = new ParsedStack(version, stack, variables);
    if (read.isReadable) this.#lastValid.set(document.uri.toString(), read);
    return read;
  }

  async #variablesOf(file: vscode.Uri): Promise<Variables> {
    return this.variables.of(originInProject(await this.projects.of(file), file, this.names.of(file)));
  }

  #load(document: vscode.TextDocument, { env }: Variables, files: readonly StackFile[]): LoadedStack {
    return loadStack({ files, folder: folderOf(document), env, keepUnset: true });
  }

  dispose(): void {
    for (const subscription of this.#subscriptions) subscription.dispose();
  }
}
