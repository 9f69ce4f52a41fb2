import type { Service } from '../../api';
import type { ServiceFinding } from '../../observation/finding';
import { aboutService, bySeverity } from '../../observation/finding';
import type { ServiceRule, ServiceView, Symptom } from '../../observation/slots';
import { crash } from './crash';
import { earlyExit, prunedEnds } from './early-exit';
import { withRestart } from './given-up';
import { missingTasks, runsNowhere } from './missing-tasks';
import { noAddress } from './no-address';
import { oldTask } from './old-task';
import { pending } from './pending';
import { rejected } from './rejected';
import { slowStart } from './slow-start';
import { unhealthy } from './unhealthy';
import { withUpdate } from './update';

const failureRules: readonly ServiceRule[] = [rejected, crash, unhealthy];
const otherRules: readonly ServiceRule[] = [
  earlyExit,
  prunedEnds,
  pending,
  noAddress,
  slowStart,
  missingTasks,
  runsNowhere,
  oldTask,
];

/**
 * Returns a service's findings, the worst first. Other services' tasks are examined only if a task waits or has ended,
 * and their totals are cached for `swarm`.
 */
export function findingsOf(view: ServiceView): ServiceFinding[] {
  const apply = (rules: readonly ServiceRule[]) => rules.flatMap((rule) => rule(view) ?? []);
  const failures = apply(failureRules).map((symptom) => withRestart(view, symptom));
  const symptoms = [...failures, ...apply(otherRules)].sort(bySeverity);
  return withUpdate(view, symptoms)
    .map((symptom) => findingOf(view.service, symptom))
    .sort(bySeverity);
}

export const findingOf = (service: Service, symptom: Symptom): ServiceFinding => ({
  ...symptom,
  subject: aboutService(service),
  services: [service.ID],
});
