import { expect, it } from 'vitest';
import { outcomeText } from './http-outcome';

it('a server that speaks another protocol has no status', () => {
  expect(outcomeText({ outcome: 'answer', status: 200, hops: [] })).toBe('status 200');
  expect(outcomeText({ outcome: 'answer', status: 200, raw: '', hops: [] })).toContain('doesn’t answer in HTTP');
});
