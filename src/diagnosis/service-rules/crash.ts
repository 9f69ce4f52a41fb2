import { say } from '../../formats/message';
import { formatSize } from '../../formats/size';
import { exitsWith, failuresBy } from '../failures';
import type { ServiceRule } from '../slots';

/** The program exits with an error. */
export const crash: ServiceRule = (view) => {
  const found = failuresBy('crashed', view);
  if (!found) return undefined;
  const { last, count, severity, evidence } = found;
  const status = Number(/exit \((-?\d+)\)/.exec(last.Status.Err ?? '')?.[1] ?? last.Status.ContainerStatus?.ExitCode);
  const limit = status === 137 ? last.Spec.Resources?.Limits?.MemoryBytes : undefined;
  return {
    code: count > 1 ? 'crash-loop' : 'task-failed',
    severity,
    reason: count > 1 ? exitsWith(status, found) : say('exited with {0}', status),
    message:
      count > 1
        ? say('{0} keeps crashing: it exited with {1} at least {2} times.', view.name, status, count)
        : say('A task of {0} exited with {1}.', view.name, status),
    evidence,
    task: last.ID,
    ...(limit
      ? {
          fix: say('The program was killed, probably at its memory limit of {0}. Raise the limit.', formatSize(limit)),
          command: `docker service update --limit-memory ${formatSize(2 * limit)} ${view.name}`,
        }
      : { fix: say('Correct the error that the log shows.'), command: `docker service logs --tail 20 ${view.name}` }),
  };
};
