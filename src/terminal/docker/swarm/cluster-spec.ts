import type { ClusterSpec } from '../../../api';
import type { FlagValues } from '../flags/flag-values';
import type { ExternalAuthority } from '../flags/swarm-values';

type Spec = Partial<ClusterSpec> & { readonly CAConfig?: Readonly<Record<string, unknown>> };

/** Returns a swarm's spec with the flags applied. `root` is the certificate for external CAs that don't specify one. */
export function changedSpec(flags: FlagValues, before: Spec, root?: string): Spec {
  const number = (name: string) => flags.number(name);
  return {
    ...before,
    ...(flags.changed('task-history-limit') && {
      Orchestration: { ...before.Orchestration, TaskHistoryRetentionLimit: number('task-history-limit') },
    }),
    ...(flags.changed('dispatcher-heartbeat') && {
      Dispatcher: { ...before.Dispatcher, HeartbeatPeriod: number('dispatcher-heartbeat') },
    }),
    ...(flags.anyChanged('max-snapshots', 'snapshot-interval') && {
      Raft: {
        ...before.Raft,
        ...(flags.changed('max-snapshots') && { KeepOldSnapshots: number('max-snapshots') }),
        ...(flags.changed('snapshot-interval') && { SnapshotInterval: number('snapshot-interval') }),
      },
    }),
    ...(flags.changed('autolock') && { EncryptionConfig: { AutoLockManagers: flags.is('autolock') } }),
    ...changedAuthority(flags, before, root),
  };
}

/** Returns a swarm spec's `CAConfig` with `--cert-expiry` and `--external-ca` applied. */
export function changedAuthority(flags: FlagValues, before: Spec, root?: string): Pick<Spec, 'CAConfig'> {
  if (!flags.anyChanged('cert-expiry', 'external-ca')) return before.CAConfig ? { CAConfig: before.CAConfig } : {};
  const authorities = flags.all<ExternalAuthority>('external-ca');
  return {
    CAConfig: {
      ...before.CAConfig,
      ...(flags.changed('cert-expiry') && { NodeCertExpiry: flags.number('cert-expiry') }),
      ...(flags.changed('external-ca') && {
        ExternalCAs: authorities.map((one) => ({ ...one, CACert: one.CACert || (root ?? '') })),
      }),
    },
  };
}
