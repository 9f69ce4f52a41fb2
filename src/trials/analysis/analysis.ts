// What a command or view asks of the analysis, and what it gets.

import type { ProfileName, ServiceSpec } from '../../api';
import type { Message } from '../../formats/message';
import type { Gate } from '../../problems/gate';
import type { Judgement } from '../../problems/judgement';
import type { Problem } from '../../problems/problem';
import type { ClusterView } from '../../stack/checks';
import type { LoadedStack } from '../../stack/compose/load';
import type { VariableOrigins } from '../../stack/compose/origins';
import type { ProjectDisk } from '../../stack/project/disk';
import type { OpenedStack } from '../../stack/project/open';
import type { Version } from '../../stack/releases/versions';
import type { SourceDocument } from '../../stack/yaml/source';
import type { CompleteStack } from '../complete/fitting/complete-stack';
import type { UnreadStack } from '../complete/repository/complete-stacks';
import type { EarlierSide } from '../judge/facts';
import type { StackInput, TrialSettings } from '../plan/inputs';
import type { Plan } from '../plan/plan';
import type { DeclaredConnection } from './connections';
import type { CopyContents } from './deploy';
import type { TrialMemory } from './memory';
import type { ReadStack } from './read-stacks';

export type Variables = Readonly<Record<string, string>>;

/** The analysis reads nothing but these, so they may show unsaved texts or a Git revision. */
export interface AnalysisFiles {
  readonly disk: ProjectDisk;
  /** Reads the stack files and the files that they name. The default is the disk's reader. */
  readonly read?: ProjectDisk['read'];
  /** Returns a stack's variables. If it throws, the stack is unread. */
  readonly variablesOf: (stack: OpenedStack) => Variables | Promise<Variables>;
  /** Returns those of a stack's variables whose values lack a part. */
  readonly cutVariablesOf?: (stack: OpenedStack) => readonly string[];
  readonly originsOf?: (stack: OpenedStack) => VariableOrigins | undefined;
  /** The user's current folder. Without Git, it stands for the repository. */
  readonly folder: string;
  readonly shellFolder?: string | undefined;
  /** Returns the name that results use for a file: absolute, relative to `folder`, or `-`. */
  readonly shownPath?: (path: string) => string;
  readonly stdin?: () => Promise<Uint8Array>;
  /** The parsed files by their text, for a caller that analyses them often. */
  readonly documents?: Map<string, SourceDocument>;
  /** The loaded stacks by their inputs. A comparison's sides share them. */
  readonly loads?: Map<string, LoadedStack> | undefined;
}

export interface AnalysisRequest {
  readonly files: AnalysisFiles;
  /** The swarm. The default is the one that the project file describes, and then an invented one. */
  readonly cluster?: ClusterView | undefined;
  /** True if that is the editor's simulation, for which the files may not be meant. */
  readonly isSimulated?: boolean;
  /** The path and the text of the images file. The default is the project's. */
  readonly imagesFile?: { readonly path: string; readonly text: string } | undefined;
  /** The version of Docker, if the user has chosen one. */
  readonly engine?: string | undefined;
  /** The codes to silence, besides those of the project file. */
  readonly ignore?: readonly string[];
  /** The problems that stop a deployment. By default, failures and harm do. */
  readonly gate?: Gate | undefined;
  /** Runs the steps of the rules, for a caller whose thread must not stall. */
  readonly runSteps?: <Result>(steps: Generator<void, Result>) => Promise<Result>;
  /** Without this, the analysis stops after the rules. */
  readonly trial?: TrialRequest;
}

export type CompletedStack = CompleteStack & Pick<StackInput, 'stack' | 'isNeighbour' | 'isOwnDeployment'>;

/** What `deploy` has decided about a stack before its plan. It is plain data, because it may cross threads. */
export interface PreparedStack {
  readonly specs: readonly ServiceSpec[];
  readonly versions: readonly Version[];
  readonly prune: boolean;
  readonly cutVariables: readonly string[];
}

export interface TrialRequest
  extends Omit<TrialSettings, 'cluster' | 'images' | 'onDeploy'>,
    Pick<StackInput, 'prune'> {
  /** If true, examples replace all missing variables and files. */
  readonly assumesAll?: boolean | undefined;
  /** True if Docker itself will read the files. It ignores the variables that a converted stack defines. */
  readonly isForDocker?: boolean | undefined;
  /** The stacks that `deploy` is about to send, by name. */
  readonly prepared?: ReadonlyMap<string, PreparedStack>;
  /** False if `variablesOf` has decided about the `.env` beside a stack. */
  readonly readsDotEnv?: boolean;
  /** If true, the result lists all connections with their lines, also those of services that crash. */
  readonly listsConnections?: boolean;
  /** The results of earlier trials, for a caller that analyses a project after each edit. */
  readonly memory?: TrialMemory;
  /** Asks the registries about the stacks' images. */
  readonly askRegistries?: (
    stacks: readonly CompletedStack[],
    cluster: ClusterView | undefined,
  ) => Promise<Pick<TrialSettings, 'registry' | 'logins'>>;
  readonly onProgress?: (stack: string, position: number, count: number) => void;
}

export interface AnalysedStack extends Pick<ReadStack, 'opened' | 'stack' | 'isUnsure' | 'swarm'> {
  /** The files as they are written, with unset variables left open. */
  readonly written: LoadedStack;
  /** All problems of its files and of its trial, also the old and the silenced ones. */
  readonly judgements: readonly Judgement[];
  /** The facts of the trial. */
  readonly plan?: Plan;
  readonly earlier?: EarlierSide | undefined;
  /** These two are set if the request has `listsConnections`. */
  readonly connections?: readonly DeclaredConnection[] | undefined;
  readonly unreadInputs?: readonly Problem[] | undefined;
}

export interface Analysis {
  /** The reported stacks. After a trial, they are in the order of deployment. */
  readonly stacks: readonly AnalysedStack[];
  /** The reported stacks without a result. */
  readonly unread: readonly (UnreadStack & { readonly opened: OpenedStack })[];
  /** All stacks that were read, also the neighbours. */
  readonly loaded: readonly { readonly stack: string; readonly loaded: LoadedStack }[];
  /** Sentences about the inputs, such as a name that comes from the running swarm. */
  readonly notices: readonly Message[];
  readonly cluster: ClusterView | undefined;
  readonly trial?: TrialResult | undefined;
}

export interface TrialResult {
  /** The stacks as the copy got them, also the neighbours. */
  readonly completed: readonly CompletedStack[];
  readonly profile: ProfileName;
  /** Undefined if no stack got as far as the copy. */
  readonly nodeCount: number | undefined;
  /** Empty unless the request has `listsConnections`. */
  readonly copy?: CopyContents | undefined;
}
