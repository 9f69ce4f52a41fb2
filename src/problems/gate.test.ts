import { expect, it } from 'vitest';
import { say } from '../formats/message';
import { withLevel } from '../rules/codes';
import type { Gate } from './gate';
import { acceptanceOf, isAccepted, isBlocking } from './gate';
import type { Problem } from './problem';

const message = say('{0}', '');

it.each<[Problem['severity'], string, Gate['failOn'][]]>([
  ['error', 'broken-connection', ['failure', 'harm', 'doubt', 'warning']],
  ['warning', 'broken-connection', ['harm', 'doubt', 'warning']],
  ['warning', 'two-managers', ['warning']],
  ['note', 'broken-connection', []],
])('a standing %s with the code %s is stopped by %j', (severity, code, wanted) => {
  const problem = withLevel({ severity, code, message });
  const gates = ['failure', 'harm', 'doubt', 'warning'] as const;
  expect(gates.filter((failOn) => isBlocking(problem, { failOn, accept: [] }))).toEqual(wanted);
});

it('a problem that another one reports stops nothing by itself', () => {
  const problem: Problem = { severity: 'error', level: 'harm', code: 'x', message };
  const gate: Gate = { failOn: 'harm', accept: [] };
  expect([problem, { ...problem, isMerged: true }].map((one) => isBlocking(one, gate))).toEqual([true, false]);
});

it('many services are accepted under the name of the one that causes their problem', () => {
  const value = (names: string, subject?: { name: string }) =>
    acceptanceOf([{ severity: 'warning', code: 'x', message, services: [...names], subject }]).replaceAll('x:', '');

  expect([value('ab', { name: 'z' }), value('abcd', { name: 'z' }), value('abcd')]).toEqual(['a,b', 'z', 'a,b,c,d']);
});

it.each<[Partial<Problem>, boolean]>([
  [{}, true],
  [{ kind: 'refusal' }, false],
  [{ isMerged: true }, false],
])('a problem with %j can be accepted: %s', (more, isAcceptable) => {
  const problem: Problem = { code: 'crash', severity: 'error', level: 'failure', message, ...more };
  expect(isAccepted(problem, { failOn: 'failure', accept: ['crash'] })).toBe(isAcceptable);
});
