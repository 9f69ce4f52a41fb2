import type { Service, Task } from '../../api';
import type { ServiceFinding } from '../finding';
import { aboutService, bySeverity } from '../finding';
import type { Observation } from '../observation';
import type { ServiceRule } from '../slots';
import { slotsOf } from '../slots';
import { crash } from './crash';
import { earlyExit } from './early-exit';
import { missingTasks, runsNowhere } from './missing-tasks';
import { noAddress } from './no-address';
import { pending } from './pending';
import { rejected } from './rejected';
import { slowStart } from './slow-start';
import { unhealthy } from './unhealthy';
import { withUpdate } from './update';

const rules: readonly ServiceRule[] = [
  rejected,
  crash,
  unhealthy,
  earlyExit,
  pending,
  noAddress,
  slowStart,
  missingTasks,
  runsNowhere,
];

/**
 * The findings about one service, the worst first. `tasks` are its own, with those that have ended. Only a service with
 * waiting tasks looks at the swarm's other tasks, and their sums are kept with `swarm`.
 */
export function diagnoseService(service: Service, tasks: readonly Task[], swarm: Observation): ServiceFinding[] {
  const view = { service, name: service.Spec.Name, slots: slotsOf(service, tasks, swarm), swarm };
  const symptoms = rules.flatMap((rule) => rule(view) ?? []).sort(bySeverity);
  return withUpdate(view, symptoms).map(({ needsRoom: _, ...symptom }) => ({
    ...symptom,
    subject: aboutService(service),
    services: [service.ID],
  }));
}
