import { expect, it } from 'vitest';
import type { JudgedSwarm } from '../trials/doctor/judged';
import { addLook, describeBefore, judgeFailure } from './look';
import { readLook, readReleases } from './testing/releases';

it.each([
  ['web:1', '', 'good'],
  ['web:1', 'up', 'good'],
  ['web:1', 'up down', 'unseen'],
  ['web:1', 'web=open', 'unseen'],
  ['web:1', 'web=sick', 'bad tasks'],
  ['', '', undefined],
  ['found', '', 'unseen'],
  ['web:1 partly', '', 'unseen'],
  ['web:1 good', 'web=sick', 'good'],
  ['web:1 bad', '', 'good'],
  ['web:1 bad', 'down', 'bad tasks'],
  ['web:1 site', '', 'bad site'],
  ['web:1 site', 'web=sick', 'bad site'],
  ['web:1 site', 'up', 'good'],
  ['web:1 traffic', 'up', 'bad traffic'],
  ['web:1 cron:1 good, web:2 cron:1 web=well cron=sick', 'cron=sick', 'good'],
  ['web:1 cron:1 good, web:2 cron:1 web=well cron=well', 'cron=sick', 'bad tasks'],
  ['web:1 cron:1 good, web:2 cron:2 web=well cron=sick', 'cron=sick', 'bad tasks'],
  ['web:1 cron:1 good cron=sick, web:2 cron:1 found', 'cron=sick', 'good'],
  ['web:1 good, web:2 bad, web:1 migrate:2 <1', 'migrate=sick', 'good'],
  ['web:1 good, web:2 bad, web:1 api:2 <1', 'api=sick', 'bad tasks'],
  ['web:1 good, web:1 migrate:2', 'migrate=sick', 'bad tasks'],
])('after "%s", the look "%s" gives the verdict %s', (text, seen, expected) => {
  const releases = readReleases(text);
  const newest = addLook(releases, readLook(releases, seen)).records.at(-1);
  expect(newest && [newest.verdict, newest.failedIn].join(' ').trim()).toBe(expected);
});

it('a release that Docker has rolled back is bad, however well the earlier tasks are', () => {
  const releases = readReleases('web:1 good, web:2', 'web:1');
  expect(addLook(releases, readLook(releases, '')).records.at(-1)?.verdict).toBe('bad');
});

it('another tool’s state is recorded with its verdict', () => {
  const releases = readReleases('web:1 found');
  expect(addLook({ ...releases, unwritten: releases.records }, readLook(releases, '')).unwritten[0]?.verdict).toBe(
    'good',
  );
});

it.each([
  ['web:2 api:2', 'api=sick', { web: 'well', api: 'sick' }],
  ['web:2 api:2', 'api=sick down', { web: 'open', api: 'sick' }],
  ['web:1 api:2', '', { web: 'open', api: 'well' }],
])('a run that finds "%s" with the look "%s" notes %j', (running, seen, expected) => {
  const releases = readReleases('web:1 api:1 good, web:2 api:2', running);
  expect(describeBefore(releases, readLook(releases, seen))).toEqual(expected);
});

it.each([
  ['web:1 found', 'web=open young', 'well'],
  ['web:1 found', 'web=open', 'open'],
  ['web:1 found', 'web=open young down', 'open'],
  ['web:1', 'web=open young', 'open'],
])('after "%s", the look "%s" notes a service that has just started as %s', (text, seen, expected) => {
  const releases = readReleases(text);
  expect(describeBefore(releases, readLook(releases, seen))).toEqual({ web: expected });
});

const crash = { code: 'crash-loop', endsWait: true };
const site = { code: 'site-failed' };
const errors = { code: 'error-responses' };

it.each([
  [[crash, site, errors], 'down', 'tasks'],
  [[errors, site], 'down', 'traffic'],
  [[site], 'up', 'site'],
  [[site], 'down', undefined],
  [[site, site], 'up down', 'site'],
])('a wait with the failures %j, after the look "%s", has failed in: %s', (problems, seen, expected) => {
  const passing = { outcome: 'passes', problem: crash };
  const judged = { judgements: [passing, ...problems.map((problem) => ({ outcome: 'stops', problem }))] };
  expect(judgeFailure(judged as unknown as JudgedSwarm, readLook(readReleases(''), seen))?.failedIn).toBe(expected);
});
