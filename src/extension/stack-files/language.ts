import * as vscode from 'vscode';
import type { LiveCluster, Occurrence, OutlineEntry, Proposal, StackSymbols } from '../../stack/language';
import {
  complete,
  completeImage,
  completeTraefikLabel,
  expectsHost,
  hints,
  hover,
  imageAt,
  imageCursorAt,
  imageKeys,
  outline,
  rename,
  stackKeys,
  traefikDefinitions,
  traefikLabelAt,
  whyNotRenamable,
} from '../../stack/language';
import { assumedImageAdvice } from '../../views/model/assumed-images';
import { editorText } from '../../views/model/editor-text';
import { t } from '../../views/model/l10n';
import { escapeMarkdown, markdownCode } from '../../views/model/markdown';
import { outageNote } from '../../views/model/rows/outage-rows';
import { isEndedOrStopping } from '../../views/model/rows/task-group';
import type { App } from '../app';
import { setting } from '../cluster/settings';
import { eachSecond } from '../ui/each-second';
import { activeClusterView } from './context';
import type { StackDocuments } from './documents';
import type { OtherStacks } from './other-stacks';
import type { TraefikStacks } from './traefik';
import { locationOfName } from './traefik';
import { rangeOf } from './underlines';

const selector = [{ language: 'yaml' }, { language: 'dockercompose' }];

const itemKinds: Readonly<Record<Proposal['kind'], vscode.CompletionItemKind>> = {
  service: vscode.CompletionItemKind.Class,
  network: vscode.CompletionItemKind.Interface,
  volume: vscode.CompletionItemKind.Folder,
  secret: vscode.CompletionItemKind.Constant,
  config: vscode.CompletionItemKind.File,
  alias: vscode.CompletionItemKind.Reference,
  node: vscode.CompletionItemKind.Module,
  label: vscode.CompletionItemKind.Property,
  key: vscode.CompletionItemKind.Property,
  image: vscode.CompletionItemKind.Value,
};

const mentionsImage = /image/;

export class StackLanguage
  implements
    vscode.HoverProvider,
    vscode.CompletionItemProvider,
    vscode.DefinitionProvider,
    vscode.ReferenceProvider,
    vscode.DocumentHighlightProvider,
    vscode.RenameProvider,
    vscode.DocumentSymbolProvider,
    vscode.InlayHintsProvider,
    vscode.Disposable
{
  readonly #hintsChanged = new vscode.EventEmitter<void>();
  readonly onDidChangeInlayHints = this.#hintsChanged.event;
  readonly #subscriptions: vscode.Disposable[];

  constructor(
    private readonly app: App,
    private readonly documents: StackDocuments,
    private readonly otherStacks: OtherStacks,
    private readonly traefikStacks: TraefikStacks,
  ) {
    const { languages } = vscode;
    const redraw = eachSecond(() => this.#hintsChanged.fire());
    this.#subscriptions = [
      this.#hintsChanged,
      app.onDidChange(redraw),
      { dispose: app.model.onDidChange(({ clock }) => clock && redraw()) },
      documents.names.onDidChange(() => this.#hintsChanged.fire()),
      languages.registerHoverProvider(selector, this),
      languages.registerCompletionItemProvider(selector, this, '[', '/', '@', '=', '.', ',', ' '),
      languages.registerDefinitionProvider(selector, this),
      languages.registerReferenceProvider(selector, this),
      languages.registerDocumentHighlightProvider(selector, this),
      languages.registerRenameProvider(selector, this),
      languages.registerDocumentSymbolProvider(selector, this, { label: 'Swarmscope' }),
      languages.registerInlayHintsProvider(selector, this),
    ];
  }

  async provideHover(document: vscode.TextDocument, position: vscode.Position): Promise<vscode.Hover | undefined> {
    const symbols = await this.#symbols(document);
    if (!symbols) return undefined;
    const offset = document.offsetAt(position);
    const found = hover(symbols, offset, await this.#clusterWithData(symbols));
    if (!found) return this.#hoverImage(document, symbols, offset);
    const lines = found.lines.map((line) => escapeMarkdown(editorText(line)));
    const text =
      found.title === undefined ? lines.join('\n\n') : `${markdownCode(found.title)}\n\n- ${lines.join('\n- ')}`;
    const note = found.title === undefined ? '' : outageNote(this.app.model);
    return new vscode.Hover(new vscode.MarkdownString(note + text), rangeOf(document, found.range));
  }

  /** Returns a hover for an image that the simulation only assumes to work, with advice on describing it. */
  async #hoverImage(document: vscode.TextDocument, symbols: StackSymbols, offset: number) {
    const { client, model } = this.app;
    const found = model.state === 'running' && model.simulated ? imageAt(symbols, offset) : undefined;
    const [known] = found ? await client.lab.images([found.image]) : [];
    if (!found || !known?.assumed) return undefined;
    const text = `${markdownCode(found.image)}\n\n${escapeMarkdown(assumedImageAdvice())}`;
    return new vscode.Hover(new vscode.MarkdownString(text), rangeOf(document, found.range));
  }

  async provideCompletionItems(
    document: vscode.TextDocument,
    position: vscode.Position,
    _: vscode.CancellationToken,
    { triggerCharacter }: vscode.CompletionContext,
  ): Promise<vscode.CompletionItem[]> {
    const place = [document.getText(), document.offsetAt(position)] as const;
    const isImage = imageCursorAt(...place) !== undefined;
    // Most spaces indent a line, and must open no list.
    if (triggerCharacter === ' ' && !isImage && !expectsHost(...place)) return [];
    if (!this.documents.isStackDocument(document)) return [];

    const read = await this.documents.readable(document);
    if (!read) return [];
    const symbols = read.symbols(this.documents.names.of(document.uri));
    const found = isImage
      ? completeImage(...place, symbols.view, await this.otherStacks.beside(document, mentionsImage))
      : complete(...place, symbols, await this.#clusterWithData(symbols));
    // Omit the format's keys if a YAML extension already completes them.
    const keys = hasExtension('redhat.vscode-yaml', 'docker.docker') ? [] : stackKeys(...place);
    const project = traefikLabelAt(...place) && (await this.traefikStacks.projectOf(document, symbols.view));
    const labels = project ? completeTraefikLabel(...place, symbols.view, project) : [];
    const all = [...found, ...labels, ...keys, ...imageKeys(...place)];
    return all.map(({ label, kind, detail, range, insert, opensNext }, index) => {
      const item = new vscode.CompletionItem({ label, description: editorText(detail) }, itemKinds[kind]);
      item.documentation = editorText(detail);
      if (insert !== undefined) item.insertText = insert;
      if (opensNext) item.command = { command: 'editor.action.triggerSuggest', title: '' };
      item.range = rangeOf(document, range);
      item.sortText = `!${String(index).padStart(5, '0')}`;
      return item;
    });
  }

  async provideDefinition(document: vscode.TextDocument, position: vscode.Position): Promise<vscode.Location[]> {
    const own = await this.#places(document, position, (symbols, found) => symbols.definitions(found));
    const place = [document.getText(), document.offsetAt(position)] as const;
    const symbols = own.length === 0 && traefikLabelAt(...place) ? await this.#symbols(document) : undefined;
    if (!symbols) return own;

    const project = await this.traefikStacks.projectOf(document, symbols.view);
    return traefikDefinitions(...place, symbols.view, project).map((found) => locationOfName(document.uri, found));
  }

  async provideReferences(
    document: vscode.TextDocument,
    position: vscode.Position,
    { includeDeclaration }: vscode.ReferenceContext,
  ): Promise<vscode.Location[]> {
    return this.#places(document, position, (symbols, found) =>
      symbols.occurrencesOf(found).filter(({ isDefinition }) => includeDeclaration || !isDefinition),
    );
  }

  async provideDocumentHighlights(
    document: vscode.TextDocument,
    position: vscode.Position,
  ): Promise<vscode.DocumentHighlight[] | undefined> {
    const symbols = await this.#symbols(document);
    const found = symbols?.at(document.offsetAt(position));
    const { Read, Write } = vscode.DocumentHighlightKind;
    // Return undefined if there is no match, so that the editor highlights equal words itself.
    return (
      found &&
      symbols?.occurrencesOf(found).map(({ range, isDefinition }) => {
        return new vscode.DocumentHighlight(rangeOf(document, range), isDefinition ? Write : Read);
      })
    );
  }

  async prepareRename(document: vscode.TextDocument, position: vscode.Position) {
    const symbols = await this.#symbols(document);
    const found = symbols?.at(document.offsetAt(position));
    if (!symbols || !found) throw new Error(t('You can’t rename the text at the cursor.'));
    const fixed = whyNotRenamable(symbols, found);
    if (fixed) throw new Error(editorText(fixed));
    return { range: rangeOf(document, found.range), placeholder: found.name };
  }

  async provideRenameEdits(document: vscode.TextDocument, position: vscode.Position, to: string) {
    const symbols = await this.#symbols(document);
    if (!symbols) return undefined;
    const result = rename(symbols, document.offsetAt(position), to);
    if (result.refusal) throw new Error(editorText(result.refusal));
    const edit = new vscode.WorkspaceEdit();
    const label = t('This text matches the old name, but it may refer to something other than what you are renaming');
    for (const { isSure, text, ...range } of result.edits) {
      const needsConfirmation = !isSure;
      edit.replace(document.uri, rangeOf(document, range), text, isSure ? undefined : { needsConfirmation, label });
    }
    return edit;
  }

  async provideDocumentSymbols(document: vscode.TextDocument): Promise<vscode.DocumentSymbol[]> {
    // Provide no outline if the YAML extension is installed: its outline has the same entries, and more.
    if (hasExtension('redhat.vscode-yaml')) return [];
    const symbols = await this.#symbols(document);
    return symbols ? outline(symbols.view).map((entry) => toSymbol(document, entry)) : [];
  }

  async provideInlayHints(document: vscode.TextDocument, range: vscode.Range): Promise<vscode.InlayHint[]> {
    const symbols = await this.#symbols(document);
    if (!symbols) return [];
    // The editor's own padding is too narrow to look like the space that YAML needs before a comment.
    return hints(symbols, this.app.model.connection.outage ? undefined : this.#cluster())
      .map(({ offset, text }) => new vscode.InlayHint(document.positionAt(offset), `  ${editorText(text)}`))
      .filter(({ position }) => range.contains(position));
  }

  dispose(): void {
    for (const subscription of this.#subscriptions) subscription.dispose();
  }

  async #symbols(document: vscode.TextDocument): Promise<StackSymbols | undefined> {
    if (!this.documents.isStackDocument(document)) return undefined;
    return (await this.documents.read(document))?.symbols(this.documents.names.of(document.uri));
  }

  async #places(
    document: vscode.TextDocument,
    position: vscode.Position,
    choose: (symbols: StackSymbols, found: Occurrence) => readonly Occurrence[],
  ): Promise<vscode.Location[]> {
    const symbols = await this.#symbols(document);
    const found = symbols?.at(document.offsetAt(position));
    if (!symbols || !found) return [];
    return choose(symbols, found).map(({ range }) => new vscode.Location(document.uri, rangeOf(document, range)));
  }

  /** Returns the active cluster, and fetches its secrets and configs if the file has any. */
  async #clusterWithData({ view }: StackSymbols): Promise<LiveCluster | undefined> {
    const cluster = this.#cluster();
    return cluster && { ...cluster, ...(await activeClusterView(this.app, view.loaded)) };
  }

  /** Returns the active cluster if it is already open. Viewing a file never starts one. */
  #cluster(): LiveCluster | undefined {
    const { state, objects } = this.app.model;
    if (!setting('stackFiles.compareWithCluster') || state !== 'running' || objects.nodes.size === 0) return undefined;
    return {
      nodes: objects.nodes.values(),
      services: objects.services.values(),
      networks: objects.networks.values(),
      tasksOf: (id) => objects.tasksOfService(id).filter((task) => !isEndedOrStopping(task)),
    };
  }
}

const hasExtension = (...ids: string[]): boolean => ids.some((id) => vscode.extensions.getExtension(id) !== undefined);

function toSymbol(document: vscode.TextDocument, entry: OutlineEntry): vscode.DocumentSymbol {
  const { SymbolKind } = vscode;
  const kind = { section: SymbolKind.Module, service: SymbolKind.Class, object: SymbolKind.Object }[entry.kind];
  const [range, nameRange] = [rangeOf(document, entry.range), rangeOf(document, entry.nameRange)];
  const symbol = new vscode.DocumentSymbol(entry.name, entry.detail, kind, range, nameRange);
  symbol.children = entry.children.map((child) => toSymbol(document, child));
  return symbol;
}
