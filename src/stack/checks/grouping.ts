import { groupBy } from '../../formats/collections';
import type { Diagnostic, Fix } from './diagnostic';
import { english, say } from './diagnostic';
import type { PageCode } from './pages';

/** A diagnostic that stands for all findings with the same cause. */
export interface MergedDiagnostic extends Diagnostic {
  readonly repeats: readonly Diagnostic[];
}

/** Merges a file's findings that share a cause into one diagnostic, at the first finding's position. */
export function groupDiagnostics(found: readonly Diagnostic[]): MergedDiagnostic[] {
  const groups = groupBy(found, (finding) =>
    [finding.file, finding.code, finding.severity, finding.isAboutCluster, reasonOf(finding)].join('\0'),
  );
  return [...groups.values()].map(([first, ...repeats]) =>
    repeats.length > 0 ? mergeDiagnostics(first!, repeats) : { ...first!, repeats },
  );
}

/**
 * The diagnostic codes whose findings merge only if their message values are equal: two different unknown keys stay
 * separate, whereas two missing files merge.
 */
const quotingReason: ReadonlySet<string> = new Set<PageCode>([
  'yaml-syntax',
  'bad-value',
  'refused-key',
  'compose-only-key',
  'newer-key',
  'unknown-key',
  'refused-service',
  'impossible-constraint',
  'no-suitable-node',
  'unknown-name',
]);

function reasonOf({ code, group, message, subject }: Diagnostic): string {
  if (group) return group.key;
  if (!quotingReason.has(code)) return message.text;
  return english({ ...message, values: message.values.map((value) => (value === subject ? '' : value)) });
}

function mergeDiagnostics(first: Diagnostic, repeats: readonly Diagnostic[]): MergedDiagnostic {
  const all = [first, ...repeats];
  const names = [...new Set(all.flatMap(({ group }) => group?.name ?? []))];
  const places = [...new Set(repeats.map((repeat) => placeOf(repeat, first)))];
  const some = places.slice(0, 5).join(', ') + (places.length > 5 ? ', …' : '');
  const sum = names.length > 1 ? first.group?.sum?.(names) : undefined;
  return {
    ...first,
    message: sum ?? say('{0} The same applies to {1} more: {2}.', [first.message], repeats.length, some),
    fixes: first.fixes.flatMap((fix) => [...fixForAll(fix, all), fix]),
    related: [...first.related, ...repeats.map(({ file, range, message }) => ({ file, range, message }))],
    repeats,
  };
}

/** Labels a repeated finding by its subject and the first message value that differs: `api (./api.env)`. */
function placeOf({ subject, message, file }: Diagnostic, first: Diagnostic): string {
  const detail = message.values.find(
    (value): value is string =>
      typeof value === 'string' &&
      value !== subject &&
      !first.message.values.includes(value) &&
      /^\S{1,60}$/.test(value),
  );
  if (subject === undefined) return detail ?? file.replace(/^.*[/\\]/, '');
  return detail === undefined ? subject : `${subject} (${detail})`;
}

/** Combines the fixes with the same title. Returns none if only one finding has the fix, or if two edits touch. */
function fixForAll(fix: Fix, all: readonly Diagnostic[]): Fix[] {
  const title = english(fix.title);
  const same = all.flatMap(({ fixes }) =>
    fixes.filter((other) => english(other.title) === title && other.file === fix.file),
  );
  // Drop duplicate edits, which occur when findings need the same declaration or come from one YAML anchor.
  const distinct = new Map(same.flatMap(({ edits }) => edits).map((edit) => [JSON.stringify(edit), edit]));
  const edits = [...distinct.values()].sort((a, b) => a.start - b.start);
  const touch = edits.some((edit, index) => index > 0 && edit.start <= edits[index - 1]!.end);
  if (touch || edits.length <= fix.edits.length) return [];

  const isSafe = same.every((other) => other.isSafe);
  return [{ ...fix, title: say('{0} in {1} places', [fix.title], same.length), edits, isSafe }];
}
