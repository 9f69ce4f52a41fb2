import { debounce } from 'es-toolkit/function';
import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import { joinDescription } from '../../views/model/rows/rows';
import type { ServiceFilter } from '../../views/model/rows/service-tree';
import { filterText, ServiceTree } from '../../views/model/rows/service-tree';
import type { App } from '../app';
import type { Command, CommandInput } from '../commands/command';
import { commandTarget } from '../commands/command';
import { onProgress } from '../ui/convergence';
import type { ClickCommands } from './click-commands';
import { askFilter, searchService } from './service-pickers';
import { ClusterTree } from './tree-view';

/** The workspace state key and context key that record whether services are shown as a flat list. */
const flatKey = 'swarmscope.servicesFlat';
/**
 * The time for which rows keep their order after a hover or a click, in milliseconds. VS Code doesn't report the
 * pointer's position.
 */
const holdTime = 8_000;

export class ServicesView {
  readonly source: ServiceTree;
  readonly tree: ClusterTree;
  #progress = '';
  #moment: string | undefined;
  readonly #releaseLater = debounce(() => {
    this.source.isHeld = false;
    this.tree.refresh();
  }, holdTime);

  constructor(
    private readonly app: App,
    fileOf: (stack: string) => string | undefined,
    clicks: ClickCommands,
  ) {
    this.source = new ServiceTree(app.model, fileOf);
    this.source.isFlat = app.context.workspaceState.get(flatKey) === true;
    void vscode.commands.executeCommand('setContext', flatKey, this.source.isFlat);
    this.tree = new ClusterTree(app, 'swarmscope.services', this.source, clicks);
    const { view } = this.tree;
    const hold = () => this.#hold();
    this.tree.onDidHover = hold;
    onProgress((text) => {
      this.#progress = text;
      this.#showState();
    });
    app.context.subscriptions.push(
      { dispose: this.#releaseLater.cancel },
      this.tree,
      view.onDidChangeSelection(({ selection }) => selection.length > 0 && hold()),
      view.onDidCollapseElement(hold),
      view.onDidChangeVisibility(({ visible }) => visible || this.source.tidy()),
      vscode.window.onDidChangeWindowState(({ focused }) => !focused && view.visible && this.tidy()),
      app.onWillSwitch(() => this.#setFilter(undefined)),
      {
        dispose: app.model.onDidChange(() => {
          // Re-sort the rows, because another moment of the timeline has other sick services.
          if (app.travel.moment !== this.#moment) this.source.tidy();
          this.#moment = app.travel.moment;
          this.#showState();
        }),
      },
    );
  }

  get commands(): Command[] {
    return [
      { id: 'goToService', run: (_, input) => this.#goTo(input) },
      {
        id: 'filterServices',
        run: async (app, input) => {
          const filter = input.form
            ? { text: input.text('text', 'id') ?? '', onlySick: input.flag('onlySick') }
            : await askFilter(app.model, this.source.filter);
          if (filter) this.#setFilter(filter);
        },
      },
      { id: 'clearServiceFilter', run: async () => this.#setFilter(undefined) },
      { id: 'listServices', run: () => this.#setFlat(true) },
      { id: 'groupServices', run: () => this.#setFlat(false) },
    ];
  }

  /** Selects a service or a stack, and clears a filter that hides it. Returns false if it no longer exists. */
  async reveal(type: 'service' | 'stack', id: string): Promise<boolean> {
    const reveal = () => this.tree.reveal(type === 'stack' ? [`stack:${id}`] : this.source.pathTo(id));
    if (await reveal()) return true;
    this.#setFilter(undefined);
    if (type === 'stack') await this.#setFlat(false);
    return reveal();
  }

  tidy(): void {
    this.source.tidy();
    this.tree.refresh();
  }

  async #goTo(input: CommandInput): Promise<{ service: string } | undefined> {
    const object = await (input.form || this.app.model.objects.services.size === 0
      ? commandTarget(this.app, 'service', input)
      : searchService(this.app));
    return object && (await this.reveal('service', object.id)) ? { service: object.id } : undefined;
  }

  #setFilter(filter: ServiceFilter | undefined): void {
    this.source.filter = filter?.text || filter?.onlySick ? filter : undefined;
    void vscode.commands.executeCommand('setContext', 'swarmscope.servicesFiltered', this.source.filter !== undefined);
    this.#showState();
    this.tidy();
  }

  async #setFlat(isFlat: boolean): Promise<void> {
    this.source.isFlat = isFlat;
    this.tidy();
    await vscode.commands.executeCommand('setContext', flatKey, isFlat);
    await this.app.context.workspaceState.update(flatKey, isFlat);
  }

  #hold(): void {
    this.source.isHeld = true;
    this.#releaseLater();
  }

  #showState(): void {
    const { view } = this.tree;
    this.tree.showNote(joinDescription(filterText(this.source.filter), this.#progress));
    const value = this.app.model.health.sick;
    if (value === (view.badge?.value ?? 0)) return;
    const tooltip = value === 1 ? t('1 failing service') : t('{0} failing services', value);
    view.badge = value > 0 ? { value, tooltip } : undefined;
  }
}
