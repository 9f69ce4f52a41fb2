import { expect, it } from 'vitest';
import { outcomeText } from './http-outcome';

it('a response in another protocol is described as not HTTP, instead of by a status code', () => {
  expect(outcomeText({ outcome: 'answer', status: 200, hops: [] })).toBe('status 200');
  expect(outcomeText({ outcome: 'answer', status: 200, raw: '', hops: [] })).toContain('doesn’t answer in HTTP');
});
