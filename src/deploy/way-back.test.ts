import { expect, it } from 'vitest';
import { english } from '../formats/message';
import { addLook } from './look';
import { describeState, readLook, readReleases } from './testing/releases';
import type { RollbackTarget } from './way-back';
import { findWayBack } from './way-back';

function find(to: RollbackTarget, text: string, seen = '', running?: string, first?: number): string {
  const releases = readReleases(text, running, first);
  const look = readLook(releases, seen);
  const way = findWayBack(addLook(releases, look), to, look);
  return 'text' in way ? english(way) : `to ${way.target.number}: ${describeState(way.services)}.`;
}

it.each([
  ['', '', 'has no stack'],
  ['web:1 good, web:2 bad', 'web=sick', 'to 1: web:1.'],
  ['web:1 good, web:2 bad', 'web=open', 'to 1: web:1.'],
  ['web:1 good, web:2 bad', '', 'was seen working'],
  ['web:1 good, web:2 bad', 'web=sick later', 'to 1: web:1.'],
  ['web:1 good, web:2 bad', 'web=open later', 'hours old'],
  ['web:1 good, web:2 traffic', '', 'to 1: web:1.'],
  ['web:1 good, web:2 traffic', 'later', 'hours old'],
  ['web:1 good, web:2 site', 'down', 'to 1: web:1.'],
  ['web:1 good, web:2 site', 'up', 'was seen working'],
  ['web:1 good, web:2', 'web=sick', 'to 1: web:1.'],
  ['web:1 good, web:2', 'web=open', 'nothing shows'],
  ['web:1 good, web:2', 'down', 'nothing shows'],
  ['web:1 good, web:2 good', 'web=sick', 'was seen working'],
  ['web:1 good, web:2 found', 'web=sick', 'another tool'],
  ['web:1 good, web:2 partly', '', 'to 1: web:1.'],
  ['web:1 good, web:1 partly', '', 'to 1: web:1.'],
  ['web:1 good, web:1 traffic', '', 'has changed no service'],
  ['web:1 good, web:2 good, web:3 bad', 'web=sick', 'to 2: web:2.'],
  ['web:1 good, web:2, web:3 bad', 'web=sick', 'to 1: web:1.'],
  ['web:1 good, web:2 bad, web:2 bad web=sick', 'web=sick', 'to 1: web:1.'],
  ['web:1 good, web:2 bad, web:1 partly <1', '', 'to 1: web:1.'],
  ['web:1 good, web:2 bad, web:1 bad <1', 'web=sick', 'itself a rollback'],

  // It removes only what the failed release has added.
  ['web:1 bad new', 'web=sick', 'to 0: .'],
  ['web:1 bad', 'web=sick', 'to 0: .'],
  ['web:1 bad new', 'web=sick later', 'no earlier release'],
  ['web:1, web:1 traffic', '', 'no earlier release'],
  ['web:1 bad new, web:2 bad web=sick', 'web=sick', 'no earlier release'],
  ['web:1 good, found, web:2 bad new', 'web=sick', 'to 0: .'],
  ['web:1 good, web:2 api:1 bad web=well', 'web=sick', 'to 1: web:1.'],
  ['web:1 good, web:2 api:1 bad web=well', 'web=sick later', 'to 1: api:1 web:1.'],
  ['web:1 good, web:1 api:1 bad web=well', 'api=sick later', 'to 1: web:1.'],
  ['web:1 good, web:2 api:1 bad, web:3 api:2 bad web=sick api=well', 'web=sick', 'to 1: api:1 web:1.'],
  ['web:1 good, web:2 api:1 bad, web:3 api:2 bad web=sick api=open', 'web=sick', 'to 1: api:2 web:1.'],
  ['web:1 good, web:2 api:1 bad, web:3 bad web=sick api=well', 'web=sick', 'to 1: api:1 web:1.'],
  ['web:1 good, web:2 api:1, web:3 api:1 bad', 'web=sick', 'to 1: api:1 web:1.'],

  // A release without the verdict "good" counts if the next run has seen well all that the rollback writes.
  ['web:1 cron:1 found bad, web:2 cron:1 bad web=well cron=sick', 'web=sick cron=sick', 'to 1: cron:1 web:1.'],
  ['web:1 cron:1 found bad, web:2 cron:2 bad web=well cron=sick', 'web=sick cron=sick', 'no earlier release'],
  ['web:1 cron:1 bad, web:2 cron:1 bad web=well cron=sick', 'web=sick cron=sick', 'no earlier release'],
  ['web:1 cron:1 found traffic, web:2 cron:1 bad web=well cron=sick', 'web=sick', 'no earlier release'],
  ['web:1 cron:1 partly, web:2 cron:1 bad web=well cron=sick', 'web=sick', 'no earlier release'],
  ['web:1 api:1 good, web:2 api:2 bad, web:3 api:2 bad web=well api=sick', 'web=sick api=sick', 'to 1: api:1 web:1.'],
  ['web:1 api:1 good, web:2 api:2, web:3 api:2 bad web=well api=open', 'web=sick', 'to 2: api:2 web:2.'],
])('the automatic rollback of "%s", with the look "%s": %s', (text, seen, expected) => {
  expect(find('automatic', text, seen)).toContain(expected);
});

it('without the record before the failed one, every running service stays', () => {
  const releases = readReleases('web:1 good, gone:1, web:3 api:1 traffic');
  const gapped = { ...releases, records: releases.records.toSpliced(1, 1) };
  const way = findWayBack(gapped, 'automatic', readLook(gapped, ''));
  expect('services' in way && describeState(way.services)).toBe('api:1 web:1');
});

it.each([
  ['web:1 good', 'no earlier release'],
  ['web:1 traffic', 'to 0: .'],
  ['web:1 found traffic', 'no earlier release'],
  ['web:1 good, web:2 good', 'to 1'],
  ['web:1 good, web:2 bad, web:3 good', 'to 1'],
  ['web:1 good, web:2, web:3 good', 'to 1'],
  ['web:1, web:2 good', 'no earlier release'],
  ['web:1 good, web:2 good, web:2 good', 'to 1'],
  ['web:1 good, found good, web:3 good', 'to 1'],
  ['web:1 good, web:2 good, web:2 partly', 'to 2'],
  ['web:1 good, web:2 api:1 bad, web:3 api:1 traffic', 'to 1: web:1.'],
  ['web:1 good, web:2 good, web:3 good, web:2 good <2', 'to 1'],
  ['web:1 good, web:2 good, web:3 good, web:2 partly <2', 'to 2'],
  ['web:1 good, web:2 good, web:3 good, web:2 traffic <2', 'to 1'],
  ['web:1 good, web:2 good, web:1 good <1', 'no earlier release'],
  ['web:1 good, web:2 good, web:3 good, web:1 good <1, web:2 good <2', 'to 1'],
])('the release before "%s": %s', (text, expected) => {
  expect(find('previous', text)).toContain(expected);
});

it('an unfinished rollback is tried again, also if the release that it restores is gone', () => {
  expect(find('previous', 'web:2 good, web:1 partly <1', '', 'web:2', 5)).toBe('to 1: web:1.');
});

const time = new Date(0).toISOString();
it.each([
  [{ number: 1 }, 'to 1: web:1.'],
  [{ number: 1, time }, 'to 1: web:1.'],
  [{ number: 1, time: 'another' }, 'no longer keeps release 1'],
  [{ number: 2 }, 'never sent as a whole'],
  [{ number: 9 }, 'It has these: 1, 2, 3, 4, 5'],
  [{ before: { number: 4, time } }, 'to 3: web:3.'],
  [{ before: { number: 3, time } }, 'has changed since release 3'],
])('the target %j: %s', (to, expected) => {
  expect(find(to, 'web:1 bad, web:2 partly, web:3 good, web:4 good, web:5 found')).toContain(expected);
});

it('the state before a release needs one that has worked, and a rollback never counts as a first release', () => {
  expect(find({ before: { number: 2 } }, 'web:1 bad, web:2 good')).toContain('no earlier release');
  expect(find({ before: { number: 3 } }, 'web:1 good, found, web:1 good <1 new')).toBe('to 1: web:1.');
});
