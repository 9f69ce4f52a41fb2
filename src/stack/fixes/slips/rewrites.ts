// The few edits that take back a slip of the hand in one line of YAML.

import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import type { Line } from './excerpt';
import { findParents, indentOf, isItem, keyOf } from './excerpt';
import { listClosedForms } from './open-marks';
import { pairLists } from './reading';

export interface Rewrite {
  /** The line's new text. */
  readonly text: string;
  /** What is wrong with the old text. It quotes no value, which may be a credential. */
  readonly message: Message;
  readonly title: Message;
  /** The number of keystrokes. */
  readonly size: number;
  readonly movesRight?: boolean;
}

interface Punctuation extends Pick<Rewrite, 'message' | 'title'> {
  readonly pattern: RegExp;
  readonly replacement: string;
}

const lacksColon = { message: say('This line lacks the colon after a key.'), title: say('Add the colon') };

/** A line that starts with a long flag has lost its whole dash. */
const tightDash: Punctuation = {
  pattern: /(?<=^ *-)(?:\t|(?!-[a-z][\w.])(?=\S))/g,
  replacement: ' ',
  message: say('The dash of a list item needs a space after it.'),
  title: say('Add a space after the dash'),
};

const colons: readonly Punctuation[] = [
  {
    pattern: /(?<=(?:^ *(?:- +)?|[{,] *)["']?[\w.<-]+["']?:)(?=[^\s:])/g,
    replacement: ' ',
    message: say('The colon after a key needs a space after it.'),
    title: say('Add a space after the colon'),
  },
  { pattern: /(?<=(?:^ *(?:- +)?|[{,] *)["']?[\w.<][\w.<-]*["']?)(?= |$)/g, replacement: ':', ...lacksColon },
  { pattern: /(?<=^ *(?:- +)?[\w.][\w.-]*)(?: *= *|;(?: +|$))/g, replacement: ': ', ...lacksColon },
  {
    pattern: /:(?=:(?: |$))|:(?= *$| +#)/g,
    replacement: '',
    message: say('This line has one colon too many.'),
    title: say('Remove the colon'),
  },
  {
    pattern: /(?<=(?:^ *- |: |[[,]) *(?!path:)[^\s{]+:) (?=[\d/$])|(?<=\$\{\w+:) |(?<=^ *image: +\S+:) /g,
    replacement: '',
    message: say('With a space after this colon, YAML reads a key instead of one value.'),
    title: say('Remove the space after the colon'),
  },
];

const colonInPair: Punctuation = {
  pattern: /(?<=^ *- +[\w.-]+): +(?=[^\s"'])/g,
  replacement: '=',
  message: say('An item of this list has the form NAME=value.'),
  title: say('Replace the colon with "="'),
};

const dash = /^- */;
/** A long line in brackets has many colons, and the patterns look far back. */
const mostPerPattern = 8;
const longestStart = 300;

/** The likelier edits come first. `step` is the file's usual indentation of one level. */
export function listRewrites(lines: readonly Line[], index: number, step: number): Rewrite[] {
  const { text = '' } = lines[index] ?? {};
  const isPair = pairLists.has(findParentKey(lines, index));

  return [
    ...closeMark(text),
    ...listColumns(lines, index, step).flatMap((column) => moveToColumn(lines, index, column)),
    ...(isPair ? repunctuate(text, colonInPair) : []),
    ...repunctuate(text, tightDash),
    ...changeDash(text),
    ...colons.flatMap((one) => repunctuate(text, one)),
  ];
}

const findParentKey = (lines: readonly Line[], index: number): string | undefined =>
  findParents(lines, index)
    .map(({ text }) => keyOf(text))
    .find(Boolean);

/** A line may continue any block that is open above it, start a new one, or align with its neighbours below. */
function listColumns(lines: readonly Line[], index: number, step: number): number[] {
  const columnOf = (line: Line | undefined) => indentOf(line?.text ?? '').length;
  const previous = columnOf(lines[index - 1]);
  const next = columnOf(lines[index + 1]);
  const open = findParents(lines, index - 1).map(columnOf);

  const columns = [previous, next, ...open, previous + step, previous + 2, next - step, next - 2];
  return [...new Set(columns)].filter((column) => column >= 0);
}

function moveToColumn(lines: readonly Line[], index: number, column: number): Rewrite | [] {
  const { text: old = '', start = 0 } = lines[index] ?? {};
  const indent = indentOf(old);
  const rest = old.slice(indent.length);
  const text = rest === '' ? '' : ' '.repeat(column) + rest;
  if (text === old) return [];

  if (indent.includes('\t')) return { ...tabWords, text, size: 1 };

  const size = Math.abs(column - indent.length);
  const parent = findParentKey(lines.with(index, { start, text }), index);
  if (parent === undefined) {
    const message = say('This line is indented, but it belongs at the top level of the file.');
    return column === 0 ? { text, size, message, title: say('Remove the indentation') } : [];
  }

  const movesRight = column > indent.length;
  const message = movesRight
    ? say('This line isn’t indented enough. It belongs directly under "{0}".', parent)
    : say('This line is indented too far. It belongs directly under "{0}".', parent);
  return { text, size, movesRight, message, title: say('Indent the line directly under "{0}"', parent) };
}

export const tabWords = {
  message: say('This line is indented with a tab. YAML needs spaces.'),
  title: say('Indent with spaces'),
};

function repunctuate(old: string, { pattern, replacement, message, title }: Punctuation): Rewrite[] {
  const matches = [...old.slice(0, longestStart).matchAll(pattern)].slice(0, mostPerPattern);

  return matches.map(({ 0: found, index }) => {
    const text = old.slice(0, index) + replacement + old.slice(index + found.length);
    return { text: text.trimEnd(), size: 1, message, title };
  });
}

const closeMark = (old: string): Rewrite[] =>
  listClosedForms(old).map(({ closer, text }) => ({
    text,
    size: 1,
    message: say('This line lacks a closing {0}', closer),
    title: say('Add the closing {0}', closer),
  }));

/** A lost dash may have left its spaces behind, and a stray one may stand in place of the indentation. */
function changeDash(old: string): Rewrite[] {
  const indent = indentOf(old);
  const rest = old.slice(indent.length);

  const lacksDash = { message: say('This list item lacks its dash.'), title: say('Add the dash'), size: 1 };
  const shifts = isItem(old) ? [] : [0, 1, 2].filter((shift) => shift <= indent.length);
  const added = shifts.map((shift) => ({ ...lacksDash, text: `${indent.slice(shift)}- ${rest}` }));

  const strayDash = { message: say('This line has one dash too many.'), title: say('Remove the dash'), size: 2 };
  const gaps = dash.test(rest) ? ['', ' ', '  '] : [];
  const removed = gaps.map((gap) => ({ ...strayDash, text: indent + gap + rest.replace(dash, '') }));

  return [...added, ...removed];
}
