// How stack files show a cause.

import type { ProfileName } from '../api';
import type { ClusterView } from '../stack/checks/cluster/cluster-view';
import type { FileContents } from '../stack/checks/contents';
import type { StackNames } from '../stack/checks/discovery/names';
import type { Neighbours } from '../stack/checks/discovery/neighbours';
import type { StackView } from '../stack/checks/stack-view';
import type { DotEnv } from '../stack/compose/dotenv';
import type { ComposeConfig } from '../stack/compose/types';
import type { TraefikSetup } from '../stack/proxies/traefik-setup';
import type { Report } from './check/report';

/** A stack as the base of a comparison has it. */
export interface EarlierForm {
  readonly config: ComposeConfig;
  readonly contents: FileContents;
}

/** Everything that a rule may know about one stack. Rules share their work by memoizing it on this object. */
export interface FileFacts {
  readonly view: StackView;
  readonly names: StackNames;
  readonly neighbours: Neighbours;
  /** The Traefiks of this stack, of the stacks beside it, and of the swarm. */
  readonly traefiks: readonly TraefikSetup[];
  /** The objects of all stacks that are deployed with this one, by their full names. */
  readonly project: ComposeConfig | undefined;

  readonly contents: FileContents;
  readonly dotEnv: DotEnv | undefined;
  /** True if the stack's deploy command loads that file. */
  readonly loadsDotEnv: boolean | undefined;
  /** True if `swarmscope deploy` sends the stack, and not Docker. */
  readonly isOwnDeployment: boolean | undefined;
  /** The absolute paths of the files that a checkout is meant to lack, such as those that Git ignores. */
  readonly meantAbsent: ReadonlySet<string> | undefined;
  /** The absolute paths of the relative mounts that the checkout lacks. */
  readonly absentMounts: ReadonlySet<string> | undefined;
  /** True if the user named only the override file, and `baseFileOf` found its base. */
  readonly isBaseAssumed: boolean;

  readonly earlier: EarlierForm | undefined;
  readonly cluster: ClusterView | undefined;
  /** True if neither the swarm nor any of the stacks suggests a second node. */
  readonly isOneNode: boolean;
  /** True if the project file says so. */
  readonly isOneNodeStated: boolean;
  /** The version of the engine that gets the stack, such as 29.1. */
  readonly release: string;
  readonly engine: ProfileName;
  /** True if the user chose that version, so that it outweighs what the swarm says. */
  readonly isEngineChosen: boolean;
}

type QuickRule = (facts: FileFacts, report: Report) => void;
/** A rule that may take long yields regularly, so that the editor stays responsive. */
type LongRule = (facts: FileFacts, report: Report) => Generator<void>;

/** Adds the problems of one cause to its report. */
export type FileRule = QuickRule | LongRule;

export interface FileRules {
  /** Runs on files that could be parsed. */
  readonly inFiles?: FileRule;
  /** Reports why Docker refuses to load the files. It runs first, on any file, and nothing silences its problems. */
  readonly inRefusedFiles?: FileRule;

  /** True if `inFiles` runs after all other rules, because it skips the services whose errors they explain. */
  readonly runsLast?: true;
  /** True if `inFiles` is slow enough to be skipped when the user ignores the cause. */
  readonly isSlowInFiles?: true;
  /** The key with which Compose may add what a problem misses. No rule follows it, so the problem is then left out. */
  readonly mayBeSolvedBy?: 'include' | 'extends';
}
