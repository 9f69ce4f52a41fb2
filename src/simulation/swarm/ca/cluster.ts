import type { ClusterSpec, InitRequest, NodeAvailability, NodeDescription, NodeRole, TLSInfo } from '../../../api';
import type { Random } from '../../runtime';
import { hour } from '../../runtime';
import type { StoredCluster, StoredNode } from '../objects';
import type { NewObject, Store, Transaction } from '../store';
import { newTrustRoot } from './root';
import { newJoinToken, newUnlockKey, roleOfToken } from './tokens';

/** The label that marks the predefined networks of every swarm (ALLOC-12). */
export const predefinedLabel = 'com.docker.swarm.predefined';

/** The minimum lifetime of a node's certificate, in nanoseconds (CTRL-42). */
export const minNodeCertExpiry = hour * 1_000;

/** The spec of a new cluster (ORCH-9). */
export const defaultClusterSpec: Required<ClusterSpec> = {
  Name: 'default',
  Labels: {},
  Orchestration: { TaskHistoryRetentionLimit: 5 },
  Raft: {
    SnapshotInterval: 10_000,
    KeepOldSnapshots: 0,
    LogEntriesForSlowFollowers: 500,
    ElectionTick: 10,
    HeartbeatTick: 1,
  },
  Dispatcher: { HeartbeatPeriod: 5_000_000_000 },
  CAConfig: { NodeCertExpiry: 7_776_000_000_000_000 },
  TaskDefaults: {},
  EncryptionConfig: { AutoLockManagers: false },
};

export interface JoiningNode {
  /** The node's ID; generated if absent. */
  readonly ID?: string;
  /** The node's address, without a port. */
  readonly addr: string;
  readonly availability?: NodeAvailability;
  /** The node's description, which normally arrives only with its first session. */
  readonly description?: NodeDescription;
}

export interface ClusterContext {
  readonly store: Store;
  readonly random: Random;
}

/**
 * Implements `swarm init`: creates the cluster object (ORCH-9), the first manager, the ingress network (ALLOC-11) and
 * the predefined networks (ALLOC-12). Throws if a cluster exists. The allocator adds subnets later.
 */
export function createCluster(
  { store, random }: ClusterContext,
  request: Pick<InitRequest, 'Spec' | 'AutoLockManagers' | 'DefaultAddrPool' | 'SubnetSize' | 'DataPathPort'>,
  node: JoiningNode,
): { readonly cluster: StoredCluster; readonly node: StoredNode } {
  if (store.cluster) throw new Error('a cluster exists already');
  return store.update((tx) => {
    const cluster = tx.create('cluster', newCluster(random, request));
    const first = createNode(tx, random, node, 'manager');
    tx.create('network', {
      ID: random.newObjectId('network'),
      Spec: {
        Name: 'ingress',
        Labels: {},
        DriverConfiguration: {},
        Ingress: true,
        IPAMOptions: { Driver: {} },
        Scope: 'swarm',
      },
    });
    for (const name of ['bridge', 'host']) {
      tx.create('network', {
        ID: random.newObjectId('network'),
        Predefined: true,
        Spec: {
          Name: name,
          Labels: { [predefinedLabel]: 'true' },
          DriverConfiguration: { Name: name },
          Scope: 'swarm',
        },
      });
    }
    return { cluster, node: first };
  });
}

/**
 * Implements `swarm join`: accepts a node with a valid token. The node is UNKNOWN until its first session (CTRL-27).
 * Throws JoinTokenError or StatusError (CTRL-41).
 */
export function joinNode({ store, random }: ClusterContext, token: string, node: JoiningNode): StoredNode {
  const { cluster } = store;
  if (!cluster) throw new Error('there is no cluster to join');
  const role = roleOfToken(cluster, token);
  const rotation = cluster.RootRotation;
  // During a root rotation, new certificates are already issued by the new root.
  const TLSInfo = rotation && { ...rotation.To, TrustRoot: rotation.From.TrustRoot };
  return store.update((tx) => createNode(tx, random, node, role, TLSInfo));
}

function createNode(tx: Transaction, random: Random, node: JoiningNode, Role: NodeRole, TLSInfo?: TLSInfo): StoredNode {
  return tx.create('node', {
    ID: node.ID ?? random.newObjectId('node'),
    Spec: { Labels: {}, Role, Availability: node.availability ?? 'active' },
    Role,
    Description: node.description ?? {},
    Status: { State: 'unknown', Addr: node.addr },
    ...(TLSInfo ? { TLSInfo } : {}),
  });
}

function newCluster(
  random: Random,
  request: Pick<InitRequest, 'Spec' | 'AutoLockManagers' | 'DefaultAddrPool' | 'SubnetSize' | 'DataPathPort'>,
): NewObject<'cluster'> {
  const TLSInfo = newTrustRoot(random);
  const autoLock = request.AutoLockManagers || (request.Spec?.EncryptionConfig?.AutoLockManagers ?? false);
  const given = Object.fromEntries(Object.entries(request.Spec ?? {}).filter(([, value]) => value != null));
  return {
    ID: random.newObjectId('swarm'),
    Spec: {
      ...defaultClusterSpec,
      ...given,
      Name: 'default',
      EncryptionConfig: { AutoLockManagers: autoLock },
    },
    TLSInfo,
    RootRotationInProgress: false,
    // As in real engines, the address pools stay empty if none is given; the allocator then uses its default
    // (ALLOC-10).
    DefaultAddrPool: request.DefaultAddrPool ?? [],
    SubnetSize: request.SubnetSize || 24,
    DataPathPort: request.DataPathPort || 4789,
    JoinTokens: { Worker: newJoinToken(random, TLSInfo.TrustRoot), Manager: newJoinToken(random, TLSInfo.TrustRoot) },
    ...(autoLock ? { UnlockKey: newUnlockKey(random) } : {}),
  };
}
