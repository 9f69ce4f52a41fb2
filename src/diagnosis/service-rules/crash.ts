import { say } from '../../formats/message';
import { formatSize } from '../../formats/size';
import { causeOf } from '../causes';
import type { Failures } from '../failures';
import { exitsWith, failuresBy, showsError } from '../failures';
import { nodeNameOf } from '../observation';
import type { ServiceRule, ServiceView, Symptom } from '../slots';
import { restartCommand } from './missing-tasks';

/** Finds tasks that exit with an error. */
export const crash: ServiceRule = (view) => {
  const found = failuresBy('crashed', view);
  if (!found) return undefined;
  const { last, count, severity, evidence } = found;
  const status = Number(/exit \((-?\d+)\)/.exec(last.Status.Err ?? '')?.[1] ?? last.Status.ContainerStatus?.ExitCode);
  const limit = status === 137 ? last.Spec.Resources?.Limits?.MemoryBytes : undefined;
  return {
    ...(count > 1 ? causeOf('crash-loop', view.name, status, count) : causeOf('task-failed', view.name, status)),
    severity,
    reason: count > 1 ? exitsWith(status, found) : say('exited with {0}', status),
    evidence,
    task: last.ID,
    ...(limit
      ? {
          fix: say('The program was killed, probably at its memory limit of {0}. Raise the limit.', formatSize(limit)),
          command: `docker service update --limit-memory ${formatSize(2 * limit)} ${view.name}`,
        }
      : adviceFor(found, status, view)),
  };
};

/** Chooses the fix for a crash. It points to the log only if the task has a log. */
function adviceFor(
  { last, count }: Failures,
  status: number,
  { service, name, swarm }: ServiceView,
): Partial<Pick<Symptom, 'fix' | 'command'>> {
  const log = swarm.logs?.get(last.ID);
  const node = nodeNameOf(swarm, last);
  const command = `docker service logs --tail 20 ${name}`;
  const hasError = log !== undefined && showsError(log);
  if (status === 255 && count === 1)
    return {
      fix: say(
        'Either the program failed, or {0} rebooted: the engine reports 255 then. After a reboot, a service with the restart condition "none" needs a new start.',
        node,
      ),
      command: !hasError && last.Spec.RestartPolicy?.Condition === 'none' ? restartCommand(service) : undefined,
    };
  if (hasError) return { fix: say('Correct the error that the log shows.'), command };
  if (status === 137) return { fix: say('The program was killed. Check whether {0} ran out of memory.', node) };
  if (last.Spec.LogDriver?.Name === 'none')
    return { fix: say('The service discards its output (log driver "none"). Choose another driver to see the error.') };
  if (!log && swarm.logs)
    return { fix: say("The swarm can't show its output. Look for it on {0}, or where its log driver sends it.", node) };
  if (log && !log.some((line) => line.trim()))
    return { fix: say('The program wrote nothing. Run its command by hand, with the same environment and mounts.') };
  return { command };
}
