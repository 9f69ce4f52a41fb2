import { expect, it } from 'vitest';
import type { LabClock } from '../../api';
import type { ClusterModel } from './cluster-model';
import { treeTitleMarks, untilNextMinute } from './status';

const until = (clock: Partial<LabClock>, now = '2026-01-01T10:00:15Z') =>
  untilNextMinute({ clock: { now, speed: 1, paused: false, ...clock } as LabClock, now: () => now });

it.each([
  [{}, 'Simulated swarm'],
  [{ real: 'prod' }, 'REAL: prod'],
  [{ copyOf: 'prod' }, 'COPY OF prod'],
  [{ file: 'bug.swarmscope' }, 'FILE: bug.swarmscope'],
  [{ session: { guest: true } }, 'READ ONLY · Simulated swarm'],
])('for %j, the title of a tree says "%s"', (swarm, text) => {
  const model = { clock: undefined, connection: {} } as ClusterModel;
  expect(treeTitleMarks({ real: undefined, file: undefined, session: { guest: false }, model, ...swarm })).toBe(text);
});

it("the status bar's clock updates each simulated minute, at most once a second, and not while stopped", () => {
  expect(until({})).toBe(45_000);
  expect(until({ speed: 10 })).toBe(4_500);
  expect(until({ speed: 600 })).toBe(1_000);
  for (const standing of [{ paused: true }, { speed: 0 }, { present: '2026-01-01T11:00:00Z' }])
    expect(until(standing)).toBeUndefined();
});
