import fs from 'node:fs';
import path from 'node:path';
import { searchProject } from '../stack/project/project';
import { projectFileText } from '../stack/project/text';
import { projectFileNames } from '../stack/project/types';
import { foundText, isFolder, projectDisk, requireStacks } from './project';
import { catchFailure, printError, UsageError } from './usage';
import { createAtomically } from './write-atomically';

/** Writes a project file with the stacks of a folder, and returns the exit status. */
export async function initProject([folder = '.', ...more]: readonly string[]): Promise<number> {
  if (more.length > 0 || !isFolder(folder))
    throw new UsageError("give one folder, or none: 'swarmscope init [FOLDER]'");

  const existing = projectFileNames
    .map((name) => path.join(folder, name))
    .find((file) => fs.lstatSync(file, { throwIfNoEntry: false }));
  if (existing !== undefined) return refuseExisting(existing);

  return catchFailure(async () => {
    const project = requireStacks(await searchProject(path.resolve(folder), projectDisk), folder);
    const file = path.join(folder, projectFileNames[0]);
    if (!(await createAtomically(file, projectFileText(project, path.resolve(folder))))) return refuseExisting(file);

    process.stdout.write(`${foundText(project)}Wrote ${file}. Check the names in it, then run 'swarmscope plan'.\n`);
    return 0;
  });
}

function refuseExisting(file: string): number {
  printError(`${file} already exists, and stays as it is. To start again, remove it first`);
  return 1;
}
