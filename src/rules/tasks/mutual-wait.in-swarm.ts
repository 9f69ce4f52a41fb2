// Finds services that wait for each other's names. A name resolves only while a task runs and is healthy (DISC-53).
import type { Service } from '../../api';
import { say } from '../../formats/message';
import { healthCheckTimes, minute } from '../../observation/ends';
import { errorLine } from '../../observation/failures';
import type { SwarmProblem } from '../../observation/finding';
import { aboutService, shortList } from '../../observation/finding';
import { editFix } from '../../observation/fixes';
import type { Observation } from '../../observation/observation';
import { runsNow, stackOf, tasksByService, timeInState } from '../../observation/observation';
import { peersNamedIn } from '../../observation/peers';
import type { ReportScope, Sign } from '../in-swarm';
import { crashLoop } from './crash-loop';
import { taskFailed } from './task-failed';

/** Matches a log line about a host that a program can't reach. */
const unreachable =
  /bad address|resolv|host not found|(no such|unknown) ?host|not known|ENOTFOUND|EAI_AGAIN|NXDOMAIN|lookup|connect|reach|wait/i;

/** Finds each cycle of waiting services. It explains the failures of its members. */
export function findMutualWaits(swarm: Observation, scope: ReportScope): Sign[] {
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
      severity: 'error',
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
    const logged = unreachable.test(line) ? peersNamedIn(line, service, swarm) : [];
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
