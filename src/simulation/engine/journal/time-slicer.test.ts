import { expect, it } from 'vitest';
import { millisecond } from '../../runtime';
import { TimeSlicer } from './time-slicer';

it('TimeSlicer pauses longer between slices while no caller waits for the result', async () => {
  let now = 0;
  let isAwaited = false;
  const pauses: number[] = [];
  const schedule = (milliseconds: number, run: () => void) => {
    pauses.push(milliseconds);
    now += milliseconds * millisecond;
    run();
    return () => {};
  };
  const slicer = new TimeSlicer({ now: () => now, schedule, drain: async () => {} }, () => isAwaited);
  const work = async (steps: number) => {
    for (let step = 0; step < steps; step++) {
      now += millisecond;
      await slicer.yieldIfDue();
    }
  };
  await work(8);
  isAwaited = true;
  await work(8);
  expect(pauses).toEqual([16, 16, 0, 0]);
  expect(slicer.left).toBe(32 * millisecond);
});
