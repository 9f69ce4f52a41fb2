import { expect } from 'vitest';
import type { ContainerSpec, ServiceSpec, TaskSpec, TaskState } from '../../../../api';
import { defaultProfile, profiles } from '../../../../api';
import { Random, Simulation } from '../../../runtime';
import { createCluster } from '../../ca';
import type { StoredService, StoredTask } from '../../objects';
import { Store } from '../../store';
import type { ControlAPI } from '../index';
import { controlAPI } from '../index';

export let sim: Simulation;
export let store: Store;
let random: Random;
export let api: ControlAPI;
export let members: Set<string>;
let removable: boolean;
export let manager: string;

export function newControlAPI(): void {
  sim = new Simulation({ seed: 1, start: Date.UTC(2026, 0, 1) * 1_000 });
  store = new Store(sim, { freeze: true });
  random = new Random(11);
  manager = createCluster({ store, random }, {}, { addr: '192.168.99.101' }).node.ID;
  members = new Set([manager]);
  removable = true;
  const membership = { isMember: (id: string) => members.has(id), canRemoveMember: () => removable };
  api = controlAPI({ sim, store, random, profile: profiles[defaultProfile], membership });
}

export interface SpecOverrides extends Omit<Partial<ServiceSpec>, 'TaskTemplate'> {
  readonly container?: ContainerSpec;
  readonly task?: TaskSpec;
}

export function spec({ container, task, ...rest }: SpecOverrides = {}): ServiceSpec {
  return { Name: 'web', TaskTemplate: { ContainerSpec: { Image: 'nginx:latest', ...container }, ...task }, ...rest };
}

/** Returns the error message of an action, and asserts that the store is unchanged. */
export function refusal(action: () => unknown): string {
  const { index } = store;
  try {
    action();
  } catch (error) {
    expect(store.index).toBe(index);
    return (error as Error).message.replace('rpc error: code = ', '').replace(' desc =', ':');
  }
  throw new Error('was not refused');
}

export const refused = (given: SpecOverrides) => refusal(() => api.createService(spec(given)));

export function addTask(service: StoredService, State: TaskState, extra: Partial<StoredTask> = {}): StoredTask {
  return store.update((tx) =>
    tx.create('task', {
      ID: random.objectId(),
      ServiceID: service.ID,
      ServiceAnnotations: { Name: service.Spec.Name, Labels: {} },
      Spec: service.Spec.TaskTemplate,
      Status: { Timestamp: sim.timestamp, State },
      DesiredState: 'running',
      ...extra,
    }),
  );
}

export function addNode(Role: 'worker' | 'manager', State: 'ready' | 'down'): string {
  const { ID } = store.update((tx) =>
    tx.create('node', {
      ID: random.objectId(),
      Spec: { Role, Availability: 'active' },
      Role,
      Description: {},
      Status: { State },
    }),
  );
  if (Role === 'manager') members.add(ID);
  return ID;
}

export function setRemovable(value: boolean): void {
  removable = value;
}
