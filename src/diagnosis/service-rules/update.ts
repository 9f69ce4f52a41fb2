import { say } from '../../formats/message';
import { evidenceOf } from '../failures';
import { verbatim } from '../finding';
import { isRunning } from '../observation';
import type { ServiceView, Symptom } from '../slots';

/** Adds the state of the update. An update that stands still and the symptom that holds it up are one finding. */
export function withUpdate(view: ServiceView, symptoms: readonly Symptom[]): readonly Symptom[] {
  switch (view.service.UpdateStatus?.State) {
    case 'paused':
    case 'rollback_paused':
      return [paused(view, symptoms[0]), ...symptoms.slice(1)];
    case 'updating':
    case 'rollback_started':
      return symptoms.map((one) =>
        one.code === 'no-suitable-node' || one.code === 'no-address' ? stuck(view, one) : one,
      );
    case 'rollback_completed':
      return [...symptoms, rolledBack(view)];
    default:
      return symptoms;
  }
}

function paused({ service, name, slots, swarm }: ServiceView, symptom: Symptom | undefined): Symptom {
  const { State, Message = '' } = service.UpdateStatus!;
  const failed = slots.flatMap(({ tasks }) => tasks).find(({ ID }) => Message.includes(ID));
  const why = symptom ? [symptom.message, ...symptom.evidence] : failed ? evidenceOf(failed, swarm) : [];
  return {
    code: 'update-paused',
    severity: symptom ? 'error' : 'warning',
    evidence: [...why, verbatim(Message)],
    task: symptom ? symptom.task : failed?.Status.State === 'failed' ? failed.ID : undefined,
    ...(State === 'paused'
      ? {
          reason: say('update paused'),
          message: say('The update of {0} is paused, because a new task failed.', name),
          fix: say('Roll back, or correct the cause and update again.'),
          command: `docker service rollback ${name}`,
        }
      : {
          reason: say('rollback paused'),
          message: say('The rollback of {0} is paused, because a task failed.', name),
          fix: say('Correct the cause and update again.'),
          command: `docker service update --force ${name}`,
        }),
  };
}

function stuck({ service, name, slots }: ServiceView, symptom: Symptom): Symptom {
  const waitsForOld =
    symptom.needsRoom && slots.some(({ current, tasks }) => !isRunning(current) && tasks.some(isRunning));
  return {
    ...symptom,
    code: 'update-stuck',
    reason: say('update stuck: {0}', [symptom.reason]),
    message: say('The update of {0} is stuck: {1}.', name, [symptom.reason]),
    ...(waitsForOld &&
      service.UpdateStatus?.State === 'updating' && {
        fix: say('With start-first, the new task needs room while the old one still runs. Stop the old one first.'),
        command: `docker service update --update-order stop-first ${name}`,
      }),
  };
}

function rolledBack({ service, name }: ServiceView): Symptom {
  return {
    code: 'rolled-back',
    severity: 'note',
    reason: say('rolled back'),
    message: say('The last update of {0} was rolled back.', name),
    evidence: [verbatim(service.UpdateStatus?.Message ?? '')],
    fix: say('Find the cause before you deploy it again.'),
    command: `docker service ps --no-trunc ${name}`,
  };
}
