import { expect, it } from 'vitest';
import { second } from '../../runtime';
import { workInterval } from './site';

it("a server's periodic work uses its default interval if the configured one is too short or invalid", () => {
  expect(workInterval(15 * second, 60 * second)).toBe(15 * second);
  for (const given of [0, 0.1, -second, Number.NaN]) expect(workInterval(given, 60 * second)).toBe(60 * second);
});
