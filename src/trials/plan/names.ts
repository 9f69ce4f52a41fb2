import type { StoredTask } from '../../simulation/swarm/objects';
import type { TrialCluster } from '../copy/trial-cluster';

/** A name that containers of a service can no longer resolve. */
export interface LostName {
  readonly from: string;
  readonly name: string;
}

export interface KnownNames {
  /** The service names and aliases on each network. */
  readonly on: ReadonlyMap<string, ReadonlySet<string>>;
  /** The networks of each running service that the change can reach, and its own names. */
  readonly from: ReadonlyMap<string, ServiceNames>;
}

interface ServiceNames {
  readonly networks: readonly string[];
  readonly own: ReadonlySet<string>;
}

export function knownNames(trial: TrialCluster, clients: ReadonlySet<string>): KnownNames {
  const running = runningTasks(trial);
  const on = new Map<string, Set<string>>();
  const from = new Map<string, ServiceNames>();
  for (const { Spec } of trial.all('service')) {
    const own = new Set<string>();
    const networks: string[] = [];
    for (const { Target = '', Aliases = [] } of Spec.TaskTemplate.Networks ?? []) {
      networks.push(Target);
      const names = on.get(Target) ?? new Set();
      on.set(Target, names);
      for (const name of [Spec.Name, ...Aliases]) {
        own.add(name);
        names.add(name);
      }
    }
    if (clients.has(Spec.Name) && running.has(Spec.Name)) from.set(Spec.Name, { networks, own });
  }
  return { on, from };
}

/** Returns the names that services resolved before the deployment and, though still running, no longer resolve. */
export async function lostNames(
  trial: TrialCluster,
  before: KnownNames,
  clients: ReadonlySet<string>,
): Promise<LostName[]> {
  const now = knownNames(trial, clients);
  const running = runningTasks(trial);
  /** The names that disappeared, by network. */
  const gone = new Map<string, readonly string[]>();
  for (const [network, names] of before.on) {
    const still = now.on.get(network);
    gone.set(network, still ? [...names].filter((name) => !still.has(name)) : [...names]);
  }
  const lost: LostName[] = [];
  for (const [from, { networks, own }] of before.from) {
    const after = now.from.get(from)?.networks;
    if (!after) continue;
    const missed = networks.flatMap((network) =>
      after.includes(network) ? gone.get(network)! : [...before.on.get(network)!],
    );
    for (const name of new Set(missed)) {
      // Skip the service's own names, and names that still exist on another of its networks.
      if (own.has(name) || after.some((network) => now.on.get(network)?.has(name))) continue;
      if (!(await resolves(trial, running.get(from)!.ID, name))) lost.push({ from, name });
    }
  }
  return lost;
}

/** Leaves out the names of the services that the change removes. */
export function withoutRemovedNames(trial: TrialCluster, before: KnownNames, lost: readonly LostName[]): LostName[] {
  if (lost.length === 0) return [];

  const removed = new Set(
    [...before.from].flatMap(([service, { own }]) => (trial.swarm.store.named('service', service) ? [] : [...own])),
  );
  return lost.filter(({ name }) => !removed.has(name));
}

function runningTasks(trial: TrialCluster): Map<string, StoredTask> {
  const names = new Map(trial.all('service').map(({ ID, Spec }) => [ID, Spec.Name]));
  const tasks = trial.all('task').filter(({ Status }) => Status.State === 'running');
  return new Map(tasks.map((task) => [names.get(task.ServiceID ?? '') ?? '', task]));
}

async function resolves({ client }: TrialCluster, from: string, name: string): Promise<boolean> {
  const { rcode, answers } = await client.lab.lookUp({ from, name });
  return rcode === 'NOERROR' && answers.length > 0;
}
