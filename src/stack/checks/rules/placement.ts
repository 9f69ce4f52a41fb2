import { formatSize, parseCpus } from '../../../formats/size';
import type { Report } from '../../../rules/check/report';
import { unsetText } from '../../compose/interpolate';
import type { ComposeService } from '../../compose/types';
import type { NodeCapacity } from '../cluster/capacity';
import { capacityFor, demandOf, isPinned } from '../cluster/capacity';
import type { ClusterView } from '../cluster/cluster-view';
import type { Message } from '../diagnostic';
import { say } from '../diagnostic';
import type { StackView } from '../stack-view';

export function checkPlacement(view: StackView, report: Report, cluster: ClusterView | undefined): void {
  for (const [name, service] of view.services) {
    checkReservations(view, report, name, service);
    if (cluster?.nodes) checkRoom(view, report, name, service, cluster.nodes);
    else checkOneNode(view, report, name, service);
  }
  if (cluster?.nodes) checkTotal(view, report, cluster.nodes);
}

/** Reports reservations above the limits, which withhold resources that the service can never use. */
function checkReservations(view: StackView, report: Report, name: string, { deploy }: ComposeService): void {
  const { limits = {}, reservations = {} } = deploy?.resources ?? {};
  const path = ['services', name, 'deploy', 'resources', 'reservations'];
  if (limits.memory && (reservations.memory ?? 0) > limits.memory) {
    const [reserved, limit] = [formatSize(reservations.memory!), formatSize(limits.memory)];
    const message = say('"{0}" reserves {1} of memory, but its limit is {2}.', name, reserved, limit);
    report.add(view, [...path, 'memory'], 'warning', 'reservation-above-limit', message);
  }
  // A limit of 0 is no limit.
  if (!limits.cpus || cpusOf(limits.cpus) === 0) return;
  if (reservations.cpus && cpusOf(reservations.cpus) > cpusOf(limits.cpus)) {
    const message = say('"{0}" reserves {1} CPUs, but its limit is {2}.', name, reservations.cpus, limits.cpus);
    report.add(view, [...path, 'cpus'], 'warning', 'reservation-above-limit', message);
  }
}

/** A job's tasks run in turn if they don't all fit, so room for one task is enough. */
const isJob = ({ deploy }: ComposeService): boolean => deploy?.mode?.endsWith('-job') ?? false;

function cpusOf(text: string): number {
  try {
    return parseCpus(text);
  } catch {
    return 0;
  }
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
  report.add(view, ['services', name, 'deploy', 'replicas'], 'error', 'too-many-replicas', message);
}

function checkRoom(
  view: StackView,
  report: Report,
  name: string,
  service: ComposeService,
  nodes: ClusterView['nodes'] & object,
): void {
  const demand = demandOf(service);
  if (!demand || demand.constraints.some(({ value }) => value.includes(unsetText))) return;
  const rooms = capacityFor(demand, nodes);
  const room = rooms.reduce((sum, { tasks }) => sum + tasks, 0);
  const wanted = view.replicasOf(service) ?? 1;
  if (wanted === 0 || room >= (isJob(service) ? 1 : wanted)) return;
  const placement = ['services', name, 'deploy', 'placement'];
  const deploy = ['services', name, 'deploy'];
  if (room === 0) {
    const asksConstraint = demand.constraints.length > 0 && view.has([...placement, 'constraints']);
    const resources = [...deploy, 'resources', 'reservations'];
    const path = asksConstraint ? [...placement, 'constraints'] : view.has(resources) ? resources : ['services', name];
    const message = say('No node can run "{0}": {1}.', name, reasonsByNode(rooms));
    report.add(view, path, 'error', 'no-suitable-node', message, { key: true, isAboutCluster: true });
    return;
  }
  const path = view.has([...deploy, 'replicas']) ? [...deploy, 'replicas'] : ['services', name];
  const full = rooms.map(({ hostname, tasks }) => `${hostname} ${tasks}`).join(', ');
  const message = say('"{0}" needs {1} tasks, but the swarm has room for {2}: {3}.', name, wanted, room, full);
  report.add(view, path, 'error', 'too-many-replicas', message, { isAboutCluster: true });
}

/** Returns the reason why each node can't run the service, cutting a long list after six nodes. */
function reasonsByNode(rooms: readonly NodeCapacity[]): Message[] {
  const reasons = rooms.map(({ hostname, why }) => why ?? say('{0} has too few resources', hostname));
  const rest = reasons.length - 6;
  return rest > 1 ? [...reasons.slice(0, 6), say('and {0} more', rest)] : reasons;
}

/** Checks that the whole stack's reservations fit at once, since they are held even when unused. */
function checkTotal(view: StackView, report: Report, nodes: ClusterView['nodes'] & object): void {
  const active = nodes.filter((node) => node.Spec.Availability === 'active' && node.Status?.State !== 'down');
  const has = { cpus: 0, memory: 0 };
  for (const { Description } of active) {
    has.cpus += Description?.Resources?.NanoCPUs ?? Number.POSITIVE_INFINITY;
    has.memory += Description?.Resources?.MemoryBytes ?? Number.POSITIVE_INFINITY;
  }
  const wants = { cpus: 0, memory: 0 };
  for (const [, service] of view.services) {
    const tasks = isJob(service) ? 0 : (view.replicasOf(service) ?? active.length);
    const { cpus, memory = 0 } = service.deploy?.resources?.reservations ?? {};
    wants.cpus += tasks * (cpus ? cpusOf(cpus) : 0);
    wants.memory += tasks * memory;
  }
  if (report.found.some(({ code }) => code === 'too-many-replicas' || code === 'no-suitable-node')) return;
  if (wants.memory > has.memory) {
    const message = say(
      'The stack reserves {0} of memory; the nodes have {1}.',
      formatSize(wants.memory),
      formatSize(has.memory),
    );
    report.add(view, ['services'], 'error', 'too-many-replicas', message, { key: true, isAboutCluster: true });
  } else if (wants.cpus > has.cpus) {
    const message = say('The stack reserves {0} CPUs; the nodes have {1}.', wants.cpus / 1e9, has.cpus / 1e9);
    report.add(view, ['services'], 'error', 'too-many-replicas', message, { key: true, isAboutCluster: true });
  }
}
