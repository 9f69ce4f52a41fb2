import { expect, it } from 'vitest';
import { english, say } from '../../formats/message';
import { reportOfPlan } from './of-plan';
import { headlineOf } from './testing/drawn';
import type { Sketch } from './testing/plans';
import {
  broken,
  connection,
  doubt,
  effect,
  failing,
  failure,
  flaw,
  gate,
  lastingOutage,
  leftData,
  newTask,
  planWith,
  quorum,
  rollout,
  withConnections,
} from './testing/plans';

const works = 'the deployment would work';
const checked = `${works}, as far as it was checked`;
const starts = 'the tasks would start, but';
const twoBroken = withConnections(broken('web', 'db'), broken('web', 'cache'));
const newWarning = { flaws: [flaw('shared-data', { severity: 'warning', isNew: true })] };

it.each<[string, Sketch]>([
  [works, withConnections(connection('web', 'db'))],
  [works, newWarning],
  [checked, { notChecked: [doubt('programs', 'the programs', 'standing')] }],
  [checked, { assumed: ['docker network create edge'] }],
  [checked, withConnections(connection('web', 'db', { isPartial: true }))],
  [checked, withConnections(connection('web', 'db', { result: 'not checked', cause: say('unknown') }))],
  ['the deployment would change nothing', { services: [] }],
  [`${starts} a connection would fail`, withConnections(broken('web', 'db'))],
  [`${starts} 2 connections would fail`, twoBroken],
  [`${starts} data stays behind`, { leftData: [leftData()] }],
  [`${starts} the files have an error`, { flaws: [flaw('bad-image', { isNew: true })] }],
  ['the deployment would fail', failing(failure('web'))],
  ['the deployment would be refused', { refusal: 'no' }],
  ['the deployment would be refused or not, by chance', { refusal: 'no', notChecked: [doubt('service-order', '')] }],
  ['the deployment isn’t checked, because Docker refuses an example value', { isUntried: true }],
])('heads a plan with "%s" (%#)', (headline, more) => {
  expect(headlineOf(planWith(more))).toBe(headline);
});

it('names a warning in the headline if the gate stops the deployment for it', () => {
  expect(headlineOf(planWith({ ...newWarning, gate: gate('harm') }))).toBe(
    `${starts} two tasks write to the same data`,
  );
});

it.each<[string, string, boolean, Sketch]>([
  ['All services would be ready after 2s.', 'good', true, { rollouts: [rollout('web', [0, 0, 1], newTask(1))] }],
  ['No task would be replaced.', 'good', true, {}],
  ['No task would be replaced.', 'good', true, { stack: '', services: [] }],
  ['Nothing would change.', 'good', true, { services: [] }],
  ['the files have errors', 'warn', true, { flaws: [flaw('bad-image')] }],
  ['not all connections work', 'warn', true, withConnections(broken('web', 'db', { before: 'fails' }))],
  ['can’t show all effects', 'warn', false, { notChecked: [doubt('uncopied', '')] }],
  ['refuse the deployment.', 'bad', false, { refusal: 'no' }],
  ['refuse the change.', 'bad', false, { refusal: 'no', stack: '' }],
  ['The deployment would fail.', 'bad', false, failing(failure('web'))],
  ['The change would fail.', 'bad', false, { ...failing(failure('web')), stack: '' }],
  ['The swarm loses its quorum.', 'bad', false, { ...failing(), ...quorum(-1) }],
  ['data stays behind', 'bad', false, { leftData: [leftData()] }],
  ['data may stay behind', 'warn', false, { leftData: [leftData({ isCertain: false, isUncertain: true })] }],
  ['web would stay down.', 'bad', false, { rollouts: [lastingOutage('web')] }],
  ['with empty strings', 'bad', false, { warnings: [effect('emptied-value', '')] }],
  ['their defaults would overwrite', 'bad', false, { warnings: [effect('defaulted-value', '')] }],
  ['but a connection would fail', 'bad', false, withConnections(broken('web', 'db'))],
  ['but 2 connections would fail', 'bad', false, twoBroken],
])('tells the editor "%s" (%s, safe: %s)', (text, mood, isSafe, more) => {
  const { verdict } = reportOfPlan(planWith(more));
  expect(english(verdict.sentence)).toContain(text);
  expect(verdict).toMatchObject({ mood, isSafe });
});
