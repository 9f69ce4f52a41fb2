import type { Service } from '../../api';
import { say } from '../../formats/message';
import { healthCheckTimes, minute } from '../../observation/ends';
import { editFix } from '../../observation/fixes';
import type { Observation } from '../../observation/observation';
import { runsNow, stackOf, tasksByService, timeInState } from '../../observation/observation';
import { peersNamedIn } from '../../observation/peers';
import type { SwarmProblem } from '../../observation/swarm-problem';
import { aboutService, shortList } from '../../observation/swarm-problem';
import { changePartTo } from '../../stack/checks/change-to';
import type { Dependency } from '../../stack/checks/discovery/health';
import { dependenciesOf } from '../../stack/checks/discovery/health';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import type { ReportScope, Sign } from '../in-swarm';
import { unresolvedName } from '../names/no-shared-network';
import { crashLoop } from './crash-loop';
import { errorLine } from './failures';
import { taskFailed } from './task-failed';

export const mutualWait: Cause = {
  code: 'mutual-wait',
  provenBy: 'files',
  stopsTasks: { symptom: 'unhealthy', keys: [] },
  mayExplainFailure: true,
  isTaskFailure: true,
  inFiles: checkHealth,
  page: {
    title: 'Services wait for each other',
    what: 'No task becomes ready. If health checks wait for each other, Docker kills each task after its retries, and starts it again.',
    rule: 'A service’s name resolves only after one of its tasks is healthy. So a health check that uses the name of its own service never passes. The same is true for two services whose health checks call each other.',
    details: [
      'Services can also wait for each other in their start commands. Change one of them so that it starts and passes its health check without the others.',
      'The members of a cluster wait for each other if their health checks need a quorum, as `etcdctl endpoint health` and `mc ready` do. Swarmscope knows such checks for CockroachDB, Elasticsearch, etcd, Kafka, MinIO, OpenSearch and ZooKeeper.',
    ],
    sample: 'These services wait for each other, and none becomes ready: shop_api, shop_web.',
    fix: 'Let a health check test only its own container, at `127.0.0.1`.',
    example: 'healthcheck:\n  test: curl -f http://localhost/ || exit 1',
    manual: 'doctor.md#problems',
  },
  inReport: findMutualWaits,
};

/**
 * Reports health checks that wait for each other's service names, or their own. They never pass, because a name
 * resolves only once a task is healthy (DISC-53, DISC-60).
 */
function checkHealth({ view, names }: FileFacts, report: Report): void {
  const needs = new Map(view.services.map(([name]) => [name, dependenciesOf(view, name, names)]));
  const reported = new Set<string>();
  for (const [name] of view.services) {
    const cycle = cycleFrom(name, needs);
    if (!cycle || cycle.some((need) => reported.has(need.target))) continue;
    for (const need of cycle) reported.add(need.target);
    const { text, offset, host, isMember } = cycle[0]!;
    const part = { offset: text.offset + offset, length: host.length };
    if (isMember) {
      const message = say(
        'The health check of "{0}" passes only after it has found the other members, but their names resolve only after they are healthy. Use a check that tests only its own process.',
        name,
      );
      report.add(text.layer ?? view, text.path, 'failure', message, { part });
      for (const { target } of needs.get(name) ?? []) reported.add(target);
      continue;
    }
    if (cycle.length === 1) {
      const message = say(
        'The health check of "{0}" uses "{1}", but that name resolves only after "{0}" is healthy. Use localhost.',
        name,
        host,
      );
      const fixes = changePartTo(view, text.path, part, 'localhost');
      report.add(view, text.path, 'failure', message, { part, fixes });
      continue;
    }
    const chain = [name, ...cycle.map((need) => need.target)].join(' → ');
    const message = say('These services wait for each other, and none becomes ready: {0}.', chain);
    const related = cycle
      .slice(1)
      .map((need) => ({ path: need.text.path, message: say('This health check uses "{0}"', need.host) }));
    report.add(view, text.path, 'failure', message, { part, related });
  }
}

/** Returns the shortest chain of dependencies from a service back to itself, or undefined if there is none. */
function cycleFrom(name: string, needs: ReadonlyMap<string, readonly Dependency[]>): Dependency[] | undefined {
  const chains = new Map<string, Dependency[]>([[name, []]]);
  for (const [reached, chain] of chains) {
    for (const need of needs.get(reached) ?? []) {
      if (need.target === name) return [...chain, need];
      if (!chains.has(need.target)) chains.set(need.target, [...chain, need]);
    }
  }
  return undefined;
}

/** True if a line tells of a server that a program fails to find or to reach, or waits for. */
const namesMissingServer = (line: string): boolean =>
  unresolvedName.text.test(line) || /resolv|lookup|connect|reach|wait/i.test(line);

/** Finds each cycle of waiting services. It explains the failures of its members. */
function findMutualWaits(swarm: Observation, scope: ReportScope): Sign[] {
  const { failures } = scope;
  const waits = new Map(findWaits(swarm, scope));
  const reached = new Map([...waits.keys()].map((service) => [service, reachedFrom(service, waits)]));
  const circles: Sign[] = [];
  for (const [service, others] of reached) {
    const members = [...others].filter((other) => reached.get(other)?.has(service));
    for (const member of members) reached.delete(member);
    if (members.length < 2) continue;
    members.sort((a, b) => (a.Spec.Name < b.Spec.Name ? -1 : 1));
    const fix = say(
      "A service's name resolves only while one of its tasks runs and is healthy. Let one of the two services start and pass its health check without the other.",
    );
    circles.push({
      explains: members.flatMap(({ ID }) => failures.get(ID) ?? []),
      message: say('These services wait for each other, and none becomes ready: {0}.', namesOf(members)),
      level: 'failure',
      subject: aboutService(members[0]!),
      evidence: members.slice(0, 5).flatMap((member) => {
        const failure = failures.get(member.ID);
        const awaited = namesOf(waits.get(member)!.filter((other) => members.includes(other)));
        return [
          say('The service {0} waits for {1}.', member.Spec.Name, awaited),
          ...(failure ? [failure.message, ...failure.evidence.slice(0, 1)] : []),
        ];
      }),
      ...editFix(fix, stackOf(members[0]!)),
      serviceIDs: members.map(({ ID }) => ID),
    });
  }
  return circles;
}

const namesOf = (services: readonly Service[]): string => shortList(services.map(({ Spec }) => Spec.Name));

/** Returns the unready services, each with the services that its log, health check or command waits for. */
function findWaits(swarm: Observation, { services, failures, awaitedBy }: ReportScope): [Service, Service[]][] {
  if (!awaitedBy) return [];

  const unready = services.filter((service) => isUnready(service, failures.get(service.ID), swarm));
  return unready.map((service) => {
    const failure = failures.get(service.ID);
    const line = errorLine(swarm.logs?.get(failure?.task ?? '') ?? []) ?? '';
    const logged = namesMissingServer(line) ? peersNamedIn(line, service, swarm) : [];
    // A program that crashes with an unrelated error never gets to run its health check.
    const hasCrashed = line !== '' && (failure?.code === crashLoop.code || failure?.code === taskFailed.code);
    return [service, [...logged, ...(hasCrashed ? [] : awaitedBy(service))]];
  });
}

/**
 * True if no task keeps a service's name in the DNS: each task crashes, or its health check has had time to pass and
 * hasn't.
 */
function isUnready({ ID }: Service, failure: SwarmProblem | undefined, swarm: Observation): boolean {
  const tasks = tasksByService(swarm).get(ID) ?? [];
  const running = tasks.filter((task) => runsNow(task, swarm));
  if (running.length > 0)
    return failure?.code === crashLoop.code && running.every((task) => timeInState(task, swarm) < minute);
  return (
    failure !== undefined ||
    tasks.some(
      (task) =>
        task.Status.State === 'starting' && timeInState(task, swarm) > (healthCheckTimes(task)?.soonest ?? minute),
    )
  );
}

function reachedFrom(start: Service, waits: ReadonlyMap<Service, readonly Service[]>): Set<Service> {
  const reached = new Set(waits.get(start));
  for (const service of reached) for (const next of waits.get(service) ?? []) reached.add(next);
  return reached;
}
