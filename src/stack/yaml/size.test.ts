import { expect, it } from 'vitest';
import { tooDeep, tooMuchRepeated } from './size';
import { SourceDocument } from './source';

it('a file with too many values is refused before it is parsed, also after a mistake', () => {
  const { value, problems } = new SourceDocument(`a: b: [${'1,'.repeat(500_000)}]`);
  expect([value === undefined, problems[0]?.message]).toEqual([true, expect.stringContaining('more than 400,000')]);
});

it('the words of a long text are no values', () => {
  expect(new SourceDocument(`a: |\n  ${'[b], '.repeat(500_000)}\n`).problems).toEqual([]);
});

it('the list of equal keys has an end', () => {
  expect(new SourceDocument('a: 1\n'.repeat(200)).problems).toHaveLength(1_000);
});

const listErrors = (text: string) => new SourceDocument(text).problems.map(({ message }) => message);

it('aliases may repeat 10 million characters, and no more', () => {
  const repeat = (count: number) => `a: &a ${'b'.repeat(100_000)}\nc: [${'*a, '.repeat(count)}]`;

  expect(listErrors(repeat(100))).toEqual([]);
  for (const count of [101, 20_000]) expect(listErrors(repeat(count))).toEqual([tooMuchRepeated.text]);
});

const levels = (count: number) => Array.from({ length: count }, (_, level) => level);

it.each<[string, (depth: number) => string]>([
  ['brackets', (depth) => `${'['.repeat(depth)}a${']'.repeat(depth)}`],
  ['braces', (depth) => `${'{a: '.repeat(depth)}a${'}'.repeat(depth)}`],
  ['dashes', (depth) => `${'- '.repeat(depth)}a`],
  ['keys', (depth) => levels(depth).reduce((text, level) => `${text}${' '.repeat(level)}a:\n`, '')],
  ['aliases', (depth) => levels(depth - 1).reduce((text, at) => `${text}- &a${at + 1} [*a${at}]\n`, '- &a0 a\n')],
])('%s may be nested 200 deep, and a deeper file is told the limit', (_, nest) => {
  expect(listErrors(nest(200))).toEqual([]);
  for (const depth of [201, 900]) expect(listErrors(nest(depth))).toEqual([tooDeep.text]);
});

it('an unknown anchor in a merge is one error', () => {
  expect(listErrors('a: {<<: *b}')).toEqual(["yaml: unknown anchor 'b' referenced"]);
  expect(listErrors('b: &b c\na: {<<: *b}')).toEqual([expect.stringContaining('map merge requires map')]);
});
