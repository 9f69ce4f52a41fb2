import { expect, it } from 'vitest';
import { verbatim } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import type { TriedConnection } from '../connections/connection';
import { problemAbout } from '../doctor/testing/problems';
import { brokenProblem } from '../plan/connection-problem';
import { connection, failure, gate } from '../report/testing/plans';
import { judge } from './judge';

const broken = (client: string, host: string, code: string, more: Partial<TriedConnection> = {}) =>
  connection(client, host, { result: 'fails', code, cause: verbatim(`${code} at ${host}`), ...more });
const route = (code: string) => broken('web', 'web', code, { kind: 'route' });
const cache = broken('web', 'cache', 'unknown-name');
const old = (one: TriedConnection) => brokenProblem({ ...one, before: 'fails' });

const down = [{ name: 'shop.test', isDown: true }];
const outage = (...connections: TriedConnection[]) =>
  problemAbout('web', 'broken-connection', { services: ['web'], connections, sites: down });
const crash = (name: string) => problemAbout(name, 'update-paused', { endsWait: true });
const scaledDown: Problem = { ...failure('web'), kind: 'outage', level: 'harm' };

it.each<[string, string, Problem, Problem]>([
  [
    'passes',
    'an old broken route, although its visitors find it down',
    old(route('no-route')),
    outage(route('no-route')),
  ],
  ['passes', 'the errors that an old broken connection causes', old(cache), outage(route('error-responses'), cache)],
  ['stops', 'new errors beside an old broken connection', old(cache), outage(route('error-responses'))],
  ['stops', 'another broken connection of the same service', old(cache), outage(broken('web', 'db', 'unknown-name'))],
  [
    'stops',
    'a new broken connection that shares a problem with an old one',
    old(cache),
    outage(cache, broken('api', 'cache', 'unknown-name')),
  ],
  [
    'accepted',
    'an accepted connection that the logs show under another code',
    brokenProblem(cache),
    outage(broken('web', 'cache', 'logged-error')),
  ],
  ['stops', 'another failure of an accepted route', brokenProblem(route('no-route')), outage(route('error-responses'))],
  ['accepted', 'an accepted failure of tasks under another code', failure('web'), crash('web')],
  ['stops', 'the failure of another service', failure('web'), crash('api')],
  ['accepted', 'the route of a service whose outage is accepted', scaledDown, outage(route('error-responses'))],
])('after the plan, a wait %s: %s', (outcome, _, inPlan, inWait) => {
  const planned = judge([inPlan], { gate: gate('harm', inPlan.code) });
  expect(judge([inWait], { planned, isWait: true })).toMatchObject([{ outcome }]);
});

it.each([
  [false, 'stops'],
  [true, 'silenced'],
])('a wait silences failing tasks only if they failed before (%s)', (wasFailing, outcome) => {
  const problem = { ...crash('web'), wasFailing };
  expect(judge([problem], { silenced: new Set([problem]), isWait: true })).toMatchObject([{ outcome }]);
});
