import { say } from '../../formats/message';
import { hasFailed } from '../../observation/history';
import { isRolledBack } from '../../observation/observation';
import type { ServiceView } from '../../observation/slots';
import { hasSpec } from '../../observation/slots';
import { verbatim } from '../../observation/swarm-problem';
import type { Cause } from '../cause';
import type { Symptom } from '../in-swarm';
import { healthCheckFix } from '../tasks/unhealthy';
import { whyEnded } from './why-ended';

export const rolledBack: Cause = {
  code: 'rolled-back',
  errorTexts: [/rolled back due to failure|rollback completed/i],
  page: {
    title: 'An update was rolled back',
    what: 'The swarm or an operator has undone the last update of a service. The service doesn’t run the version that was deployed last.',
    sample: 'The last update of shop_web was rolled back, so it runs the previous version.',
    fix: 'Find out why the update was undone before you deploy it again. `docker service ps --no-trunc SERVICE` shows the errors of its tasks.',
    manual: 'doctor.md#problems',
  },
  layer: 'updates',
  inTasks: findRollback,
};

/**
 * Reports that a rollback left the service on an older version. A manual rollback, which keeps `PreviousSpec`, gets
 * only a note.
 */
function findRollback(view: ServiceView): Symptom[] {
  const { service, name, history, slots } = view;
  const { State, Message = '' } = service.UpdateStatus ?? {};
  if (!isRolledBack(service) || State === 'rollback_paused') return [];

  const [failed] = slots
    .flatMap(({ tasks }) => tasks)
    .filter(
      (task) =>
        (hasFailed(history.runOf(task)) || task.Status.State === 'complete') &&
        !hasSpec(task, service.Spec.TaskTemplate),
    )
    .sort((a, b) => Date.parse(b.CreatedAt) - Date.parse(a.CreatedAt));
  return [
    {
      level: service.PreviousSpec ? 'note' : 'warning',
      ...(State === 'rollback_started'
        ? { reason: say('rolling back'), message: say('The swarm is rolling back the last update of {0}.', name) }
        : {
            reason: say('rolled back'),
            message: say('The last update of {0} was rolled back, so it runs the previous version.', name),
          }),
      evidence: [...(failed ? whyEnded(failed, view) : []), ...(State === 'completed' ? [] : [verbatim(Message)])],
      task: failed?.Status.State === 'rejected' ? undefined : failed?.ID,
      fix:
        failed && history.runOf(failed).outcome === 'unhealthy'
          ? healthCheckFix(failed, view.swarm)
          : say('Find out why the update failed before you deploy it again.'),
    },
  ];
}
