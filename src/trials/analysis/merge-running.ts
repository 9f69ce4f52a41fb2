// Adds the problems in running specs to those that the swarm and its connections show.

import type { Service } from '../../api';
import type { Message } from '../../formats/message';
import { orInEditor, say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { quoteIfNeeded } from '../../formats/words';
import type { SwarmProblem } from '../../observation/swarm-problem';
import { aboutService, theSwarm } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import { unknownName } from '../../rules/names/unknown-name';
import type { TriedConnection } from '../connections/connection';
import { explainsConnection, isAboutHost } from '../judge/links';

/** Returns the problems about failing tasks, by the ID of their service. */
export function failuresByService(problems: readonly SwarmProblem[]): Map<string, SwarmProblem> {
  const failures = problems.filter(({ code, level }) => causeOf({ code })?.isTaskFailure && level !== 'note');
  // A service's worst problem comes first in the list, and must be the one that the map keeps.
  return new Map(
    failures.toReversed().flatMap((problem) => (problem.serviceIDs ?? []).map((id) => [id, problem] as const)),
  );
}

const maxHints = 3;

/** A mistake in a spec that may explain a failure also joins that failure's evidence, unless a connection shows it. */
export function mergeSpecProblems(
  problems: readonly SwarmProblem[],
  specProblems: readonly Problem[],
  tried: readonly TriedConnection[],
  services: readonly Service[],
): SwarmProblem[] {
  const byName = new Map(services.map((service) => [service.Spec.Name, service]));
  const serviceOf = (mistake: Problem) => byName.get(firstService(mistake) ?? '');
  const mistakes = specProblems.toSorted((a, b) => compareNatural(ownerOf(a), ownerOf(b)));

  const failures = failuresByService(problems);
  const broken = tried.filter(({ result }) => result === 'fails');
  const isTried = (mistake: Problem) =>
    broken.some((one) => explainsConnection(mistake, one) || isNameOf(mistake, one));
  const failureBehind = (mistake: Problem) =>
    causeOf(mistake)?.mayExplainFailure && !isTried(mistake) ? failures.get(serviceOf(mistake)?.ID ?? '') : undefined;
  const hints = Map.groupBy(mistakes, failureBehind);
  const explained = problems.map((problem) => {
    const others = (hints.get(problem) ?? []).filter(({ code }) => code !== problem.code);
    const own = others.slice(0, maxHints).map(describeHint);
    return { ...problem, evidence: [...problem.evidence, ...own], hints: [...(problem.hints ?? []), ...own] };
  });

  const isEvidence = (mistake: Problem) => isTried(mistake) || failureBehind(mistake) !== undefined;
  return [
    ...explained,
    ...mistakes.map((one) => ({ ...toSwarmProblem(one, serviceOf(one)), isEvidence: isEvidence(one) })),
  ];
}

/** The rules see one stack at a time, so they miss a name that the copy finds in another stack. */
const isNameOf = (mistake: Problem, { service, host }: TriedConnection): boolean =>
  mistake.code === unknownName.code && firstService(mistake) === service && isAboutHost(mistake, host);

const ownerOf = (mistake: Problem): string => firstService(mistake) ?? mistake.stack ?? '';

const describeHint = (mistake: Problem): Message =>
  say('Possible cause in the spec of {0} ({1}): {2}', ownerOf(mistake), mistake.code, [mistake.message]);

const toSwarmProblem = (mistake: Problem, service: Service | undefined): SwarmProblem => ({
  ...mistake,
  subject: service ? aboutService(service) : theSwarm,
  message: say('{0}: {1}', ownerOf(mistake), [mistake.message]),
  evidence: [],
  fix: orInEditor(
    say('Run "swarmscope check" on the stack file. If you don\'t have the file, export the running stack first.'),
    mistake.stack
      ? say('Open the stack file, where the editor underlines the risky setting.')
      : say('Change the settings of the service.'),
  ),
  command: mistake.stack ? `swarmscope export ${quoteIfNeeded(mistake.stack)}` : undefined,
  services: [ownerOf(mistake)],
  serviceIDs: service ? [service.ID] : [],
});
