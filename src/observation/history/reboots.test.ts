import { describe, expect, it } from 'vitest';
import type { Task } from '../../api';
import { stateOf } from '../../diagnosis/state';
import type { Stage } from '../../diagnosis/testing/timeline';
import { serviceOf, swarmAt, taskOf } from '../../diagnosis/testing/timeline';
import { isInterrupted } from './reboots';

const second = { Slot: 2 };

describe("detecting a node's restart from tasks that end at the same time", () => {
  const [app, other] = [serviceOf('app'), serviceOf('other')];
  const earlier = taskOf(app, 143, -60, 0);
  it.each<[string, Stage, Task[], boolean]>([
    ["another service's task that ended just before is a sign", 143, [taskOf(other, 0, 0, 99.6)], true],
    ["another service's task that ended just after is a sign", 143, [taskOf(other, 137, 0, 100.4)], true],
    ["a task that ended a second later isn't a sign", 143, [taskOf(other, 137, 0, 101)], false],
    ["a task on another node isn't a sign", 143, [taskOf(other, 137, 0, 100, { NodeID: 'drained' })], false],
    ["another service's crash isn't a sign", 143, [taskOf(other, 1, 0, 100)], false],
    ["a task that keeps ending isn't a sign", 143, [earlier, taskOf(other, 137, 0, 100)], false],
    ['lost containers of two services are always a sign', 255, [earlier, taskOf(other, 255, 0, 100)], true],
    ["lost containers of one service aren't a sign", 255, [taskOf(app, 255, 0, 100, second)], false],
  ])('isInterrupted detects a node restart: %s', (_, end, others, expected) => {
    const task = taskOf(app, end, 0, 100);
    expect(isInterrupted(task, swarmAt(200, [app, other], [task, ...others]))).toBe(expected);
  });

  it("isInterrupted doesn't blame a node's restart for a task that exited soon after its start", () => {
    const task = taskOf(app, 143, 86, 100);
    expect(isInterrupted(task, swarmAt(200, [app, other], [task, taskOf(other, 143, 0, 100)]))).toBe(false);
  });

  it('stateOf reads each task about as often with 200 services as with 10', () => {
    const readsPerService = (count: number) => {
      let reads = 0;
      const counted = (task: Task) =>
        new Proxy(task, {
          get(target, key) {
            reads++;
            return Reflect.get(target, key);
          },
        });
      const services = Array.from({ length: count }, (_, index) => serviceOf(`app${index}`));
      const own = services.map((service) => [0, 25].map((start) => counted(taskOf(service, 137, start, start + 25))));
      const swarm = swarmAt(60, services, own.flat());
      for (const [index, service] of services.entries()) stateOf(service, own[index], swarm);
      return reads / count;
    };
    expect(readsPerService(200)).toBeLessThan(1.2 * readsPerService(10));
  });
});
