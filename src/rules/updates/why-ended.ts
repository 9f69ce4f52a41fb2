// Says why a task of a paused or rolled back update has ended.
import type { Task } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { formatSize } from '../../formats/size';
import { healthCheckTimes } from '../../observation/ends';
import { hasPassedChecks } from '../../observation/history/outcome';
import type { Observation } from '../../observation/observation';
import type { ServiceView } from '../../observation/slots';
import { healthCheckEvidence, ranBeforeEvidence } from '../tasks/end-evidence';
import { exceededLimitOf, showsError, taskEvidence } from '../tasks/failures';

export function limitEvidence(task: Task | undefined, swarm: Observation): Message[] {
  const limit = task && exceededLimitOf(task, swarm);
  if (!limit) return [];

  return swarm.containerEnds?.has(task.ID)
    ? [say('The kernel killed the process for lack of memory. Its limit is {0}.', formatSize(limit))]
    : [say('The process was killed, probably at its memory limit of {0}.', formatSize(limit))];
}

/** Explains why a task of an update ended. */
export function whyEnded(task: Task, view: ServiceView): Message[] {
  const { history, swarm } = view;
  const isClean = task.Status.State === 'complete';
  const evidence = taskEvidence(task, swarm);
  const hasFailedCheck = swarm.failedChecks?.has(task.ID);
  if (history.runOf(task).outcome !== 'unhealthy' && !hasFailedCheck)
    return isClean && !healthCheckTimes(task)
      ? [
          hasPassedChecks(task, swarm)
            ? say('The task exited with code 0, because its command ended.')
            : say("The task exited with code 0: its command ended, or its image's health check failed."),
          ...evidence,
          ...ranBeforeEvidence(task, view),
        ]
      : [...evidence, ...limitEvidence(task, swarm)];
  return [
    isClean && !hasFailedCheck
      ? say(
          'The health check probably failed. The task exited with 0, as many servers do when Docker stops them, and the time of the exit matches the check’s interval and retries.',
        )
      : say('The health check failed, so the engine stopped the task.'),
    ...healthCheckEvidence(task, swarm),
    // If the engine stopped the program, its last log line isn't the cause, so show the log only if it has an error.
    ...(showsError(swarm.logs?.get(task.ID) ?? []) ? evidence : evidence.slice(-1)),
  ];
}
