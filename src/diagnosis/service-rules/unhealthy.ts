import type { Task } from '../../api';
import { withoutCredentials } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { isLabelledOneShot, isServer, oneShotLabel, restartsAfterSuccess } from '../../observation/ends';
import { failuresByEnd, taskEvidence } from '../../observation/failures';
import { outlivedHealthCheck } from '../../observation/history/outcome';
import { localhostAdvice } from '../../observation/localhost';
import type { Observation } from '../../observation/observation';
import { isJob } from '../../observation/observation';
import type { ServiceRule, ServiceView } from '../../observation/slots';
import { describeFailingHealthCheck } from '../../rules/tasks/unhealthy';

const labelHint = say("If the service's tasks are meant to exit, give it the label {0}=true.", oneShotLabel);

/** Finds tasks that the engine stops because their health check fails. */
export const unhealthy: ServiceRule = (view) => {
  const found = failuresByEnd('unhealthy', view) ?? stoppedForGood(view);
  if (!found) return undefined;
  const { last, severity, evidence } = found;
  const isInferred = last.Status.State === 'complete' && !view.swarm.failedChecks?.has(last.ID);
  const cause = describeFailingHealthCheck(view.name);
  return {
    ...cause,
    severity,
    reason: isInferred ? say('probably unhealthy') : say('unhealthy'),
    message: isInferred
      ? say(
          'The health check of {0} probably fails. Its tasks exit with 0, as many servers do when Docker stops them, and the time of the exits matches the check’s interval and retries.',
          view.name,
        )
      : cause.message,
    evidence: [
      ...healthCheckEvidence(last, view.swarm),
      ...evidence,
      ...(isInferred && !isServer(view.service) ? [labelHint] : []),
    ],
    task: last.ID,
    fix: localhostAdvice(last) ?? cause.fix,
    command: healthCommandOf(last),
  };
};

/**
 * Finds a server that exited with 0 when it was stopped as unhealthy. With the restart condition `on-failure`, the
 * swarm never restarts it.
 */
function stoppedForGood({ service, history, slots, swarm }: ServiceView) {
  if (isJob(service) || isLabelledOneShot(service)) return undefined;

  const ends = slots
    .filter(({ current }) => current.Status.State === 'complete' && !restartsAfterSuccess(current))
    .map(({ current }) => history.runOf(current));
  const failed = ends.find(({ outcome }) => outcome === 'unhealthy');
  const run =
    failed ?? ends.find(({ task, outcome, duration }) => outcome === 'done' && outlivedHealthCheck(task, duration));
  if (!run) return undefined;

  return {
    last: run.task,
    severity: failed ? ('error' as const) : ('warning' as const),
    evidence: [...taskEvidence(run.task, swarm), say('The restart policy allows no more restarts.')],
  };
}

export const healthCommandOf = ({ Status }: Task): string =>
  `docker inspect --format '{{json .State.Health}}' ${Status.ContainerStatus?.ContainerID?.slice(0, 12) || 'CONTAINER'}`;

export function healthCheckEvidence({ ID, Spec }: Task, { failedChecks }: Observation): Message[] {
  const test = withoutCredentials(Spec).ContainerSpec?.Healthcheck?.Test?.slice(1).join(' ');
  const check = test ? say('Health check: {0}', test) : say('The health check comes from the image.');

  const output = failedChecks?.get(ID);
  if (output === undefined) return [check];
  return [
    check,
    output ? say('Output of the health check: {0}', output) : say('The health check failed without output.'),
  ];
}
