// Decides whether the files on a command line are one stack with its overrides, or several stacks.
import { folderOf } from '../compose/paths';
import type { Candidate } from './candidates';
import { onBase, readCandidate } from './candidates';
import type { ProjectDisk } from './disk';
import { baseName, isInFolder, pathParts } from './disk';
import { nameStacks, startsAsUsual, subjectOf, variantWord, wordsOf } from './names';
import { findGaps } from './parts';
import type { ProjectStack } from './types';

const overrideFolder = /^(?:overrides?|overlays?)$/i;

/** Returns the stacks that files make, in their order. Files that can't all be read make one stack. */
export async function stacksOfFiles(paths: readonly string[], disk: ProjectDisk): Promise<ProjectStack[]> {
  const stacks: Candidate[] = [];
  for (const path of paths) {
    const file = await readCandidate(path, disk);
    if (!file) return [];

    const at = baseIndexOf(file, stacks);
    const base = stacks[at];
    if (base) stacks[at] = onBase(file, base);
    else stacks.push(file);
  }
  return [...nameStacks(stacks)].map(([{ files }, name]) => ({
    name,
    isNameGuessed: true,
    evidence: { level: 'stated', source: 'argument' },
    files,
    variables: [],
  }));
}

/** Returns the place of the stack that a file belongs to, or -1 if it is a stack of its own. */
function baseIndexOf(file: Candidate, stacks: readonly Candidate[]): number {
  const related = stacks.filter((base) => isNamedAsOverride(file.path, base.files[0]) && !areNamesakes(file, base));
  const nearest = related.findLast(({ files }) => folderOf(files[0]) === folderOf(file.path)) ?? related.at(-1);
  if (nearest) return stacks.indexOf(nearest);

  const last = stacks.at(-1);
  return last && (!standsAlone(file) || !standsAlone(last)) ? stacks.length - 1 : -1;
}

/** True for two complete files such as `prod/stack.yml` and `staging/stack.yml`. */
function areNamesakes(file: Candidate, base: Candidate): boolean {
  const [first] = base.files;
  if (overrideFolder.test(baseName(folderOf(file.path)))) return false;

  return file.path !== first && baseName(file.path) === baseName(first) && standsAlone(file) && standsAlone(base);
}

/** True for `shop.prod.yml` after `shop.yml`, and for `monitoring.yml` or `prod/stack.yml` after `stack.yml`. */
function isNamedAsOverride(path: string, base: string): boolean {
  const subject = subjectOf(path);
  const baseSubject = subjectOf(base);
  const isBeside = folderOf(path) === folderOf(base);
  if (subject === baseSubject) return true;
  if (isBeside && (subject.startsWith(`${baseSubject}-`) || subjectOf(baseName(base)) === '')) return true;

  const [name = '', folder = ''] = pathParts(path).reverse();
  const isVariant = !startsAsUsual(name) && wordsOf(name).every((word) => variantWord.test(word));
  return overrideFolder.test(folder) || (isVariant && isInFolder(folderOf(folderOf(base)), path));
}

/** True if a file has services, each with its image, and declares the networks and volumes that they use. */
function standsAlone(file: Candidate): boolean {
  const { config, problems } = file.loaded;
  // A file with a mistake is planned alone, so that its error names its stack.
  if (problems.length > 0) return true;

  const services = Object.values(config.services);
  const lacksObject = findGaps(file).some(({ section }) => section === 'networks' || section === 'volumes');
  return services.length > 0 && services.every(({ image }) => image) && !lacksObject;
}
