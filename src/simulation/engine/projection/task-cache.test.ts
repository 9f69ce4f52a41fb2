import { afterEach, expect, it } from 'vitest';
import { Lab } from '../testing/lab';
import { taskProjectionCache } from './task-cache';

let lab: Lab;
afterEach(() => lab.live.close());

it('the task cache converts each version of a task to its API form once, and drops removed tasks', async () => {
  lab = await Lab.create();
  const web = await lab.service('web', {}, { replicas: 3 });
  const { store } = lab.live.cluster.engines[0]!.membership!.swarm;
  const shown = taskProjectionCache(store);
  const show = () => shown.project([...store.all('task')], true);
  await lab.run(0.1);
  expect(show().map(({ Status }) => Status.State)).not.toContain('running');
  await lab.run(30);
  const before = show();
  expect(before.map(({ Status }) => Status.State)).toEqual(['running', 'running', 'running']);
  expect(show()).toEqual(before);
  for (const [index, task] of show().entries()) expect(task).toBe(before[index]);
  await lab.change(web, (spec) => {
    spec.Mode.Replicated.Replicas = 1_200;
  });
  await lab.run(30);
  expect(show()).toHaveLength(1_200);
  await lab.must('DELETE', `/services/${web}`);
  await lab.run(30);
  await lab.service('other', {});
  await lab.run(30);
  const left = show();
  expect(left).toHaveLength(1);
  expect(left[0]!.ID).toBe([...store.all('task')][0]!.ID);
});
