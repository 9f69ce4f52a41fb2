// A project is the stacks of one repository. All its paths are absolute.
import type { Message } from '../../formats/message';

export const projectFileNames = ['swarmscope.yml', 'swarmscope.yaml'] as const;

/** What shows that some files are a stack. */
export interface StackEvidence {
  /**
   * The user has `stated` it, or we have `read` it in a deploy command or in a file that is plainly a whole stack. A
   * stack that is only `guessed` is unsure: it never fails a command, and never changes the result of another.
   */
  readonly level: 'stated' | 'read' | 'guessed';
  readonly source: 'argument' | 'project-file' | 'command' | 'contents';
  /** The project file, or the file with the command. */
  readonly file?: string | undefined;
  /** True if a script gives the files to Docker as they are, so that `{{ name }}` in them is no variable. */
  readonly isVerbatim?: boolean;
  /** True if another tool changes the files first. It may also write the files that they name. */
  readonly isRewritten?: boolean;
  /** True if `swarmscope deploy` sends the files, as a script or the project file says. False if a script uses Docker. */
  readonly isOwnDeployment?: boolean | undefined;
  /** True if the deploy command gets the variables of `.env`. */
  readonly loadsDotEnv?: boolean;
}

export interface ProjectStack {
  readonly name: string;
  /** True if neither the user nor a deploy command gives the name. */
  readonly isNameGuessed: boolean;
  readonly evidence: StackEvidence;
  /** True if its deploy command has `--prune`. Undefined if no command is known. */
  readonly prunes?: boolean | undefined;
  /** The other options on which its deploy scripts agree. Undefined if no script is known. */
  readonly scriptOptions?: SwarmSettings | undefined;
  /** Later files override earlier ones. */
  readonly files: readonly [string, ...string[]];
  /** The files with its variables: the project's, then its own, which wins. */
  readonly variables: readonly string[];
  /** The stated files of variables that this checkout lacks, because Git ignores them. */
  readonly missingVariables?: readonly string[] | undefined;
  /** The name of its swarm. The stacks of the main swarm, and the unsure ones, have none. */
  readonly swarm?: string | undefined;
}

/** The project file's name for the swarm of the stacks that name none. */
export const mainSwarm = 'main';

/** How `deploy` reaches a swarm. The keys are those of the project file, and of the command's options. */
export interface SwarmSettings {
  readonly context?: string | undefined;
  readonly url?: readonly string[] | undefined;
  readonly prune?: boolean | undefined;
  readonly 'with-registry-auth'?: boolean | undefined;
  readonly 'resolve-image'?: 'always' | 'changed' | 'never' | undefined;
  readonly trial?: boolean | undefined;
  readonly 'failure-action'?: 'pause' | 'rollback' | undefined;
}

export const contextName = /^[a-z0-9][\w.+-]*$/i;
export const webAddress = /^https?:\/\//i;

/** Marks a stack that can't run beside one of the main swarm, although nothing shows where it runs instead. */
export const unknownSwarm = 'unknown';

/** Sorts the main swarm's stacks first and the unsure ones last, so that a name or a file means the likeliest one. */
export function inProjectOrder(stacks: readonly ProjectStack[]): ProjectStack[] {
  const rankOf = ({ evidence, swarm }: ProjectStack) =>
    evidence.level === 'guessed' ? 2 : Number(swarm !== undefined);
  return stacks.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** Leaves out the stacks that are known to run in another swarm, unless the project knows none in this one. */
export function keepSwarm(project: Project, swarm: string | undefined): Project {
  const isHere = (stack: ProjectStack) => stack.evidence.level !== 'guessed' && (stack.swarm ?? mainSwarm) === swarm;
  const mayBeHere = (stack: ProjectStack) => stack.evidence.level === 'guessed' || stack.swarm === unknownSwarm;
  if (![...project.stacks, ...project.neighbours].some(isHere)) return project;

  const keep = (stacks: readonly ProjectStack[]) => [...stacks.filter(isHere), ...stacks.filter(mayBeHere)];
  return { ...project, stacks: keep(project.stacks), neighbours: keep(project.neighbours) };
}

type WithFiles = { readonly files: readonly string[] };

export const haveSameFiles = (one: WithFiles, other: WithFiles): boolean =>
  one.files.join('\n') === other.files.join('\n');

/** A file or folder that the project doesn't use. */
export interface LeftOut {
  readonly path: string;
  /** A `suspected` file may be a stack or a part of one. Another tool changes a `template` before Docker reads it. */
  readonly kind:
    | 'suspected'
    | 'template'
    | 'limit'
    | 'other'
    | 'ignored'
    | 'excluded'
    | 'compose'
    | 'unlisted'
    | 'project'
    | 'unread';
  readonly reason: Message;
  /** True for a template that a command deploys. */
  readonly isDeployed?: boolean;
}

export interface Project {
  /** The top folder of the repository. Without Git, it is the folder of the project file, or the searched folder. */
  readonly root: string;
  /** The project file, if there is one. */
  readonly file?: string;
  /** True if the project file lists the stacks, so that it states their names and swarms. */
  readonly listsStacks?: boolean;
  readonly missingVariables?: ProjectStack['missingVariables'];
  /** The stacks in the folder that was asked for, also the unsure ones. */
  readonly stacks: readonly ProjectStack[];
  /** The project file's stacks outside that folder. */
  readonly neighbours: readonly ProjectStack[];
  readonly leftOut: readonly LeftOut[];
  /** True if the swarm has a single node, as the project file says or the stacks suggest. */
  readonly isOneNode?: boolean | undefined;
  /** True if the project file says so. */
  readonly isOneNodeStated?: boolean | undefined;
  /** All files that the search has seen. Undefined if there was no search. */
  readonly files?: readonly string[] | undefined;
  /** The repository's file or folder for a path on the nodes or for an external config, as the project file says. */
  readonly copies?: Readonly<Record<string, string>> | undefined;
  /** The files with the variables of all stacks. */
  readonly variables: readonly string[];
  readonly cluster?: string;
  readonly images?: string;
  /** The codes to silence, each with its place as `FILE:LINE:COLUMN`. */
  readonly ignore: readonly { readonly code: string; readonly place: string }[];
}

/** The version of the project file's format. */
export const projectVersion = 2;
