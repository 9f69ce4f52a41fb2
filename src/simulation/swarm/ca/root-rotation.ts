import type { TLSInfo } from '../../../api';
import type { Micros, Timer } from '../../runtime';
import { millisecond, second } from '../../runtime';
import type { ControlContext, ControlLoop } from '../control-loop';
import type { StoredCluster, StoredNode } from '../objects';
import type { Transaction, Watch } from '../store';
import { newJoinToken } from './tokens';

/** The interval at which the leader checks for nodes with a certificate of the old root. */
const checkInterval: Micros = 3 * second;
/** The number of nodes that the leader asks at a time to renew their certificates. */
const batch = 30;
/** The duration of a renewal: a node waits half a second before its request, which is served quickly. */
const renewalDuration: readonly [Micros, Micros] = [550 * millisecond, 900 * millisecond];
/** The time that a node takes to learn the new root and report that it trusts it. */
const trustUpdateDuration: readonly [Micros, Micros] = [50 * millisecond, 250 * millisecond];

/**
 * Returns the TLS information for a node's description: the cluster's, unless the node has its own, as during a root
 * rotation.
 */
export function nodeTLSInfo(cluster: StoredCluster | undefined, node: StoredNode): TLSInfo | undefined {
  return node.TLSInfo ?? cluster?.RootRotation?.From ?? cluster?.TLSInfo;
}

/**
 * Replaces the root of trust (`docker swarm ca --rotate`). Nodes renew their certificates in batches; then the old root
 * and its join tokens are dropped. Unreachable nodes block the rotation until they return or are removed.
 */
export class RootRotation implements ControlLoop {
  readonly #context: ControlContext;
  readonly #isReachable: (nodeID: string) => boolean;
  #watch: Watch | undefined;
  /** The new root's public key, or undefined if no rotation is in progress. */
  #target: string | undefined;
  #begun: Micros = 0;
  #checkTimer: Timer | undefined;
  readonly #renewalRequested = new Set<string>();
  /** The timers of nodes that are about to report new TLS information. */
  readonly #busy = new Map<string, Timer>();

  /** `isReachable` returns true if the leader can reach a node. */
  constructor(context: ControlContext, isReachable: (nodeID: string) => boolean) {
    this.#context = context;
    this.#isReachable = isReachable;
  }

  start(): void {
    if (this.#watch) return;
    const { store } = this.#context;
    this.#watch = store.watch(['cluster', 'node'], (changes) => {
      this.#clusterChanged();
      for (const { kind, action, object } of changes) {
        if (kind === 'node') this.#nodeChanged(object.ID, action === 'remove');
      }
    });
    this.#clusterChanged();
    for (const node of store.all('node')) this.#nodeChanged(node.ID, false);
  }

  stop(): void {
    this.#watch?.stop();
    this.#watch = undefined;
    this.#forget();
    this.#target = undefined;
  }

  #forget(): void {
    this.#checkTimer?.cancel();
    this.#checkTimer = undefined;
    for (const timer of this.#busy.values()) timer.cancel();
    this.#busy.clear();
    this.#renewalRequested.clear();
  }

  #clusterChanged(): void {
    const target = this.#context.store.cluster?.RootRotation?.To.CertIssuerPublicKey;
    if (target === this.#target) return;
    this.#forget();
    this.#target = target;
    this.#begun = this.#context.sim.now;
    if (target !== undefined) this.#reconcile();
    else for (const node of this.#context.store.all('node')) this.#nodeChanged(node.ID, false);
  }

  #nodeChanged(nodeID: string, removed: boolean): void {
    const node = removed ? undefined : this.#context.store.get('node', nodeID);
    if (this.#target === undefined) {
      if (node?.TLSInfo && node.Status.State === 'ready') this.#describeLater(nodeID, trustUpdateDuration);
    } else if (!node) this.#scheduleCheck();
    else if (!this.#isDone(node) && node.Status.State === 'ready') {
      if (this.#renewalRequested.has(nodeID)) this.#describeLater(nodeID, renewalDuration);
      this.#scheduleCheck();
    }
  }

  #isDone(node: StoredNode): boolean {
    return node.TLSInfo?.CertIssuerPublicKey === this.#target;
  }

  /** Schedules the next check, a whole number of intervals after the rotation's start. */
  #scheduleCheck(): void {
    const { sim, store } = this.#context;
    const passed = (sim.now - this.#begun) % checkInterval;
    this.#checkTimer ??= store.after(checkInterval - passed, () => {
      this.#checkTimer = undefined;
      this.#reconcile();
    });
  }

  #reconcile(): void {
    const { store } = this.#context;
    const others = [...store.all('node')].filter((node) => !this.#isDone(node));
    if (others.length === 0) {
      this.#finish();
      return;
    }
    const next = others.filter(({ ID }) => !this.#renewalRequested.has(ID)).slice(0, batch);
    for (const { ID } of next) this.#renewalRequested.add(ID);
    // Unreachable nodes renew their certificates when they return, so they need no polling.
    const present = others.filter(({ Status }) => Status.State === 'ready');
    for (const { ID } of present) if (this.#renewalRequested.has(ID)) this.#describeLater(ID, renewalDuration);
    if (present.length > 0 || others.some(({ ID }) => !this.#renewalRequested.has(ID))) this.#scheduleCheck();
  }

  /** After a random delay, updates a node's TLS information with its new certificate or root. */
  #describeLater(nodeID: string, [least, most]: readonly [Micros, Micros]): void {
    if (this.#busy.has(nodeID)) return;
    const { store, random } = this.#context;
    const timer = store.after(random.integer(least, most), () => {
      this.#busy.delete(nodeID);
      const node = store.get('node', nodeID);
      if (node && this.#isReachable(nodeID)) store.update((tx) => this.#describe(tx, node));
    });
    this.#busy.set(nodeID, timer);
  }

  #describe(tx: Transaction, node: StoredNode): void {
    const rotation = this.#context.store.cluster?.RootRotation;
    const { TLSInfo: _, ...rest } = node;
    tx.update('node', rotation ? { ...node, TLSInfo: { ...rotation.To, TrustRoot: rotation.From.TrustRoot } } : rest);
  }

  #finish(): void {
    const { store, random } = this.#context;
    const { cluster } = store;
    if (!cluster?.RootRotation) return;
    const { RootRotation, ...rest } = cluster;
    const root = RootRotation.To.TrustRoot;
    store.update((tx) =>
      tx.update('cluster', {
        ...rest,
        TLSInfo: RootRotation.To,
        RootRotationInProgress: false,
        JoinTokens: { Worker: newJoinToken(random, root), Manager: newJoinToken(random, root) },
      }),
    );
  }
}
