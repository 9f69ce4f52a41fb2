import { bootMark, socketMark, unitMark } from '../../../formats/paths';
import type { Daemon } from '../../daemon';
import { hasDataRoot } from '../../daemon/engine-settings';
import { predefinedNames } from '../../network/controller/predefined';

/**
 * Boots a machine's system, and stops the systemd timers that aren't enabled. Returns true if systemd also starts the
 * engine.
 */
export function boot({ disk: { files }, sim }: Daemon): boolean {
  const has = (unit: string, state: 'disabled' | 'masked') => files.exists(unitMark(unit, state));
  const starts = (unit: string) => !has(unit, 'disabled') && !has(unit, 'masked');
  files.write(bootMark, `${sim.now}`);
  const units = '/etc/systemd/system';
  for (const mark of files.list('/run/systemd').filter((name) => name.endsWith('.timer.active'))) {
    const isWanted = (folder: string) => files.list(`${units}/${folder}`).includes(mark.replace(/\.active$/, ''));
    if (!files.list(units).some(isWanted)) files.remove(`/run/systemd/${mark}`);
  }
  if (!starts('docker') && starts('docker.socket') && !has('docker', 'masked')) files.write(socketMark, '');
  else files.remove(socketMark);
  return starts('docker');
}

/**
 * Removes an engine's objects if its data folder was emptied. Images in containerd's store are removed only if
 * containerd's folder was emptied too.
 */
export function forgetRemovedData(daemon: Daemon): void {
  const { containers, disk, events, images, networks, plugins, profile, volumes } = daemon;
  // Keep the engine's objects if the user made a copy beside its data folder, since the copy may be moved back.
  if (hasDataRoot(disk.files) || disk.files.list('/var/lib').some((name) => /^docker[._-]/.test(name))) return;
  const [isEmpty, hasNoStore] = [disk.renew('/var/lib/docker'), disk.renew('/var/lib/containerd')];
  if (!isEmpty) return;
  for (const container of containers.list()) containers.remove(container, { force: true, volumes: true }, () => {});
  for (const { name, users } of volumes.list()) if (users.size === 0) volumes.remove(name, true);
  const kept = [...predefinedNames, ...(disk.hasSwarm ? ['docker_gwbridge'] : [])];
  // Networks that take their configuration from another one are removed first.
  const local = networks.list().filter(({ name, scope }) => scope === 'local' && !kept.includes(name));
  for (const { id } of local.sort((a, b) => Number(!a.configFrom) - Number(!b.configFrom))) networks.remove(id);
  for (const { Name } of plugins.state) plugins.remove(Name, true);
  if (hasNoStore || !profile.containerdStore) images.clear();
  events.restore([]);
}
