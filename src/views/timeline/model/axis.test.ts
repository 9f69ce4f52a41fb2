import { describe, expect, it } from 'vitest';
import type { LabDensity } from '../../../api';
import { bucketCount, timelineColumns } from './axis';

const times = { start: '2026-01-01T00:00:00.000000000Z', read: '2026-01-01T00:33:20.000000000Z' };
const at = (part: number, requests = 1): LabDensity => ({ part, requests, failures: 0, others: 2 });

describe("the timeline's axis", () => {
  it("the timeline's columns cover the whole period without gaps, and count every request", () => {
    for (const parts of [
      [],
      [0],
      [bucketCount - 1],
      [3, 4, 900],
      Array.from({ length: bucketCount }, (_, part) => part),
    ]) {
      const found = timelineColumns({ ...times, density: parts.map((part) => at(part)) });
      expect(found[0]!.from).toBe(Date.parse(times.start));
      expect(found.at(-1)!.until).toBe(Date.parse(times.read));
      for (const [index, { from }] of found.entries()) if (index > 0) expect(from).toBe(found[index - 1]!.until);
      expect(found.reduce((sum, { requests }) => sum + requests, 0)).toBe(parts.length);
      expect(found.length).toBeLessThanOrEqual(260);
    }
  });

  it('the timeline collapses a long idle period into one column, but not a short one', () => {
    const found = timelineColumns({ ...times, density: [at(10), at(12), at(1_000)] });
    expect(found.map(({ idle, requests }) => (idle ? 'idle' : requests))).toEqual(['idle', 1, 0, 1, 'idle', 1, 'idle']);
  });
});
