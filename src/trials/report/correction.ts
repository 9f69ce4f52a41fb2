// Ends a report that rests on a guess of the search with the one edit of the project file that corrects it.

import { shortList } from '../../observation/swarm-problem';
import { folderOf, toAbsolutePath } from '../../stack/compose/paths';
import { foldersUpFrom, isInFolder, relativePath } from '../../stack/project/disk';
import type { OpenedStack } from '../../stack/project/open';
import { yamlWord } from '../../stack/project/text';
import type { Project } from '../../stack/project/types';
import { projectFileNames, unknownSwarm } from '../../stack/project/types';

/** A reported stack, as the analysis has treated it. */
export interface GuessedStack {
  readonly opened: OpenedStack;
  readonly stack: string;
  readonly isUnsure: boolean;
  readonly swarm: string | undefined;
  /** True if the report has a problem of this stack. It matters only for an unsure one. */
  readonly hasProblem: boolean;
}

/** Returns the line for the guess that matters most, or nothing. `shownPath` gives a path as the user would type it. */
export function adviseCorrection(all: readonly GuessedStack[], shownPath: (path: string) => string): string[] {
  const project = all[0]?.opened.project;
  if (!project) return [];

  const stacks = all.filter(({ opened }) => opened.project === project && !opened.isNamed);
  const unsure = stacks.filter(({ isUnsure }) => isUnsure);
  const troubled = unsure.filter(({ hasProblem }) => hasProblem);
  const apart = stacks.filter(({ swarm }) => swarm === unknownSwarm || (swarm !== undefined && !project.listsStacks));

  const place = {
    project,
    shownPath,
    file: shownPath(project.file ?? toAbsolutePath(project.root, projectFileNames[0])),
  };
  if (troubled.length > 0) return [adviseOnUnsure(troubled, place)];
  if (apart.length > 0) return [adviseOnSwarms(apart, place)];
  return unsure.length > 0 ? [adviseOnUnsure(unsure, place)] : [];
}

interface Place {
  readonly project: Project;
  /** The project file, which may not exist yet. */
  readonly file: string;
  readonly shownPath: (path: string) => string;
}

const lastFileOf = ({ opened: { files } }: GuessedStack): string => files.at(-1) ?? files[0];

const listFiles = (stacks: readonly GuessedStack[], { shownPath }: Place): string =>
  shortList(stacks.map(lastFileOf).map(shownPath), 2);

/** Words an edit of a stack's entry, which a project file without a list of stacks doesn't have yet. */
function describeEdit(edit: string, { project, file }: Place): string {
  if (project.listsStacks) return `${edit} in ${file}`;

  return project.file === undefined ? `run "swarmscope init" and ${edit}` : `list all your stacks in ${file}`;
}

function adviseOnUnsure(stacks: readonly GuessedStack[], place: Place): string {
  const confirm = describeEdit(`move ${stacks.length === 1 ? 'it' : 'them'} from "unsure" to "stacks"`, place);
  const line = writeExclusion(stacks, place.project);
  const files = listFiles(stacks, place);

  if (!line) return `Nothing shows that you deploy ${files} under a second name. If you do, ${confirm}.`;
  return `If you don’t deploy ${files}, add "${line}" to ${place.file}. If you do, ${confirm}.`;
}

function adviseOnSwarms(stacks: readonly GuessedStack[], place: Place): string {
  const swarm = stacks[0]?.swarm;
  const members = stacks.filter((one) => one.swarm === swarm);
  const edit = describeEdit(`delete "swarm: ${swarm}"`, place);
  const [verb, pronoun] = members.length === 1 ? ['is', 'it runs'] : ['are', 'they run'];

  return `${listFiles(members, place)} ${verb} tried in another swarm. If ${pronoun} with the other stacks, ${edit}.`;
}

/** A project file reads a backslash as a slash, so `?` stands for each character that would need one. */
const patternCharacter = /[[\]*\\]/g;

/** Returns the line that excludes the stacks and no real one. A file that a real stack has too can't be excluded. */
function writeExclusion(stacks: readonly GuessedStack[], project: Project): string | undefined {
  const home = project.file === undefined ? project.root : folderOf(project.file);
  const meant = stacks.map(lastFileOf);
  const all = [...project.stacks, ...project.neighbours];
  const kept = all.flatMap(({ files, evidence }) => (evidence.level === 'guessed' ? [] : files));

  const toPattern = (file: string) => {
    const isRetired = (folder: string) =>
      folder !== home &&
      isInFolder(home, folder) &&
      !kept.some((one) => isInFolder(folder, one)) &&
      all.filter(({ files }) => isInFolder(folder, files[0])).length > 1;
    const folder = foldersUpFrom(folderOf(file)).findLast(isRetired);
    const path = relativePath(home, folder ?? file).replace(patternCharacter, '?');
    if (folder) return `${path}/**`;

    // A pattern without a slash would match in every folder.
    return path.includes('/') ? path : `/${path}`;
  };

  const patterns = new Set(meant.filter((file) => !kept.includes(file)).map(toPattern));
  return patterns.size > 0 ? `exclude: [${[...patterns].slice(0, maxPatterns).map(yamlWord).join(', ')}]` : undefined;
}

const maxPatterns = 4;
