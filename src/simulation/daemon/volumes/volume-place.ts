import { mountedFolder } from '../../../api';
import { DaemonError } from '../../../api/errors';
import { exportedAs, mountTable, readShares } from '../../../formats/mount-table';
import { pathsOverlap } from '../../../formats/paths';
import type { FileSystem } from '../../unix/files/file-system';
import { normalizePath } from '../../unix/files/file-system';
import { volumeFolder } from '../host-disk';
import type { Wire } from '../wire';
import type { Volume } from './volume-store';

/** A folder on a disk. `source` is empty for the whole disk. */
export interface DiskFolder {
  readonly files: FileSystem;
  readonly source: string;
}

export interface Disks {
  readonly hostFiles: FileSystem;
  readonly wire: Pick<Wire, 'addressOf' | 'node'>;
}

/**
 * Returns the location of a volume's files: the folder that the volume's options name if a simulated machine has that
 * folder, or else the volume's own storage.
 */
export function volumeLocation({ name, options, files: own }: Volume, { hostFiles, wire }: Disks): DiskFolder {
  const folder = volumeFolder(name);
  // The machine may have mounted an NFS share over the volume's folder.
  const table = hostFiles.read(mountTable);
  if (table && readShares(table).some(({ target }) => pathsOverlap(target, folder)))
    return { files: hostFiles, source: folder };
  // A user may have replaced the volume's folder with a link.
  const link = own.readLink('/');
  const { path, host } = mountedFolder(options) ?? { path: link && normalizePath(link, `${folder}/..`) };
  if (path === undefined) return { files: own, source: '' };
  const files = host === undefined ? hostFiles : wire.node(wire.addressOf(host) ?? '')?.disk?.files;
  const paths = host === undefined ? [path] : exportedAs(path, files?.read('/etc/exports'));
  const source = paths.map((exported) => normalizePath(exported)).find((folderPath) => files?.isFolder(folderPath));
  return files && source ? { files, source: source === '/' ? '' : source } : { files: own, source: '' };
}

export const mountErrorPrefix = (name: string): string => `error while mounting volume '${volumeFolder(name)}': `;

/**
 * Throws if a volume binds a folder that its machine lacks, or has an empty NFS server address. The message starts with
 * `before`.
 */
export function checkVolumeDevice(
  { name, options }: Volume,
  hostFiles: FileSystem,
  before = mountErrorPrefix(name),
): void {
  const { path, host } = mountedFolder(options) ?? {};
  const { type = '', o = '', device = '' } = options ?? {};
  const lacksServer = type.startsWith('nfs') && /(?:^|,)addr=(?:,|$)/.test(o) && device.startsWith(':');
  if (!lacksServer && (path === undefined || host !== undefined || hostFiles.exists(normalizePath(path)))) return;
  const why = lacksServer
    ? `mount ${device}:${volumeFolder(name)}, data: ${o.replace(/,r[ow]\b/, '')}: invalid argument`
    : `mount ${path}:${volumeFolder(name)}, flags: 0x1000: no such file or directory`;
  throw new DaemonError('system', `${before}failed to mount local volume: ${why}`);
}
