import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { RefreshTimer } from './refresh-timer';

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

/** Creates a timer that records when it fires, in milliseconds from now. */
function looking() {
  const began = Date.now();
  const times: number[] = [];
  return { next: new RefreshTimer(() => times.push(Date.now() - began)), times };
}

it('the refresh timer keeps only the earliest of several scheduled times', () => {
  const { next, times } = looking();
  next.schedule(1_000);
  next.schedule(300);
  next.schedule(500);
  expect(next.isScheduled).toBe(true);
  vi.advanceTimersByTime(5_000);
  expect(times).toEqual([300]);
  expect(next.isScheduled).toBe(false);
});

it("the refresh timer's throttle delays refreshes for events, but not other scheduled ones", () => {
  const { next, times } = looking();
  next.throttle(800);
  next.scheduleThrottled(40);
  vi.advanceTimersByTime(1_000);
  next.throttle(800);
  next.schedule(100);
  vi.advanceTimersByTime(1_000);
  next.schedule(100);
  next.cancel();
  vi.advanceTimersByTime(1_000);
  expect(times).toEqual([800, 1_100]);
});
