// Puts a slip of indentation or punctuation in the place of all the problems that it causes.

import { isMilder } from '../../problems/level';
import type { FileProblem } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import type { StackSource } from '../../stack/compose/load';
import { onlyDeletes } from '../../stack/fixes/fix';
import type { Line } from '../../stack/fixes/slips/excerpt';
import { indentOf, isItem, keyOf, lineAfter, lineAt, lineBefore } from '../../stack/fixes/slips/excerpt';
import { isOddDeclaration } from '../../stack/fixes/slips/reading';
import type { Slip } from '../../stack/fixes/slips/search';
import { describeError, findSlip } from '../../stack/fixes/slips/search';
import { isMap } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import { causeOf } from '../codes';
import { noImage } from '../images/no-image';
import { badName } from './bad-name';
import { badValue } from './bad-value';
import { undeclaredObject } from './undeclared';
import { unknownKey } from './unknown-key';
import { yamlSyntax } from './yaml-syntax';

/** A problem that a slip may have caused, and the place around which to search. */
interface Lead {
  readonly problem: FileProblem;
  readonly source: StackSource;
  readonly offset: number;
}

/** A file with more errors than this has other troubles than a slip. */
const mostSearches = 5;

/** Returns the problems of a stack, with one entry for each slip. Yields regularly. */
export function* foldSlips(view: StackView, all: readonly FileProblem[]): Generator<void, readonly FileProblem[]> {
  const leads = view.loaded.sources.flatMap((source) => listLeads(source, all)).slice(0, mostSearches);
  if (leads.length === 0) return all;

  const knownErrors = new Set(view.loaded.problems.flatMap(({ schema }) => (schema ? describeError(schema) : [])));
  const slips: FileProblem[] = [];
  let others = all;

  for (const { problem, source, offset } of leads) {
    const slip = others.includes(problem) && (yield* findSlip(source, offset, knownErrors));
    if (!slip) continue;

    slips.push(slip.isUnsure ? offerBeforeRemoval(problem, slip) : describeSlip(problem, slip, source));
    others = others.filter((other) => other !== problem && (slip.isUnsure || !isEffectOf(slip, problem, other)));
  }
  return [...slips, ...others];
}

function listLeads(source: StackSource, all: readonly FileProblem[]): Lead[] {
  const own = all.filter(({ file, level }) => file === source.name && level !== 'note');
  const atOwnPlace = (problem: FileProblem) => ({ problem, source, offset: problem.range.start });

  const refusals = own.filter((one) => one.isRefusal && hasCause(one, yamlSyntax, unknownKey, badValue, badName));
  // Docker loads a list item that has swallowed the next one, so any rule may stumble over that.
  const inItems = own.filter((one) => !one.isRefusal && isInSwallowingItem(source, one.range.start));

  // It also loads a key that has slipped among the declarations, and then misses an image or an object.
  const missing = own.find((one) => hasCause(one, noImage, undeclaredObject));
  const atDeclarations = missing
    ? listOddDeclarations(source).map((offset) => ({ ...atOwnPlace(missing), offset }))
    : [];

  return [...refusals.map(atOwnPlace), ...atDeclarations, ...inItems.map(atOwnPlace)];
}

const hasCause = ({ code }: FileProblem, ...causes: Cause[]): boolean => causes.some((cause) => cause.code === code);

function isInSwallowingItem({ document: { text } }: StackSource, offset: number): boolean {
  const line = lineAt(text, offset);
  return swallows(line, lineAfter(text, line)) || swallows(lineBefore(text, line), line);
}

const swallows = (item: Line | undefined, next: Line | undefined): boolean =>
  item !== undefined &&
  isItem(item.text) &&
  keyOf(item.text) === undefined &&
  indentOf(next?.text ?? '').length > indentOf(item.text).length;

function listOddDeclarations({ raw, document }: StackSource): number[] {
  return Object.entries(raw).flatMap(([section, entries]) => {
    const odd = Object.keys(isMap(entries) ? entries : {}).filter((name) => isOddDeclaration(section, name));
    return odd.map((name) => document.locateKey([section, name]).start);
  });
}

/** If Docker refuses a file for a slip, the other rules have misread it, so none of their problems counts. */
function isEffectOf(slip: Slip, found: FileProblem, other: FileProblem): boolean {
  if (other.isRefusal) return other.file === found.file && slip.settles(other.range.start);
  if (found.level === 'failure' && causeOf(found)?.isAboutFile) return true;

  return other.file === found.file && slip.joins(other.range.start) && !isMilder(found.level, other.level);
}

/** A fix that keeps a value is better than one that deletes it. */
function offerBeforeRemoval(problem: FileProblem, { fix }: Slip): FileProblem {
  const isOnlyRemoved = problem.fixes.length > 0 && problem.fixes.every(onlyDeletes);
  return isOnlyRemoved ? { ...problem, fixes: [fix, ...problem.fixes] } : problem;
}

/** Other extensions may report the error too, but they can't repair it. */
const describeSlip = (problem: FileProblem, { range, message, fix }: Slip, source: StackSource): FileProblem => ({
  ...problem,
  places: [{ file: source.name, line: source.document.position(range.start).line }],
  range,
  message,
  fixes: [fix],
  related: [],
  group: { key: String(range.start) },
  isGeneral: false,
});
