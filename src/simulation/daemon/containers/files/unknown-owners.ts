// The catalogue doesn't list the owners of an application's folders, so a build assumes that the image's user owns
// them.
import { isAtOrBelow } from '../../../../formats/paths';
import type { FileSystem } from '../../../unix/files/file-system';
import type { ImageDefinition } from '../../images/definition';
import { systemFiles } from '../../images/system-files';
import { hasEntry } from '../users';
import { hasUnlistedFiles } from './unknown-files';

/** Matches the folders of the kernel, root and the package manager. */
const rootOwnedPaths = /^\/(?:dev|proc|root|sys)(?:\/|$)|\/(?:apk|apt|dpkg)(?:\/|$)/;
/** Matches the folders that builds create for their own projects. */
const projectFolders = /^\/(?:app|code|src|usr\/src)(?:\/|$)/;

/**
 * Returns a test for the paths that a build step's user may own. `origin` is the registry image on which `image` is
 * based.
 */
export function unknownOwners(
  user: string,
  files: FileSystem,
  image: ImageDefinition,
  origin: ImageDefinition | undefined,
): ((path: string) => boolean) | undefined {
  if (!origin || !hasUnlistedFiles(origin) || origin.userFolders) return undefined;
  const system = systemFiles(image.base);
  const own = origin.user?.split(':')[0];
  const isAdded = hasEntry(files.read('/etc/passwd'), user) && !hasEntry(system['/etc/passwd'], user);
  if (!origin.unknown && /^(?:0|root)$/.test(own ?? 'root')) return undefined;
  if (isAdded && user !== own && origin.accounts?.[user] === undefined) return undefined;
  const paths = Object.keys(system);
  return (path) =>
    path !== '/' &&
    image.facts?.[path]?.uid === undefined &&
    !rootOwnedPaths.test(path) &&
    (origin.unknown === true || !projectFolders.test(path)) &&
    !paths.some((systemPath) => isAtOrBelow(systemPath, path));
}
