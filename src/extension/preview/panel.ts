import * as vscode from 'vscode';
import type { FileLine } from '../../formats/file-line';
import type { DeclaredConnection } from '../../trials/analysis/connections';
import type { TriedConnection } from '../../trials/connections/connection';
import { RepairOffers } from '../../views/connections/repair-offers';
import { t } from '../../views/model/l10n';
import { topologyHtml } from '../../views/topology/html';
import { MapHost } from '../../views/topology/map/map-host';
import { readFromPage } from '../../views/topology/protocol';
import { editorInputs, sourcesOf } from '../analysis/inputs';
import type { EditorStack } from '../analysis/model/request';
import { openAroundFile } from '../analysis/open';
import type { App } from '../app';
import type { FileOffer } from '../repair/file-offer';
import { fileOffer } from '../repair/file-offer';
import type { StackDiagnostics } from '../stack-files/diagnostics';
import type { StackDocuments } from '../stack-files/documents';
import { FileWatch } from '../stack-files/file-watch';
import type { ChosenStack } from '../stacks/choose-stack';
import { baseName, fileBeside, placeOf } from '../stacks/files';
import { openLine } from '../stacks/open-place';
import { backgroundTrials, trials } from '../thread/trials';
import { savePicture } from '../topology/save';
import { showError } from '../ui/errors';
import { setTabIcon } from '../ui/older-editors';
import { showPage } from '../ui/webview-page';
import { problemLines } from './model/preview-map';
import { PreviewRuns } from './model/preview-runs';
import type { Preview, PreviewInputs } from './model/try-preview';
import { RepairActions } from './repair-actions';
import { ConnectionUnderlines } from './underlines';

/** An idle thread ends, and a new one needs longer than an edit may take. So the preview calls on it this often. */
const keepAliveMilliseconds = 10_000;

export interface PreviewSubject {
  readonly file: vscode.Uri;
  /** Chooses among the stacks that share the file. */
  readonly stack?: string | undefined;
  /** True if the map shows the file's whole project, and no stack of it first. */
  readonly isProject?: boolean;
}

/** The tab with the map of a project or a stack file. Like Markdown's preview, a file's map follows the active editor. */
export class PreviewPanel implements vscode.Disposable {
  readonly #map: MapHost;
  readonly #runs: PreviewRuns;
  readonly #repairs: RepairOffers<FileOffer>;
  readonly #watch = new FileWatch(() => this.#touch());
  readonly #subscriptions: vscode.Disposable[];
  #lines: readonly FileLine[] = [];
  #search: Promise<EditorStack[]> | undefined;
  #stacks: readonly ChosenStack[] = [];

  constructor(
    app: App,
    private readonly documents: StackDocuments,
    checks: StackDiagnostics,
    readonly tab: vscode.WebviewPanel,
    private subject: PreviewSubject,
  ) {
    const underlines = new ConnectionUnderlines(checks);
    this.#repairs = new RepairOffers(
      (connection, signal) => this.#findRepair(connection, signal),
      (error) => app.log.warn(String(error)),
    );
    this.#map = new MapHost((message) => void tab.webview.postMessage(message), this.#repairs);
    this.#runs = new PreviewRuns(
      (signal) => this.#try(signal),
      (content, current) => {
        this.#map.show(content);
        if (current) this.#lines = problemLines(current);
        underlines.show(current?.connections ?? [], this.#stacks);
      },
    );

    const keepAlive = setInterval(() => trials.prepare(), keepAliveMilliseconds);
    const yaml = vscode.workspace.createFileSystemWatcher('**/*.{yml,yaml}');
    const projectEvents = [
      yaml.onDidCreate,
      yaml.onDidChange,
      yaml.onDidDelete,
      documents.names.onDidChange,
      documents.variables.onDidChange,
    ];
    this.#subscriptions = [
      this.#runs,
      this.#map,
      this.#watch,
      underlines,
      new RepairActions(underlines, this.#repairs, checks).register(),
      yaml,
      { dispose: () => clearInterval(keepAlive) },
      ...projectEvents.map((on) => on(() => this.#searchAgain())),
      vscode.window.onDidChangeActiveTextEditor((editor) => editor && this.#follow(editor.document)),
      tab.webview.onDidReceiveMessage((raw) => this.#receive(raw).catch((error: unknown) => showError(app.log, error))),
    ];

    setTabIcon(tab, 'open-preview');
    void showPage(tab.webview, app.context.extensionUri, 'topology', topologyHtml);
    this.show(subject);
  }

  show(subject: PreviewSubject): void {
    const { file, isProject } = subject;
    this.subject = subject;
    this.tab.title = isProject ? t('Connections of the Project') : t('Connections of {0}', baseName(file));
    this.#watch.add(file);
    this.#searchAgain();

    const isOnMap = this.#stacks.some(({ files }) => files.some((known) => known.toString() === file.toString()));
    if (!isOnMap) this.#runs.restart();
  }

  dispose(): void {
    for (const subscription of this.#subscriptions.splice(0)) subscription.dispose();
  }

  #follow(document: vscode.TextDocument): void {
    if (this.subject.isProject) return;

    const { uri } = document;
    // Another scheme is another version of a file, as on the left side of a diff.
    const isOther =
      placeOf(uri).scheme === placeOf(this.subject.file).scheme && uri.toString() !== this.subject.file.toString();
    if (isOther && this.documents.isStackDocument(document)) this.show({ file: uri });
  }

  #searchAgain(): void {
    this.#search = undefined;
    this.#touch();
  }

  #touch(): void {
    this.#repairs.reset();
    this.#runs.touch();
  }

  async #try(signal: AbortSignal): Promise<Preview> {
    const { file } = this.subject;
    const preview = await trials.run('tryPreview', await this.#inputs(signal));
    for (const path of preview.mounted) this.#watch.add(fileBeside(file, path));
    return preview;
  }

  async #inputs(signal: AbortSignal): Promise<PreviewInputs> {
    const { file, stack, isProject } = this.subject;
    this.#search ??= openAroundFile(this.documents, file, stack).then((stacks) => {
      this.#stacks = stacks;
      return sourcesOf(this.documents, stacks);
    });
    const sources = await this.#search;
    signal.throwIfAborted();

    const inputs = editorInputs(sources, file, signal, (path) => this.#watch.add(fileBeside(file, path)));
    return { ...inputs, own: isProject ? undefined : sources[0]?.stack };
  }

  /** The search has the background thread, so that the preview never waits for it. */
  async #findRepair(connection: TriedConnection, signal: AbortSignal): Promise<FileOffer | undefined> {
    const { repair } = await backgroundTrials.run('repairInFiles', await this.#inputs(signal), connection);
    return repair && fileOffer(repair, this.subject.file);
  }

  async #receive(raw: unknown): Promise<void> {
    const message = readFromPage(raw);
    if (message?.kind === 'ready') this.#map.beginAlone();
    else if (message?.kind === 'save') await savePicture(message.format, message.data);
    else if (message?.kind === 'declaration') await this.#open(this.#map.connection(message.id));
    else if (message?.kind === 'problemLine') await this.#openLine(this.#lines[message.id]);
    else if (message?.kind === 'mapAction' && message.action === 'readImages')
      await vscode.commands.executeCommand('swarmscope.readImages', this.subject.file);
    else if (message) await this.#map.answerRepair(message);
  }

  async #openLine(at: FileLine | undefined): Promise<void> {
    if (at) await openLine(fileBeside(this.subject.file, at.file), { line: at.line, start: 0, end: 0 });
  }

  async #open(connection: DeclaredConnection | undefined): Promise<void> {
    if (!connection) return;

    const { service, declaration } = connection;
    if (!declaration) throw new Error(t('No stack file of this project has the service {0}.', service));
    await openLine(fileBeside(this.subject.file, declaration.file), declaration);
  }
}
