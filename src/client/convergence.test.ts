import { expect, it } from 'vitest';
import type { Service, Task, TaskState } from '../api';
import { countTasks, StabilityMonitor } from './convergence';

const service = { Spec: { Mode: { Replicated: { Replicas: 2 } } } } as Service;
const task = (Slot: number, State: TaskState, more: Partial<Task> = {}) =>
  ({ Slot, NodeID: 'up', DesiredState: 'running', Status: { State }, ...more }) as Task;

it.each([
  ['whose running task is being replaced', [task(1, 'running', { DesiredState: 'shutdown' }), task(1, 'preparing')]],
  ['on a node that is down', [task(1, 'running', { NodeID: 'down' })]],
  ['with a second task that still starts', [task(1, 'running'), task(1, 'starting')]],
])("API-111: a slot %s doesn't count as converged", (_, tasks) => {
  expect(countTasks(service, [...tasks, task(2, 'running')], new Set(['up']))).toMatchObject({ done: 1, wanted: 2 });
});

it('API-110: the stability monitor restarts its timer when a service stops being converged', () => {
  const stability = new StabilityMonitor();
  stability.note(true, 0);
  expect(stability.note(false, 4_000)).toBe('relapsed');
  stability.note(true, 5_000);
  expect(stability.timeLeft(service, 9_000)).toBe(1_000);
});
