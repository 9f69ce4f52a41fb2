import * as vscode from 'vscode';
import type { FileLine } from '../../formats/file-line';
import type { DeclaredConnection } from '../../trials/analysis/connections';
import { t } from '../../views/model/l10n';
import { topologyHtml } from '../../views/topology/html';
import { MapHost } from '../../views/topology/map/map-host';
import { readFromPage } from '../../views/topology/protocol';
import { fileBeside, placeOf } from '../stacks/files';
import { openLine } from '../stacks/open-place';
import { savePicture } from '../topology/save';
import { showError } from '../ui/errors';
import { showPage } from '../ui/webview-page';
import type { MissingFile } from './model/missing-files';
import { problemLines, supplyAction } from './model/preview-map';
import type { Preview } from './model/try-preview';
import type { PreviewSubject, SessionContext } from './session';
import { PreviewSession } from './session';

/** The tab with the map of a project or a stack file. Like Markdown's preview, a file's map follows the active editor. */
export class PreviewPanel implements vscode.Disposable {
  readonly #map: MapHost;
  readonly session: PreviewSession;
  readonly #subscriptions: vscode.Disposable[];
  #last: Preview | undefined;

  constructor(
    private readonly context: SessionContext,
    readonly tab: vscode.WebviewPanel,
    subject: PreviewSubject,
  ) {
    const { app } = context;
    this.session = new PreviewSession(context, subject, (content, current) => {
      this.#map.show(content);
      this.#last = current ?? this.#last;
      if (current?.own !== undefined) tab.title = t('Map of {0}', current.own);
    });
    this.#map = new MapHost((message) => void tab.webview.postMessage(message), this.session.repairs);
    this.#subscriptions = [
      this.session,
      this.#map,
      vscode.window.onDidChangeActiveTextEditor((editor) => editor && this.#follow(editor.document)),
      tab.webview.onDidReceiveMessage((raw) => this.#receive(raw).catch((error: unknown) => showError(app.log, error))),
    ];

    tab.iconPath = new vscode.ThemeIcon('open-preview');
    void showPage(tab.webview, app.context.extensionUri, 'topology', topologyHtml);
    this.show(subject);
  }

  get subject(): PreviewSubject {
    return this.session.subject;
  }

  show(subject: PreviewSubject): void {
    const { file, isProject, stack = this.context.documents.names.of(file) } = subject;
    this.tab.title = isProject ? t('Map of the Project') : t('Map of {0}', stack);
    this.session.follow(subject);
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
    if (isOther && this.context.documents.isStackDocument(document)) this.show({ file: uri });
  }

  async #receive(raw: unknown): Promise<void> {
    const message = readFromPage(raw);
    if (message?.kind === 'ready') this.#map.beginAlone();
    else if (message?.kind === 'switchSource')
      await vscode.commands.executeCommand('swarmscope.showConnections', { source: 'swarm' });
    else if (message?.kind === 'save') await savePicture(message.format, message.data);
    else if (message?.kind === 'declaration') await this.#open(this.#map.connection(message.id));
    else if (message?.kind === 'problemLine') await this.#openLine(this.#last && problemLines(this.#last)[message.id]);
    else if (message?.kind === 'mapAction' && message.action === 'readImages') await this.#readImages();
    else if (message?.kind === 'mapAction')
      await this.#supply(this.#last?.missingFiles.find((_, index) => supplyAction(index) === message.action));
    else if (message) await this.#map.answerRepair(message);
  }

  /** The editor's watcher may start late or miss a file, so the map doesn't wait for its report of the new records. */
  async #readImages(): Promise<void> {
    await vscode.commands.executeCommand('swarmscope.readImages', this.subject.file);
    this.session.follow(this.subject);
  }

  /** Copies a file of the user's choice to the missing one's place, where Docker and every command will find it. */
  async #supply(missing: MissingFile | undefined): Promise<void> {
    if (!missing) return;

    const target = fileBeside(this.subject.file, missing.path);
    if (!vscode.workspace.getWorkspaceFolder(target))
      throw new Error(t('Swarmscope writes only inside the workspace. Create {0} yourself.', missing.path));

    const title = t('Choose the file to copy to {0}', missing.name);
    const defaultUri = vscode.Uri.joinPath(placeOf(this.subject.file), '..');
    const [chosen] = (await vscode.window.showOpenDialog({ title, defaultUri, openLabel: t('Copy') })) ?? [];
    if (!chosen) return;

    await vscode.workspace.fs.copy(chosen, target, { overwrite: false });
    this.session.follow(this.subject);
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
