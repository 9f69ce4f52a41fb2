import { controlAPI } from '../../swarm/controlapi';
import type { Cluster } from '../cluster';
import type { EngineRequest, EngineResponse } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import type { Swarm } from '../managers/swarm';
import type { ApiServer } from '../request/api-server';
import { splitPath } from '../router/version';
import type { Place } from './moment';
import { StoreLog } from './store-log';

/** Returns true if the store alone can answer a path: nodes, services, tasks, or the list of swarm-scoped networks. */
function isStoreQuery(asked: string): boolean {
  const { path, query } = splitPath(asked);
  if (path !== '/networks') return /^\/(nodes|services|tasks)(\/[^/]+)?$/.test(path);
  return /^\{"scope":(\["swarm"\]|\{"swarm":true\})\}$/.test(new URLSearchParams(query).get('filters') ?? '');
}

/**
 * Lists the nodes, services and tasks of any past moment without a replay, by running the normal routes on the store's
 * recorded state. The managers' raft status in these lists is the latest known one, so clients follow up with a read
 * from a replay.
 */
export class PastLists {
  #cluster: Cluster;
  readonly #apiServer: ApiServer;
  readonly #entries: () => number;
  readonly #noted: () => void;
  /** The cluster's only swarm. If the cluster had several swarms, no list can be answered without a replay. */
  #swarm: Swarm | undefined;
  #log: StoreLog | undefined;
  #several = false;

  /** `noted` is called after each change of the store. */
  constructor(cluster: Cluster, apiServer: ApiServer, entries: () => number, noted: () => void) {
    this.#cluster = cluster;
    this.#apiServer = apiServer;
    this.#entries = entries;
    this.#noted = noted;
    this.findNewSwarms();
  }

  /** Starts logging the store of a newly created swarm. */
  findNewSwarms(): void {
    for (const { membership } of this.#cluster.engines) {
      if (!membership || membership.swarm === this.#swarm) continue;
      this.#several = this.#swarm !== undefined;
      this.#swarm = membership.swarm;
      this.#log?.stop();
      this.#log = new StoreLog(this.#cluster.sim, membership.swarm.store, this.#entries, this.#noted);
    }
  }

  /** Adopts a store log that was read from disk. `log` is undefined if the cluster had several swarms. */
  adoptLog(log: StoreLog | undefined): void {
    this.#log = log;
  }

  /**
   * Discards the recorded lists after a journal position, and continues recording another cluster that is at that
   * position.
   */
  continueFrom(cluster: Cluster, place: Place): void {
    this.#cluster = cluster;
    const swarm = cluster.engines.find(({ membership }) => membership)?.membership?.swarm;
    const log = this.#several ? undefined : this.#log;
    this.#several = false;
    this.#swarm = log && swarm;
    if (swarm) log?.continueFrom(cluster.sim, swarm.store, place);
    this.findNewSwarms();
  }

  /** The number of recorded store changes. */
  get count(): number {
    return this.#log?.count ?? 0;
  }

  /** Stops recording. */
  stop(): void {
    this.#log?.stop();
  }

  /**
   * Returns an engine's response at a journal position, or undefined if that needs a replay. It periodically awaits
   * `rest` to yield to the event loop, since large clusters have many objects.
   */
  async answer(
    place: Place,
    node: string,
    request: EngineRequest,
    rest: () => Promise<void>,
  ): Promise<EngineResponse | undefined> {
    if (request.method !== 'GET' || !isStoreQuery(request.path)) return undefined;
    const engine = this.#cluster.engines.find(({ name }) => name === node);
    const swarm = this.#swarm;
    if (this.#several || !engine?.isManager || !swarm) return undefined;
    const { sim, profile } = this.#cluster;
    return this.#log?.readAt(place, rest, (store) => {
      if (store.get('node', engine.membership!.nodeID)?.Role !== 'manager') return undefined;
      const control = controlAPI({ sim, store, random: swarm.random, profile, membership: swarm.raft });
      const managed = { store, control, managerStatus: (id: string) => swarm.managerStatus(id) };
      const then = Object.create(engine, {
        manager: { value: () => managed },
        managedSwarm: { value: { store, leaderless: () => undefined } },
        network: { value: { list: () => [] } },
      }) as NodeEngine;
      const answer = this.#apiServer.open(then, request).begin(request);
      return answer instanceof Promise ? undefined : answer;
    });
  }
}
