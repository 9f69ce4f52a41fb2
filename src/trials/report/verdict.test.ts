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
const newWarning = { flaws: [flaw('local-data', { level: 'warning', isNew: true })] };

it.each<[string, Sketch]>([
  [works, withConnections(connection('web', 'db'))],
  [works, newWarning],
  [checked, { notChecked: [doubt('programs', 'the programs', 'standing')] }],
  [checked, { assumptions: [{ kind: 'network', name: 'edge', line: 'docker network create edge' }] }],
  [checked, withConnections(connection('web', 'db', { isPartial: true }))],
  [checked, withConnections(connection('web', 'db', { result: 'not checked', cause: say('unknown') }))],
  ['the deployment would change nothing', { services: [] }],
  [`${starts} a connection would fail`, withConnections(broken('web', 'db'))],
  [`${starts} 2 connections would fail`, twoBroken],
  [
    `${starts} 2 connections fail already`,
    withConnections(broken('web', 'db', { before: 'fails' }), broken('web', 'cache', { before: 'fails' })),
  ],
  [`${starts} data stays behind`, { leftData: [leftData()] }],
  [`${starts} this is not a valid image name`, { flaws: [flaw('bad-image', { isNew: true })] }],
  ['the deployment would fail', failing(failure('web'))],
  ['the deployment would be refused', { refusal: 'no' }],
  ['the deployment would be refused or not, by chance', { refusal: 'no', notChecked: [doubt('service-order', '')] }],
  ['the deployment isn’t checked, because Docker refuses an example value', { isUntried: true }],
])('heads a plan with "%s" (%#)', (headline, more) => {
  expect(headlineOf(planWith(more))).toBe(headline);
});

it('names a warning in the headline if the gate stops the deployment for it', () => {
  expect(headlineOf(planWith({ ...newWarning, gate: gate('warning') }))).toBe(
    `${starts} a service’s data doesn’t move with its task to another node`,
  );
});

it.each<[string, boolean, boolean, Sketch]>([
  ['All services would be ready after 2s.', true, true, { rollouts: [rollout('web', [0, 0, 1], newTask(1))] }],
  ['No task would be replaced.', true, true, {}],
  ['No task would be replaced.', true, true, { stack: '', services: [] }],
  ['Nothing would change.', true, true, { services: [] }],
  ['the files have errors', false, true, { flaws: [flaw('bad-image')] }],
  ['not all connections work', false, true, withConnections(broken('web', 'db', { before: 'fails' }))],
  ['can’t show all effects', false, false, { notChecked: [doubt('uncopied', '')] }],
  ['refuse the deployment.', false, false, { refusal: 'no' }],
  ['refuse the change.', false, false, { refusal: 'no', stack: '' }],
  ['The deployment would fail.', false, false, failing(failure('web'))],
  ['The change would fail.', false, false, { ...failing(failure('web')), stack: '' }],
  ['The swarm loses its quorum.', false, false, { ...failing(), ...quorum(-1) }],
  ['data stays behind', false, false, { leftData: [leftData()] }],
  [
    'data may stay behind',
    false,
    false,
    { leftData: [leftData({ isCertain: false, level: 'doubt', clause: 'data may stay behind' })] },
  ],
  ['web would stay down.', false, false, { rollouts: [lastingOutage('web')] }],
  ['with empty strings', false, false, { warnings: [effect('emptied-value', '')] }],
  ['their defaults would overwrite', false, false, { warnings: [effect('defaulted-value', '')] }],
  ['but a connection would fail', false, false, withConnections(broken('web', 'db'))],
  ['but 2 connections would fail', false, false, twoBroken],
])('tells the editor "%s" (clear: %s, safe: %s)', (text, isClear, isSafe, more) => {
  const { verdict } = reportOfPlan(planWith(more));
  expect(english(verdict.sentence)).toContain(text);
  expect(verdict).toMatchObject({ isClear, isSafe });
});
