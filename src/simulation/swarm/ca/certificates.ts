import type { Micros } from '../../runtime';
import { fromNanoseconds, minute } from '../../runtime';
import type { ControlContext } from '../control-loop';
import type { StoredNode } from '../objects';
import { defaultClusterSpec } from './cluster';

/** A certificate is renewed at a random fraction of its lifetime within this range (CTRL-42). */
const renewedAt = { least: 0.5, most: 0.8 };

interface Certificate {
  /**
   * The time at which the node's certificate was issued. Routine renewals aren't simulated, so they don't update it.
   */
  issued: Micros;
  life: Micros;
  /** The interval at which the node renews its certificate. */
  renewal: Micros;
  /** The expiry time, set only while the node can't renew its certificate. */
  expires?: Micros | undefined;
}

/** The stored form of the certificates, by node ID. */
export type StoredCertificates = Readonly<Record<string, Readonly<Certificate>>>;

/**
 * Tracks the certificates of a swarm's nodes (CTRL-42). Connected nodes renew in time, which costs no events, so only
 * the expiry of unreachable nodes is computed. Certificates belong to the nodes and survive a change of leader.
 */
export class Certificates {
  readonly #context: ControlContext;
  readonly #held = new Map<string, Certificate>();

  constructor(context: ControlContext) {
    this.#context = context;
    context.store.observe(['node'], (changes) => {
      for (const change of changes) {
        if (change.kind !== 'node') continue;
        const { ID } = change.object;
        if (change.action === 'remove') this.#held.delete(ID);
        else if (change.action === 'create' || isReissued(change.object, change.previous)) this.#issue(ID);
      }
    });
  }

  get state(): StoredCertificates {
    return Object.fromEntries([...this.#held].map(([nodeID, certificate]) => [nodeID, { ...certificate }]));
  }

  restore(certificates: StoredCertificates): void {
    for (const [nodeID, certificate] of Object.entries(certificates)) this.#held.set(nodeID, { ...certificate });
  }

  /**
   * Records whether a node can reach the managers to renew its certificate. An expired certificate can never be
   * renewed.
   */
  setReachable(nodeID: string, reachable: boolean): void {
    const held = this.#held.get(nodeID);
    if (!held || reachable === (held.expires === undefined) || this.hasExpired(nodeID)) return;
    const { now } = this.#context.sim;
    if (reachable) {
      // The node is reachable again, so issue at once any renewal that it missed.
      if (now >= held.issued + held.renewal) this.#issue(nodeID);
      held.expires = undefined;
      return;
    }
    if (now >= held.issued + held.renewal) {
      const first = held.issued + held.renewal;
      const { life, renewal } = this.#terms(nodeID);
      held.issued = first + Math.floor((now - first) / renewal) * renewal;
      held.life = life;
      held.renewal = renewal;
    }
    held.expires = held.issued + held.life;
  }

  /** Returns true if a node's certificate expired while the node couldn't renew it. */
  hasExpired(nodeID: string): boolean {
    const expires = this.#held.get(nodeID)?.expires;
    return expires !== undefined && this.#context.sim.now >= expires;
  }

  #issue(nodeID: string): void {
    this.#held.set(nodeID, { issued: this.#context.sim.now, ...this.#terms(nodeID), expires: undefined });
  }

  /** Returns the lifetime of a new certificate, and its renewal interval in whole minutes, as in the engine. */
  #terms(nodeID: string): { life: Micros; renewal: Micros } {
    const { store, random } = this.#context;
    const expiry = store.cluster?.Spec.CAConfig?.NodeCertExpiry || defaultClusterSpec.CAConfig.NodeCertExpiry;
    const life = fromNanoseconds(expiry as number);
    const share = renewedAt.least + (renewedAt.most - renewedAt.least) * random.stream(nodeID).fraction();
    return { life, renewal: Math.max(minute, Math.floor((life * share) / minute) * minute) };
  }
}

/** Returns true if a node got a new certificate, because its role or root CA changed (CTRL-20). */
function isReissued(node: StoredNode, previous: StoredNode): boolean {
  return (
    node.Role !== previous.Role ||
    (node.TLSInfo !== undefined && node.TLSInfo.CertIssuerPublicKey !== previous.TLSInfo?.CertIssuerPublicKey)
  );
}
