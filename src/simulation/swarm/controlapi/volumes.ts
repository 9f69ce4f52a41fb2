import type { ClusterVolumeSpec } from '../../../api';
import type { StoredVolume } from '../objects';
import { StatusError } from '../status-error';
import { StoreError } from '../store';
import type { ControlAPIContext } from './context';
import { requireObject, versionForUpdate, writeTransaction } from './context';
import { invalidArgumentStatus } from './names';

/** Stores a cluster volume, which its driver creates later (ORCH-130). Throws StatusError if the spec is incomplete. */
export function createVolume(context: ControlAPIContext, Spec: StoredVolume['Spec']): StoredVolume {
  if (!Spec.Name) throw invalidArgumentStatus('meta: name must be provided');
  const { AccessMode, Secrets = [] } = Spec;
  if (!AccessMode) throw invalidArgumentStatus('AccessMode must not be nil');
  if (!AccessMode.MountVolume && !AccessMode.BlockVolume) {
    throw invalidArgumentStatus('Volume AccessMode must specify either Mount or Block access type');
  }
  const missing = Secrets.filter(({ Secret }) => !context.store.get('secret', Secret)).map(({ Secret }) => Secret);
  if (missing.length > 0)
    throw invalidArgumentStatus(`secret${missing.length > 1 ? 's' : ''} not found: ${missing.join(', ')}`);
  try {
    return context.store.update((tx) => tx.create('volume', { ID: context.random.newObjectId('volume'), Spec }));
  } catch (error) {
    if (error instanceof StoreError && error.reason === 'name conflict') {
      throw new StatusError('Unknown', 'name conflicts with an existing object');
    }
    throw error;
  }
}

/** Sets a cluster volume's availability, the only field that may change. */
export function updateVolume(
  context: ControlAPIContext,
  id: string,
  version: number,
  availability: ClusterVolumeSpec['Availability'],
): StoredVolume {
  const volume = requireObject(context, 'volume', id);
  const Spec = availability ? { ...volume.Spec, Availability: availability } : volume.Spec;
  const Version = versionForUpdate(context, volume, version);
  return writeTransaction(context, Spec.Name, (tx) => tx.update('volume', { ...volume, Spec, Version }));
}

/**
 * Marks a cluster volume for deletion by its driver. Throws if it is in use. `force` removes it from the store at once.
 */
export function removeVolume(
  context: ControlAPIContext,
  id: string,
  { force = false }: { readonly force?: boolean } = {},
): void {
  const volume = requireObject(context, 'volume', id);
  if (!force && volume.PublishStatus?.length) throw new StatusError('FailedPrecondition', 'volume is still in use');
  writeTransaction(context, volume.Spec.Name, (tx) => {
    if (force) tx.remove('volume', id);
    else tx.update('volume', { ...volume, PendingDelete: true });
  });
}
