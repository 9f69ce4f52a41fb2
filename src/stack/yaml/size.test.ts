import { expect, it } from 'vitest';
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
