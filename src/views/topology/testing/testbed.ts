import type { NodeItem, ServiceItem, TaskItem } from '../model/items';
import { TopologyGraph } from '../model/topology-graph';
import type { ArrangeOptions } from '../picture/arrangement';

/** The first key of each kind of object. */
const keys = { network: 1, node: 101, service: 2_001, task: 10_001 };

export function node(index: number, more: Partial<NodeItem> = {}): NodeItem {
  return {
    key: keys.node + index,
    name: `swarm-${index + 1}`,
    role: index === 0 ? 'manager' : 'worker',
    leader: index === 0,
    reachable: true,
    availability: 'active',
    state: 'ready',
    address: `192.168.99.${101 + index}`,
    cpu: [5e8, 2e9],
    memory: [2 ** 29, 2 ** 31],
    ...more,
  };
}

export function service(index: number, more: Partial<ServiceItem> = {}): ServiceItem {
  return {
    key: keys.service + index,
    name: ['web', 'api', 'db'][index] ?? `service-${index}`,
    mode: 'replicated',
    image: 'nginx:latest',
    stack: '',
    sickness: '',
    colorScheme: index,
    running: 1,
    desired: 1,
    update: '',
    networks: [{ network: keys.network, vip: `10.0.1.${index + 2}` }],
    ports: index === 0 ? [{ published: 8080, target: 80, protocol: 'tcp', host: false }] : [],
    ...more,
  };
}

export function task(index: number, more: Partial<TaskItem> = {}): TaskItem {
  return {
    key: keys.task + index,
    service: keys.service,
    node: keys.node,
    slot: index + 1,
    state: 'running',
    desired: 'running',
    error: false,
    failures: 0,
    addresses: [keys.network, (10 << 24) | (1 << 8) | (100 + (index % 100))],
    ...more,
  };
}

/** Builds a cluster of the given size, with each service's tasks spread over the nodes. */
export function makeGraph(nodes: number, services: number, tasks: number): TopologyGraph {
  const graph = new TopologyGraph();
  graph.updateObjects({
    nodes: Array.from({ length: nodes }, (_, index) => node(index)),
    services: Array.from({ length: services }, (_, index) => service(index)),
    networks: [
      {
        key: keys.network,
        name: 'backend',
        driver: 'overlay',
        subnet: '10.0.1.0/24',
        encrypted: false,
        internal: false,
        ingress: false,
        swarm: true,
      },
    ],
    gone: [],
  });
  graph.updateTasks(
    Array.from({ length: tasks }, (_, index) =>
      task(index, {
        service: keys.service + (index % services),
        node: keys.node + (index % nodes),
        slot: Math.floor(index / services) + 1,
      }),
    ),
    [],
  );
  return graph;
}

/** Builds 120 tasks on 5 nodes: 8 stacks of 7 or 8 services, whose two tasks share a node. `stack7_web` is sick. */
export function stackedGraph(): TopologyGraph {
  const graph = makeGraph(5, 60, 120);
  const names = ['web', 'db', 'api', 'cache', 'queue', 'worker', 'search', 'scheduler'];
  const services = Array.from({ length: 60 }, (_, index) => {
    const stack = `stack${index % 8}`;
    const name = `${stack}_${names[Math.floor(index / 8)]}`;
    return service(index, { name, stack, colorScheme: index % 8, sickness: index === 7 ? 'crashes' : '' });
  });
  graph.updateObjects({ nodes: [], networks: [], services, gone: [] });
  return graph;
}

export function options(width: number, height: number, more: Partial<ArrangeOptions> = {}): ArrangeOptions {
  return { view: 'nodes', width, height, measure: (text) => text.length * 7, waiting: true, ...more };
}
