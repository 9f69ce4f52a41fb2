import { describe, expect, it } from 'vitest';
import { english } from '../../formats/message';
import type { PlannedRollout } from '../../observation/rollout';
import { describeFields } from '../../stack/change/field-text';
import type { FieldChange } from '../../stack/compare/compare-stack';
import { changesOf, foldSharedChanges, rolloutLines } from './changes';
import type { Sketch } from './testing/plans';
import { newTask, oldTask, planWith, rollout, service } from './testing/plans';

it.each<[string, FieldChange]>([
  ['joins the network back', { path: ['networks', 'back'], new: null }],
  ['leaves the network default', { path: ['networks', 'default'], old: null }],
  ['gets the setting networks.back: x', { path: ['networks', 'back'], new: 'x' }],
  ['loses the setting networks.back: x', { path: ['networks', 'back'], old: 'x' }],
  ['gets the alias db on the network back', { path: ['networks', 'back', 'aliases'], new: 'db' }],
  ['gets the variable DEBUG=(empty)', { path: ['environment', 'DEBUG'], new: null }],
  ['loses the variable DEBUG=(empty)', { path: ['environment', 'DEBUG'], old: null }],
  ['deploy.replicas: 2 → 3', { path: ['deploy', 'replicas'], old: 2, new: 3 }],
  ['user: (empty) → app', { path: ['user'], old: null, new: 'app' }],
  ['user: app → (empty)', { path: ['user'], old: 'app', new: null }],
  ['gets a new value for user hidden', { path: ['user'], old: 'hidden', new: 'hidden' }],
  ['gets a new value for user (empty)', { path: ['user'], old: null, new: null }],
  ['dns (another order, or a value that no stack file can set)', { path: ['dns'] }],
])('words a changed field as "%s"', (text, change) => {
  expect(describeFields([change]).map(english)).toEqual([text]);
});

describe("a plan's changes", () => {
  const changes = (more: Sketch) => changesOf(planWith(more), english);

  it('are unknown if the plan was not tried', () => {
    expect(changes({ isUntried: true })).toEqual({ rows: [], note: 'The changes are unknown.' });
  });

  it.each([
    [0, 'all its tasks stop'],
    [1, 'updated in place, it keeps 1 of 2 tasks'],
    [3, 'updated in place, its tasks stay'],
  ])('say what becomes of two tasks if their service is scaled to %i', (count, effect) => {
    const rollouts = [rollout('web', [2, Math.min(2, count), count])];
    expect(changes({ services: [service('web', 'update')], rollouts })?.rows).toMatchObject([{ effect }]);
  });

  it('have one row for each object, and no note', () => {
    const found = changes({
      objects: [
        { kind: 'service', name: 'web', change: 'create' },
        { kind: 'network', name: 'web', change: 'create' },
        { kind: 'service', name: 'old', change: 'remove' },
      ],
    });
    expect(found?.rows.map(({ kind, name }) => `${kind} ${name}`)).toEqual([
      'network web',
      'service old',
      'service web',
    ]);
    expect(found?.note).toBeUndefined();
  });

  it('name the unchanged services', () => {
    expect(changes({ services: [service('db', 'none')] })?.note).toBe('Nothing changes. Unchanged: db');
    expect(changes({ services: [service('db', 'none'), service('web')] })?.note).toBe('Unchanged: db');
  });

  it('say why tasks are replaced without a changed field', () => {
    const services = [{ ...service('job', 'replace'), reason: 'a job runs again' }];
    expect(changes({ services })?.rows[0]?.effect).toBe('its tasks are replaced: a job runs again');
  });
});

const waiting = (slot: number, name = 'web') => ({
  service: name,
  slot,
  state: 'pending',
  message: 'full',
  remedies: [],
});

describe("a rollout's lines", () => {
  const linesOf = (one: PlannedRollout, more: Sketch = {}) => rolloutLines(planWith({ rollouts: [one], ...more }));

  it('follow each slot, and count the tasks that ran before', () => {
    expect(linesOf(rollout('web', [1, 0, 1], oldTask(1_000), newTask(3_100), newTask(undefined, 2)))).toEqual([
      'web  (1 running before, minimum 0)',
      '  1    shop:1 on swarm-1 until 1s, then shop:2 on swarm-2 from 3.1s',
      '  2    never runs',
    ]);
  });

  it.each([
    ['keeps restarting', waiting(1)],
    ['after 3 tasks that ended', waiting(2)],
    ['after 3 tasks that ended', waiting(1, 'db')],
  ])('sum up a slot with many tasks as "%s"', (text, task) => {
    const tasks = [1_000, 2_000, 3_000, 4_000].map((at) => newTask(at));
    expect(linesOf(rollout('web', [0, 0, 1], ...tasks), { pending: [task] })[1]).toContain(text);
  });

  it('count the slots after the twentieth', () => {
    const tasks = Array.from({ length: 23 }, (_, slot) => newTask(1_000, slot));
    expect(linesOf(rollout('web', [0, 0, 23], ...tasks)).slice(21)).toEqual(['  and 3 more']);
  });

  it.each([
    ['paused', ['web', '  update: paused']],
    ['completed', ['web']],
  ] as const)('name the state of an update only if it is unusual: %s', (state, lines) => {
    const updates = [{ at: 0, state, message: '' }];
    expect(linesOf({ ...rollout('web', [0, 0, 0]), updates })).toEqual(lines);
  });
});

it('prints a change once that three services share, and leaves each service the rest', () => {
  const row = (name: string, ...fields: string[]) => ({ kind: 'service', change: 'update' as const, name, fields });
  const rows = [row('a', 'driver', 'size', 'image'), row('b', 'driver', 'size', 'image'), row('c', 'driver', 'size')];

  expect(foldSharedChanges(rows).map(({ name, fields }) => `${name}: ${fields}`)).toEqual([
    'a, b, c: driver,size',
    'a: image',
    'b: image',
  ]);
  expect(foldSharedChanges(rows.slice(1))).toEqual(rows.slice(1));
});
