import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import { nodesFor } from '../../stack/change/changed-service';
import { healthCheckMount } from '../../stack/change/specs';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf, unprovenServices } from '../on-copy';

export const untriedHealthCheck: Cause = {
  code: 'health-check',
  level: 'doubt',
  page: {
    title: 'The plan can’t tell whether a health check passes',
    what: 'The health check depends on files in a mount, or on an application that Swarmscope only imitates.',
    fix: 'Run the command of the health check in a real container.',
  },
  onCopy: findChecksOfMounts,
};

/** Doubts a health check that reads a mount, unless it passes with that mount on each node that may get a task. */
function* findChecksOfMounts(facts: ChangeFacts): Generator<Problem> {
  for (const { name, running, wanted } of unprovenServices(facts)) {
    const container = wanted.TaskTemplate.ContainerSpec;
    const mount = healthCheckMount(container);
    if (!mount) continue;

    const passing = running.filter(
      ({ Spec: { ContainerSpec: old } }) =>
        sameSpec(old?.Healthcheck?.Test, container?.Healthcheck?.Test) &&
        healthCheckMount(old)?.Source === mount.Source,
    );
    const proven = new Set(passing.map(({ NodeID }) => NodeID));
    const nodes = nodesFor(wanted, facts.cluster);
    if (nodes.length > 0 && nodes.every(({ ID }) => proven.has(ID))) continue;

    const message = say(
      'Swarmscope doesn’t know whether the health check of {0} passes, because the check reads {1}, which is mounted from {2}.',
      name,
      mount.Target ?? '',
      mount.Source ?? '',
    );
    yield doubtOf(untriedHealthCheck, [name], message);
  }
}
