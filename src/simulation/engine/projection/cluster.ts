import type { ClusterInfo, ClusterSpec, ExternalCA, Swarm } from '../../../api';
import type { StoredCluster } from '../../swarm/objects';
import { compact, nonEmptyMap } from './omit';

function clusterSpec(spec: ClusterSpec): ClusterSpec {
  return {
    Name: spec.Name,
    Labels: spec.Labels ?? {},
    Orchestration: { TaskHistoryRetentionLimit: spec.Orchestration?.TaskHistoryRetentionLimit ?? 0 },
    Raft: {
      ...compact({ SnapshotInterval: spec.Raft?.SnapshotInterval }),
      KeepOldSnapshots: spec.Raft?.KeepOldSnapshots ?? 0,
      ...compact({ LogEntriesForSlowFollowers: spec.Raft?.LogEntriesForSlowFollowers }),
      ElectionTick: spec.Raft?.ElectionTick ?? 0,
      HeartbeatTick: spec.Raft?.HeartbeatTick ?? 0,
    },
    Dispatcher: compact({ HeartbeatPeriod: spec.Dispatcher?.HeartbeatPeriod }),
    CAConfig: compact({
      NodeCertExpiry: spec.CAConfig?.NodeCertExpiry,
      ExternalCAs: spec.CAConfig?.ExternalCAs?.map(externalCA),
      ForceRotate: spec.CAConfig?.ForceRotate,
    }),
    TaskDefaults: compact({ LogDriver: spec.TaskDefaults?.LogDriver }),
    EncryptionConfig: { AutoLockManagers: spec.EncryptionConfig?.AutoLockManagers ?? false },
  };
}

function externalCA({ Protocol = '', URL = '', Options, CACert = '' }: ExternalCA): ExternalCA {
  return { Protocol: Protocol.toLowerCase(), URL, ...compact({ Options: nonEmptyMap(Options) }), CACert };
}

/** Converts the swarm's cluster object to its form in `GET /info`, without join tokens (API-80). */
export function projectClusterInfo(cluster: StoredCluster): ClusterInfo {
  return {
    ID: cluster.ID,
    Version: cluster.Version,
    CreatedAt: cluster.CreatedAt,
    UpdatedAt: cluster.UpdatedAt,
    Spec: clusterSpec(cluster.Spec),
    TLSInfo: cluster.TLSInfo,
    RootRotationInProgress: cluster.RootRotationInProgress,
    DefaultAddrPool: (cluster.DefaultAddrPool?.length ? cluster.DefaultAddrPool : null) as readonly string[],
    SubnetSize: cluster.SubnetSize,
    DataPathPort: cluster.DataPathPort,
  };
}

/** The cluster in `GET /info` when the managers can't be queried (CTRL-7): all fields have Go's zero values. */
export const unknownCluster = {
  ID: '',
  Version: {},
  CreatedAt: '0001-01-01T00:00:00Z',
  UpdatedAt: '0001-01-01T00:00:00Z',
  Spec: {
    Labels: null,
    Orchestration: {},
    Raft: { ElectionTick: 0, HeartbeatTick: 0 },
    Dispatcher: {},
    CAConfig: {},
    TaskDefaults: {},
    EncryptionConfig: { AutoLockManagers: false },
  },
  TLSInfo: {},
  RootRotationInProgress: false,
  DefaultAddrPool: null,
  SubnetSize: 0,
  DataPathPort: 0,
} as unknown as ClusterInfo;

/** Converts the swarm's cluster object to its form in `GET /swarm` (ORCH-9). */
export function projectSwarm(cluster: StoredCluster): Swarm {
  return { ...projectClusterInfo(cluster), JoinTokens: cluster.JoinTokens };
}
