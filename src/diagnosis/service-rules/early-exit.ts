import type { Task } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import {
  isLabelledOneShot,
  isServer,
  minute,
  oneShotLabel,
  publishesPorts,
  restartDelayOf,
  taskLifetime,
} from '../../observation/ends';
import { exitsWith, failuresByEnd, taskEvidence } from '../../observation/failures';
import { suggestsRepeats } from '../../observation/history/outcome';
import type { ServiceRule, ServiceView, Symptom } from '../../observation/slots';
import { isUnclear } from '../../observation/slots';
import { describeExitLoop } from '../../rules/tasks/exit-loop';
import { describeFailingHealthCheck } from '../../rules/tasks/unhealthy';
import { healthCheckEvidence } from './unhealthy';

/** Explains why an exit with 0 counts as a failure, if only the service's earlier tasks show that. */
export function ranBeforeEvidence(task: Task, { service, history }: ServiceView): Message[] {
  if (isServer(service) || isLabelledOneShot(service) || history.earlierUptime(task) === 0) return [];
  return [
    say(
      'This exit counts as a failure, because an earlier version of the service kept running. If the new version is meant to exit, give the service the label {0}=true.',
      oneShotLabel,
    ),
  ];
}

/**
 * Finds tasks that keep exiting with 0. Suggests no command, because another restart condition would stop periodic
 * work.
 */
export const earlyExit: ServiceRule = (view) => {
  const found = failuresByEnd('exited', view);
  if (found?.severity !== 'error') return unclearEnds(view) ?? repeats(view);

  const { last, evidence } = found;
  const runsNowhere = view.slots.every(({ current }) => current.Status.State !== 'running');
  const isDown = runsNowhere && isLabelledOneShot(view.service) === false;
  return {
    ...describeExitLoop(view.name),
    severity: isDown || taskLifetime(last) < minute ? 'error' : 'warning',
    reason: exitsWith(0, found),
    evidence: [...evidence, ...ranBeforeEvidence(last, view)],
    task: last.ID,
    ...(publishesPorts(view.service) && { fix: say('Give the service a command that stays in the foreground.') }),
  };
};

/**
 * Finds tasks that keep ending while a low task history limit hides their exit status. Only a deployment wait sees such
 * tasks.
 */
export const prunedEnds: ServiceRule = (view) => {
  const found = failuresByEnd('pruned', view);
  const limit = view.swarm.self?.Cluster?.Spec?.Orchestration?.TaskHistoryRetentionLimit ?? 5;
  return (
    found && {
      code: found.count > 1 ? 'crash-loop' : 'task-failed',
      severity: found.severity,
      reason: say('restarts'),
      message: say('The swarm restarts the tasks of {0}, and its task history is too short to show why.', view.name),
      evidence: [say('Restarts that Swarmscope saw while it waited: at least {0}', found.count), ...found.evidence],
      fix: say(
        'Raise the task history limit, so that the swarm keeps stopped tasks and their logs. Then diagnose again.',
      ),
      // The command must not lower a limit. A negative limit keeps all tasks.
      command: limit >= 0 && limit < 5 ? 'docker swarm update --task-history-limit 5' : undefined,
    }
  );
};

/** Reports exits with 0 that nobody saw running. Repeated ones are a warning, unless the spec suggests periodic work. */
function unclearEnds({ name, history, slots, swarm }: ServiceView): Symptom | undefined {
  const ends = slots.find(isUnclear)?.tasks.filter((task) => history.runOf(task).outcome === 'unclear') ?? [];
  const [last] = ends;
  if (!last) return undefined;

  if (swarm.failedChecks?.has(last.ID))
    return {
      ...describeFailingHealthCheck(name),
      severity: ends.length > 1 ? 'error' : 'warning',
      reason: say('unhealthy'),
      evidence: [...healthCheckEvidence(last, swarm), ...taskEvidence(last, swarm)],
      task: last.ID,
    };

  return {
    code: 'exit-loop',
    severity: ends.length > 1 && !suggestsRepeats(last) ? 'warning' : 'note',
    reason: say('exits and restarts'),
    message: say(
      "The service {0} exits with 0 and starts again. The swarm doesn't show whether it is a periodic job, or whether its image's health check stops it.",
      name,
    ),
    evidence: taskEvidence(last, swarm),
    task: last.ID,
    fix: say(
      'Give the service the label {0}=true if its tasks are meant to exit, or {0}=false if they should keep running.',
      oneShotLabel,
    ),
  };
}

/**
 * Reports tasks that repeat quickly, as a note. That is probably intended, but a server that daemonizes looks the same.
 */
function repeats({ name, slots }: ServiceView): Symptom | undefined {
  const quick = slots.some(
    ({ lastEnd }) =>
      lastEnd?.outcome === 'repeated' &&
      restartDelayOf(lastEnd.task) < minute / 2 &&
      taskLifetime(lastEnd.task) < minute,
  );
  if (!quick) return undefined;
  return {
    code: 'exit-loop',
    severity: 'note',
    reason: say('repeats'),
    message: say(
      'The service {0} exits and restarts within a minute. That is normal for a periodic job, but not for a server.',
      name,
    ),
    evidence: [],
    fix: say('If the service is a server, give it a command that stays in the foreground.'),
  };
}
