import type { Cluster } from '../simulation/engine/cluster';
import type { ClusterConfig } from '../simulation/engine/config';
import { defaultConfig } from '../simulation/engine/config';
import type { DnsOpener } from '../simulation/engine/dns/resolvers';
import type { JournalSink } from '../simulation/engine/journal/format';
import type { Lines } from '../simulation/engine/journal/lines';
import type { LiveOptions } from '../simulation/engine/lifecycle/live-cluster';
import { LiveCluster } from '../simulation/engine/lifecycle/live-cluster';
import type { HostTimers } from '../simulation/engine/lifecycle/pacer';
import { InProcessTransport } from './in-process';
import type { SimulationClock } from './simulation-clock';
import { simulationClock } from './simulation-clock';
import type { Transport } from './transport';

export interface OpenSimulationOptions
  extends Pick<
    LiveOptions,
    | 'branches'
    | 'openFormer'
    | 'memory'
    | 'remembers'
    | 'troubled'
    | 'damaged'
    | 'unrepeated'
    | 'playing'
    | 'progress'
    | 'signal'
  > {
  /** Overrides for the default cluster, which is a swarm of three nodes. */
  readonly config?: Partial<ClusterConfig>;
  readonly host: HostTimers;
  /** The journal's storage. By default the journal stays in memory. */
  readonly sink?: JournalSink;
  /** Journal lines to restore the cluster from. */
  readonly journal?: Lines;
  /**
   * True to restore from the sink, unless it is empty. Opening rejects with ForeignJournal if the content isn't a
   * stored swarm.
   */
  readonly reopen?: boolean;
  /** Opens containers' resolvers on sockets. Without this option, resolvers can't be opened. */
  readonly openDns?: DnsOpener;
  readonly speed?: number;
  readonly paused?: boolean;
  /** Returns the wall time in microseconds since the epoch. A new or reset cluster starts at that time. */
  readonly wallClock?: () => number;
}

export interface OpenSimulation {
  /** The current cluster. A reset or rewind replaces it. */
  readonly cluster: Cluster;
  readonly live: LiveCluster;
  readonly clock: SimulationClock;
  /** The damage found in the journal. The caller saves the damaged text. */
  readonly damage?: string;
  transportFor(nodeName: string): Transport;
  /** Stops the clock and closes the journal. */
  close(): Promise<void>;
}

/** Creates a simulated cluster in this thread, or restores it from a journal. Uses no Node APIs. */
export async function makeSimulation(options: OpenSimulationOptions): Promise<OpenSimulation> {
  const start = options.wallClock ? { start: options.wallClock() } : {};
  const config = { ...defaultConfig, ...start, ...options.config };
  const whole = { ...options, config };
  const { live, damage = undefined } = options.journal
    ? await LiveCluster.restore(options.journal, whole)
    : options.reopen
      ? await LiveCluster.open(whole)
      : { live: await LiveCluster.create(whole) };
  return {
    get cluster() {
      return live.cluster;
    },
    live,
    clock: simulationClock(live),
    ...(damage === undefined ? {} : { damage }),
    transportFor: (nodeName) =>
      new InProcessTransport(`${nodeName} (simulated)`, (request) => live.request(nodeName, request)),
    close: () => live.close(),
  };
}
