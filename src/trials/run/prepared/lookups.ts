import { isAddress } from '../../../simulation/daemon';
import { CopyView } from '../../connections/copy-view';
import { distinctBrokenConnections } from '../../connections/words';
import type { TrialCluster } from '../../copy/trial-cluster';
import type { Plan, PlannedLookup } from '../../plan/plan';

/** Beyond this many lookups, only the connections that fail or change get one. */
const maxOtherLookups = 200;

export async function plannedLookups(trial: TrialCluster, plan: Plan): Promise<PlannedLookup[]> {
  const { connections = [], changes = [] } = plan.compared ?? {};
  const entries = [...distinctBrokenConnections(connections), ...changes, ...connections.slice(0, maxOtherLookups)];
  const queries = new Map(
    entries.flatMap(({ question }) => question ?? []).map((one) => [`${one.from} ${one.name}`, one]),
  );

  const copy = new CopyView(trial);
  const lookups: PlannedLookup[] = [];
  for (const { from, name } of queries.values()) {
    const [task] = copy.tasksOf(from);
    if (!task || isAddress(name)) continue;

    // The resolver refuses a name that DNS can't carry.
    const response = await trial.client.lab
      .resolve({ from: task.container.id, name, type: 'A' })
      .catch(() => undefined);
    if (!response) continue;

    const services = new Set(response.reply.answers.flatMap(({ data }) => copy.ownerOf(data) ?? []));
    const trace = response.trace.filter(({ hop }) => hop === 'resolver' || hop === 'network');
    lookups.push({ from, name, services: [...services].sort(), trace });
  }
  return lookups;
}
