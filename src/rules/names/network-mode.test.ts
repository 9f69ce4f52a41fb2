import { expect, it } from 'vitest';
import { problemsOf } from '../check/testing/problems';

it.each([
  ['service:vpn', /doesn’t go through "vpn"/, false],
  ['container:vpn', /doesn’t go through "vpn"/, false],
  ['host', /network "host"/, false],
  ['none', /isn’t cut off/, false],
  ['bridge', /ignores "network_mode"/, true],
])('network_mode %s says what the service loses', (network_mode, loss, hasFix) => {
  const [problem] = problemsOf('ignored-key', { services: { app: { image: 'x', network_mode } } });

  expect(problem?.message).toMatch(loss);
  expect(problem?.fixed !== undefined).toBe(hasFix);
});
