import { say } from '../../formats/message';
import type { ServiceView } from '../../observation/slots';
import type { Cause } from '../cause';
import type { Symptom } from '../in-swarm';
import { explainCrash, explainPrunedEnds } from './crash';
import { exitStatusOf, failuresByEnd } from './failures';

export const taskFailed: Cause = {
  code: 'task-failed',
  errorTexts: [/task: non-zero exit \(\d+\)(?!: dockerexec)/i],
  isTaskFailure: true,
  page: {
    title: 'A task has failed',
    what: 'The process of a task has exited with an error. The service’s task history shows only one such failure so far.',
    sample: 'A task of shop_web exited with 1.',
    fix: 'Read the error with `docker service logs SERVICE`, and correct its cause.',
    manual: 'doctor.md#problems',
  },
  isCrash: true,
  layer: 'programs',
  inTasks: (view) => [...findFailedTask(view), ...findPrunedEnds(view)],
};

/** Finds a single task that has exited with an error. */
function findFailedTask(view: ServiceView): Symptom[] {
  const crashed = failuresByEnd('crashed', view);
  if (crashed?.count !== 1) return [];

  const status = exitStatusOf(crashed.last);
  return explainCrash(crashed, view, {
    message: say('A task of {0} exited with {1}.', view.name, status),
    reason: say('exited with {0}', status),
  });
}

function findPrunedEnds(view: ServiceView): Symptom[] {
  const pruned = failuresByEnd('pruned', view);
  return pruned?.count === 1 ? [explainPrunedEnds(pruned, view)] : [];
}
