import { expect, it } from 'vitest';
import { paletteOf } from './palette';

it.each([
  [true, {}, true],
  [false, {}, false],
  [true, { NO_COLOR: '1' }, false],
  [true, { NO_COLOR: '' }, true],
  [true, { TERM: 'dumb' }, false],
  [false, { FORCE_COLOR: '1' }, true],
  [false, { FORCE_COLOR: '1', NO_COLOR: '1' }, true],
  [true, { FORCE_COLOR: '0' }, false],
])('with isTTY %s and %j, colour is %s', (isTTY, env, hasColour) => {
  expect(paletteOf({ isTTY }, env).bad('x')).toBe(hasColour ? '\x1b[31mx\x1b[39m' : 'x');
});
