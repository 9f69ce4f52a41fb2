import { expect, it } from 'vitest';
import type { Task } from '../../api';
import { at, serviceOf, swarmAt, taskOf } from '../../diagnosis/testing/timeline';
import { hasUnclearExits, precedentsOf } from './failures';

const service = serviceOf('app');
const running = (since: number) => taskOf(service, 'running', since, since + 5);
const twice = (status: number) => [taskOf(service, status, 90, 180), taskOf(service, status, 0, 90)];

function rejected(Err: string): Task {
  const task = taskOf(service, 'rejected', 0, 1, { NodeID: 'other' });
  return { ...task, Status: { ...task.Status, Err } };
}
const overlap = rejected('invalid pool request: Pool overlaps with other one on this address space');
const noPath = rejected('invalid mount config for type "bind": bind source path does not exist: /srv');

it.each<[string, Task[], number, boolean]>([
  ['repeats a rejection that no task has followed', [overlap], 60, true],
  ['forgets a rejection after which the slot has run', [running(1), overlap], 60, false],
  ['remembers that a node has just lacked a path', [running(1), noPath], 60, true],
  ['forgets that a node lacked a path long ago', [running(1), noPath], 4_000, false],
  ['forgets two reboots', [running(180), ...twice(255)], 200, false],
  ['forgets two restarts of the engine', [running(180), ...twice(0)], 200, false],
  ['repeats crashes that no task has outlived', [running(180), ...twice(1)], 200, true],
  ['forgets crashes that a task has outlived', [running(180), ...twice(1)], 400, false],
])("a swarm's copy %s", (_, tasks, now, repeats) => {
  const observed = tasks.map((task) => ({ ...task, Endpoint: { Spec: {} } }));
  expect(precedentsOf(service, observed, swarmAt(now, [service], tasks)).length > 0).toBe(repeats);
});

it("a copy's tasks exit with the code in the error, although an engine may leave the container's code at 0", () => {
  const tasks = twice(1).map((task) => ({
    ...task,
    Endpoint: { Spec: {} },
    Status: { ...task.Status, ContainerStatus: { ContainerID: 'c', PID: 0, ExitCode: 0 } },
  }));
  const [first] = precedentsOf(service, tasks, swarmAt(200, [service], tasks));
  expect(first).toMatchObject({ Kind: 'exits', ExitCode: 1 });
});

it('exits with 0 stay unclear for a plan until a task is seen running', () => {
  const isUnclearWith = (current: Task) =>
    hasUnclearExits('app', { services: [service], tasks: [current, ...twice(0)], time: at(200) });
  expect(isUnclearWith(taskOf(service, 'starting', 180, 185))).toBe(true);
  expect(isUnclearWith(running(180))).toBe(false);
});
