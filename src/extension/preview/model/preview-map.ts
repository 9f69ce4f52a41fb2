// Adds to a preview's map what no connection shows: the refused stacks, the services that wouldn't run, and other harm.
import type { FileLine } from '../../../formats/file-line';
import { fileLineText } from '../../../formats/file-line';
import { say } from '../../../formats/message';
import { causeOf } from '../../../rules/codes';
import { readTakenPort } from '../../../rules/ports/port-conflict';
import type { UnreadStack } from '../../../trials/complete/repository/complete-stacks';
import { judgementData } from '../../../trials/report/plan-json';
import { editorText } from '../../../views/model/editor-text';
import { engineWords } from '../../../views/model/forms/plain-words';
import { t } from '../../../views/model/l10n';
import type { MapContent } from '../../../views/topology/map/map-host';
import type { MapProblem } from '../../../views/topology/protocol';
import type { TriedProblem } from './problems';
import type { Preview } from './try-preview';

/** Lists the lines that a preview's problems can link to. A line's index is its ID. */
export const problemLines = ({ serviceLines, refused, problems }: Preview): FileLine[] => [
  ...problems.map(({ place }) => place),
  ...(serviceLines?.values() ?? []),
  ...refused.flatMap(({ place }) => place ?? []),
];

/** Matches a file's name with its folder, because many stack files have the same name. */
const pathEnd = /(?:[^/\\]+[/\\])?[^/\\]*$/;

/** Returns the ID of the action that supplies one of a preview's missing files. */
export const supplyAction = (index: number): string => `supply ${index}`;

export function previewMap(preview: Preview): MapContent {
  const failures = preview.failures.map((failure) => judgementData(failure, editorText));
  const { connections, services, refused, own, engine, serviceLines } = preview;
  const lines = problemLines(preview);
  const linked = (problem: MapProblem, at: FileLine | undefined): MapProblem => ({
    ...problem,
    line: at && { id: lines.indexOf(at), text: fileLineText({ ...at, file: pathEnd.exec(at.file)?.[0] ?? at.file }) },
  });
  const reasons = new Map(failures.map((failure) => [failure.service, reasonOf(failure)]));
  const unread = Map.groupBy(
    preview.missingFiles.map(({ service, name }, index) => ({
      service,
      text: t('{0} is missing', name),
      action: supplyAction(index),
    })),
    ({ service }) => service,
  );

  return {
    connections,
    services: services.map(({ state, ...service }) => ({
      ...service,
      state: state && {
        ...state,
        isPlanned: true,
        sickness: reasons.get(service.name),
        unread: unread.get(service.name),
      },
    })),
    problems: [
      ...failureProblems(failures).map((problem) => linked(problem, serviceLines?.get(problem.services[0] ?? ''))),
      ...listUndrawn(preview).map((problem) => linked(describeProblem(problem), problem.place)),
      ...refused.map((stack) => linked(refusalProblem(stack), stack.place)),
    ],
    openStack: own,
    engine,
  };
}

/** Returns the weighty problems that no arrow or box shows, such as data that stays behind. */
export const listUndrawn = ({ problems }: Preview): TriedProblem[] =>
  problems.filter(({ isWeighty, isDrawn }) => isWeighty && !isDrawn);

const describeProblem = ({ code, message, fix, services }: TriedProblem): MapProblem => ({
  title: t(causeOf({ code })?.page.title ?? code),
  cause: engineWords(editorText(message)),
  fix: fix && editorText(fix),
  services,
  connections: [],
});

type PlanFailure = ReturnType<typeof judgementData>;

const reasonOf = ({ evidence, message }: PlanFailure): string => evidence.at(-1) ?? message;

function failureProblems(failures: readonly PlanFailure[]): MapProblem[] {
  const causeOf = ({ code, evidence, fix, service }: PlanFailure) =>
    JSON.stringify([code, fix, evidence.length > 0 ? evidence : service]);

  return [...Map.groupBy(failures, causeOf).values()].flatMap((same) => {
    const [first, second] = same;
    if (!first) return [];

    return {
      title: second ? t('{0} services wouldn’t run', same.length) : t('{0} wouldn’t run', first.service ?? ''),
      cause: [first.message, ...first.evidence].join(' '),
      fix: first.fix,
      services: same.flatMap(({ service }) => service ?? []),
      connections: [],
    };
  });
}

const refusalProblem = ({ stack, error }: UnreadStack): MapProblem => ({
  title: t('The stack {0} can’t be deployed', stack),
  cause: engineWords(editorText(readTakenPort(error)?.message ?? say('{0}', error))),
  services: [],
  connections: [],
});
