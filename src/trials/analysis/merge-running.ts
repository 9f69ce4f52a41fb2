// Merges the problems in running specs with what the swarm and its connections show.
import type { Service } from '../../api';
import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { orInEditor, say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { quoteIfNeeded } from '../../formats/words';
import type { SwarmProblem } from '../../observation/swarm-problem';
import { aboutService, shortList, theSwarm } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import { unknownName } from '../../rules/names/unknown-name';
import type { TriedConnection } from '../connections/connection';
import { explainsConnection, isAboutHost } from '../judge/links';

/** Returns the problems about failing tasks, by the ID of their service. */
export function failuresByService(problems: readonly SwarmProblem[]): Map<string, SwarmProblem> {
  const failures = problems.filter(({ code, severity }) => causeOf({ code })?.isTaskFailure && severity !== 'note');
  // A service's worst problem comes first in the list, and must be the one that the map keeps.
  return new Map(
    failures.toReversed().flatMap((problem) => (problem.serviceIDs ?? []).map((id) => [id, problem] as const)),
  );
}

const maxHints = 3;

/**
 * Leaves out a spec's problem if the swarm's problems or a connection already show it. One that may explain a failure
 * joins that failure's evidence.
 */
export function mergeSpecProblems(
  problems: readonly SwarmProblem[],
  specProblems: readonly Problem[],
  tried: readonly TriedConnection[],
  services: readonly Service[],
): SwarmProblem[] {
  const byName = new Map(services.map((service) => [service.Spec.Name, service]));
  const serviceOf = (specProblem: Problem) => byName.get(firstService(specProblem) ?? '');
  const broken = tried.filter(({ result }) => result === 'fails');
  const shown = groupBy(problems, causeOf);

  const isShown = (specProblem: Problem) => {
    const { ID = '' } = serviceOf(specProblem) ?? {};
    const cause = causeOf(specProblem);
    const same = [...(shown.get(cause) ?? []), ...(cause?.leadsTo ? (shown.get(cause.leadsTo) ?? []) : [])];
    return (
      same.some(({ subject, serviceIDs = [] }) => subject.id === ID || serviceIDs.includes(ID)) ||
      broken.some((connection) => explainsConnection(specProblem, connection) || isNameOf(specProblem, connection))
    );
  };
  const open = specProblems
    .filter((specProblem) => !isShown(specProblem))
    .sort((a, b) => compareNatural(ownerOf(a), ownerOf(b)));

  const failures = failuresByService(problems);
  const hints = groupBy(open, (specProblem) =>
    causeOf(specProblem)?.mayExplainFailure ? failures.get(serviceOf(specProblem)?.ID ?? '') : undefined,
  );
  const explained = problems.map((problem) => {
    const own = (hints.get(problem) ?? []).slice(0, maxHints).map(describeHint);
    return { ...problem, evidence: [...problem.evidence, ...own], hints: [...(problem.hints ?? []), ...own] };
  });

  const alone = groupBy(hints.get(undefined) ?? [], ({ code }) => code);
  return [...explained, ...[...alone.values()].flatMap((same) => joinSpecProblems(same, serviceOf))];
}

/** The rules see one stack at a time, so they miss a name that the copy finds in another stack. */
const isNameOf = (specProblem: Problem, { service, host }: TriedConnection): boolean =>
  specProblem.code === unknownName.code && firstService(specProblem) === service && isAboutHost(specProblem, host);

const ownerOf = (specProblem: Problem): string => firstService(specProblem) ?? specProblem.stack ?? '';

const describeHint = (specProblem: Problem): Message =>
  say('Possible cause in the spec of {0} ({1}): {2}', ownerOf(specProblem), specProblem.code, [specProblem.message]);

function joinSpecProblems(
  same: readonly Problem[],
  serviceOf: (specProblem: Problem) => Service | undefined,
): SwarmProblem[] {
  const [first] = same;
  if (!first) return [];

  const { code, severity, message, stack } = first;
  const name = ownerOf(first);
  const service = serviceOf(first);
  const others = shortList(
    same.map(ownerOf).filter((owner) => owner !== name),
    3,
  );
  const fix = orInEditor(
    say('Run "swarmscope check" on the stack file. If you don\'t have the file, export the running stack first.'),
    stack
      ? say('Open the stack file, where the editor underlines the risky setting.')
      : say('Change the settings of the service.'),
  );

  return [
    {
      code,
      severity,
      isAdvice: same.every(({ isAdvice }) => isAdvice) || undefined,
      subject: service ? aboutService(service) : theSwarm,
      message: others
        ? say('{0}: {1} The same problem affects {2}.', name, [message], others)
        : say('{0}: {1}', name, [message]),
      evidence: same.slice(severity === 'note' ? 0 : 1).map((one) => say('{0}: {1}', ownerOf(one), [one.message])),
      fix,
      command: stack ? `swarmscope export ${quoteIfNeeded(stack)}` : undefined,
      services: same.map(ownerOf),
      serviceIDs: same.flatMap((one) => serviceOf(one)?.ID ?? []),
    },
  ];
}
