import * as vscode from 'vscode';
import { readScenario } from '../../trials/exercises/scenario/read-scenario';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { runScenarios } from './run';

const pattern = '**/*.swarmtest.yml';

export function registerScenarios({ context, log }: App): void {
  const problems = vscode.languages.createDiagnosticCollection('swarmscope scenarios');
  const watcher = vscode.workspace.createFileSystemWatcher(pattern);
  const finder = new ScenarioFinder(problems, log);
  const show = (document: vscode.TextDocument) => isScenario(document) && finder.show(document);
  context.subscriptions.push(
    finder,
    problems,
    watcher,
    watcher.onDidCreate((uri) => finder.add(uri)),
    watcher.onDidChange((uri) => finder.update(uri)),
    watcher.onDidDelete((uri) => finder.forget(uri)),
    vscode.workspace.onDidChangeWorkspaceFolders(() => finder.search()),
    vscode.workspace.onDidOpenTextDocument(show),
    vscode.workspace.onDidChangeTextDocument(({ document }) => show(document)),
  );
  vscode.workspace.textDocuments.forEach(show);
  void finder.search();
}

const isScenario = ({ uri }: vscode.TextDocument) => uri.path.endsWith('.swarmtest.yml');

/** Keeps the Test view's items in sync with the scenario files. */
class ScenarioFinder implements vscode.Disposable {
  /**
   * The test controller exists only while there are scenarios, because VS Code shows the Testing icon for any
   * controller.
   */
  #controller: vscode.TestController | undefined;

  constructor(
    private readonly problems: vscode.DiagnosticCollection,
    private readonly log: vscode.LogOutputChannel,
  ) {}

  private get controller(): vscode.TestController {
    if (this.#controller) return this.#controller;
    const controller = vscode.tests.createTestController('swarmscope.scenarios', t('Swarm scenarios'));
    controller.resolveHandler = async (item) => item && this.readFile(item);
    controller.refreshHandler = () => this.search();
    controller.createRunProfile(
      t('Run'),
      vscode.TestRunProfileKind.Run,
      (request, token) => runScenarios(controller, (item) => this.readFile(item), request, token, this.log),
      true,
    );
    this.#controller = controller;
    return controller;
  }

  /** Finds the scenario files by name, without reading them. */
  async search(): Promise<void> {
    for (const uri of await vscode.workspace.findFiles(pattern, '**/node_modules/**')) this.add(uri);
  }

  add(uri: vscode.Uri): vscode.TestItem {
    const existing = this.controller.items.get(uri.toString());
    if (existing) return existing;
    const item = this.controller.createTestItem(uri.toString(), vscode.workspace.asRelativePath(uri), uri);
    item.canResolveChildren = true;
    this.controller.items.add(item);
    return item;
  }

  async update(uri: vscode.Uri): Promise<void> {
    const item = this.add(uri);
    if (item.children.size > 0 || item.error) await this.readFile(item);
  }

  forget(uri: vscode.Uri): void {
    this.#controller?.items.delete(uri.toString());
    this.problems.delete(uri);
    if (this.#controller?.items.size === 0) this.dispose();
  }

  dispose(): void {
    this.#controller?.dispose();
    this.#controller = undefined;
  }

  async readFile(item: vscode.TestItem): Promise<void> {
    this.show(await vscode.workspace.openTextDocument(item.uri!));
  }

  /** Updates a file's tests from its text in the editor, saved or not. */
  show(document: vscode.TextDocument): void {
    const item = this.add(document.uri);
    const { tests, problems } = readScenario(document.getText());
    const rangeOf = ({ start, end }: { readonly start: number; readonly end: number }) =>
      new vscode.Range(document.positionAt(start), document.positionAt(end));
    this.problems.set(
      document.uri,
      problems.map(({ place, message }) => {
        const problem = new vscode.Diagnostic(rangeOf(place), message);
        problem.source = 'swarmscope';
        return problem;
      }),
    );
    item.error = problems.length > 0 ? t('Can’t read the file: {0}', problems[0]!.message) : undefined;
    item.children.replace(
      tests.map((test) => {
        const child = this.controller.createTestItem(test.name, test.name, document.uri);
        child.range = rangeOf(test.place);
        return child;
      }),
    );
  }
}
