// A change to the service `app`, which runs on the only node that takes tasks, as the input of a table.
import type { ContainerSpec } from '../../../api';
import type { ServiceFacts } from '../../../diagnosis/testing/timeline';
import { serviceOf, swarmAt, taskOf } from '../../../diagnosis/testing/timeline';
import { provenSettings } from '../../../stack/change/changed-service';
import type { Cause } from '../../cause';
import type { ChangeFacts } from '../../on-copy';
import { onCopy } from '../../testing/finders';

export interface ServiceChange {
  /** Absent for a new service. */
  readonly from?: ServiceFacts;
  readonly to: ServiceFacts;
  /** True if the service has no running task before the change. */
  readonly isIdle?: boolean;
  /** True if the trial has invented its swarm. */
  readonly isInvented?: boolean;
  /** Replace what the trial says about the service, and about the whole change. */
  readonly service?: Readonly<Record<string, unknown>>;
  readonly change?: Partial<ChangeFacts>;
}

export const onChange =
  (cause: Cause) =>
  ({ from, to, isIdle, isInvented, service, change }: ServiceChange): string[] => {
    const before = from && serviceOf('app', from);
    const after = serviceOf('app', to);
    const running = before && !isIdle ? [taskOf(before, 'running', 0, 1)] : [];
    const rollout = { updates: [{}], tasks: [] };
    const app = { name: 'app', image: 'app:2', before, after, wanted: after.Spec, running, rollout, starts: true };

    const cluster = isInvented ? undefined : { nodes: swarmAt(0, [], []).nodes, tasks: running };
    const facts = { isTried: true, cluster, evidence: provenSettings(cluster), services: [{ ...app, ...service }] };
    return onCopy(cause)({ ...facts, ...change } as unknown as ChangeFacts);
  };

export const withContainer = (more: ContainerSpec): ServiceFacts => ({
  task: { ContainerSpec: { Image: 'app:2', ...more } },
});

export const isRevert = { service: { isRevert: true } };
export const undescribed = { change: { undescribedImages: ['app:2'] } };
