import type { Task } from '../../api';
import { withoutCredentials } from '../../formats/credentials';
import { say } from '../../formats/message';
import { causeOf } from '../causes';
import { isLabelledOneShot, isServer, outlivedHealthCheck, restartsAfterSuccess } from '../ends';
import { failuresByEnd, taskEvidence } from '../failures';
import { localhostAdvice } from '../localhost';
import { isJob } from '../observation';
import type { ServiceRule, ServiceView } from '../slots';

/** Finds tasks that the engine stops because their health check fails. */
export const unhealthy: ServiceRule = (view) => {
  const found = failuresByEnd('unhealthy', view) ?? stoppedForGood(view);
  if (!found) return undefined;
  const { last, severity, evidence } = found;
  const isInferred = last.Status.State === 'complete';
  const cause = causeOf('unhealthy', view.name);
  return {
    ...cause,
    severity,
    reason: isInferred ? say('probably unhealthy') : say('unhealthy'),
    message: isInferred
      ? say(
          'The health check of {0} probably fails: its tasks end with 0 once the check has had time to fail.',
          view.name,
        )
      : cause.message,
    evidence: [healthCheckEvidence(last), ...evidence],
    task: last.ID,
    fix: localhostAdvice(last) ?? cause.fix,
    command: healthCommandOf(last),
  };
};

/**
 * Finds a server that exited with 0 when it was stopped as unhealthy. With the restart condition `on-failure`, the
 * swarm never restarts it.
 */
function stoppedForGood({ service, slots, wanted, swarm }: ServiceView) {
  if (isJob(service) || isLabelledOneShot(service)) return undefined;
  const last = slots.find(
    ({ current }) =>
      current.Status.State === 'complete' && !restartsAfterSuccess(current) && outlivedHealthCheck(current, 0),
  )?.current;
  return (
    last && {
      last,
      severity: isServer(service) || wanted > 1 ? ('error' as const) : ('warning' as const),
      evidence: [...taskEvidence(last, swarm), say('The restart policy starts no further task.')],
    }
  );
}

export const healthCommandOf = ({ Status }: Task): string =>
  `docker inspect --format '{{json .State.Health}}' ${Status.ContainerStatus?.ContainerID?.slice(0, 12) || 'CONTAINER'}`;

export function healthCheckEvidence({ Spec }: Task) {
  const test = withoutCredentials(Spec).ContainerSpec?.Healthcheck?.Test?.slice(1).join(' ');
  return test ? say('Health check: {0}', test) : say('The health check comes from the image.');
}
