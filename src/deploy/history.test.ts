import { expect, it } from 'vitest';
import type { ReleaseRecord } from '../stack/releases/record';
import type { History } from './history';
import { findPrevious, findWayBack } from './history';

/** Reads releases such as `a succeeded, b failed, a succeeded 1`: an image or `-` for none, the result, and what it restores. */
function recordsOf(text: string, first = 1): ReleaseRecord[] {
  return (text ? text.split(', ') : []).map((words, at) => {
    const [Image, result, restores] = words.split(' ');
    const services = Image === '-' ? [] : [{ Name: 'shop_web', TaskTemplate: { ContainerSpec: { Image } } }];
    return { number: first + at, result, restores: restores && Number(restores), services } as unknown as ReleaseRecord;
  });
}

it.each([
  ['', 1, undefined],
  ['a succeeded, b failed', 1, 1],
  ['a succeeded, b sent, c failed', 1, 2],
  ['a succeeded, b sent, b failed', 1, 1],
  ['a succeeded, b succeeded, b failed', 1, 2],
  ['a succeeded, b found, b failed', 1, 2],
  ['a succeeded, b failed, c unfinished', 1, 1],
  ['a succeeded, b succeeded, a failed 1', 1, 1],
  ['a succeeded 1, b succeeded, a failed 1', 5, 5],
  ['a failed', 1, 0],
  ['a failed', 2, undefined],
  ['a sent, a failed', 1, undefined],
  ['a failed, b failed', 1, undefined],
])('the way back from "%s", whose first number is %i, leads to %s', (text, first, number) => {
  expect(findWayBack(recordsOf(text, first))?.number).toBe(number);
});

it.each([
  ['', undefined],
  ['a succeeded', undefined],
  ['a failed', 0],
  ['a succeeded, b succeeded', 1],
  ['a succeeded, b failed, c succeeded', 1],
  ['a succeeded, b succeeded, b succeeded', 1],
  ['a succeeded, - found, c succeeded', 1],
  ['a succeeded, b succeeded, b unfinished', 2],
  ['a succeeded, b succeeded, b failed', 1],
  ['a succeeded, b succeeded, c succeeded, b succeeded 2', 1],
  ['a succeeded, b succeeded, a succeeded 1', undefined],
  ['a succeeded, b succeeded, a failed 1', undefined],
  ['a succeeded, b succeeded, c succeeded, a succeeded 1, b succeeded 2', 1],
])('the release before "%s" is %s', (text, number) => {
  const records = recordsOf(text);
  const history = { records, state: records.at(-1)?.services ?? [] } as unknown as History;
  expect(findPrevious(history)?.number).toBe(number);
});
