// Finds the slip of indentation or punctuation behind an error: it tries a few edits, and keeps the one that works best.

import { countBy, maxBy, minBy, sortBy } from 'es-toolkit/array';
import type { Message } from '../../../formats/message';
import { closestSpelling } from '../../../formats/spelling';
import type { Fix, TextEdit } from '../../../problems/fix';
import { valueAt } from '../../checks/stack-view';
import type { StackSource } from '../../compose/load';
import { NEWEST } from '../../schema/compose-schema';
import { knownEntries } from '../../schema/lookup';
import type { SchemaError } from '../../schema/validate';
import { parseThoroughly } from '../../yaml/thorough';
import type { Range } from '../../yaml/values';
import { isMap } from '../../yaml/values';
import { fileFix } from '../fix';
import type { Line } from './excerpt';
import { cutExcerpt, findParents, indentOf, isItem, keyOf, lineAt } from './excerpt';
import { isLeftOpen } from './open-marks';
import type { Reading } from './reading';
import { isServiceKey, joinLines, readExcerpt } from './reading';
import type { Rewrite } from './rewrites';
import { listRewrites, tabWords } from './rewrites';

export interface Slip {
  /** The line that has the slip, which needn't be the one with the error. */
  readonly range: Range;
  readonly message: Message;
  readonly fix: Fix;
  /** True if the line may as well be a wrong key, which the fix makes a variable or a label. */
  readonly isUnsure: boolean;
  /** True if the repair ends Docker's refusal of the line at an offset. */
  readonly settles: (offset: number) => boolean;
  /** True if the slip makes one value of its own line and the line at an offset. */
  readonly joins: (offset: number) => boolean;
}

/** What the search knows before it tries an edit. */
interface Scene {
  readonly lines: readonly Line[];
  /** The index of the line with the error. */
  readonly errorIndex: number;
  /** Undefined if the lines aren't valid YAML. */
  readonly before: Reading | undefined;
  readonly step: number;
  readonly knownErrors: ReadonlySet<string>;
}

interface Attempt {
  readonly index: number;
  readonly rewrite: Rewrite;
  readonly lines: readonly Line[];
  readonly after: Reading;
  /** Set if these spaces replace each leading tab of the whole file. */
  readonly tab?: string;
}

/** An excerpt lacks some items of its lists, so their numbers don't count. */
export const describeError = ({ path, text }: SchemaError): string =>
  JSON.stringify([path.filter((part) => typeof part === 'string'), text]);

/**
 * `offset` is the place of the error. A repair may leave the `knownErrors`, which are those of the whole file, on other
 * lines. Yields after each attempt.
 */
export function* findSlip(
  { name, document }: StackSource,
  offset: number,
  knownErrors: ReadonlySet<string>,
): Generator<void, Slip | undefined> {
  const lines = yield* cutExcerpt(document.text, offset);
  const { root, errors } = yield* parseThoroughly(joinLines(lines));
  const before = errors.length === 0 ? readExcerpt(lines, root) : undefined;
  const isParsed = document.problems.length === 0 && isMap(document.value);
  if (lines.length === 0 || (isParsed && !before)) return undefined;

  const { start } = lineAt(document.text, offset);
  const errorIndex = lines.findIndex((line, index) => line.start >= start || index === lines.length - 1);
  const scene = { lines, errorIndex, before, step: findStep(lines), knownErrors };
  if (before && !hasFlawOn(before, lines[errorIndex])) return undefined;

  const best = (yield* findBestRewrite(scene)) ?? replaceTabs(scene);
  const line = best && lines[best.index];
  if (!best || !line) return undefined;

  const { message, title, text } = best.rewrite;
  const end = line.start + line.text.length;
  const edits = best.tab ? listTabEdits(document.text, best.tab) : [{ start: line.start, end, text }];
  const joined = before?.flaws.flatMap((flaw) => (flaw.lines.includes(line.start) ? flaw.lines : [])) ?? [];
  return {
    range: { start: line.start + line.text.search(/[^ ]/), end },
    message,
    fix: fileFix(title, name, edits),
    isUnsure: mayBeWrongKey(scene, best),
    settles: (at) => !isStillRefused(best, lineAt(document.text, at).start),
    joins: (at) => joined.includes(lineAt(document.text, at).start),
  };
}

function* findBestRewrite(scene: Scene): Generator<void, Attempt | undefined> {
  const attempts: Attempt[] = [];
  for (const index of listSuspects(scene)) {
    for (const rewrite of listRewrites(scene.lines, index, scene.step)) {
      yield;
      const lines = scene.lines.map((line, at) => (at === index ? { ...line, text: rewrite.text } : line));
      const after = readExcerpt(lines);
      if (after && isRepair(scene, { index, rewrite, lines, after })) attempts.push({ index, rewrite, lines, after });
    }
  }

  return sortBy(attempts, [
    (attempt) => Number(mayBeWrongKey(scene, attempt)),
    ({ after }) => after.flaws.length,
    ({ after }) => -after.knownKeys,
    ({ lines }) => countUnevenSteps(lines, scene.step),
    ({ rewrite }) => rewrite.size,
  ])[0];
}

/** A parser notices a slip on its line, soon after it, or only at the end of a block whose key or first line has it. */
function listSuspects({ lines, errorIndex }: Scene): number[] {
  const parents = findParents(lines, errorIndex - 1).map((line) => lines.indexOf(line));
  const near = [errorIndex, errorIndex + 1, errorIndex - 1, errorIndex - 2];
  // An open quote goes on up to the next quote, however far that is.
  const open = lines.slice(0, errorIndex).findLastIndex(({ text }) => isLeftOpen(text));
  const suspects = [...near, ...parents, ...parents.map((index) => index + 1), 0, open];
  return [...new Set(suspects)].filter((index) => lines[index]);
}

const hasFlawOn = ({ flaws }: Reading, line: Line | undefined): boolean =>
  flaws.some(({ lines }) => line && lines.includes(line.start));

function isRepair(scene: Scene, attempt: Attempt): boolean {
  const { after, index, lines } = attempt;
  if (after.hasDuplicates || hasFlawOn(after, lines[index]) || hasFlawOn(after, lines[scene.errorIndex])) return false;
  if (after.flaws.some(({ error }) => error && !scene.knownErrors.has(describeError(error)))) return false;

  return !scene.before || !hidesMistake(scene, scene.before, attempt);
}

/** In valid YAML, the error may be a wrong key or value. Docker would accept that as a variable, or as a service. */
function hidesMistake(scene: Scene, before: Reading, { after, index, lines }: Attempt): boolean {
  const gain = before.flaws.length - after.flaws.length;
  if (gain <= 0 || after.knownKeys < before.knownKeys) return true;
  if (countUnevenSteps(lines, scene.step) > countUnevenSteps(scene.lines, scene.step)) return true;

  const { start = 0 } = lines[index] ?? {};
  const path = after.paths.get(start) ?? [];
  const isNewService = path.length === 2 && path[0] === 'services' && before.paths.get(start)?.length !== 2;
  return isNewService && gain === 1 && valueAt(after.value, [...path, 'image']) === undefined;
}

const wordInLowerCase = /^[a-z_]+$/;

/** True if a key that looks like one of Docker's moves to where any name is valid, and nothing else speaks for that. */
function mayBeWrongKey({ before }: Scene, { after, rewrite, lines, index }: Attempt): boolean {
  if (!before || !rewrite.movesRight) return false;

  const key = keyOf(rewrite.text) ?? '';
  const isDeclaration = after.paths.get(lines[index]?.start ?? 0)?.length === 2;
  const looksLikeSetting = isDeclaration
    ? closestSpelling(key, knownEntries(`3.${NEWEST}`, [])) !== undefined
    : wordInLowerCase.test(key) || isServiceKey(key.split('.', 1).join());
  return looksLikeSetting && after.flaws.length === before.flaws.length - 1 && after.knownKeys === before.knownKeys;
}

/** Returns by how much each line is indented further than the key above it. */
const listSteps = (lines: readonly Line[]): number[] =>
  lines.flatMap(({ text }, index) => {
    const above = lines[index - 1]?.text ?? '';
    const step = indentOf(text).length - indentOf(above).length;
    return step > 0 && !isItem(above) ? step : [];
  });

function findStep(lines: readonly Line[]): number {
  const counts = Object.entries(countBy([2, ...listSteps(lines)], (step) => step));
  const [usual = 2] = maxBy(counts, ([step, count]) => count - (Number(step) % 2) / 2) ?? [];
  return Number(usual);
}

const countUnevenSteps = (lines: readonly Line[], usual: number): number =>
  listSteps(lines).filter((step) => step !== usual).length;

const leadingTabs = /^\t+/gm;

/** Pasted lines have a tab for each level, so none of them can be repaired alone. */
function replaceTabs(scene: Scene): Attempt | undefined {
  const index = scene.lines.findIndex(({ text }) => text.startsWith('\t'));
  const attempts = (index < 0 ? [] : ['  ', '    ']).flatMap((tab) => {
    const widen = (text: string) => text.replace(leadingTabs, (tabs) => tab.repeat(tabs.length));
    const lines = scene.lines.map((line) => ({ ...line, text: widen(line.text) }));
    const after = readExcerpt(lines);
    return after ? { index, rewrite: { ...tabWords, text: '', size: 1 }, lines, after, tab } : [];
  });

  const repairs = attempts.filter((attempt) => isRepair(scene, attempt));
  return minBy(repairs, ({ after }) => after.flaws.length);
}

const listTabEdits = (file: string, tab: string): TextEdit[] =>
  [...file.matchAll(leadingTabs)].map(({ 0: tabs, index }) => ({
    start: index,
    end: index + tabs.length,
    text: tab.repeat(tabs.length),
  }));

function isStillRefused({ lines, after }: Attempt, start: number): boolean {
  const isInExcerpt = lines.some((line) => line.start === start);
  const isFlawed = after.flaws.some((flaw) => flaw.error && flaw.lines.includes(start));
  return !isInExcerpt || isFlawed || after.composeLines.includes(start);
}
