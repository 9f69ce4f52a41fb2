import { stateOf } from '../../../diagnosis';
import { latestChange } from '../../../diagnosis/read';
import { failedBefore } from '../../../diagnosis/wait-scope';
import type { Message } from '../../../formats/message';
import type { ClusterView } from '../../../stack/checks';

/** Says so if an unchanged service already fails in the running swarm. */
export function noteEarlierFault(name: string, cluster: ClusterView = {}): Message[] {
  const service = cluster.services?.find(({ Spec }) => Spec.Name === name);
  const tasks = cluster.tasks?.filter(({ ServiceID }) => ServiceID === service?.ID);
  if (!service || !tasks) return [];

  const now = Date.parse(cluster.time ?? '') || latestChange(tasks);
  return stateOf(service, tasks, { ...cluster, now }).kind === 'sick' ? [failedBefore(name)] : [];
}
