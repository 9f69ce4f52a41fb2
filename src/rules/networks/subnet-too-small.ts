import { say } from '../../stack/checks/file-problem';
import { hasUnknownPart } from '../../stack/compose/unknown';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { countTasks } from '../placement/room';
import type { DeclaredNetwork } from './declared-networks';
import { listCreatedNetworks } from './declared-networks';
import { subnetFull } from './subnet-full';

export const subnetTooSmall: Cause = {
  code: 'subnet-too-small',
  isCaseOf: subnetFull,
  stopsTasks: { symptom: 'no-container' },
  inFiles: checkSizes,
  page: {
    title: 'The network has too few addresses',
    what: 'When the subnet is full, further tasks and services get no address, and stay in the state "new". A node that gets no address rejects its tasks.',
    rule: 'The network needs one address for its gateway, and one for each service, each task and each node with a task. Tasks keep their address until they have stopped. If you don’t specify a subnet, the network has 253 addresses.',
    fix: 'Choose a larger subnet, such as a /22, or spread the services over several networks.',
    example: 'networks:\n  big:\n    ipam: {config: [{subnet: 10.200.0.0/22}]}',
  },
};

/** The prefix length of a network that specifies no subnet (ALLOC-10). */
const usualSize = 24;

/**
 * Checks that a network has addresses for its virtual IPs, tasks and load balancers (ALLOC-21, ALLOC-30, ALLOC-40,
 * ALLOC-42).
 */
function checkSizes(facts: FileFacts, report: Report): void {
  for (const network of listCreatedNetworks(facts.view)) checkSize(facts, report, network);
}

function checkSize(facts: FileFacts, report: Report, { name, subnets }: DeclaredNetwork): void {
  const { view, cluster } = facts;
  // A variable may name a larger network.
  if (hasUnknownPart(name)) return;

  let [services, tasks] = [0, 0];
  for (const [, service] of view.services) {
    if (!view.networksOf(service).includes(name)) continue;
    if (service.deploy?.endpoint_mode?.toLowerCase() !== 'dnsrr') services++;
    tasks += countTasks(facts, service) ?? 1;
  }
  const balancers = Math.min(tasks, cluster?.nodes?.length ?? 1);
  const sizes = subnets.length > 0 ? subnets.map(({ prefix }) => prefix.length) : [usualSize];
  if (subnets.some(({ prefix }) => prefix.family === 6)) return;
  const has = sizes.reduce((sum, length) => sum + Math.max(0, 2 ** (32 - length) - 3), 0);
  const needs = services + tasks + balancers;
  if (needs <= has) return;
  const message = say(
    'The network "{0}" has {1} addresses and needs {2}: {3} for services, {4} for tasks, {5} for nodes.',
    name,
    has,
    needs,
    services,
    tasks,
    balancers,
  );
  const path = subnets[0]?.path ?? ['networks', name];
  const isDeclared = view.has(path);
  report.add(view, isDeclared ? path : ['services'], 'failure', message, {
    key: subnets.length === 0,
  });
}
