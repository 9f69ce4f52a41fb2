import type { LabDockerFolder } from '../../../api';
import { isLink } from '../../../api';
import type { RouteContext } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import type { NodeRoute } from '../routes/answers';
import { ok, reads, writes } from '../routes/answers';

/** The size limit of all files together. Contexts and logins take only a few kilobytes. */
const maxCharacters = 4 * 1024 ** 2;

/** The routes for the simulation's `~/.docker` folder. The cluster stores the files without interpreting them. */
export const dockerFolderRoutes: readonly NodeRoute[] = [
  reads('GET', '/lab/docker', ({ engine }) => ok(engine.cluster.dockerFolder)),
  writes('PATCH', '/lab/docker', change),
];

function change({ engine: { cluster }, json }: RouteContext<NodeEngine>) {
  const wanted = json<unknown>();
  if (!isFolder(wanted))
    throw new EngineError(400, 'give files as an object: path in the folder -> text, link, true for a folder, or null');
  const folder = { ...cluster.dockerFolder, ...wanted };
  const size = Object.entries(folder).reduce((sum, [path, file]) => sum + path.length + textOf(file).length, 0);
  if (size > maxCharacters) throw new EngineError(413, `Docker's settings take at most ${maxCharacters} characters`);
  cluster.dockerFolder = folder;
  return ok(folder);
}

const textOf = (file: LabDockerFolder[string]): string =>
  isLink(file) ? file.link : file === true ? '' : (file ?? '');

function isFolder(value: unknown): value is LabDockerFolder {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  return Object.entries(value).every(
    ([path, file]) =>
      typeof textOf(file) === 'string' &&
      Object.keys(isLink(file) ? file : {}).length < 2 &&
      path.split('/').every((part) => part !== '' && part !== '.' && part !== '..'),
  );
}
