// Finds the project file that applies to a folder. It needs no search.
import { decodeStrictText } from '../../formats/text';
import { toAbsolutePath } from '../compose/paths';
import type { ProjectDisk } from './disk';
import { foldersUpFrom, isSubmodule, repositoryOf, staysInRepository } from './disk';
import { ProjectFileError, readProjectFile } from './project-file';
import { projectFileNames } from './types';

const maxFileMegabytes = 1;

/** Throws for a problem in the file. */
export async function nearestProjectFile(start: string, disk: ProjectDisk) {
  for (const folder of foldersUpFrom(start)) {
    for (const name of projectFileNames) {
      const path = toAbsolutePath(folder, name);
      const stat = await disk.stat(path);
      if (stat?.kind !== 'file') continue;

      const root = (await repositoryOf(folder, disk)) ?? folder;
      if (!(await staysInRepository(root, path, disk))) throw new Error(`${path}: it links outside the repository`);
      if (stat.size > maxFileMegabytes * 2 ** 20)
        throw new Error(`${path}: the file is larger than the limit of ${maxFileMegabytes} MB`);

      const file = await readProjectFile(path, await readProjectText(path, disk), root, disk);
      if (file.problems.length > 0) throw new ProjectFileError(file);
      return { root, file };
    }

    // A submodule belongs to the project around it, unlike any other repository.
    if ((await disk.stat(toAbsolutePath(folder, '.git'))) && !(await isSubmodule(folder, disk))) break;
  }
  return undefined;
}

export async function readProjectText(path: string, disk: ProjectDisk): Promise<string> {
  try {
    return decodeStrictText(await disk.read(path));
  } catch (error) {
    throw new Error(`${path}: ${(error as Error).message}`);
  }
}
