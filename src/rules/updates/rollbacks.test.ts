import { describe, expect, it } from 'vitest';
import { diagnoseService } from '../../diagnosis/state';
import type { Row } from '../../diagnosis/testing/problems';
import { problemsAt, taskAt } from '../../diagnosis/testing/problems';
import type { ServiceFacts } from '../../diagnosis/testing/timeline';
import { image, port, serviceOf, swarmAt, taskOf } from '../../diagnosis/testing/timeline';
import { english } from '../../formats/message';

describe('an update that was rolled back', () => {
  const facts: ServiceFacts = { update: ['rollback_completed', 100, 150], previous: false, task: image('app:1') };
  const taskBehind = (row: Row) =>
    problemsAt(2000, facts, [row, ['running', 135, 140]]).find(({ code }) => code === 'rolled-back')?.task;

  it('points to the logs of a task of the failed version, if it had a container', () => {
    expect(taskBehind([1, 100, 135, { Spec: image('app:2') }])).toBe(taskAt(100));
    expect(taskBehind(['rejected', 100, 135, { Spec: image('app:2') }])).toBeUndefined();
    expect(taskBehind([1, 100, 135])).toBeUndefined();
  });
});

it('a rollback of a paused update can’t help if neither the tasks nor the ports have changed', () => {
  function fixFor(facts: ServiceFacts) {
    const made = serviceOf('app', { update: ['paused', 100], ...facts });
    const service = { ...made, PreviousSpec: serviceOf('app').Spec };
    const tasks = [taskOf(service, 'shutdown', 0, 100), taskOf(service, 1, 100, 106), taskOf(service, 1, 106, 112)];

    return diagnoseService(service, tasks, swarmAt(140, [service], tasks)).map(({ fix }) => english(fix));
  }

  expect(fixFor({}).join()).toContain('has the same task settings');
  expect(fixFor(port).join()).not.toContain('has the same task settings');
});
