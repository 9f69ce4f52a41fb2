import { expect, it } from 'vitest';
import { say } from '../../../formats/message';
import { stops } from '../../../problems/judgement';
import { reportText } from '../../report/text';
import { judgeChaos, reportOfChaos } from './report';
import type { ChaosResult } from './stack-chaos';

const probe = { kind: 'request', what: '*:80', asked: 120, failed: 30 } as const;
const failed: ChaosResult = {
  seed: 7,
  lasted: 600_000,
  faults: [{ at: 5_000, until: 65_000, fault: { kind: 'cut', node: 'swarm-2', plane: 'gossip' } }],
  updates: [{ at: 1_000, service: 'web' }],
  services: [{ service: 'web', wanted: 3, lowest: 0, below: 70_000, longest: 40_000, down: 300 }],
  probes: [probe],
  doubts: [],
  assumed: ['docker network create -d overlay front'],
  violations: [
    { kind: 'down', service: 'web', lasted: 300, allowed: 0 },
    { kind: 'request', probe, allowed: 0.07 },
  ],
};

it('each violation stops a chaos run, and the report has it with its limit', () => {
  const judgements = judgeChaos(failed);
  expect(judgements.map(stops)).toEqual([true, true]);
  expect(reportText(reportOfChaos(failed, judgements))).toMatchInlineSnapshot();
});

it('a guess and a gap of the copy are doubts, with which a chaos run passes', () => {
  const calm = { ...failed, violations: [], probes: [], doubts: ['service odd: name conflicts'] };
  const judgements = judgeChaos(calm, [say('We assume that web starts.')]);
  expect(judgements.map(stops)).toEqual([false, false]);

  const text = reportText(reportOfChaos(calm, judgements));
  expect(text).toMatch(/^Chaos from seed 7, for 10m0s: the test has passed\n/);
  expect(text).toContain('There was nothing to test');
  expect(text).toContain(
    'Not checked:\n  We assume that web starts.  [doubt: stand-in]\n  service odd: name conflicts  [doubt: uncopied]\n',
  );
});
