import type { TrialCluster } from '../copy/trial-cluster';

/** A name that containers of a service can no longer resolve. */
export interface LostName {
  readonly from: string;
  readonly name: string;
}

/** Notes the names on the clients' networks. The returned function finds those that no longer resolve. */
export function watchNames(trial: TrialCluster, clients: ReadonlySet<string>): () => Promise<LostName[]> {
  const before = readNames(trial);
  const running = [...clients].filter((client) => findRunningTask(trial, client));

  return async () => {
    const after = readNames(trial);
    const isRemoved = (service: string) => !trial.swarm.store.named('service', service);
    const removed = new Set(running.filter(isRemoved).flatMap(before.of));

    const lost: LostName[] = [];
    for (const from of running) {
      const task = findRunningTask(trial, from);
      if (!task) continue;

      const kept = new Set([...before.of(from), ...after.near(from)]);
      for (const name of new Set(before.near(from).filter((one) => !kept.has(one) && !removed.has(one)))) {
        const { rcode, answers } = await trial.client.lab.lookUp({ from: task.ID, name });
        if (rcode !== 'NOERROR' || answers.length === 0) lost.push({ from, name });
      }
    }
    return lost;
  };
}

/** Gives a service's own names and aliases, and all those on its networks. */
function readNames(trial: TrialCluster) {
  const joined = trial
    .all('service')
    .flatMap(({ Spec: { Name, TaskTemplate } }) =>
      (TaskTemplate.Networks ?? []).map(({ Target, Aliases = [] }) => ({ Name, Target, names: [Name, ...Aliases] })),
    );
  const byService = Map.groupBy(joined, ({ Name }) => Name);
  const byNetwork = Map.groupBy(joined, ({ Target }) => Target);

  const own = (service: string) => byService.get(service) ?? [];
  const near = (service: string) => own(service).flatMap(({ Target }) => byNetwork.get(Target) ?? []);
  return {
    of: (service: string) => own(service).flatMap(({ names }) => names),
    near: (service: string) => near(service).flatMap(({ names }) => names),
  };
}

const findRunningTask = (trial: TrialCluster, service: string) =>
  trial
    .tasksOf(trial.swarm.store.named('service', service)?.ID ?? '')
    .findLast(({ Status }) => Status.State === 'running');
