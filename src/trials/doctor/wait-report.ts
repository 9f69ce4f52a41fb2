// Builds the report on the outcome of a deployment wait.

import type { Observation, ServiceProblem, SwarmProblem } from '../../diagnosis';
import type { Verdict, WatchedService } from '../../diagnosis/wait';
import { formatDuration } from '../../formats/duration';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import { hasHealthCheck, oneShotLabel } from '../../observation/ends';
import { isRunning, tasksByService, timeInState } from '../../observation/observation';
import { dependenciesFirst } from '../../observation/order';
import { peersUsedBy } from '../../observation/peers';
import { aboutService, shortList, verbatim } from '../../observation/swarm-problem';
import { rolledBack } from '../../rules/updates/rolled-back';
import { describeWaitTimeout, toLasting } from '../../rules/updates/wait-timeout';
import type { KnownFaults } from './known-faults';
import type { Examination } from './report';

export interface WaitResult {
  readonly stack: string;
  readonly verdict: Verdict;
  /** The swarm as of the last successful poll. */
  readonly swarm: Observation;
  /** The wait's duration, in milliseconds. */
  readonly took: number;
  /** The error of the last poll, if it failed. */
  readonly problem: string | undefined;
  /** The problems by service ID, with more evidence than a poll collects. */
  readonly explained: ReadonlyMap<string, readonly ServiceProblem[]>;
  readonly faults: KnownFaults;
  /** The hint about one-shot services, unless the user has seen it already. */
  readonly guess: Message | undefined;
}

export const durationOf = (milliseconds: number): string => formatDuration(Math.round(milliseconds / 1_000) * 1e9);
const namesOf = (services: readonly WatchedService[]): string =>
  shortList(
    services.map(({ service }) => service.Spec.Name),
    20,
  );

export function reportOfWait({
  stack,
  verdict,
  swarm,
  took,
  problem,
  explained,
  faults,
  guess,
}: WaitResult): Examination {
  const { services, outcome } = verdict;
  const failures = new Map(verdict.failures.map((failure) => [failure.service, failure]));
  const used = new Set(
    verdict.failures.flatMap((failure) => peersUsedBy(failure.service, failure.problem.task, swarm)),
  );
  const isDeadDependency = ({ service, state }: WatchedService) => state.kind === 'sick' && used.has(service);

  // What an earlier poll has left open may be well by now.
  const isUnread = !outcome && problem !== undefined;
  const problems = (isUnread ? [] : services).flatMap((entry): SwarmProblem[] => {
    const { service, state } = entry;
    const explain = (found: ServiceProblem) =>
      explained.get(service.ID)?.find(({ code }) => code === found.code) ?? found;
    const failure = failures.get(service);
    if (failure) return [failed(explain(failure.problem), failure.grace)];
    const troubles = state.problems.filter(({ level }) => level !== 'note').map(explain);
    if (state.kind === 'well' || (outcome && !isDeadDependency(entry))) return troubles;

    const [cause] = state.problems;
    if (cause && state.kind !== 'changing') return [failed(explain(entry.pause ?? cause))];
    return [unfinished(entry, troubles)];
  });

  const open = services.filter(
    (entry) => entry.state.kind !== 'well' && !failures.has(entry.service) && !isDeadDependency(entry),
  );
  const excused = shortList(faults.problems.map(({ subject }) => subject.name));
  const evidence = outcome === 'well' ? listEvidence(services, swarm) : undefined;
  const basis =
    evidence &&
    say('Services may still fail later. This command reports success (exit status 0) based on {0}.', evidence);
  return {
    wait: {
      stack,
      took: durationOf(took),
      outcome: outcome === 'well' ? 'steady' : (outcome ?? (isUnread ? 'unread' : 'open')),
      excused,
      basis,
      evidence,
    },
    problems: [...dependenciesFirst(problems, swarm), ...faults.problems].map(faults.explain),
    unchecked: [
      ...(problem === undefined
        ? []
        : [say('The current state is unknown, because the last request failed: {0}', problem)]),
      ...(outcome === 'failed' && open.length > 0
        ? [say('The outcome of {0} was still unknown when Swarmscope stopped waiting.', namesOf(open))]
        : []),
      ...(guess && outcome !== 'failed' ? [guess] : []),
    ],
  };
}

function failed(problem: ServiceProblem, grace?: number): SwarmProblem {
  const limit =
    grace === undefined
      ? []
      : [
          say(
            "The service didn't recover within {0}. If it waits for a slow dependency, raise --grace-period.",
            durationOf(grace),
          ),
        ];
  return { ...toLasting(problem), evidence: [...problem.evidence, ...limit] };
}

/** Names the services whose lifetime (one-shot or permanent) the wait has to guess, and the label that decides it. */
export function oneShotHint(services: readonly WatchedService[]): Message | undefined {
  const [once, permanent] = [true, false].map((runsOnce) =>
    namesOf(services.filter(({ lifetime }) => lifetime?.isGuess && lifetime.runsOnce === runsOnce)),
  );

  if (once && permanent)
    return say(
      'Swarmscope assumes that {0} runs once and that {1} keeps running. Set the label {2} to true on a service that runs once, and to false on a service that keeps running.',
      once,
      permanent,
      oneShotLabel,
    );
  if (once)
    return say(
      'Swarmscope assumes that {0} runs once, and waits for it to complete. If it should keep running, give it the label {1}=false.',
      once,
      oneShotLabel,
    );
  if (permanent)
    return say(
      'Swarmscope assumes that {0} keeps running. If it should run only once, give it the label {1}=true.',
      permanent,
      oneShotLabel,
    );
  return undefined;
}

/** Describes the evidence behind a successful wait, such as passed health checks or uptime. */
function listEvidence(services: readonly WatchedService[], swarm: Observation): Message[] {
  const running = services.filter(({ state }) => state.running > 0);
  const checked = running.filter(({ service }) => hasHealthCheck(service.Spec.TaskTemplate));
  const timed = running.filter(({ service }) => !hasHealthCheck(service.Spec.TaskTemplate));
  const completed = services.filter(({ state }) => state.running === 0 && state.completed > 0);
  const uptime = timed
    .flatMap(({ service }) => tasksByService(swarm).get(service.ID) ?? [])
    .filter(isRunning)
    .reduce((least, task) => Math.min(least, timeInState(task, swarm)), swarm.now);
  const facts = [
    ...(checked.length > 0 ? [say('health checks that passed ({0})', namesOf(checked))] : []),
    ...(completed.length > 0 ? [say('tasks that finished with exit code 0 ({0})', namesOf(completed))] : []),
    ...(timed.length > 0
      ? [
          say(
            'tasks that ran for {0} without a crash (no health check is set in the spec of {1})',
            durationOf(Math.max(0, uptime)),
            namesOf(timed),
          ),
        ]
      : []),
  ];
  return facts.length > 0 ? facts : [say('the fact that the stack has no tasks to run')];
}

/** Formats a service's progress, such as "2/3, starting". */
export function progressOf({ kind, running, completed, wanted, reason, problems }: WatchedService['state']): Message {
  const warning = problems.find(({ code, level }) => level !== 'note' || code === rolledBack.code)?.reason;
  const word = kind === 'well' ? (warning ?? (completed > 0 ? say('completed') : say('well'))) : reason!;
  return say('{0}/{1}, {2}', running + completed, wanted, [word]);
}

function unfinished({ service, state }: WatchedService, troubles: readonly SwarmProblem[]): SwarmProblem {
  return toLasting({
    ...describeWaitTimeout(service.Spec.Name, progressOf(state)),
    subject: aboutService(service),
    evidence: [
      ...troubles.flatMap(({ message, evidence }) => [message, ...evidence]),
      ...(service.UpdateStatus?.Message ? [verbatim(service.UpdateStatus.Message)] : []),
    ],
    command: `docker service ps --no-trunc ${quoteIfNeeded(service.Spec.Name)}`,
  });
}
