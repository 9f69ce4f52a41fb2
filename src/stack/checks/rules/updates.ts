import type { Severity } from '../../../problems/problem';
import type { Report } from '../../../rules/check/report';
import type { ComposeService } from '../../compose/types';
import { replacementFix } from '../../fixes/fix';
import { changeTo } from '../change-to';
import { capacityFor, demandOf, isPinned } from '../cluster/capacity';
import type { ClusterView } from '../cluster/cluster-view';
import { say } from '../diagnostic';
import type { StackView } from '../stack-view';

/** Reports updates that never finish, or that stop all tasks at once (ORCH-85 to ORCH-89). */
export function checkUpdates(view: StackView, report: Report, cluster: ClusterView | undefined): void {
  for (const [name, service] of view.services) {
    if (service.deploy?.update_config?.order === 'start-first') checkStartFirst(view, report, name, service, cluster);
    else checkCapacity(view, report, name, service);
  }
}

/**
 * Reports `start-first` updates without room for a new task beside the old one. The new task stays pending, and the
 * update waits forever (SCHED-16 to SCHED-18, ORCH-89).
 */
function checkStartFirst(
  view: StackView,
  report: Report,
  name: string,
  service: ComposeService,
  cluster: ClusterView | undefined,
): void {
  const port = (service.ports ?? []).find((mapping) => mapping.mode === 'host' && mapping.published);
  const maximum = service.deploy?.placement?.max_replicas_per_node;
  const replicas = view.replicasOf(service);
  const path = ['services', name, 'deploy', 'update_config', 'order'];
  const add = (severity: Severity, message: ReturnType<typeof say>) =>
    report.add(view, path, severity, 'update-deadlock', message, {
      fixes: [changeTo(view, path, 'stop-first')],
      isAboutCluster: cluster?.nodes !== undefined,
    });
  if (replicas === undefined) {
    if (!port) return;
    const message = say(
      'Updates of "{0}" never finish: the new task on a node waits for port {1}, and the old task keeps that port until the new one runs.',
      name,
      port.published!,
    );
    add('error', message);
    return;
  }
  const demand = demandOf(service);
  if (replicas === 0 || !demand) return;
  if (cluster?.nodes) {
    const room = capacityFor(demand, cluster.nodes).reduce((sum, { tasks }) => sum + tasks, 0);
    if (room > replicas || room < replicas) return;
    const message = say(
      'Updates of "{0}" never finish: its tasks ({1}) fill the swarm, so no node has room for the first new task.',
      name,
      replicas,
    );
    add('error', message);
    return;
  }
  if (!port && !maximum) return;
  if (isPinned(demand) && replicas >= (port ? 1 : maximum!)) {
    add(
      'error',
      say('Updates of "{0}" never finish: the new task finds no room on the only node that it may use.', name),
    );
    return;
  }
  const message = port
    ? say(
        'Updates of "{0}" never finish unless the number of nodes exceeds {1}: each new task needs a node whose port {2} is free.',
        name,
        replicas,
        port.published!,
      )
    : say(
        'Updates of "{0}" never finish if its replicas ({1}) fill every node to the limit of {2} per node, because no node then has room for a new task.',
        name,
        replicas,
        maximum!,
      );
  add('warning', message);
}

/** Reports updates that stop all tasks at once, so that the service is down until the new tasks run. */
function checkCapacity(view: StackView, report: Report, name: string, service: ComposeService): void {
  const update = service.deploy?.update_config;
  const replicas = view.replicasOf(service);
  const at = update?.parallelism ?? 1;
  if (!update || replicas === 0 || replicas === 1) return;
  if (at !== 0 && (replicas === undefined || at < replicas)) return;
  const path = ['services', name, 'deploy', 'update_config', 'parallelism'];
  const fixes = [replacementFix(view, path, say('Update one task at a time'), 1)];
  const message =
    replicas === undefined
      ? say(
          'An update stops "{0}" on all nodes at the same time. The service doesn’t answer until the new tasks run.',
          name,
        )
      : say(
          'An update stops all {0} tasks of "{1}" at the same time. The service doesn’t answer until the new tasks run.',
          replicas,
          name,
        );
  report.add(view, path, 'warning', 'update-stops-all', message, { fixes });
}
