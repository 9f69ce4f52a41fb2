import type { ControlContext } from '../../control-loop';
import type { StoredService } from '../../objects';

type Writer = Pick<ControlContext, 'store' | 'sim'>;

function write({ store }: Writer, serviceID: string, change: (service: StoredService) => StoredService): void {
  const service = store.get('service', serviceID);
  if (service) store.update((tx) => tx.update('service', change(service)));
}

/** Sets a service's update status to `updating`, unless it already has a status (ORCH-84). */
export function startUpdate(writer: Writer, serviceID: string): void {
  if (writer.store.get('service', serviceID)?.UpdateStatus) return;
  write(writer, serviceID, (service) => ({
    ...service,
    UpdateStatus: { State: 'updating', StartedAt: writer.sim.timestamp, Message: 'update in progress' },
  }));
}

/** Pauses an update or rollback (ORCH-91). Does nothing if the service was changed in the meantime. */
export function pauseUpdate(writer: Writer, serviceID: string, message: string): void {
  const status = writer.store.get('service', serviceID)?.UpdateStatus;
  if (!status) return;
  const State = status.State === 'rollback_started' ? 'rollback_paused' : 'paused';
  write(writer, serviceID, (service) => ({ ...service, UpdateStatus: { ...status, State, Message: message } }));
}

/** Restores the previous spec and clears `PreviousSpec` (ORCH-91). Does nothing if the service has no previous spec. */
export function rollbackUpdate(writer: Writer, serviceID: string, message: string): void {
  const stored = writer.store.get('service', serviceID);
  if (!stored?.UpdateStatus || !stored.PreviousSpec) return;
  const { PreviousSpec, PreviousSpecVersion, ...rest } = stored;
  write(writer, serviceID, () => ({
    ...rest,
    Spec: PreviousSpec,
    SpecVersion: PreviousSpecVersion ?? rest.SpecVersion,
    UpdateStatus: { ...stored.UpdateStatus, State: 'rollback_started', Message: message },
  }));
}

/** Marks an update or rollback as completed (ORCH-93). Does nothing if the service was changed in the meantime. */
export function completeUpdate(writer: Writer, serviceID: string): void {
  const status = writer.store.get('service', serviceID)?.UpdateStatus;
  if (!status) return;
  const rollback = status.State === 'rollback_started';
  write(writer, serviceID, (service) => ({
    ...service,
    // The fields are in the order in which the engine shows them.
    UpdateStatus: {
      State: rollback ? 'rollback_completed' : 'completed',
      StartedAt: status.StartedAt,
      CompletedAt: writer.sim.timestamp,
      Message: rollback ? 'rollback completed' : 'update completed',
    },
  }));
}
