// Says why a task has ended, for the rules about health checks, exits and updates.
import type { Task } from '../../api';
import { withoutCredentials } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { formatSize } from '../../formats/size';
import { healthCheckTimes, isLabelledOneShot, isServer, oneShotLabel } from '../../observation/ends';
import { hasPassedChecks } from '../../observation/history/outcome';
import type { Observation } from '../../observation/observation';
import type { ServiceView } from '../../observation/slots';
import { exceededLimitOf, showsError, taskEvidence } from './failures';
import { cleanLogLine, quoteOutput } from './quote';

export const healthCommandOf = ({ Status }: Task): string =>
  `docker inspect --format '{{json .State.Health}}' ${Status.ContainerStatus?.ContainerID?.slice(0, 12) || 'CONTAINER'}`;

export function healthCheckEvidence(task: Task, swarm: Observation): Message[] {
  const { ID, Spec } = task;
  const test = withoutCredentials(Spec).ContainerSpec?.Healthcheck?.Test?.slice(1).join(' ');
  const check = test ? say('Health check: {0}', test) : say('The health check comes from the image.');

  const output = swarm.failedChecks?.get(ID);
  if (output === undefined) return [check];
  return [
    check,
    output
      ? say('Output of the health check: {0}', quoteOutput(cleanLogLine(output, task, swarm), healthCommandOf(task)))
      : say('The health check failed without output.'),
  ];
}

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
