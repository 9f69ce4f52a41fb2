import { isEqual } from 'es-toolkit/predicate';
import * as vscode from 'vscode';
import type { LabFault } from '../../api';
import { describeFault } from '../../trials/exercises/chaos/fault-words';
import { batched } from '../../views/batched';
import { editorText } from '../../views/model/editor-text';
import type { App } from '../app';
import { faultIcon, faultSince } from './model/fault-text';

/** The time within which changes are batched into one read of the fault list, in milliseconds. */
const READ_DELAY = 60;

/** The faults whose details tell them apart. The details of the others only explain, so the hover has them. */
const kindsWithPlace = new Set<LabFault['kind']>(['cut', 'partition', 'packet loss']);

/** The tree of active faults, which is visible while there are any. Each row can be healed. */
export class FaultList implements vscode.TreeDataProvider<LabFault> {
  readonly #app: App;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChangeTreeData = this.#changed.event;
  #faults: readonly LabFault[] = [];
  /** The names of containers with faults, by ID. They are kept after a container is gone. */
  readonly #names = new Map<string, string>();
  readonly #readLater = batched(() => this.read().catch((error) => this.#app.log.warn(String(error))), READ_DELAY);

  constructor(app: App) {
    this.#app = app;
    const view = vscode.window.createTreeView('swarmscope.faults', { treeDataProvider: this });
    const stop = app.model.onDidChange(() => this.#readSoon());
    app.context.subscriptions.push(
      this.#changed,
      view,
      { dispose: stop },
      app.onDidChangeLab(() => this.#readSoon()),
      { dispose: this.#readLater.cancel },
    );
  }

  get faults(): readonly LabFault[] {
    return this.#faults;
  }

  getChildren(fault?: LabFault): LabFault[] {
    return fault ? [] : [...this.#faults];
  }

  getTreeItem(fault: LabFault): vscode.TreeItem {
    const { label, detail } = this.text(fault);
    const item = new vscode.TreeItem(label);
    item.id = fault.id;
    item.description = kindsWithPlace.has(fault.kind) ? detail : '';
    item.iconPath = new vscode.ThemeIcon(faultIcon(fault.kind), new vscode.ThemeColor('testing.iconFailed'));
    item.contextValue = ` fault ${fault.kind.replaceAll(' ', '-')} `;
    item.accessibilityInformation = { label: `${label} ${detail}` };
    item.tooltip = [label, detail, faultSince(fault)].filter(Boolean).join('\n');
    return item;
  }

  text(fault: LabFault) {
    const id = 'container' in fault ? fault.container : '';
    // Strip the task's ID from the container's name, as it means nothing to the user.
    const container = (this.#names.get(id) ?? id.slice(0, 12)).replace(/(\.[0-9a-z]{25})+$/, '');
    const [label, ...details] = describeFault(fault, container);
    return { label: editorText(label), detail: details.map(editorText).join(' · ') };
  }

  /** Returns true if the fault affects a task's container, which the swarm manages. Also loads the container's name. */
  async isOfTask(fault: LabFault): Promise<boolean> {
    if (!('container' in fault)) return false;
    await this.#loadNames([fault]);
    return /\.[0-9a-z]{25}$/.test(this.#names.get(fault.container) ?? '');
  }

  async #loadNames(faults: readonly LabFault[]): Promise<void> {
    const unnamed = faults.some((fault) => 'container' in fault && !this.#names.has(fault.container));
    if (unnamed) for (const { id, name } of await this.#app.client.lab.containers()) this.#names.set(id, name);
  }

  async read(): Promise<void> {
    this.#readLater.cancel();
    const { real, model, client } = this.#app;
    const faults = real === undefined && !model.faults.holdsBack ? await client.lab.faults() : [];
    if (isEqual(faults, this.#faults)) return;
    await this.#loadNames(faults);
    this.#faults = faults;
    await vscode.commands.executeCommand('setContext', 'swarmscope.faults', faults.length);
    this.#changed.fire();
  }

  #readSoon(): void {
    if (this.#app.model.state === 'running') this.#readLater();
  }
}
