import type { ClusterSpec } from '../../../api';
import { defaultClusterSpec } from '../../swarm/ca';
import { EngineError } from '../http';

/**
 * The cluster spec's `TaskDefaults`. It is always empty, because real engines were seen to accept the field without
 * passing it to the managers.
 */
const noTaskDefaults: ClusterSpec['TaskDefaults'] = {};

/**
 * Builds the spec of a new swarm. Omitted and zero fields keep the values of `before`, by default the engine's defaults
 * (ORCH-9), since clients send the whole structure mostly empty.
 */
export function completeClusterSpec(
  given: Partial<ClusterSpec> = {},
  before: ClusterSpec = defaultClusterSpec,
): ClusterSpec {
  const fill = <T extends object>(defaults: T | undefined, values: T | null | undefined): T =>
    ({
      ...defaults,
      ...Object.fromEntries(Object.entries(values ?? {}).filter(([, value]) => value !== 0 && value !== null)),
    }) as T;
  const limit = given.Orchestration?.TaskHistoryRetentionLimit;
  return {
    ...before,
    Labels: Object.keys(given.Labels ?? {}).length > 0 ? given.Labels! : (before.Labels ?? {}),
    // A retention limit of zero is a real value: keep no task history.
    Orchestration: { TaskHistoryRetentionLimit: limit ?? before.Orchestration?.TaskHistoryRetentionLimit ?? 5 },
    Raft: fill(before.Raft, given.Raft),
    Dispatcher: fill(before.Dispatcher, given.Dispatcher),
    CAConfig: fill(before.CAConfig, given.CAConfig),
    TaskDefaults: noTaskDefaults,
    // An omitted `EncryptionConfig` is reset to the default instead of being kept.
    EncryptionConfig: given.EncryptionConfig ?? defaultClusterSpec.EncryptionConfig,
  };
}

/** Builds a cluster's spec for an update. Omitted parts become empty, as on the real engines that were recorded. */
export function wholeClusterSpec(given: Partial<ClusterSpec>): ClusterSpec {
  for (const { Protocol = '' } of given.CAConfig?.ExternalCAs ?? []) {
    if (Protocol.toLowerCase() !== 'cfssl') throw new EngineError(400, `invalid protocol: ${JSON.stringify(Protocol)}`);
  }
  return {
    Name: given.Name || 'default',
    Labels: given.Labels ?? {},
    Orchestration: { TaskHistoryRetentionLimit: given.Orchestration?.TaskHistoryRetentionLimit ?? 0 },
    Raft: given.Raft ?? {},
    Dispatcher: given.Dispatcher ?? {},
    CAConfig: given.CAConfig ?? {},
    TaskDefaults: noTaskDefaults,
    EncryptionConfig: given.EncryptionConfig ?? { AutoLockManagers: false },
  };
}
