import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { NextLook } from './next-look';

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
  return { next: new NextLook(() => times.push(Date.now() - began)), times };
}

it('an earlier look takes the place of a later one, and not the other way round', () => {
  const { next, times } = looking();
  next.plan(1_000);
  next.plan(300);
  next.plan(500);
  expect(next.isPlanned).toBe(true);
  vi.advanceTimersByTime(5_000);
  expect(times).toEqual([300]);
  expect(next.isPlanned).toBe(false);
});

it('events wait until the rest after much work is over; what was planned for another reason does not', () => {
  const { next, times } = looking();
  next.rest(800);
  next.planSoon(40);
  vi.advanceTimersByTime(1_000);
  next.rest(800);
  next.plan(100);
  vi.advanceTimersByTime(1_000);
  next.plan(100);
  next.cancel();
  vi.advanceTimersByTime(1_000);
  expect(times).toEqual([800, 1_100]);
});
