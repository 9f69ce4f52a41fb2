import type { ProfileName } from '../api';
import type { NodeEngines } from '../client/engines/node-engines';
import type { RequestHandler } from '../client/in-process';
import type { SimulationClock } from '../client/simulation-clock';
import type { Transport } from '../client/transport';

export interface OpenCluster {
  /** Returns the names of the nodes that take requests, starting with the default node. */
  nodeNames(): readonly string[];
  /** Returns the transport to a node's API server, by default the first node's. */
  transportFor(node?: string): Transport;
  /** Returns a simulated node's Engine API handler, for listeners that serve it on a socket. */
  engine?(node: string): RequestHandler;
  /** A real swarm's engines. */
  readonly engines?: NodeEngines;
  /** A simulation's clock. A real cluster uses wall time. */
  readonly clock?: SimulationClock;
  /** True for a simulation, which has a history and `/lab`. */
  readonly simulated?: boolean;
  /** True if another window owns the cluster, and this window can only read it. */
  readonly guest?: boolean;
  /** Takes the cluster over from the window that owns it. */
  takeOver?(): Promise<void>;
  /** Subscribes to the owner's changes. The callback's argument is true if the history was replaced. */
  follow?(changed: (isNewHistory: boolean) => void): void;
  /** Saves the simulation's current time, if the cluster is stored. */
  checkpoint?(): Promise<void>;
  close(): Promise<void>;
}

export interface OpenOptions {
  /** True to discard the saved cluster. */
  readonly fresh: boolean;
  /** True to open the saved cluster as it was before its last change. */
  readonly undo?: boolean;
  /** The version of Docker for a new cluster, in place of the settings' one. */
  readonly profile?: ProfileName | undefined;
}

export type Opener = (options: OpenOptions) => Promise<OpenCluster>;

/** Holds one simulation, which is opened on demand, and replaced on a restart. */
export class SimulationSlot {
  readonly #opener: Opener;
  #opened: Promise<OpenCluster> | undefined;
  /** Resolves when the previous simulation has let go of its files. */
  #released: Promise<unknown> = Promise.resolve();
  /** The simulation that was opened last. */
  current: OpenCluster | undefined;

  constructor(opener: Opener) {
    this.#opener = opener;
  }

  /** Returns the simulation. The next call retries a failed opening. */
  open(options: OpenOptions): Promise<OpenCluster> {
    if (this.#opened) return this.#opened;

    const opened = this.#released.then(() => this.#opener(options));
    this.#opened = opened;
    opened.then(
      (cluster) => {
        this.current = cluster;
      },
      () => {
        if (this.#opened === opened) this.#opened = undefined;
      },
    );
    return opened;
  }

  /** Closes the simulation and opens another. Concurrent callers wait for the new one instead of reopening the old. */
  async replace(options: OpenOptions): Promise<void> {
    await Promise.all([this.close(), this.open(options)]);
  }

  async checkpoint(): Promise<void> {
    await (await this.#opened?.catch(() => undefined))?.checkpoint?.();
  }

  close(): Promise<void> {
    const before = this.#opened?.catch(() => undefined);
    const closed = this.#released.then(async () => (await before)?.close());
    this.#opened = undefined;
    this.#released = closed.catch(() => {});
    return closed;
  }
}
