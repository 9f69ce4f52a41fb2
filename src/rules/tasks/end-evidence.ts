// Says why a task has ended, for the rules about health checks, exits and updates.
import type { Task } from '../../api';
import { withoutCredentials } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { isLabelledOneShot, isServer, oneShotLabel } from '../../observation/ends';
import type { Observation } from '../../observation/observation';
import type { ServiceView } from '../../observation/slots';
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
