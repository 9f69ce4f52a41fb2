// A running swarm as a plain input, whose parts a row can change by their names.
import { toMerged } from 'es-toolkit';
import type { ContainerSpec, NetworkAttachment, NetworkResource, Node, Task, TaskSpec, TaskState } from '../../../api';
import type { ServiceFacts } from '../../../diagnosis/testing/timeline';
import { at, serviceOf, swarmAt, taskOf } from '../../../diagnosis/testing/timeline';
import type { ConnectionSymptom } from '../../connection-symptom';
import type { ExaminedSwarm } from '../../in-swarm';
import type { Change } from '../../testing/table';

interface ServiceInput extends ServiceFacts {
  readonly container?: Partial<ContainerSpec>;
  /** The aliases on each network. By default, a service is on `back`. */
  readonly networks?: Readonly<Record<string, readonly string[]>>;
  readonly virtualIP?: string;
}

interface TaskInput {
  readonly service: string;
  readonly node?: string;
  readonly slot?: number;
  readonly state?: TaskState;
  readonly desired?: TaskState;
  readonly error?: string;
  /** The seconds since it reached its state, and since it was created. */
  readonly age?: number;
  readonly created?: number;
  /** The network of its address, by default `back`. */
  readonly network?: string;
  readonly address?: string;
  /** The ID of its container. */
  readonly container?: string;
}

interface NetworkInput extends Partial<NetworkResource> {
  readonly subnet?: string;
  /** The addresses that the manager's DNS has, by the IDs of their tasks. An ID starts with its service's name. */
  readonly records?: Readonly<Record<string, string>>;
}

/** An object's key is its ID and its name. */
export interface SwarmInput {
  readonly nodes: Readonly<Record<string, Change<Node>>>;
  readonly networks: Readonly<Record<string, NetworkInput>>;
  readonly services: Readonly<Record<string, ServiceInput>>;
  readonly tasks: Readonly<Record<string, TaskInput>>;
  /** Replaces parts of the observation. */
  readonly observed?: Partial<ExaminedSwarm>;
  /** The list that couldn't be read. */
  readonly unread?: 'nodes' | 'networks' | 'services' | 'tasks';
  /** What the service `app` has seen. `task` is an ID. */
  readonly error?: Partial<Omit<ConnectionSymptom, 'task'>> & { readonly task?: string };
}

export const manager = { Spec: { Role: 'manager' }, ManagerStatus: { Reachability: 'reachable' } } as const;

const sound: SwarmInput = {
  nodes: { one: { ...manager, Status: { Addr: '192.168.1.1' } }, two: { Status: { Addr: '192.168.1.2' } } },
  networks: { back: { subnet: '10.0.1.0/24' } },
  services: { app: {}, db: { virtualIP: '10.0.1.2' } },
  tasks: {
    app1: { service: 'app', node: 'one', address: '10.0.1.5' },
    db1: { service: 'db', node: 'two', address: '10.0.1.6' },
  },
};

/** Changes a swarm in which `app` runs on the queried manager `one`, and `db` on the worker `two`. */
export const swarmWith = (change: Change<SwarmInput>) => toMerged(sound, change) as SwarmInput;

const now = 10_000;

/** Returns the time that lies so many seconds back, in milliseconds since 1970. */
export const secondsAgo = (seconds: number): number => Date.parse(at(now - seconds));

function buildNode([ID, change]: [string, Change<Node>]): Node {
  const usual = {
    ID,
    CreatedAt: at(0),
    UpdatedAt: at(0),
    Spec: { Role: 'worker', Availability: 'active', Labels: {} },
    Status: { State: 'ready' },
    Description: {
      Hostname: ID,
      Platform: { OS: 'linux', Architecture: 'x86_64' },
      Resources: { NanoCPUs: 2e9, MemoryBytes: 4 * 2 ** 30 },
    },
  };
  return toMerged(usual, change) as Node;
}

function buildNetwork([Name, { subnet, records = {}, ...more }]: [string, NetworkInput]): NetworkResource {
  const byService = Map.groupBy(Object.entries(records), ([task]) => task.replace(/\d+$/, ''));
  const services = [...byService].map(([service, own]) => {
    const Info = { 'Host IP': '192.168.1.2' };
    return [service, { Tasks: own.map(([task, EndpointIP]) => ({ Name: `${service}.1.${task}`, EndpointIP, Info })) }];
  });

  const IPAM = { Config: subnet ? [{ Subnet: subnet }] : [] };
  return {
    Id: Name,
    Name,
    Driver: 'overlay',
    IPAM,
    Services: Object.fromEntries(services),
    ...more,
  } as NetworkResource;
}

function buildService([name, { container, networks = { back: [] }, virtualIP, ...facts }]: [string, ServiceInput]) {
  const task: TaskSpec = {
    ContainerSpec: { Image: `acme/${name}`, ...container },
    Networks: Object.entries(networks).map(([Target, Aliases]) => ({ Target, Aliases: [...Aliases] })),
    ...facts.task,
  };

  const VirtualIPs = virtualIP ? [{ NetworkID: 'back', Addr: `${virtualIP}/24` }] : [];
  return { ...serviceOf(name, { ...facts, task }), Endpoint: { VirtualIPs, Ports: facts.EndpointSpec?.Ports ?? [] } };
}

export function buildSwarm(input: SwarmInput): ExaminedSwarm {
  const buildTask = ([ID, facts]: [string, TaskInput]): Task => {
    const {
      service,
      node,
      slot = 1,
      state = 'running',
      desired,
      error,
      age = 3_600,
      created = age,
      network = 'back',
      address,
      container,
    } = facts;
    const owner = buildService([service, input.services[service] ?? {}]);
    const task = taskOf(owner, state, now - created, now - age);
    const Network = { ID: network, Spec: { Name: network } };
    const attachments = address ? [{ Network, Addresses: [`${address}/24`] } as unknown as NetworkAttachment] : [];

    return {
      ...task,
      ID,
      Slot: slot,
      NodeID: node,
      DesiredState: desired ?? task.DesiredState,
      Status: node
        ? {
            ...task.Status,
            ...(container && { ContainerStatus: { ContainerID: container } }),
            Err: error,
            PortStatus: { Ports: owner.Endpoint.Ports },
          }
        : { State: state, Timestamp: task.UpdatedAt, Err: error },
      NetworksAttachments: attachments,
    } as Task;
  };

  return {
    ...swarmAt(now, Object.entries(input.services).map(buildService), Object.entries(input.tasks).map(buildTask)),
    self: { NodeID: 'one' },
    nodes: Object.entries(input.nodes).map(buildNode),
    networks: Object.entries(input.networks).map(buildNetwork),
    ...input.observed,
    ...(input.unread && { [input.unread]: undefined }),
  } as ExaminedSwarm;
}
