// A project is the stacks of one repository. All its paths are absolute.
import type { Message } from '../../formats/message';

export const projectFileNames = ['swarmscope.yml', 'swarmscope.yaml'] as const;

export interface ProjectStack {
  readonly name: string;
  /** Later files override earlier ones. */
  readonly files: readonly [string, ...string[]];
  /** The files with its variables: the project's, then its own, which wins. */
  readonly variables: readonly string[];
}

/** A file or folder that the project doesn't use. */
export interface LeftOut {
  readonly path: string;
  readonly kind: 'other' | 'ignored' | 'excluded' | 'compose' | 'variant' | 'job' | 'unlisted' | 'project' | 'unread';
  readonly reason: Message;
  /** The stack that a variant or a job would make. */
  readonly stack?: ProjectStack;
}

export interface Project {
  /** The top folder of the repository. Without Git, it is the folder of the project file, or the searched folder. */
  readonly root: string;
  /** The project file, if there is one. */
  readonly file?: string;
  /** The stacks in the folder that was asked for. */
  readonly stacks: readonly ProjectStack[];
  /** The project file's stacks outside that folder. */
  readonly neighbours: readonly ProjectStack[];
  readonly leftOut: readonly LeftOut[];
  /** The stacks that only a search has found: no project file, deploy command or argument says that they are deployed. */
  readonly undeployed?: readonly string[] | undefined;
  /** All files that the search has seen. Undefined if there was no search. */
  readonly files?: readonly string[] | undefined;
  /** The repository's file or folder for a path on the nodes or for an external config, as the project file says. */
  readonly copies?: Readonly<Record<string, string>> | undefined;
  /** The files with the variables of all stacks. */
  readonly variables: readonly string[];
  readonly cluster?: string;
  readonly images?: string;
  /** The codes to leave out, as they are written. */
  readonly ignore: readonly string[];
}
