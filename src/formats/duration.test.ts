import { expect, it } from 'vitest';
import { humanDuration } from './duration';

it('humanDuration rounds years down, as Docker does', () => {
  const twelve = 12 * 365 * 24 * 3600e9;
  expect([twelve - 600e9, twelve].map(humanDuration)).toEqual(['11 years', '12 years']);
});
