import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import { commandLink } from '../../views/model/markdown';
import { OutageRows, outageNote, outageRowID } from '../../views/model/rows/outage-rows';
import type { TreeElement } from '../../views/model/rows/row-tree';
import { RowTree } from '../../views/model/rows/row-tree';
import type { RowSource } from '../../views/model/rows/rows';
import { joinDescription } from '../../views/model/rows/rows';
import { sicknessText } from '../../views/model/sickness';
import { treeTitleMarks } from '../../views/model/status';
import { readUsageHover } from '../../views/model/usage-hover';
import type { App } from '../app';
import { remedyButtons, remedyCommand } from '../commands/remedies';
import type { ClickCommands } from './click-commands';

/** The shortest interval between two refreshes of a tree, in milliseconds. */
const refreshInterval = 120;
/**
 * The longest wait for VS Code to fetch the rows of the previous refresh, in milliseconds. VS Code handles refreshes
 * one by one, so changes during the wait are merged into one refresh.
 */
const fetchTimeout = 1_000;
/** The number of attempts to select a row, and the milliseconds between them. VS Code batches changes for 200 ms. */
const reveals = { most: 5, pause: 250 };
/** The milliseconds for which a hover with measured figures is shown again, instead of a new one. */
const usageLifetime = 10_000;

/** A tree in the Activity Bar. It supplies rows to VS Code, and reports which ones changed. */
export class ClusterTree implements vscode.TreeDataProvider<TreeElement>, vscode.Disposable {
  readonly source: RowSource;
  readonly rows: RowTree;
  /** Called when the pointer rests on a row. */
  onDidHover = (): void => {};
  readonly #app: App;
  readonly #clicks: ClickCommands;
  readonly #changed = new vscode.EventEmitter<TreeElement[] | undefined>();
  readonly onDidChangeTreeData = this.#changed.event;
  readonly view: vscode.TreeView<TreeElement>;
  readonly #disposables: vscode.Disposable[];
  #ageTimer: ReturnType<typeof setTimeout> | undefined;
  #refreshTimer: ReturnType<typeof setTimeout> | undefined;
  /** The texts of the hovers that were shown. VS Code caches a hover until its row is refreshed. */
  readonly #hovers = new Map<TreeElement, string>();
  readonly #usageTimers = new Set<ReturnType<typeof setTimeout>>();
  #refreshed = 0;
  #note = '';
  /** True if VS Code has fetched the rows of the last refresh. */
  #isFetched = true;

  constructor(app: App, id: string, source: RowSource, clicks: ClickCommands) {
    this.#app = app;
    this.#clicks = clicks;
    this.source = new OutageRows(app.model, source, id === 'swarmscope.nodes');
    this.rows = new RowTree(this.source);
    this.view = vscode.window.createTreeView(id, {
      treeDataProvider: this,
      showCollapseAll: true,
      canSelectMany: true,
    });
    const stop = app.model.onDidChange(() => this.#refreshSoon());
    this.#disposables = [
      this.view,
      this.#changed,
      { dispose: stop },
      this.view.onDidChangeVisibility(() => {
        if (this.view.visible) this.refresh();
        this.#scheduleAgeRefresh();
      }),
    ];
    this.showNote('');
    this.#scheduleAgeRefresh();
  }

  async getChildren(element?: TreeElement): Promise<TreeElement[]> {
    this.#markFetched();
    try {
      if (!element) await this.#app.start().then(() => this.source.prepare?.());
    } catch {
      // `start` reports its own failure, and the empty view's welcome text offers remedies. An outage is shown as a row
      // instead.
      if (!this.#app.model.connection.outage) return [];
    }
    return this.rows.children(element);
  }

  getParent(element: TreeElement): TreeElement | undefined {
    return element.parent;
  }

  getTreeItem(element: TreeElement): vscode.TreeItem {
    this.#markFetched();
    const { row } = element;
    const item = new vscode.TreeItem(
      row.label,
      {
        none: vscode.TreeItemCollapsibleState.None,
        folded: vscode.TreeItemCollapsibleState.Collapsed,
        unfolded: vscode.TreeItemCollapsibleState.Expanded,
      }[row.folding],
    );
    item.id = row.id;
    item.description = row.description;
    item.contextValue = row.context;
    if (row.id === outageRowID) item.command = { title: t('Diagnose'), command: 'swarmscope.diagnose' };
    if (row.kind === 'service' && row.object) item.command = this.#clicks.forService(row.object.id);
    item.iconPath = new vscode.ThemeIcon(
      row.icon.name,
      row.icon.color ? new vscode.ThemeColor(row.icon.color) : undefined,
    );
    // Make screen readers read the visible text. By default they read the tooltip once it is resolved.
    item.accessibilityInformation = { label: [row.label, row.description].filter(Boolean).join(' ') };
    return item;
  }

  async resolveTreeItem(item: vscode.TreeItem, element: TreeElement): Promise<vscode.TreeItem> {
    this.onDidHover();
    const { kind, object } = element.row;
    const sickness = kind === 'service' && object ? await this.#sickness(object.id) : '';
    const usage = await readUsageHover(this.#app, element.row);
    if (usage) this.#expireHover(element);

    const note = outageNote(this.#app.model);
    this.#hovers.set(element, this.#hoverFacts(element));
    const hover = new vscode.MarkdownString(note + sickness + this.rows.tooltip(element));
    if (usage) hover.appendMarkdown(`\n\n---\n\n${usage}`);
    if (sickness) hover.isTrusted = { enabledCommands: [remedyCommand] };
    item.tooltip = hover.value ? hover : undefined;
    return item;
  }

  /** Makes VS Code forget a hover once its figures are old, so that the next one measures again. */
  #expireHover(element: TreeElement): void {
    const timer = setTimeout(() => {
      this.#usageTimers.delete(timer);
      if (this.#hovers.has(element)) this.#hovers.set(element, '');
      this.#refreshSoon();
    }, usageLifetime);
    this.#usageTimers.add(timer);
  }

  /** Returns the parts of a row's hover that can change while the row stays the same. */
  #hoverFacts(element: TreeElement): string {
    return outageNote(this.#app.model) + this.rows.tooltip(element);
  }

  async #sickness(id: string): Promise<string> {
    const { model, client } = this.#app;
    const found = model.health.of(id);
    const problem = found?.repair
      ? await (await import('../doctor/tried-problem')).triedProblem(this.#app, found)
      : found;
    const buttons = problem ? remedyButtons(this.#app, problem, model.objects.services.get(id)) : [];
    const links = buttons.map(({ label, argument }) => commandLink(label, remedyCommand, argument));
    return sicknessText(model, client, id, links.join(' &nbsp;·&nbsp; '), problem);
  }

  /** Selects the row at the end of a path of IDs from the top level. Returns false if it no longer exists. */
  async reveal(path: readonly string[]): Promise<boolean> {
    this.refresh();
    let element: TreeElement | undefined;
    for (const id of path) {
      element = (await this.getChildren(element)).find(({ row }) => row.id === id);
      if (!element) return false;
    }
    // VS Code drops a reveal that a refresh overtakes, so retry until the row is selected.
    for (let attempt = 1; element && attempt <= reveals.most; attempt++) {
      await this.view.reveal(element, { focus: true, expand: true }).then(undefined, (error: unknown) => {
        if (attempt === reveals.most) throw error;
      });
      await new Promise((done) => setTimeout(done, reveals.pause));
      if (this.view.selection.includes(element)) break;
    }
    return true;
  }

  showNote(text: string): void {
    this.#note = text;
    const description = joinDescription(text, treeTitleMarks(this.#app));
    if ((this.view.description ?? '') !== description) this.view.description = description;
  }

  /** Compares the displayed rows with the model, and refreshes those that differ. */
  refresh(): void {
    clearTimeout(this.#refreshTimer);
    this.#refreshTimer = undefined;
    this.#refreshed = Date.now();
    this.showNote(this.#note);
    const changed = this.rows.refresh();
    for (const [element, facts] of this.#hovers) {
      if (facts === this.#hoverFacts(element)) continue;
      this.#hovers.delete(element);
      if (changed !== 'all' && this.rows.get(element.row.id) === element) changed.push(element);
    }
    this.#isFetched = changed.length === 0;
    if (changed === 'all') this.#changed.fire(undefined);
    else if (changed.length > 0) this.#changed.fire(changed);
  }

  /** Refreshes at once if the tree was idle, and otherwise throttles. A hidden tree waits until it is visible. */
  #refreshSoon(): void {
    if (this.#refreshTimer || (!this.view.visible && this.#refreshed > 0)) return;
    const wait = this.#refreshed + (this.#isFetched ? refreshInterval : fetchTimeout) - Date.now();
    if (wait <= 0) this.refresh();
    else this.#refreshTimer = setTimeout(() => this.refresh(), wait);
  }

  #markFetched(): void {
    if (this.#isFetched) return;
    this.#isFetched = true;
    if (!this.#refreshTimer) return;
    clearTimeout(this.#refreshTimer);
    this.#refreshTimer = undefined;
    this.#refreshSoon();
  }

  dispose(): void {
    clearTimeout(this.#ageTimer);
    clearTimeout(this.#refreshTimer);
    for (const timer of this.#usageTimers) clearTimeout(timer);
    for (const disposable of this.#disposables) disposable.dispose();
  }

  /** Refreshes a visible tree about once per cluster minute, because ages change without events. */
  #scheduleAgeRefresh(): void {
    clearTimeout(this.#ageTimer);
    if (!this.view.visible) return;
    const { clock } = this.#app.model;
    const speed = clock?.speed || 1;
    this.#ageTimer = setTimeout(
      () => {
        if (!clock?.paused) this.refresh();
        this.#scheduleAgeRefresh();
      },
      Math.max(5_000, 60_000 / speed),
    );
  }
}
