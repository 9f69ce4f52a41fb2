import type { Level } from '../../problems/level';
import { changeTo } from '../../stack/checks/change-to';
import { capacityFor, demandOf, isPinned } from '../../stack/checks/cluster/capacity';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import type { ComposeService } from '../../stack/compose/types';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { updateStuck } from './update-stuck';

export const updateDeadlock: Cause = {
  code: 'update-deadlock',
  provenBy: 'docker',
  isCaseOf: updateStuck,
  stopsTasks: { symptom: 'no-node' },
  inFiles: checkUpdates,
  decidedBy: ['mode', 'placement', 'ports', 'replicas', 'resources', 'update_config'],
  page: {
    title: 'An update of this service can wait forever',
    what: 'The first new task finds no node with enough capacity and stays pending. The update waits for it, and neither continues nor rolls back.',
    rule: 'With `order: start-first`, the old task keeps its place on the node, its port in host mode and its reservations until the new task runs. A pending task does not count as failed.',
    fix: 'Use `stop-first`, or leave enough free capacity on the nodes for one more task.',
  },
};

/**
 * Reports `start-first` updates without room for a new task beside the old one. The new task stays pending, and the
 * update waits forever (SCHED-16 to SCHED-18, ORCH-89).
 */
function checkUpdates({ view, cluster }: FileFacts, report: Report): void {
  for (const [name, service] of view.services)
    if (service.deploy?.update_config?.order === 'start-first') checkStartFirst(view, report, name, service, cluster);
}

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
  const add = (level: Level, message: ReturnType<typeof say>) =>
    report.add(view, path, level, message, {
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
    add('failure', message);
    return;
  }
  const demand = demandOf(service);
  if (replicas === 0 || !demand) return;
  if (cluster?.nodes) {
    const room = capacityFor(demand, cluster.nodes).reduce((sum, { tasks }) => sum + tasks, 0);
    if (room !== replicas) return;
    const message = say(
      'Updates of "{0}" never finish: its tasks ({1}) fill the swarm, so no node has room for the first new task.',
      name,
      replicas,
    );
    add('failure', message);
    return;
  }
  if (!port && !maximum) return;
  if (isPinned(demand) && replicas >= (port ? 1 : maximum!)) {
    add(
      'failure',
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
