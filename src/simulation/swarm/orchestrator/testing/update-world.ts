import type { ServiceSpec, UpdateConfig } from '../../../../api';
import type { Micros } from '../../../runtime';
import { millisecond, minute, second } from '../../../runtime';
import type { StoredTask } from '../../objects';
import type { FakeSwarmOptions } from './fake-swarm';
import { FakeSwarm, images } from './fake-swarm';

export const seconds = (count: number): number => count * 1e9;

export interface World {
  readonly swarm: FakeSwarm;
  readonly id: string;
}

export function world(
  replicas: number,
  UpdateConfig?: UpdateConfig,
  more: Partial<ServiceSpec> & FakeSwarmOptions = {},
): World {
  const swarm = new FakeSwarm(more);
  swarm.addNodes(3);
  const { RollbackConfig } = more;
  const id = swarm.createService({
    template: { ContainerSpec: { Image: images.good } },
    Mode: { Replicated: { Replicas: replicas } },
    ...(UpdateConfig && { UpdateConfig }),
    ...(RollbackConfig && { RollbackConfig }),
  });
  swarm.run(2 * second);
  return { swarm, id };
}

export function status({ swarm, id }: World): string | undefined {
  return swarm.service(id).UpdateStatus?.State;
}

export function message({ swarm, id }: World): string | undefined {
  return swarm.service(id).UpdateStatus?.Message;
}

export function withImage({ swarm, id }: World, image: string): StoredTask[] {
  return swarm.live(id).filter((task) => task.Spec.ContainerSpec?.Image === image);
}

export function until({ swarm }: World, holds: () => boolean, atMost: Micros = 2 * minute): Micros {
  const from = swarm.sim.now;
  while (!holds()) {
    if (swarm.sim.now - from > atMost) throw new Error('it did not come to that');
    swarm.run(10 * millisecond);
  }
  return swarm.sim.now - from;
}

export function creations({ swarm, id }: World): { slot: number; at: Micros }[] {
  const created: { slot: number; at: Micros }[] = [];
  swarm.store.observe(['task'], (changes) => {
    for (const { kind, action, object } of changes) {
      if (kind === 'task' && action === 'create' && object.ServiceID === id) {
        created.push({ slot: object.Slot ?? 0, at: swarm.sim.now });
      }
    }
  });
  return created;
}

/** Returns true if a task was created after the swarm's first task, that is, by an update or its rollback. */
export function isNew({ swarm }: World, task: StoredTask): boolean {
  const first = [...swarm.store.all('task')][0]!;
  return task.CreatedAt > first.CreatedAt;
}
