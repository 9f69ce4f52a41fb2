import { describe, expect, it } from 'vitest';
import type { Service, SwarmInfo } from '../../api';
import { diagnoseService } from '../../diagnosis/state';
import type { Row } from '../../diagnosis/testing/problems';
import { problemsAt, taskAt } from '../../diagnosis/testing/problems';
import type { ServiceFacts } from '../../diagnosis/testing/timeline';
import { at, checked, image, oneShot, serviceOf, swarmAt, taskOf } from '../../diagnosis/testing/timeline';
import { english } from '../../formats/message';
import type { Observation } from '../../observation/observation';

const paused: ServiceFacts = { update: ['paused', 100] };
const earlier = { Spec: image('app:1') };
const limited = { ...image('app:2'), Resources: { Limits: { MemoryBytes: 64 * 1024 ** 2 } } };
const crashes = (count: number, status = 1) =>
  Array.from({ length: count }, (_, index): Row => [status, 100 + 6 * index, 106 + 6 * index]);
const keeping = (TaskHistoryRetentionLimit: number) => ({
  self: { Cluster: { Spec: { Orchestration: { TaskHistoryRetentionLimit } } } } as SwarmInfo,
});

describe('a paused update', () => {
  it('is rolled back if the previous version ran', () => {
    const [problem] = problemsAt(140, paused, [['shutdown', 0, 100, earlier], ...crashes(2)]);

    expect(problem?.command).toBe('docker service rollback app');
    expect(problem?.text).not.toContain("couldn't confirm");
  });

  it('is rolled back with a caution if the crashes have filled the history', () => {
    const [problem] = problemsAt(140, paused, crashes(5));

    expect(problem?.command).toBe('docker service rollback app');
    expect(problem?.text).toContain("couldn't confirm that the previous version worked");
  });

  it.each<[string, ServiceFacts, Row[], Partial<Observation>]>([
    ['the history has room for the earlier tasks', {}, crashes(3), {}],
    ['the swarm keeps all tasks', {}, crashes(5), keeping(-1)],
    [
      'the history still has a task of another version',
      {},
      [['shutdown', 0, 1, { Spec: image('app:0') }], ...crashes(4)],
      {},
    ],
    ['a rollback would repeat a one-shot service’s work', oneShot('true'), crashes(5), {}],
    ['there is no previous version', { previous: false }, crashes(5), {}],
  ])('gets no command if %s', (_, facts, rows, more) => {
    const [problem] = problemsAt(140, { ...paused, ...facts }, rows, more);
    expect([problem?.mayRollBack, problem?.command]).toEqual([true, undefined]);
  });

  it('shows the memory limit of a killed task, but not of one that failed by itself', () => {
    const textOf = (status: number) => problemsAt(140, { ...paused, task: limited }, crashes(2, status))[0]?.text;

    expect(textOf(137)).toContain('probably at its memory limit of 64');
    expect(textOf(1)).not.toContain('memory limit');
  });

  it('explains the task that paused it, although a later task runs', () => {
    const made = serviceOf('app', { ...paused, task: limited });
    const service: Service = { ...made, UpdateStatus: { State: 'paused', StartedAt: at(100), Message: taskAt(100) } };
    const tasks = [taskOf(service, 137, 100, 106), taskOf(service, 'running', 106, 112)];

    const [problem] = diagnoseService(service, tasks, swarmAt(500, [service], tasks));
    expect(problem?.evidence.map(english).join(' ')).toContain('memory limit');
  });
});

it('a paused rollback gets the fix for the failure of its tasks', () => {
  const [problem] = problemsAt(140, { update: ['rollback_paused', 100], task: limited }, crashes(2, 137));
  expect(problem?.command).toMatch(/^docker service update --limit-memory 128/);
});

describe('an update that was rolled back after an exit with 0', () => {
  function textOf(failed: object, more: Partial<Observation> = {}) {
    const facts: ServiceFacts = { update: ['rollback_completed', 100, 150], previous: false, task: image('app:1') };
    const rows: Row[] = [
      [0, 100, 135, { Spec: failed }],
      ['running', 135, 140],
    ];
    return problemsAt(200, facts, rows, more)[0]?.text;
  }
  const failedChecks = new Map([[taskAt(100), 'no database']]);

  it('names both possible causes, or the likely one if the spec has a health check', () => {
    expect(textOf(image('app:2'))).toContain("its command ended, or its image's health check failed");
    expect(textOf(checked)).toContain('The health check probably failed.');
  });

  it('names the health check and its output if the manager shows them', () => {
    expect(textOf(image('app:2'), { failedChecks })).toMatch(/The health check failed, so .*: no database/);
  });
});
