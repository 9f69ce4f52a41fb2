import { expect, it } from 'vitest';
import { second } from '../../../simulation/runtime';
import { pauseOf } from './site';

it('time passes between two turns of a server, whatever its settings say', () => {
  expect(pauseOf(15 * second, 60 * second)).toBe(15 * second);
  for (const given of [0, 0.1, -second, Number.NaN]) expect(pauseOf(given, 60 * second)).toBe(60 * second);
});
