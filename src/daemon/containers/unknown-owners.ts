// The catalogue doesn't list the owners of an application's folders. A build takes them for those of the image's own user.
import { isAtOrBelow } from '../../formats/paths';
import type { FileSystem } from '../../unix/files/file-system';
import type { ImageDefinition } from '../images/definition';
import { systemFiles } from '../images/system-files';
import { hasUnlistedFiles } from './unknown-files';
import { hasEntry } from './users';

/** Places of the kernel, of root and of the system's packages. */
const ofRoot = /^\/(?:dev|proc|root|sys)(?:\/|$)|\/(?:apk|apt|dpkg)(?:\/|$)/;
/** Folders that builds make for their own projects. */
const ofProjects = /^\/(?:app|code|src|usr\/src)(?:\/|$)/;

/** Finds the paths that may belong to the user of a build's step. `origin` is the image of a registry that `image` is made from. */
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
    !ofRoot.test(path) &&
    (origin.unknown === true || !ofProjects.test(path)) &&
    !paths.some((one) => isAtOrBelow(one, path));
}
