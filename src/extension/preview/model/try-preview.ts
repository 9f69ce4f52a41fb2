// The preview's trial. It runs in the trials' thread, which also parses the files.

import type { ProfileName } from '../../../api';
import { defaultProfile, isTerminal, profiles } from '../../../api';
import { analyse } from '../../../trials/analysis/analyse';
import type { StackConnections } from '../../../trials/analysis/connections';
import { joinConnections } from '../../../trials/analysis/connections';
import type { TrialCluster } from '../../../trials/copy/trial-cluster';
import type { CompleteStack } from '../../../trials/fitting/complete-stack';
import type { ServiceState } from '../../../trials/map/connection-map';
import type { PlanOptions } from '../../../trials/plan/plan';
import type { Rivalry } from '../../../trials/project/rival-stacks';
import { withRepairHints } from '../../../trials/repair/hints';
import { SwarmSpecs } from '../../../trials/repair/swarm-specs';
import type { EditorInputs } from '../../analysis/model/request';
import { requestFor } from '../../analysis/model/request';
import type { MissingFile } from './missing-files';
import { listMissingFiles } from './missing-files';

export interface PreviewInputs extends EditorInputs {
  /** The name of the stack whose file is previewed. A preview of the whole project has none. */
  readonly own?: string | undefined;
}

export interface Preview extends StackConnections {
  readonly own: string | undefined;
  /** The version of Docker that the trial has used. */
  readonly profile: ProfileName;
  readonly engine: string;
  /** The variables that got example values. */
  readonly examples: readonly string[];
  readonly missingFiles: readonly MissingFile[];
  /** The paths of the bind-mounted files that the trial has read. */
  readonly mounted: readonly string[];
  /** The stacks that got other ports, because they may be alternatives. */
  readonly rivalries: readonly Rivalry[];
}

type ReadStack = CompleteStack & { readonly stack: string };

/** A preview, with what a search for repairs needs. Only the preview leaves the trials' thread. */
export interface PreviewTrial {
  readonly preview: Preview;
  readonly stacks: readonly ReadStack[];
  readonly swarm: SwarmSpecs;
}

export const tryPreview = async (inputs: PreviewInputs): Promise<Preview> => (await runPreview(inputs)).preview;

/** Throws if Docker would refuse the previewed stack. */
export async function runPreview({ own, ...inputs }: PreviewInputs): Promise<PreviewTrial> {
  let states = new Map<string, ServiceState>();
  let swarm = new SwarmSpecs([], []);
  const afterTrial: PlanOptions['afterTrial'] = async (trial, plans) => {
    states = serviceStates(trial);
    swarm = specsOf(trial);
    await inputs.afterTrial?.(trial, plans);
  };

  const mounted = new Set<string>();
  // If two stacks clash, as over a port, the previewed one wins.
  const sources = inputs.sources.toSorted((a, b) => Number(b.stack === own) - Number(a.stack === own));
  const depth = { afterTrial, assumesAll: true, listsConnections: true };
  const analysis = await analyse(...requestFor({ ...inputs, sources, ...depth }, mounted));
  const { cluster, trial } = analysis;
  const { completed: stacks = [], connections: found = joinConnections([]), rivalries = [] } = trial ?? {};
  const profile = trial?.profile ?? defaultProfile;

  const unread = analysis.unread.map(({ stack, error }) => ({ stack, error }));
  const refused = [...unread, ...found.refused].find(({ stack }) => stack === own);
  if (refused) throw new Error(refused.error);

  const examples = new Set(stacks.flatMap((stack) => stack.examples.variables));
  const preview = {
    ...found,
    connections: withRepairHints(swarm, found.connections),
    own,
    profile,
    engine: cluster?.engine ?? profiles[profile].engineVersion,
    services: found.services.map((service) => ({ ...service, state: states.get(service.name) })),
    refused: [...unread, ...found.refused],
    examples: [...examples],
    missingFiles: stacks.flatMap(listMissingFiles),
    mounted: [...mounted],
    rivalries,
  };
  return { preview, stacks, swarm };
}

function specsOf(trial: TrialCluster): SwarmSpecs {
  const networks = trial.all('network').map(({ ID, Spec }) => ({ Id: ID, Name: Spec.Name, Labels: Spec.Labels }));
  return new SwarmSpecs(trial.all('service'), networks);
}

/** The desired states of tasks that are meant to run. A job's task is meant to complete. */
const activeStates = new Set(['ready', 'running', 'complete']);

function serviceStates(trial: TrialCluster): Map<string, ServiceState> {
  const states = new Map<string, ServiceState>();

  for (const { ID, Spec } of trial.all('service')) {
    const tasks = trial.tasksOf(ID);
    const wanted = tasks.filter(
      ({ DesiredState, Status }) => activeStates.has(DesiredState) && !isTerminal(Status.State),
    );
    const isCompleted = wanted.length === 0 && tasks.some(({ Status }) => Status.State === 'complete');
    const running = wanted.filter(({ Status }) => Status.State === 'running').length;
    states.set(Spec.Name, { running, desired: Spec.Mode?.Replicated?.Replicas ?? wanted.length, isCompleted });
  }
  return states;
}
