import { expect, it } from 'vitest';
import { lineWidth, paletteOf } from './palette';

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

it.each([
  [{ isTTY: true, columns: 100 }, 100],
  [{ isTTY: true, columns: 300 }, 200],
  [{ isTTY: true, columns: 20 }, 200],
  [{ columns: 100 }, 200],
])('the lines for %j break at %d characters', (stream, width) => {
  expect(lineWidth(stream)).toBe(width);
});
