import type { Fix } from '../../problems/fix';
import { findFileStep } from '../../problems/fix';
import type { FileProblem, Message } from '../../stack/checks/file-problem';
import { say } from '../../stack/checks/file-problem';
import { causeOf } from '../codes';

/** A problem that stands for all others with the same cause. */
export interface MergedProblem extends FileProblem {
  readonly repeats: readonly FileProblem[];
}

/** Merges a file's problems that share a cause into one, at the position of the first. */
export function groupProblems(found: readonly FileProblem[]): MergedProblem[] {
  const groups = Map.groupBy(found, (problem) =>
    [problem.file, problem.code, problem.level, problem.isAboutCluster, reasonOf(problem)].join('\0'),
  );
  return [...groups.values()].map(([first, ...repeats]) =>
    repeats.length > 0 ? mergeProblems(first!, repeats) : { ...first!, repeats },
  );
}

function reasonOf({ code, group, message, entry }: FileProblem): string {
  if (group) return group.key;

  const differsByValue = causeOf({ code })?.differsByValue;
  const formOf = ({ text, values }: Message): unknown => [
    text,
    values.map((value) => (typeof value === 'object' ? value.map(formOf) : differsByValue && value !== entry && value)),
  ];
  return JSON.stringify(formOf(message));
}

function mergeProblems(first: FileProblem, repeats: readonly FileProblem[]): MergedProblem {
  const all = [first, ...repeats];
  const names = [...new Set(all.flatMap(({ group }) => group?.name ?? []))];
  const places = [...new Set(repeats.map((repeat) => placeOf(repeat, first)))];
  const some = places.slice(0, 5).join(', ') + (places.length > 5 ? ', …' : '');
  const sum = names.length > 1 ? causeOf(first)?.sumUp?.(names, all) : undefined;
  return {
    ...first,
    message: sum ?? say('{0} The same applies to {1} more: {2}.', [first.message], repeats.length, some),
    fixes: first.fixes.flatMap((fix) => [...fixForAll(fix, all), fix]),
    related: [...first.related, ...repeats.map(({ file, range, message }) => ({ file, range, message }))],
    repeats,
  };
}

/** Labels a repeated problem by its entry and the first message value that differs: `api (./api.env)`. */
function placeOf({ entry, message, file }: FileProblem, first: FileProblem): string {
  const detail = message.values.find(
    (value): value is string =>
      typeof value === 'string' && value !== entry && !first.message.values.includes(value) && /^\S{1,60}$/.test(value),
  );
  if (entry === undefined) return detail ?? file.replace(/^.*[/\\]/, '');
  return detail === undefined ? entry : `${entry} (${detail})`;
}

/** Combines the fixes with the same title. Returns none if only one problem has the fix, or if two edits touch. */
function fixForAll(fix: Fix, all: readonly FileProblem[]): Fix[] {
  const step = findFileStep(fix);
  if (!step) return [];

  const title = JSON.stringify(fix.title);
  const same = all.flatMap(({ fixes }) =>
    fixes.filter((other) => JSON.stringify(other.title) === title && findFileStep(other)?.file === step.file),
  );
  // Drop duplicate edits, which occur when problems need the same declaration or come from one YAML anchor.
  const ofAll = same.flatMap((other) => findFileStep(other)?.edits ?? []);
  const distinct = new Map(ofAll.map((edit) => [JSON.stringify(edit), edit]));
  const edits = [...distinct.values()].sort((a, b) => a.start - b.start);
  const touch = edits.some((edit, index) => index > 0 && edit.start <= edits[index - 1]!.end);
  if (touch || edits.length <= step.edits.length) return [];

  const isSafe = same.every((other) => other.isSafe);
  return [{ ...fix, title: say('{0} in {1} places', [fix.title], same.length), steps: [{ ...step, edits }], isSafe }];
}
