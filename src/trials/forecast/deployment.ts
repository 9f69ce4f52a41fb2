import { verbatim } from '../../diagnosis/finding';
import { groupBy } from '../../formats/collections';
import type { ClusterView } from '../../stack/checks';
import type { PlanOptions } from '../plan/plan';
import { planStack } from '../plan/plan';
import { brokenConnectionsOf, outagesOf } from '../plan/verdict';
import type { Forecast } from './forecast';
import { rolloutTaskCounts } from './forecast';
import { dataLeftBy } from './local-data';

/** Forecasts `docker stack deploy` by running a plan, so that the confirmation dialog and the plan's tab agree. */
export async function forecastDeployment(options: PlanOptions & { readonly cluster: ClusterView }): Promise<Forecast> {
  const { cluster, signal } = options;
  const plan = await planStack(options);
  signal?.throwIfAborted();
  const { refusal, failures = [], leftData = [], services = [], rollouts, notChecked = [] } = plan;
  const removed = new Set(services.flatMap(({ service, change }) => (change === 'remove' ? service : [])));
  const tasks = groupBy(cluster.tasks ?? [], ({ ServiceID }) => ServiceID);
  const ofRemoved = (cluster.services ?? [])
    .filter(({ Spec }) => removed.has(Spec.Name))
    .flatMap(({ ID, Spec }) => dataLeftBy({ name: Spec.Name, stopped: tasks.get(ID) ?? [] }, cluster));
  return {
    refusals: refusal === undefined ? [] : [refusal],
    outages: outagesOf(plan),
    failures: failures.map(({ message }) => verbatim(message)),
    tasks: rolloutTaskCounts(rollouts.filter(({ isJob }) => !isJob)),
    dataLeft: [...leftData.map(({ message }) => verbatim(message)), ...ofRemoved],
    brokenConnections: brokenConnectionsOf(plan, true).map(({ message }) => verbatim(message)),
    notChecked: notChecked.map(({ message }) => verbatim(message)),
    isPartial: notChecked.some(({ code }) => code === 'uncopied'),
  };
}
