import { say } from '../../formats/message';
import type { ServiceView } from '../../observation/slots';
import type { Cause } from '../cause';
import type { Symptom } from '../in-swarm';
import { explainCrash, explainPrunedEnds } from './crash';
import { exitStatusOf, exitsWith, failuresByEnd } from './failures';

export const crashLoop: Cause = {
  code: 'crash-loop',
  isTaskFailure: true,
  page: {
    title: 'A service keeps crashing',
    what: 'The process of a service has exited with an error several times.',
    details: [
      'A service may crash until another one is ready, so `doctor --wait` tolerates crashes during its `--grace-period`. By default, it waits only ten seconds if there is nothing to wait for. That is the case if the service uses no network from outside its stack, and either it is the stack’s only service, or its update is paused and no other service has a new task.',
    ],
    sample: 'shop_web keeps crashing: it exited with 1 at least 3 times.',
    fix: 'Read the error with `docker service logs SERVICE`, and correct its cause. Exit code 137 often means that the task exceeded its memory limit.',
    manual: 'doctor.md#problems',
  },
  isCrash: true,
  layer: 'programs',
  inTasks: (view) => [...findCrashLoop(view), ...findPrunedEnds(view)],
};

/** Finds tasks that keep exiting with an error. */
function findCrashLoop(view: ServiceView): Symptom[] {
  const crashed = failuresByEnd('crashed', view);
  if (!crashed || crashed.count < 2) return [];

  const status = exitStatusOf(crashed.last);
  return explainCrash(crashed, view, {
    message: say('{0} keeps crashing: it exited with {1} at least {2} times.', view.name, status, crashed.count),
    reason: exitsWith(status, crashed),
  });
}

function findPrunedEnds(view: ServiceView): Symptom[] {
  const pruned = failuresByEnd('pruned', view);
  return pruned && pruned.count > 1 ? [explainPrunedEnds(pruned, view)] : [];
}
