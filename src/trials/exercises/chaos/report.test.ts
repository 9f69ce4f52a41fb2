import { expect, it } from 'vitest';
import { say } from '../../../formats/message';
import { stops } from '../../../problems/judgement';
import { doubtOf } from '../../../rules/on-copy';
import { restsOnExample } from '../../../rules/unchecked/stand-in';
import { reportText } from '../../report/text';
import type { Violation } from './chaos';
import { judgeChaos, reportOfChaos, statusOfChaos } from './report';
import type { ChaosResult } from './stack-chaos';

const probe = { kind: 'request', what: '*:80', servers: ['web'], asked: 120, failed: 30 } as const;
const failed: ChaosResult = {
  seed: 7,
  lasted: 600_000,
  faults: [{ at: 5_000, until: 65_000, fault: { kind: 'cut', node: 'swarm-2', plane: 'gossip' } }],
  updates: [{ at: 1_000, service: 'web' }],
  services: [{ service: 'web', wanted: 3, lowest: 0, below: 70_000, longest: 40_000, down: 300 }],
  probes: [probe],
  doubts: [],
  assumedImages: [],
  guessed: [],
  assumed: ['docker network create -d overlay front'],
  violations: [
    { kind: 'down', service: 'web', lasted: 300, allowed: 0 },
    { kind: 'request', probe, allowed: 0.07 },
  ],
};

it('each violation stops a chaos run, and the report has it with its limit', () => {
  const judgements = judgeChaos(failed);
  expect(judgements.map(stops)).toEqual([true, true]);
  expect(reportText(reportOfChaos(failed, judgements))).toMatchInlineSnapshot(`
    "Chaos from seed 7, for 10m0s: the test has failed
      It ran on a simulated swarm. Use the same seed to repeat it.

    ✗ web had no running task for 300ms. The limit is 0s.

    ✗ The request to NODE:80 from outside the swarm failed 25% of the time. The limit is 7%.

    DNS lookups and requests that failed at times: 1 of 1.

    Services:
      Service  Fewest tasks  All shortages  Longest shortage  Longest outage
      web      0/3           1m10s          40s               300ms
      In a shortage, a service runs too few tasks. In an outage, it runs none.

    DNS lookups and requests:
      Connection                                     Failed
      The request to NODE:80 from outside the swarm  30/120
      All of them worked before the faults.

    Faults:
      Time  Healed after  Fault
      1s    -             An update restarts all tasks of web
      5s    1m0s          swarm-2 is cut off: Gossip (port 7946)
      The times are simulated, and count from the start of the test.

    Assumed to be set up by these commands:
      docker network create -d overlay front
    "
  `);
});

it('a guess and a gap of the copy are doubts, with which a chaos run passes', () => {
  const calm = { ...failed, violations: [], probes: [], doubts: ['service odd: name conflicts'] };
  const judgements = judgeChaos({ ...calm, guessed: [doubtOf(restsOnExample, [], say('We assume that web starts.'))] });
  expect(judgements.map(stops)).toEqual([false, false]);

  const text = reportText(reportOfChaos(calm, judgements));
  expect(text).toMatch(/^Chaos from seed 7, for 10m0s: the test has passed\n/);
  expect(text).toContain('No connection was tested');
  expect(text).toContain(
    'Not checked:\n  We assume that web starts.  [doubt: stand-in]\n  service odd: name conflicts  [doubt: uncopied]\n',
  );
});

it.each<[string, Violation, number]>([
  ['web', { kind: 'down', service: 'web', lasted: 300, allowed: 0 }, 2],
  ['db', { kind: 'down', service: 'web', lasted: 300, allowed: 0 }, 1],
  ['web', { kind: 'request', probe, allowed: 0 }, 2],
  ['db', { kind: 'request', probe, allowed: 0 }, 1],
  ['db', { kind: 'request', probe: { ...probe, from: 'db' }, allowed: 0 }, 2],
])('with a stand-in for %s, %j gives the status %d', (service, violation, status) => {
  const guessed = [doubtOf(restsOnExample, [service], say('It may not start.'))];
  const result = { ...failed, guessed, violations: [violation] };
  const judgements = judgeChaos(result);

  expect(statusOfChaos(result, judgements)).toBe(status);
  expect(reportText(reportOfChaos(result, judgements))).toMatch(
    status === 1 ? /has failed\n/ : /is undecided\n.*Not checked:\n {2}With a stand-in/s,
  );
});
