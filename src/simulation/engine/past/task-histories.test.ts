import { expect, it } from 'vitest';
import { Simulation } from '../../runtime';
import type { StoredTask } from '../../swarm/objects';
import { Store } from '../../swarm/store';
import { TaskHistories } from './task-histories';

it('task histories keep all live tasks of a large cluster, but only the latest ended ones', () => {
  const store = new Store(new Simulation({ seed: 1, start: 0 }));
  const lives = new TaskHistories();
  const task = (index: number, State: 'running' | 'complete') =>
    ({
      ID: `task-${index}`,
      ServiceID: 'web',
      ServiceAnnotations: { Name: 'web' },
      Slot: index + 1,
      Spec: {},
      Status: { State },
      DesiredState: 'running',
    }) as unknown as StoredTask;
  const many = 60_000;
  for (let index = 0; index < many; index++) lives.note(1, task(index, 'running'), store);
  expect(lives.ofService('web')).toHaveLength(many);
  for (let index = 0; index < many / 2; index++) lives.note(2, task(index, 'complete'), store);
  for (let index = many / 2; index < many - 5; index++) lives.gone(`task-${index}`);
  const known = lives.ofService('web').map(({ id }) => id);
  expect(known.length).toBeLessThanOrEqual(20_005);
  expect(known.length).toBeGreaterThan(17_000);
  expect(known).toContain('task-59999');
  expect(known).toContain('task-59990');
  expect(known).not.toContain('task-0');
});
