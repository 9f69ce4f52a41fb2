import type { Profile } from '../../api';
import type { FileSystem } from '../../unix/files/file-system';
import { keptSizes } from '../images/layers';
import { askGuests } from '../installed-guests';
import type { Container } from './container';
import { mainOf } from './main-process';

/** Files that the image's own server writes when it starts, as they are in a container that was started. */
export function writtenAtStart(container: Container): readonly (readonly [path: string, content: string])[] {
  const { writes } = container.definition.behaviour;
  if (!writes || container.startedAt === 0) return [];
  if (mainOf(container).kind !== 'server' || askGuests((guest) => guest.skipsWrites?.(container))) return [];
  return Object.entries(writes).map(([path, text]) => [path, text.replaceAll('{{hostname}}', container.hostname)]);
}

/** Writes those files where the container may write. */
export function writeAtStart(container: Container, filesOf: () => FileSystem): void {
  for (const [path, content] of writtenAtStart(container)) {
    const files = filesOf();
    const stays = files.isReadOnly(path) || (container.definition.behaviour.writesOnce && files.exists(path));
    if (!stays) files.write(path, content);
  }
}

const block = 4_096;

/** What containerd writes below the container's own layer: the places of the files that the engine gives it. */
const prepared = 5 * block;

/** Bytes in a container's own layer. Containerd counts whole blocks, and those of folders as well. */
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

/** Bytes of everything that a container sees, and of its own layer in it. */
export function containerSizes(container: Container, profile: Pick<Profile, 'containerdStore'>) {
  const own = writtenBytes(container, profile);
  const { unpacked } = keptSizes(container.image);
  return { own, whole: (profile.containerdStore ? unpacked + prepared : container.definition.size) + own };
}
