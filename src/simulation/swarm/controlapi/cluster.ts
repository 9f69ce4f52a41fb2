import type { ClusterSpec, TLSInfo } from '../../../api';
import { minNodeCertExpiry, newJoinToken, newTrustRoot, newUnlockKey, normalizedPEM, readAuthority } from '../ca';
import type { StoredCluster } from '../objects';
import { StatusError } from '../status-error';
import type { ControlAPIContext } from './context';
import { versionForUpdate, writeTransaction } from './context';
import { invalidArgumentStatus } from './names';

export interface Rotation {
  readonly workerToken?: boolean;
  readonly managerToken?: boolean;
  readonly managerUnlockKey?: boolean;
}

/**
 * Updates the cluster object, keeping the parts that the spec omits. Rotates join tokens (CTRL-40) and the unlock key
 * (CTRL-52) on request. Turning autolock on creates a key, and off removes it (CTRL-50). A new `ForceRotate` or root
 * certificate starts a root rotation, replacing any in progress.
 */
export function updateCluster(
  context: ControlAPIContext,
  version: number,
  given: Partial<ClusterSpec>,
  rotation: Rotation = {},
): StoredCluster {
  const cluster = theCluster(context);
  const spec = merged(cluster.Spec, given);
  validateClusterSpec(spec);
  const { random } = context;
  return writeTransaction(context, spec.Name, (tx) => {
    const rotated = withRoot(cluster, spec, context);
    const root = rotated.TLSInfo.TrustRoot ?? '';
    const { Worker, Manager } = rotated.JoinTokens;
    const { UnlockKey: _, ...rest } = rotated;
    return tx.update('cluster', {
      ...rest,
      // Drop the user's root certificate and key from the spec, so that no response shows them.
      Spec: spec.CAConfig ? { ...spec, CAConfig: withoutAuthority(spec.CAConfig) } : spec,
      JoinTokens: {
        Worker: rotation.workerToken ? newJoinToken(random, root) : Worker,
        Manager: rotation.managerToken ? newJoinToken(random, root) : Manager,
      },
      ...keptUnlockKey(cluster, spec, rotation, context),
      Version: versionForUpdate(context, cluster, version),
    });
  });
}

/** Returns the unlock key, or an empty string while autolock is off (CTRL-52). */
export function unlockKey(context: ControlAPIContext): string {
  return theCluster(context).UnlockKey ?? '';
}

function theCluster({ store }: ControlAPIContext): StoredCluster {
  const { cluster } = store;
  if (!cluster) throw new StatusError('NotFound', 'cluster not found');
  return cluster;
}

function merged(before: ClusterSpec, given: Partial<ClusterSpec>): ClusterSpec {
  const spec = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined && value !== null));
  if (spec.Name !== undefined && spec.Name !== '' && spec.Name !== before.Name) {
    throw invalidArgumentStatus('modification of cluster name is not allowed');
  }
  return { ...before, ...spec, Name: before.Name };
}

/** Validates a cluster's spec. Certificates must last at least an hour (CTRL-42). */
function validateClusterSpec(spec: ClusterSpec): void {
  const expiry = spec.CAConfig?.NodeCertExpiry;
  if (expiry !== undefined && expiry !== 0 && expiry < minNodeCertExpiry) {
    throw invalidArgumentStatus('minimum certificate expiry time is: 1h0m0s');
  }
  if ((spec.Dispatcher?.HeartbeatPeriod ?? 0) < 0) {
    throw invalidArgumentStatus('heartbeat time period cannot be a negative duration');
  }
  const { SigningCAKey, SigningCACert = '' } = spec.CAConfig ?? {};
  if (SigningCAKey && normalizedPEM(SigningCACert) === '') {
    throw invalidArgumentStatus('if a signing CA key is provided, the signing CA cert must also be provided');
  }
}

function withoutAuthority(config: NonNullable<ClusterSpec['CAConfig']>): ClusterSpec['CAConfig'] {
  const { SigningCACert: _cert, SigningCAKey: _key, ...rest } = config;
  return rest;
}

/** Starts a rotation to the spec's root certificate, or to a generated one if `ForceRotate` changed. */
function withRoot(cluster: StoredCluster, spec: ClusterSpec, context: ControlAPIContext): StoredCluster {
  const { SigningCACert = '', SigningCAKey = '', ForceRotate = 0 } = spec.CAConfig ?? {};
  const certificate = normalizedPEM(SigningCACert);
  if (!certificate && ForceRotate === (cluster.Spec.CAConfig?.ForceRotate ?? 0)) return cluster;
  const From = cluster.RootRotation?.From ?? (cluster.TLSInfo as Required<TLSInfo>);
  const To = certificate ? readAuthority(certificate, SigningCAKey, context.sim.now) : newTrustRoot(context.random);
  if (To.TrustRoot === From.TrustRoot) {
    // Rotating back to the root that all nodes trust ends the rotation.
    const { RootRotation: _, ...rest } = cluster;
    return { ...rest, TLSInfo: From, RootRotationInProgress: false };
  }
  if (context.profile.refusesRootOfSameKey && To.CertIssuerPublicKey === From.CertIssuerPublicKey) {
    throw invalidArgumentStatus('Cannot update to a cert with an identical key');
  }
  if (To.TrustRoot === cluster.RootRotation?.To.TrustRoot) return cluster;
  return {
    ...cluster,
    // The old root stays trusted until all nodes have certificates of the new one.
    TLSInfo: { ...To, TrustRoot: From.TrustRoot },
    RootRotationInProgress: true,
    RootRotation: { From, To },
  };
}

function keptUnlockKey(
  cluster: StoredCluster,
  spec: ClusterSpec,
  rotation: Rotation,
  { random }: ControlAPIContext,
): Pick<StoredCluster, 'UnlockKey'> {
  if (!spec.EncryptionConfig?.AutoLockManagers) return {};
  const keep = cluster.UnlockKey !== undefined && !rotation.managerUnlockKey;
  return { UnlockKey: keep ? cluster.UnlockKey : newUnlockKey(random) };
}
