import type { Service } from '../../api';
import type { Observation, ServiceState } from '../../diagnosis';
import { stateOf } from '../../diagnosis';
import { english } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { updatePaused } from '../../rules/updates/update-paused';
import type { ServiceNameFilter } from './settled';
import type { TrialCluster } from './trial-cluster';

export interface JudgedService {
  readonly service: Service;
  readonly state: ServiceState;
}

type Lists = Pick<Observation, 'services' | 'networks'>;

/** The last lists of each trial, with the stored objects that they show. */
const lastLists = new WeakMap<TrialCluster, { readonly stored: readonly object[]; readonly lists: Lists }>();

/** A trial looks at its swarm after each change of a task. These lists rarely change, and cost most to make. */
async function listsOf(trial: TrialCluster): Promise<Lists> {
  const stored = [...trial.all('service'), ...trial.all('network')];
  const last = lastLists.get(trial);
  if (last?.stored.length === stored.length && last.stored.every((object, at) => object === stored[at]))
    return last.lists;

  const { services, networks } = trial.client;
  const lists = { services: await services.list(), networks: await networks.list({ scope: ['swarm'] }) };
  lastLists.set(trial, { stored, lists });
  return lists;
}

/**
 * Returns the trial's current state for diagnosis, including powered-off machines that the managers haven't noticed
 * yet. `known` is an earlier result whose nodes, services and networks haven't changed.
 */
export async function observe(trial: TrialCluster, known?: Observation): Promise<Observation> {
  const nodes = known?.nodes ?? (await trial.client.nodes.list());
  const { services, networks } = known ?? (await listsOf(trial));

  let tasks: Observation['tasks'];
  return {
    now: trial.clock,
    poweredOff: trial.poweredOff,
    nodes,
    services,
    networks,
    get tasks() {
      tasks ??= trial.all('task');
      return tasks;
    },
  };
}

export const judgeService = (trial: TrialCluster, service: Service, swarm: Observation): ServiceState =>
  stateOf(service, trial.tasksOf(service.ID), swarm);

/** Returns the selected services with their states, sorted by name. */
export async function statesOf(trial: TrialCluster, counts: ServiceNameFilter = () => true): Promise<JudgedService[]> {
  const swarm = await observe(trial);
  const judged: JudgedService[] = [];
  for (const service of swarm.services ?? [])
    if (counts(service.Spec.Name)) judged.push({ service, state: judgeService(trial, service, swarm) });
  return judged.sort((a, b) => compareNatural(a.service.Spec.Name, b.service.Spec.Name));
}

/**
 * True if a service has all its tasks, however recently they started. With a paused update, every slot must have a
 * running task.
 */
export const isAtRest = ({ kind, isVerifying, problems, running, wanted }: ServiceState): boolean =>
  kind === 'well' ||
  kind === 'unknown' ||
  isVerifying === true ||
  (problems[0]?.code === updatePaused.code && running >= wanted);

/** Maps the name of each sick or unsettled service to a short reason. */
export async function sickServices(trial: TrialCluster): Promise<Map<string, string>> {
  const restless = (await statesOf(trial)).filter(({ state }) => state.kind === 'sick' || !isAtRest(state));
  return new Map(restless.map(({ service, state }) => [service.Spec.Name, english(state.reason!)]));
}
