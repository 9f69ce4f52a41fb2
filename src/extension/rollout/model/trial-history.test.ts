import { expect, it } from 'vitest';
import type { TaskState, UpdateState } from '../../../api';
import { historyOfTrial } from './trial-history';

const task = (version: number, ...states: [at: number, state: TaskState][]) => ({
  id: `${version}`,
  slot: 1,
  image: 'web',
  version,
  states: states.map(([at, state]) => ({ at, state, message: '' })),
});

const tasks = [
  task(1, [0, 'running'], [900, 'shutdown']),
  task(2, [0, 'new'], [1_000, 'running'], [2_000, 'failed']),
  task(2, [2_000, 'new'], [7_000, 'running']),
  task(2, [8_000, 'new']),
];

it.each<[UpdateState, object]>([
  ['paused', { end: 2_000, live: false, fresh: [false, true, true] }],
  ['updating', { end: 8_000, live: true, fresh: [false, true, true, true] }],
  ['rollback_started', { end: 8_000, live: true, fresh: [false, true, true, true] }],
])('the chart of an update that is %s at last has %j', (state, wanted) => {
  const { end, live, tasks: shown } = historyOfTrial({ tasks, updates: [{ at: 2_000, state, message: '' }] });
  expect({ end, live, fresh: shown.map(({ fresh }) => fresh) }).toEqual(wanted);
});
