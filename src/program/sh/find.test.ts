import { expect, it } from 'vitest';
import { emptyFolder } from './testing/empty-folder';

const { printed } = emptyFolder();

it.each([
  ['-name stop -quit -o -name a', 'd/a\n'],
  ['-name a -quit', ''],
  ['-quit -print', ''],
  ['-print -quit', 'd\n'],
])('find d %s prints %j', async (expression, expected) => {
  expect(await printed(`mkdir d; touch d/a; find d ${expression}`)).toBe(expected);
});
