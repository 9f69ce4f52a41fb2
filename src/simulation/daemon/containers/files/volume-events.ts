import { mountedFolder } from '../../../../api';
import type { EventLog } from '../../events/event-log';
import type { Container } from '../container';

/** Emits the mount or unmount events of a container's volumes (API-72). Bind mounts have no events. */
export function emitVolumeEvents(
  container: Container,
  action: 'mount' | 'unmount',
  events: Pick<EventLog, 'emit' | 'emitQuestion'>,
  how: 'emit' | 'emitQuestion' = 'emit',
): void {
  for (const { volume, target, readOnly, propagation = '' } of container.mounts) {
    if (!volume) continue;
    const place = { destination: target, 'read/write': String(!readOnly), propagation };
    const own = { container: container.id, ...(action === 'mount' && place) };
    events[how]('volume', action, volume.name, { driver: volume.driver }, own);
  }
}

/** Empties a `type=tmpfs` volume when the last container that mounts it exits. */
export function emptyUnusedTmpfs({ mounts }: Container, find: (id: string) => Container | undefined): void {
  for (const { volume } of mounts) {
    if (volume?.options.type !== 'tmpfs' || mountedFolder(volume.options)) continue;
    if ([...volume.users].some((id) => /^(?:running|paused)$/.test(find(id)?.status ?? ''))) continue;
    for (const name of volume.files.list('/')) volume.files.remove(`/${name}`);
  }
}
