// Finds services that wait for each other's names. A name resolves only while a task runs and is healthy (DISC-53).
import type { Service } from '../../api';
import type { Finding, Observation } from '../../diagnosis';
import { say } from '../../formats/message';
import { healthCheckTimes, minute } from '../../observation/ends';
import { errorLine } from '../../observation/failures';
import { aboutService, shortList } from '../../observation/finding';
import { editFix } from '../../observation/fixes';
import { runsNow, stackOf, tasksByService, timeInState } from '../../observation/observation';
import { peersNamedIn } from '../../observation/peers';
import { describeMutualWait } from '../../rules/tasks/mutual-wait';
import { StackNames } from '../../stack/checks/discovery/names';
import { dependenciesOf } from '../../stack/checks/discovery/health';
import { StackView } from '../../stack/checks/stack-view';
import type { RunningStack } from './risks';
import { failuresByService } from './risks';

/** Matches a log line about a host that a program can't reach. */
const unreachable =
  /bad address|resolv|host not found|(no such|unknown) ?host|not known|ENOTFOUND|EAI_AGAIN|NXDOMAIN|lookup|connect|reach|wait/i;

/** Replaces the findings of services that wait for each other with one finding for each cycle. */
export function withMutualWaits(
  findings: readonly Finding[],
  swarm: Observation,
  stacks: readonly RunningStack[],
): Finding[] {
  const failures = failuresByService(findings);
  const waits = new Map(stacks.flatMap((stack) => waitsIn(stack, failures, swarm)));
  const reached = new Map([...waits.keys()].map((service) => [service, reachedFrom(service, waits)]));
  const merged = new Set<Finding | undefined>();
  const circles: Finding[] = [];
  for (const [service, others] of reached) {
    const members = [...others].filter((other) => reached.get(other)?.has(service));
    for (const member of members) reached.delete(member);
    if (members.length < 2) continue;
    members.sort((a, b) => (a.Spec.Name < b.Spec.Name ? -1 : 1));
    for (const { ID } of members) merged.add(failures.get(ID));
    const cause = describeMutualWait(namesOf(members));
    circles.push({
      ...cause,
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
      ...editFix(cause.fix, stackOf(members[0]!)),
      services: members.map(({ ID }) => ID),
    });
  }
  return [...circles, ...findings.filter((finding) => !merged.has(finding))];
}

const namesOf = (services: readonly Service[]): string => shortList(services.map(({ Spec }) => Spec.Name));

/** Returns the stack's unready services, each with the services that its log, health check or command waits for. */
function waitsIn(
  { stack, loaded, byKey }: RunningStack,
  failures: ReadonlyMap<string, Finding>,
  swarm: Observation,
): (readonly [Service, Service[]])[] {
  const unready = [...byKey].filter(([, service]) => isUnready(service, failures.get(service.ID), swarm));
  if (unready.length === 0) return [];
  const view = new StackView(loaded, stack || undefined);
  const names = new StackNames(view);
  return unready.map(([key, service]) => {
    const failure = failures.get(service.ID);
    const line = errorLine(swarm.logs?.get(failure?.task ?? '') ?? []) ?? '';
    const logged = unreachable.test(line) ? peersNamedIn(line, service, swarm) : [];
    // A program that crashes with an unrelated error never gets to run its health check.
    const hasCrashed = line !== '' && (failure?.code === 'crash-loop' || failure?.code === 'task-failed');
    const declared = hasCrashed
      ? []
      : dependenciesOf(view, key, names).flatMap(({ target }) => byKey.get(target) ?? []);
    return [service, [...logged, ...declared]];
  });
}

/**
 * True if no task keeps a service's name in the DNS: each task crashes, or its health check has had time to pass and
 * hasn't.
 */
function isUnready({ ID }: Service, failure: Finding | undefined, swarm: Observation): boolean {
  const tasks = tasksByService(swarm).get(ID) ?? [];
  const running = tasks.filter((task) => runsNow(task, swarm));
  if (running.length > 0)
    return failure?.code === 'crash-loop' && running.every((task) => timeInState(task, swarm) < minute);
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
