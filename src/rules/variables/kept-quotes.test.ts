import { expect, it } from 'vitest';
import { problemsOf } from '../check/testing/problems';

it('the fix removes quotes only if YAML reads the rest as the same text', () => {
  const judge = (item: string) =>
    problemsOf('kept-quotes', { services: { web: { image: 'shop', environment: [item] } } });

  expect(judge('MODE="fast"')).toMatchObject([{ fixed: expect.stringContaining('- MODE=fast') }]);
  expect(judge('MODE="fast:"')).toMatchObject([{ fixed: undefined }]);
});

it.each([
  ['ABC', ': A, B, C. '],
  ['ABCD', ': A, B, C, …. '],
])('the message names at most three of the variables %s of an env file', (names, list) => {
  const files = { 'web.env': [...names].map((name) => `${name}="x"\n`).join('') };
  const found = problemsOf('kept-quotes', { services: { web: { image: 'shop', env_file: 'web.env' } } }, { files });

  expect(found).toMatchObject([{ message: expect.stringContaining(list) }]);
});
