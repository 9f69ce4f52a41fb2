import { formatSize } from '../../formats/size';
import { demandOf, isPinned } from '../../stack/checks/cluster/capacity';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import type { ComposeService } from '../../stack/compose/types';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { noSuitableNode } from './no-suitable-node';
import type { Shortage } from './room';
import { countTasks, cpusOf, findShortages, isJob } from './room';

export const tooManyReplicas: Cause = {
  code: 'too-many-replicas',
  isCaseOf: noSuitableNode,
  stopsTasks: { symptom: 'no-node' },
  whileRunning: 'settled',
  inFiles: checkReplicas,
  page: {
    title: 'The swarm has no room for all tasks',
    what: 'Some tasks stay pending.',
    rule: 'Reserved CPUs and memory aren’t available to other tasks, even while they are unused. `max_replicas_per_node` and ports in host mode limit the number of tasks on a node.',
    fix: 'Run fewer tasks, lower their reservations, or add nodes.',
  },
};

function checkReplicas(facts: FileFacts, report: Report): void {
  const { view, cluster } = facts;
  if (!cluster?.nodes) {
    for (const [name, service] of view.services) checkOneNode(view, report, name, service);
    return;
  }

  const shortages = findShortages(facts);
  for (const shortage of shortages) if (shortage.room > 0) reportShortage(view, report, shortage);
  if (shortages.length === 0) checkTotal(facts, report, cluster.nodes);
}

function reportShortage(view: StackView, report: Report, { name, rooms, room, wanted }: Shortage): void {
  const deploy = ['services', name, 'deploy'];
  const path = view.has([...deploy, 'replicas']) ? [...deploy, 'replicas'] : ['services', name];
  const full = rooms.map(({ hostname, tasks }) => `${hostname} ${tasks}`).join(', ');
  const message = say('"{0}" needs {1} tasks, but the swarm has room for {2}: {3}.', name, wanted, room, full);
  report.add(view, path, 'failure', message, { isAboutCluster: true });
}

/** Reports a service that is pinned to one node and has more replicas than a node may run. */
function checkOneNode(view: StackView, report: Report, name: string, service: ComposeService): void {
  const demand = demandOf(service);
  const wanted = view.replicasOf(service) ?? 1;
  if (!demand || !isPinned(demand) || isJob(service) || wanted <= demand.maximum) return;
  const message = say(
    '"{0}" needs {1} tasks, but the only node that it may use has room for {2}.',
    name,
    wanted,
    demand.maximum,
  );
  report.add(view, ['services', name, 'deploy', 'replicas'], 'failure', message);
}

/** Checks that the whole stack's reservations fit at once, since they are held even when unused. */
function checkTotal(facts: FileFacts, report: Report, nodes: ClusterView['nodes'] & object): void {
  const { view } = facts;
  const active = nodes.filter((node) => node.Spec.Availability === 'active' && node.Status?.State !== 'down');
  const has = { cpus: 0, memory: 0 };
  for (const { Description } of active) {
    has.cpus += Description?.Resources?.NanoCPUs ?? Number.POSITIVE_INFINITY;
    has.memory += Description?.Resources?.MemoryBytes ?? Number.POSITIVE_INFINITY;
  }
  const wants = { cpus: 0, memory: 0 };
  for (const [, service] of view.services) {
    const tasks = isJob(service) ? 0 : (countTasks(facts, service) ?? 0);
    const { cpus, memory = 0 } = service.deploy?.resources?.reservations ?? {};
    wants.cpus += tasks * (cpus ? cpusOf(cpus) : 0);
    wants.memory += tasks * memory;
  }

  if (wants.memory > has.memory) {
    const message = say(
      'The stack reserves {0} of memory; the nodes have {1}.',
      formatSize(wants.memory),
      formatSize(has.memory),
    );
    report.add(view, ['services'], 'failure', message, { key: true, isAboutCluster: true });
  } else if (wants.cpus > has.cpus) {
    const message = say('The stack reserves {0} CPUs; the nodes have {1}.', wants.cpus / 1e9, has.cpus / 1e9);
    report.add(view, ['services'], 'failure', message, { key: true, isAboutCluster: true });
  }
}
