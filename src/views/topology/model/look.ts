import type { NodeAvailability, NodeRole, NodeState, TaskState } from '../../../api';
import { isTerminal, taskStateOrder } from '../../../api';

/**
 * What the picture knows of the cluster's things: little, because there may be 100,000 of them. Each has a key, a whole
 * number above 0 that lives as long as the page; 0 stands for none. IDs stay with the extension.
 */

export interface NodeLook {
  readonly key: number;
  readonly name: string;
  readonly role: NodeRole;
  readonly leader: boolean;
  /** Of managers: whether the others reach it. */
  readonly reachable: boolean;
  readonly availability: NodeAvailability;
  readonly state: NodeState;
  readonly address: string;
}

export interface PortLook {
  readonly published: number;
  readonly target: number;
  readonly protocol: string;
  /** Published on the tasks' own nodes alone, not by the routing mesh. */
  readonly host: boolean;
}

export interface ServiceLook {
  readonly key: number;
  readonly name: string;
  readonly mode: string;
  readonly image: string;
  /** The name of its stack; empty without one. */
  readonly stack: string;
  /** The reason why it is sick, in a few words; else empty. */
  readonly sickness: string;
  /** Number of its colours, which a stack's services share; the same as long as the workspace remembers. */
  readonly livery: number;
  readonly running: number;
  readonly desired: number;
  /** State of an update that is not over, in Docker's words; of a container that does not run, its state; else empty. */
  readonly update: string;
  /** Its networks, each with the VIP, which is empty where it has none (DNSRR). */
  readonly networks: readonly { readonly network: number; readonly vip: string }[];
  readonly ports: readonly PortLook[];
}

export interface NetworkLook {
  readonly key: number;
  readonly name: string;
  readonly driver: string;
  readonly subnet: string;
  readonly encrypted: boolean;
  readonly internal: boolean;
  /** The network of the routing mesh. */
  readonly ingress: boolean;
  readonly swarm: boolean;
}

export interface TaskLook {
  readonly key: number;
  readonly service: number;
  /** 0 while no node was chosen. */
  readonly node: number;
  /** 0 for tasks of global services; `alone` for a container that is no task. */
  readonly slot: number;
  readonly state: TaskState;
  readonly desired: TaskState;
  /** It says why it does not go on, or why it ended. */
  readonly error: boolean;
  /** Earlier tasks of the same slot that failed and are still remembered. */
  readonly failures: number;
  /** Pairs of network and IPv4 address, as a number. */
  readonly addresses: readonly number[];
}

/**
 * In place of a slot: a container that somebody started on a node by hand. It is in the picture as a task, and under the same
 * key as the service of that task, so that it stands on its node and on its networks like all others.
 */
export const alone = -1;

export const isAlone = ({ slot }: TaskLook): boolean => slot === alone;

export const taskStates = Object.keys(taskStateOrder) as TaskState[];
const codes = new Map(taskStates.map((state, code) => [state, code]));

/** Numbers a task takes in a packed list, before its addresses. */
const width = 7;

/** Packs tasks for the way to the page: whole numbers cost a tenth of the same as text. */
export function packTasks(tasks: readonly TaskLook[]): Int32Array {
  const packed = new Int32Array(tasks.reduce((size, task) => size + width + task.addresses.length, 0));
  let at = 0;
  for (const task of tasks) {
    packed[at++] = task.key;
    packed[at++] = task.service;
    packed[at++] = task.node;
    packed[at++] = task.slot;
    packed[at++] = codes.get(task.state)! | (codes.get(task.desired)! << 8) | (Number(task.error) << 16);
    packed[at++] = task.failures;
    packed[at++] = task.addresses.length;
    for (const part of task.addresses) packed[at++] = part;
  }
  return packed;
}

/** The tasks of a packed list. */
export function unpackTasks(packed: Int32Array): TaskLook[] {
  const tasks: TaskLook[] = [];
  for (let at = 0; at + width <= packed.length; ) {
    const bits = packed[at + 4]!;
    const numbers = packed[at + 6]!;
    tasks.push({
      key: packed[at]!,
      service: packed[at + 1]!,
      node: packed[at + 2]!,
      slot: packed[at + 3]!,
      state: taskStates[bits & 0xff] ?? 'new',
      desired: taskStates[(bits >> 8) & 0xff] ?? 'running',
      error: (bits & 0x10000) !== 0,
      failures: packed[at + 5]!,
      addresses: numbers === 0 ? none : Array.from(packed.subarray(at + width, at + width + numbers)),
    });
    at += width + numbers;
  }
  return tasks;
}

const none: readonly number[] = [];

/** `10.0.1.3/24` as a number; 0 for what is no IPv4 address. */
export function addressNumber(address: string): number {
  const parts = /^(\d+)\.(\d+)\.(\d+)\.(\d+)(\/\d+)?$/.exec(address);
  if (!parts) return 0;
  return (Number(parts[1]) << 24) | (Number(parts[2]) << 16) | (Number(parts[3]) << 8) | Number(parts[4]);
}

export function addressText(number: number): string {
  return [24, 16, 8, 0].map((shift) => (number >>> shift) & 0xff).join('.');
}

/** How a task stands, for eyes that look for trouble. */
export type Standing = 'well' | 'coming' | 'going' | 'waiting' | 'failed' | 'done';

export function standingOf({ state, desired, error }: TaskLook): Standing {
  if (state === 'failed' || state === 'rejected') return 'failed';
  if (isTerminal(state)) return 'done';
  if (taskStateOrder[desired] > taskStateOrder.running && desired !== 'complete') return 'going';
  if (state === 'running') return 'well';
  if (state === 'pending' && error) return 'waiting';
  return 'coming';
}

/** Whether it needs attention: it failed, waits in vain, or failed before and does not run yet. */
export function isTrouble(task: TaskLook): boolean {
  const standing = standingOf(task);
  return standing === 'failed' || standing === 'waiting' || (task.failures > 0 && standing === 'coming');
}
