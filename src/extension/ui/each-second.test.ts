import { afterEach, expect, it, vi } from 'vitest';
import { eachSecond } from './each-second';

afterEach(() => void vi.useRealTimers());

it('the eachSecond throttle calls back at once, then at most once a second, and never drops the last change', () => {
  vi.useFakeTimers();
  const began = Date.now();
  const calls: number[] = [];
  const changed = eachSecond(() => calls.push(Date.now() - began));
  for (let passed = 0; passed < 2_500; passed += 100) {
    changed();
    vi.advanceTimersByTime(100);
  }
  vi.runAllTimers();
  expect(calls).toEqual([0, 1_000, 2_000, 3_000]);
});
