// Merges the mistakes in running specs with what the swarm and its connections show.
import type { Service } from '../../api';
import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { orInEditor, say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { quoteIfNeeded } from '../../formats/words';
import type { SwarmProblem } from '../../observation/finding';
import { aboutService, shortList, theSwarm } from '../../observation/finding';
import type { Problem } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import { unknownName } from '../../rules/names/unknown-name';
import type { TriedConnection } from '../connections/connection';
import { explainsConnection, isAboutHost } from '../judge/links';

/** Returns the findings about failing tasks, by the ID of their service. */
export function failuresByService(findings: readonly SwarmProblem[]): Map<string, SwarmProblem> {
  const failures = findings.filter(({ code, severity }) => causeOf({ code })?.isTaskFailure && severity !== 'note');
  // A service's worst finding comes first in the list, and must be the one that the map keeps.
  return new Map(
    failures.toReversed().flatMap((finding) => (finding.serviceIDs ?? []).map((id) => [id, finding] as const)),
  );
}

const maxHints = 3;

/** A mistake that a finding or a connection already shows is left out. One that may explain a failure joins its evidence. */
export function mergeRunningMistakes(
  findings: readonly SwarmProblem[],
  mistakes: readonly Problem[],
  tried: readonly TriedConnection[],
  services: readonly Service[],
): SwarmProblem[] {
  const byName = new Map(services.map((service) => [service.Spec.Name, service]));
  const serviceOf = (mistake: Problem) => byName.get(firstService(mistake) ?? '');
  const broken = tried.filter(({ result }) => result === 'fails');
  const shown = groupBy(findings, causeOf);

  const isShown = (mistake: Problem) => {
    const { ID = '' } = serviceOf(mistake) ?? {};
    const cause = causeOf(mistake);
    const same = [...(shown.get(cause) ?? []), ...(cause?.leadsTo ? (shown.get(cause.leadsTo) ?? []) : [])];
    return (
      same.some(({ subject, serviceIDs = [] }) => subject.id === ID || serviceIDs.includes(ID)) ||
      broken.some((connection) => explainsConnection(mistake, connection) || isNameOf(mistake, connection))
    );
  };
  const open = mistakes.filter((mistake) => !isShown(mistake)).sort((a, b) => compareNatural(ownerOf(a), ownerOf(b)));

  const failures = failuresByService(findings);
  const hints = groupBy(open, (mistake) =>
    causeOf(mistake)?.mayExplainFailure ? failures.get(serviceOf(mistake)?.ID ?? '') : undefined,
  );
  const explained = findings.map((finding) => {
    const own = (hints.get(finding) ?? []).slice(0, maxHints).map(describeHint);
    return { ...finding, evidence: [...finding.evidence, ...own], hints: [...(finding.hints ?? []), ...own] };
  });

  const alone = groupBy(hints.get(undefined) ?? [], ({ code }) => code);
  return [...explained, ...[...alone.values()].flatMap((same) => joinMistakes(same, serviceOf))];
}

/** The rules see one stack at a time, so they miss a name that the copy finds in another stack. */
const isNameOf = (mistake: Problem, { service, host }: TriedConnection): boolean =>
  mistake.code === unknownName.code && firstService(mistake) === service && isAboutHost(mistake, host);

const ownerOf = (mistake: Problem): string => firstService(mistake) ?? mistake.stack ?? '';

const describeHint = (mistake: Problem): Message =>
  say('Possible cause in the spec of {0} ({1}): {2}', ownerOf(mistake), mistake.code, [mistake.message]);

function joinMistakes(same: readonly Problem[], serviceOf: (mistake: Problem) => Service | undefined): SwarmProblem[] {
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
