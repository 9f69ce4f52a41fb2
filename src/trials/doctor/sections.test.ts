import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import { headlineOf } from '../report/swarm-sections';
import { judgeSwarm } from './judged';
import type { Examination } from './report';
import { examination, problemAbout, waitFor } from './testing/problems';

const writeHeadline = (facts: Partial<Examination>) => english(headlineOf(judgeSwarm(examination(facts))));
const down = (name: string) => ({ name, isDown: true });
const failing = (name: string) => ({ name, isDown: false });

it.each([
  ['a.test is down.', [down('a.test'), failing('a.test')]],
  ['These sites are down: a.test, b.test.', [down('a.test'), down('b.test')]],
  ['a.test is down. Requests to b.test fail.', [failing('b.test'), down('a.test')]],
])('the headline names each failing site once, before the rest: %s', (start, sites) => {
  const problems = [problemAbout('app', 'broken-connection', { sites })];

  expect(writeHeadline({ problems, wait: waitFor('failed') })).toBe(
    `${start} The deployment of shop has failed after 30s.`,
  );
});

it.each([
  ["doesn't call a stack well that has harm", false, /^The tasks of shop are steady .* doesn't work as it should/],
  ['calls a stack well whose harm is only a doubt', true, /^The stack shop is well after 30s\.$/],
])('the headline %s', (_, isUncertain, expected) => {
  const problems = [problemAbout('app', 'broken-connection', { level: isUncertain ? 'doubt' : 'harm' })];
  expect(writeHeadline({ problems, wait: waitFor('steady') })).toMatch(expected);
});

it('the headline names the services that a wait has left out', () => {
  expect(writeHeadline({ wait: waitFor('steady', { excused: 'report' }) })).toBe(
    'The stack shop is well after 30s, apart from report.',
  );
});
