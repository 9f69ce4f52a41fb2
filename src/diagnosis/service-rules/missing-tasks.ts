import type { Task } from '../../api';
import { isTerminal } from '../../api';
import { say } from '../../formats/message';
import { isServer, minute, publishesPorts, restartsAfterSuccess } from '../../observation/ends';
import { taskEvidence } from '../../observation/failures';
import { verbatim } from '../../observation/finding';
import { changeFix, restartFix, unpinFix } from '../../observation/fixes';
import { lastingTime } from '../../observation/history/tasks';
import {
  byID,
  isDown,
  isGlobal,
  isJob,
  millisecondsSince,
  nodeNameOf,
  sharesDataInUpdates,
  timeInState,
} from '../../observation/observation';
import type { ServiceRule, ServiceView, Symptom } from '../../observation/slots';
import { isLive, nodeMeetsConstraints } from '../../observation/slots';
import { describeRunsNowhere } from '../../rules/placement/runs-nowhere';
import { describeTasksMissing } from '../../rules/tasks/tasks-missing';
import { ranBeforeEvidence } from './early-exit';

/** Finds replicas whose task was stopped, and whose restart policy allows no new task. */
export const missingTasks: ServiceRule = (view) => {
  const { service, name, history, slots, wanted, swarm } = view;
  if (isJob(service) || millisecondsSince(swarm, service.UpdatedAt) < 5_000) return undefined;
  const stopped = slots
    .filter(({ current, failures }) => !isLive(current) && failures.length === 0 && !restartsNow(current))
    .map(({ current }) => current)
    .filter((task) => task.Status.State !== 'complete' || isStoppedServer(task, view))
    .filter((task) => !isGlobal(service) || timeInState(task, swarm) > 5_000);
  const missing = (isGlobal(service) ? 0 : wanted - slots.length) + stopped.length;
  if (missing <= 0) return undefined;
  const [task] = stopped;
  const condition = task?.Spec.RestartPolicy?.Condition || 'any';
  const cause = describeTasksMissing(name, missing);
  if (task && hasQuit(task, view)) return quitSymptom(task, view);

  return {
    ...cause,
    severity: 'error',
    reason: say('not restarted'),
    ...(task &&
      history.runOf(task).outcome === 'interrupted' && {
        message: say(
          "The service {0} stopped when {1} rebooted or its engine restarted, and the swarm doesn't start it again.",
          name,
          nodeNameOf(swarm, task),
        ),
      }),
    evidence: task
      ? [
          ...taskEvidence(task, swarm),
          ...(task.Status.State === 'shutdown'
            ? [say('The swarm stops a task when its node reboots, fails or is drained.')]
            : []),
          say('The restart policy (condition {0}) allows no more restarts.', condition),
        ]
      : [],
    ...(condition !== 'any' && isServer(service)
      ? changeFix(
          view,
          publishesPorts(service)
            ? say(
                'The service publishes a port, so it should always run. Change its restart policy, so that the swarm restarts it.',
              )
            : say(
                'A label marks this service as one that should always run. Change the restart policy, so that the swarm restarts the service.',
              ),
          {
            flags: `${sharesDataInUpdates(service) ? '--update-order stop-first ' : ''}--restart-condition any`,
            edit: { alwaysRestarts: true, stopsFirst: sharesDataInUpdates(service) },
            key: 'deploy.restart_policy.condition',
            value: 'any',
          },
        )
      : restartFix(view, cause.fix)),
    cause: isDown(byID(swarm.nodes, task?.NodeID)) ? task?.NodeID : undefined,
  };
};

/** True if a task that should keep running has exited with 0, and won't be restarted. */
const isStoppedServer = (task: Task, { history }: ServiceView): boolean =>
  !restartsAfterSuccess(task) && ['exited', 'interrupted'].includes(history.runOf(task).outcome);

/** True if a program exited with 0 so soon that it would do so again after a restart. */
function hasQuit(task: Task, { history }: ServiceView): boolean {
  const { outcome, duration } = history.runOf(task);
  const isShorterThanBefore = duration < Math.min(history.earlierUptime(task), minute);
  return outcome === 'exited' && (duration < lastingTime || isShorterThanBefore);
}

const quitSymptom = (task: Task, view: ServiceView): Symptom => ({
  code: 'tasks-missing',
  severity: 'error',
  reason: say('exited with {0}', 0),
  message: say(
    "The service {0} should keep running, but it exited with 0 soon after its start, and the swarm doesn't restart it.",
    view.name,
  ),
  evidence: [...taskEvidence(task, view.swarm), ...ranBeforeEvidence(task, view)],
  task: task.ID,
  fix: say('Give the service a command that stays in the foreground.'),
});

/** True if the orchestrator hasn't yet noticed that the task has ended. */
const restartsNow = ({ Status, DesiredState }: Task): boolean => isTerminal(Status.State) && DesiredState === 'running';

/** Finds a global service whose constraints fit no node. Such a service has no pending task. */
export const runsNowhere: ServiceRule = (view) => {
  const { service, name, slots } = view;
  const { nodes } = view.swarm;
  const constraints = service.Spec.TaskTemplate.Placement?.Constraints ?? [];
  if (
    !isGlobal(service) ||
    slots.length > 0 ||
    !nodes?.length ||
    nodes.some((node) => nodeMeetsConstraints(constraints, node))
  )
    return undefined;
  const cause = describeRunsNowhere(name);
  const unmet =
    constraints.find((constraint) => !nodes.some((node) => nodeMeetsConstraints([constraint], node))) ??
    constraints[0]!;
  return {
    ...cause,
    // An unmet platform constraint gets only a note, because stacks often include one agent for each platform.
    severity:
      isJob(service) || constraints.some((constraint) => constraint.includes('node.platform.')) ? 'note' : 'warning',
    reason: say('no node meets the constraint {0}', constraints.join(', ')),
    evidence: constraints.map(verbatim),
    ...unpinFix(view, cause.fix, unmet),
  };
};
