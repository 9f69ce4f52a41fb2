import type { Profile } from '../../../../api';
import type { FileSystem } from '../../../unix/files/file-system';
import { containerdSizes } from '../../images/layers';
import { askGuests } from '../../installed-guests';
import type { Container } from '../container';
import { mainProcessOf } from '../processes/main-process';

/** Returns the files that the image's server writes at start, for a container that has been started. */
export function writtenAtStart(container: Container): readonly (readonly [path: string, content: string])[] {
  const { writes } = container.definition.behaviour;
  if (!writes || container.startedAt === 0) return [];
  if (mainProcessOf(container).kind !== 'server' || askGuests((guest) => guest.skipsWrites?.(container))) return [];
  return Object.entries(writes).map(([path, text]) => [path, text.replaceAll('{{hostname}}', container.hostname)]);
}

/** Writes a server's initial files, except in read-only places. */
export function writeAtStart(container: Container, filesOf: () => FileSystem): void {
  for (const [path, content] of writtenAtStart(container)) {
    const files = filesOf();
    const stays = files.isReadOnly(path) || (container.definition.behaviour.writesOnce && files.exists(path));
    if (!stays) files.write(path, content);
  }
}

const block = 4_096;

/** The size of the mount points that containerd creates below a container's writable layer. */
const initLayerSize = 5 * block;

/**
 * Returns the size of a container's writable layer in bytes. Containerd counts whole blocks, including those of
 * folders.
 */
export function writtenBytes(container: Container, { containerdStore }: Pick<Profile, 'containerdStore'>): number {
  const written = container.files ? [...container.files.written] : writtenAtStart(container);
  const sizes = written.map(([, content]) => content?.length ?? 0);
  if (!containerdStore) return sizes.reduce((sum, size) => sum + size, 0);
  const folders = new Set(['/', ...(container.files?.madeFolders ?? [])]);
  for (const [path] of written)
    for (let end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1))
      folders.add(path.slice(0, end));
  return sizes.reduce((sum, size) => sum + Math.ceil(size / block) * block, folders.size * block);
}

/** Returns the size in bytes of a container's whole file system and of its writable layer. */
export function containerSizes(container: Container, profile: Pick<Profile, 'containerdStore'>) {
  const own = writtenBytes(container, profile);
  const { unpacked } = containerdSizes(container.image);
  return { own, whole: (profile.containerdStore ? unpacked + initLayerSize : container.definition.size) + own };
}
