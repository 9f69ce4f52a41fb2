// Deploys stacks to a copy of the swarm, and takes from the copy what the analysis needs after it is gone.
import type { Labels, Service } from '../../api';
import { isTerminal } from '../../api';
import type { TriedConnection } from '../connections/connection';
import type { ServiceState } from '../connections/map/connection-map';
import type { TrialCluster } from '../copy/trial-cluster';
import type { StackInput, TrialSettings } from '../plan/inputs';
import type { TriedPlan } from '../plan/plan';
import { tryDeployment } from '../run/stacks/plan-stacks';
import { connectionsOfCrashed } from './crashed-clients';
import { applyCopyRules } from './on-copy';
import { ownersOfServices } from './places';

/** The copy at the trial's end. A network's name is its ID here, so that the parts of several trials fit together. */
export interface CopyContents {
  readonly services: readonly { readonly service: Service; readonly state: ServiceState }[];
  readonly networks: readonly Readonly<{ Id: string; Name: string; Labels?: Labels; Internal?: boolean }>[];
}

export interface Deployment extends CopyContents {
  readonly plans: readonly TriedPlan[];
  readonly ofCrashed: readonly TriedConnection[];
  /** Undefined if no stack got as far as the copy. */
  readonly nodeCount: number | undefined;
}

/** Without `listsConnections`, the result has only the plans and the number of nodes. */
export async function deployStacks(
  settings: TrialSettings,
  stacks: readonly StackInput[],
  listsConnections = false,
): Promise<Deployment> {
  let nodeCount: number | undefined;
  let ofCrashed: TriedConnection[] = [];
  let contents: CopyContents = { services: [], networks: [] };

  const afterTrial: TrialSettings['afterTrial'] = async (copy, plans) => {
    await settings.afterTrial?.(copy, plans);
    nodeCount = copy.all('node').length;
    if (!listsConnections) return;

    contents = readContents(copy);
    ofCrashed = await connectionsOfCrashed(copy, ownersOfServices(stacks));
  };

  const changes = await tryDeployment({ ...settings, afterTrial }, stacks);
  return { ...contents, plans: changes.map(applyCopyRules), ofCrashed, nodeCount };
}

/** Joins the copies of several swarms. Of two objects with one name, the first counts. */
export function joinCopies(copies: readonly CopyContents[]): CopyContents {
  const all = copies.toReversed();
  const services = new Map(all.flatMap(({ services }) => services).map((one) => [one.service.Spec.Name, one]));
  const networks = new Map(all.flatMap(({ networks }) => networks).map((one) => [one.Name, one]));
  return { services: [...services.values()], networks: [...networks.values()] };
}

function readContents(copy: TrialCluster): CopyContents {
  const nameOf = (id = '') => copy.swarm.store.get('network', id)?.Spec.Name ?? id;
  const services = copy.all('service').map((stored) => {
    const { TaskTemplate } = stored.Spec;
    const Networks = TaskTemplate.Networks?.map((joined) => ({ ...joined, Target: nameOf(joined.Target) }));
    const Spec = { ...stored.Spec, TaskTemplate: { ...TaskTemplate, Networks } };
    return { service: { ...stored, ID: Spec.Name, Spec }, state: countTasks(copy, stored) };
  });

  const networks = copy
    .all('network')
    .map(({ Spec: { Name, Labels, Internal } }) => ({ Id: Name, Name, Labels, Internal }));
  return { services, networks };
}

/** The desired states of tasks that are meant to run. A job's task is meant to complete. */
const activeStates = new Set(['ready', 'running', 'complete']);

function countTasks(copy: TrialCluster, { ID, Spec }: Service): ServiceState {
  const tasks = copy.tasksOf(ID);
  const wanted = tasks.filter(
    ({ DesiredState, Status }) => activeStates.has(DesiredState) && !isTerminal(Status.State),
  );
  const isCompleted = wanted.length === 0 && tasks.some(({ Status }) => Status.State === 'complete');
  const running = wanted.filter(({ Status }) => Status.State === 'running').length;
  return { running, desired: Spec.Mode?.Replicated?.Replicas ?? wanted.length, isCompleted };
}
