import { isEqual } from 'es-toolkit/predicate';
import type { LabFault, LabNode, LabPlane } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { t } from './l10n';

export interface NodeFault {
  /** The state in a word or two. */
  readonly text: string;
  readonly isOff: boolean;
}

/**
 * The simulated nodes that are off or cut off. The managers learn of that late or never, so Docker's lists don't show
 * it.
 */
export class NodeFaults {
  #byName: ReadonlyMap<string, NodeFault> = new Map();
  #isStoreOff = false;
  #turn = 0;
  #holdsBack = false;

  constructor(
    private readonly client: EngineClient,
    private readonly model: { readonly simulated: boolean; readonly state: string },
    private readonly onChange: () => void,
  ) {}

  /** True while a mystery is open. The views then show what the swarm does, but no cut, verdict or cause. */
  get holdsBack(): boolean {
    return this.#holdsBack && this.model.simulated;
  }

  set holdsBack(isOn: boolean) {
    if (isOn === this.#holdsBack) return;

    this.#holdsBack = isOn;
    if (this.model.state === 'running') void this.read();
    this.onChange();
  }

  of(hostname: string): NodeFault | undefined {
    return this.#byName.get(hostname);
  }

  get isEmpty(): boolean {
    return this.#byName.size === 0;
  }

  /** Returns true while the key-value store of an old era is stopped. */
  get isStoreOff(): boolean {
    return this.#isStoreOff;
  }

  get isAnyOff(): boolean {
    return [...this.#byName.values()].some(({ isOff }) => isOff);
  }

  /** Keeps the last faults if the simulation doesn't answer. */
  async read(): Promise<void> {
    const turn = ++this.#turn;
    const { lab } = this.client;
    const [faults, machines] = await Promise.all([lab.faults(), lab.nodes()]).catch(() => []);
    if (!faults || !machines || turn !== this.#turn) return;

    const cut = new Map(this.#holdsBack ? [] : faults.flatMap(describeCut));
    const byName = new Map<string, NodeFault>();
    for (const { Hostname, renamed = Hostname, power, engine } of machines) {
      const offText = engine ? t('Engine off') : t('Off');
      const text = power === 'off' ? offText : cut.get(Hostname);
      if (text !== undefined) byName.set(renamed, { text, isOff: power === 'off' });
    }
    const isStoreOff = faults.some(({ kind }) => kind === 'key-value store down');
    if (isEqual(byName, this.#byName) && isStoreOff === this.#isStoreOff) return;

    this.#byName = byName;
    this.#isStoreOff = isStoreOff;
    this.onChange();
  }

  clear(): void {
    this.#turn++;
    this.#byName = new Map();
    this.#isStoreOff = false;
  }
}

/** Finds a simulated machine by its name or its node's ID. This needs no manager. */
export function findMachine(machines: readonly LabNode[], wanted: string): LabNode {
  const found =
    machines.find(({ Hostname, renamed }) => wanted === (renamed ?? Hostname)) ??
    machines.find(({ Hostname, ID }) => wanted === Hostname || ID?.startsWith(wanted));
  if (!found) throw new Error(`node ${wanted} not found`);
  return found;
}

/** Lists the faults that make a node's row say that it is cut off. */
export const listCutsOf = (faults: readonly LabFault[], hostname: string): LabFault[] =>
  faults.filter((fault) => describeCut(fault).some(([node]) => node === hostname));

function describeCut(fault: LabFault): [hostname: string, text: string][] {
  if (fault.kind === 'cut') return [[fault.node, fault.from ? t('Partly cut off') : cutText(fault.plane)]];
  if (fault.kind !== 'partition') return [];

  const [, ...smaller] = fault.groups.toSorted((a, b) => b.length - a.length);
  return smaller.flat().map((node) => [node, cutText(fault.plane)]);
}

function cutText(plane: LabPlane | undefined): string {
  if (plane === 'control') return t('Cut off from managers');
  if (plane === 'gossip') return t('Gossip cut off');
  return plane === undefined ? t('Cut off') : t('Data cut off');
}
