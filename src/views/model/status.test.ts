import { expect, it } from 'vitest';
import type { LabClock } from '../../api';
import { untilNextMinute } from './status';

const until = (clock: Partial<LabClock>, now = '2026-01-01T10:00:15Z') =>
  untilNextMinute({ clock: { now, speed: 1, paused: false, ...clock } as LabClock, now: () => now });

it("the status bar's clock updates each simulated minute, at most once a second, and not while stopped", () => {
  expect(until({})).toBe(45_000);
  expect(until({ speed: 10 })).toBe(4_500);
  expect(until({ speed: 600 })).toBe(1_000);
  for (const standing of [{ paused: true }, { speed: 0 }, { present: '2026-01-01T11:00:00Z' }])
    expect(until(standing)).toBeUndefined();
});
