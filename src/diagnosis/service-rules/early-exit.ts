import { say } from '../../formats/message';
import { causeOf } from '../causes';
import { minute, publishesPorts, repeatsOnPurpose, restartDelayOf, taskLifetime } from '../ends';
import { exitsWith, failuresByEnd } from '../failures';
import type { ServiceRule, ServiceView, Symptom } from '../slots';

/**
 * Finds tasks that keep exiting with 0. Suggests no command, because another restart condition would stop periodic
 * work.
 */
export const earlyExit: ServiceRule = (view) => {
  const found = failuresByEnd('completed', view);
  if (found?.severity !== 'error') return repeats(view);
  const { last, evidence } = found;
  return {
    ...causeOf('exit-loop', view.name),
    severity: taskLifetime(last) < minute ? 'error' : 'warning',
    reason: exitsWith(0, found),
    evidence,
    task: last.ID,
    ...(publishesPorts(view.service) && { fix: say('Give it a command that stays in the foreground.') }),
  };
};

/**
 * Finds tasks that keep ending while a low task history limit hides their exit status. Only a deployment wait sees such
 * tasks.
 */
export const prunedEnds: ServiceRule = (view) => {
  const found = failuresByEnd('pruned', view);
  return (
    found && {
      code: found.count > 1 ? 'crash-loop' : 'task-failed',
      severity: found.severity,
      reason: say('restarts'),
      message: say('The swarm restarts the tasks of {0}, and its task history is too short to show why.', view.name),
      evidence: [say('Restarts that the wait has seen: at least {0}', found.count), ...found.evidence],
      fix: say('Let the swarm keep ended tasks and their logs, and ask again.'),
      command: 'docker swarm update --task-history-limit 5',
    }
  );
};

/**
 * Reports tasks that repeat quickly, as a note. That is probably intended, but a server that daemonizes looks the same.
 */
function repeats({ service, name, slots }: ServiceView): Symptom | undefined {
  const quick = slots.some(({ current, tasks: [, last] }) => {
    return (
      last &&
      restartDelayOf(last) < minute / 2 &&
      taskLifetime(last) < minute &&
      repeatsOnPurpose(service, last, current)
    );
  });
  if (!quick) return undefined;
  return {
    code: 'exit-loop',
    severity: 'note',
    reason: say('repeats'),
    message: say('{0} ends and starts again within a minute. That suits periodic work, but not a server.', name),
    evidence: [],
    fix: say('If it is a server, give it a command that stays in the foreground.'),
  };
}
