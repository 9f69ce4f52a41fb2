import { expect, it } from 'vitest';
import { stateOf } from '../../diagnosis';
import type { ServiceFacts } from '../../diagnosis/testing/timeline';
import { serviceOf, swarmAt, taskOf } from '../../diagnosis/testing/timeline';
import { english } from '../../formats/message';
import { KnownFaults } from './known-faults';
import { progressOf, reportOfWait } from './wait-report';

it.each([
  ['well', 'steady'],
  ['failed', 'failed'],
  [undefined, 'open'],
] as const)('the report calls a wait with the verdict %s "%s"', (outcome, expected) => {
  const { wait } = reportOfWait({
    stack: 'shop',
    verdict: { services: [], failures: [], outcome },
    swarm: swarmAt(0, [], []),
    took: 0,
    problem: undefined,
    explained: new Map(),
    faults: new KnownFaults(),
    guess: undefined,
  });

  expect(wait?.outcome).toBe(expected);
});

it.each<[string, ServiceFacts['update']]>([
  ['1/1, well', ['completed', 10, 20]],
  ['1/1, rolled back', ['rollback_completed', 10, 20]],
])('the progress tells an update from a rollback that the user asked for: %s', (expected, update) => {
  const service = serviceOf('app', { update });
  const tasks = [taskOf(service, 'running', 10, 15)];

  expect(english(progressOf(stateOf(service, tasks, swarmAt(60, [service], tasks))))).toBe(expected);
});
