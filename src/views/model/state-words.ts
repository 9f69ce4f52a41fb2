// The few words in which the trees and `swarmscope status` give a service's state.
import type { Service } from '../../api';
import type { ServiceProblem, ServiceState } from '../../diagnosis';
import type { Message } from '../../formats/message';
import { isUpdating } from '../../observation/observation';
import { t } from './l10n';

export type TaskCounts = Pick<ServiceState, 'running' | 'completed' | 'wanted'>;

/** Leaves out the tasks of a crash loop, so that the count stays the same from one restart to the next. */
export const countSteadyTasks = ({ kind, running, looping, completed, wanted }: ServiceState): TaskCounts => ({
  running: kind === 'sick' ? running - looping : running,
  completed,
  wanted,
});

export const isAllCompleted = ({ running, completed, wanted }: TaskCounts): boolean =>
  completed > 0 && completed >= wanted && running === 0;

/** Formats replicas as `2/3`, `1/2 (1 completed)` or `completed`. A completed task isn't missing. */
export function formatTaskCounts(counts: TaskCounts): string {
  const { running, completed, wanted } = counts;
  if (isAllCompleted(counts)) return t('completed');
  if (completed === 0) return `${running}/${wanted}`;

  return t('{0}/{1} ({2} completed)', running, Math.max(running, wanted - completed), completed);
}

/** Returns a service's worst error or warning. */
export const findWorstProblem = ({ problems }: ServiceState): ServiceProblem | undefined =>
  problems.find(({ level }) => level !== 'note');

/** A service that only starts has no cause, unless it has a warning. */
export function findShortCause(service: Service, state: ServiceState, worst?: ServiceProblem): Message | undefined {
  const isStarting = state.kind === 'changing' && !isUpdating(service);
  return (isStarting ? undefined : state.reason) ?? worst?.reason;
}
