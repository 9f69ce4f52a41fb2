import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { web } from '../names/testing/stacks';
import { inTasks } from '../networks/testing/finders';
import { secondsAgo, swarmWith } from '../networks/testing/swarm';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { noSuitableNode } from './no-suitable-node';

const nodes = `nodes:
  - {name: m, role: manager, cpus: 2, memory: 4G}
  - {name: w, labels: {zone: a}, cpus: 2, memory: 4G}
`;

export const examples: readonly Example[] = [
  {
    bad: service('deploy: {placement: {constraints: [node.labels.zone == b]}}'),
    marks: 'constraints',
    fine: service('deploy: {placement: {constraints: [node.labels.zone == a]}}'),
    cluster: nodes,
  },
  {
    bad: service('deploy: {resources: {reservations: {memory: 5G}}}'),
    marks: 'reservations',
    fine: service('deploy: {resources: {reservations: {memory: 4G}}}'),
    cluster: nodes,
  },
  {
    bad: service('deploy: {resources: {reservations: {memory: 5G}}}'),
    marks: 'reservations',
    // The node's CPU count is unknown, so any reservation fits.
    fine: service('deploy: {resources: {reservations: {cpus: "9"}}}'),
    cluster: 'nodes: [{name: a, memory: 4G}]',
  },
];

const needing = (...constraints: string[]) => ({ placement: { constraints } });
const tooLarge = { resources: { reservations: { memory: '5G' } } };

const app = (task: object, more: object = {}) => ({ services: { app: { task, ...more } } });
const placed = (...Constraints: string[]) => ({ Placement: { Constraints } });
const pending = { service: 'app', state: 'pending', error: 'no suitable node' } as const;
const ssd = { Spec: { Labels: { disk: 'ssd' } } };
const down = { Status: { State: 'down' } } as const;
const drained = { Spec: { Availability: 'drain' } } as const;
const rejoined = { CreatedAt: new Date(secondsAgo(60)).toISOString(), Description: { Hostname: 'two' } };
const mounting = (Source: string, Type: 'volume' | 'cluster' = 'volume') => ({
  container: { Mounts: [{ Type, Source, Target: '/data' }] },
});
const ranOn = (node: string, slot = 1) => ({ service: 'app', node, slot, state: 'shutdown', age: 5_000 }) as const;
const gigabytes = (count: number) => ({ Resources: { Reservations: { MemoryBytes: count * 2 ** 30 } } });
const gpus = (Value: number) => [{ DiscreteResourceSpec: { Kind: 'gpu', Value } }];
const reserving = (more: object) => app({ Resources: { Reservations: { MemoryBytes: undefined, ...more } } });
const onBothNodes = {
  app2: { service: 'app', node: 'one', slot: 2 },
  app3: { service: 'app', node: 'two', slot: 3 },
};

/** Gives the service `app` a pending task instead of its running one. */
function waiting(change: Parameters<typeof swarmWith>[0], others: object = {}) {
  return { ...swarmWith(change), tasks: { app1: pending, ...others } };
}

export const tables = [
  table(
    inFiles(noSuitableNode),
    [
      'no node meets a constraint',
      {
        ...web({ image: 'nginx', deploy: needing('node.labels.disk == ssd') }),
        cluster: { nodes: { m: { role: 'manager', memory: '4G' } } },
      },
      'failure at constraints',
    ],
    ['a node meets it', { cluster: { nodes: { m: { labels: { disk: 'ssd' } } } } }],
    ['the nodes are unknown', { cluster: undefined }],
    ['the service has no replicas', web({ deploy: { replicas: 0 } })],
    ['an unset variable holds the value', web({ deploy: needing('node.labels.disk == $DISK') })],
    [
      'no node is large enough, whatever that value is',
      web({ deploy: { ...needing('node.labels.disk == $DISK'), ...tooLarge } }),
      /^failure.*reserves 5/,
    ],
    ['only the reservation is too large', web({ deploy: { ...needing(), ...tooLarge } }), 'failure at reservations'],
    [
      'the only node is drained',
      { ...web({ deploy: undefined }), cluster: { nodes: { m: { availability: 'drain' } } } },
      'failure at web',
    ],
    ['seven nodes have a reason each', { cluster: { nodes: 7 } }, 'node-7 doesn’t'],
    ['eight nodes have a reason each', { cluster: { nodes: 8 } }, 'and 2 more'],
  ),
  table(
    inTasks(noSuitableNode),
    [
      'a task waits for a label',
      waiting(app(placed('node.labels.disk==ssd'))),
      /^failure: A task of app.*--label-add disk=ssd NODE\nCAUSE: Add the required label/s,
    ],
    ['the task has a node', { tasks: { app1: { state: 'running', node: 'one' } } }],
    ['the scheduler hasn’t tried yet', { tasks: { app1: { error: undefined } } }],
    ['the task is no longer wanted', { tasks: { app1: { desired: 'shutdown' } } }],
    ['the old task is still stopping', { tasks: { app0: { ...ranOn('two'), state: 'running', desired: 'shutdown' } } }],
    [
      'the old task is on a node that is down',
      { nodes: { two: down }, tasks: { app0: { ...ranOn('two'), state: 'running', desired: 'shutdown' } } },
      /^failure/,
    ],
    [
      'the old task runs until the new one starts',
      { tasks: { app0: { ...ranOn('two'), state: 'running' } } },
      /^failure/,
    ],
    [
      'two tasks wait',
      { services: { app: { replicas: 2 } }, tasks: { app2: { ...pending, slot: 2 } } },
      '2 tasks of app',
    ],
    ['the nodes couldn’t be read', { unread: 'nodes' }, 'REASON: no suitable node'],
    [
      'the constraint isn’t about a label',
      app(placed('node.hostname==three')),
      /--constraint-rm node\.hostname==three app\nREPAIR[^\n]*$/,
    ],
    [
      'the service has data on one node',
      { services: { app: mounting('data') }, tasks: { app0: ranOn('two') } },
      /--label-add disk=ssd two\nREPAIR/,
    ],
    [
      'it has data on two nodes',
      {
        services: { app: { ...mounting('data'), replicas: 2 } },
        tasks: { app0: ranOn('two'), app2: { ...pending, slot: 2 }, app3: ranOn('one', 2) },
      },
      /that has the data.*--label-add disk=ssd NODE\nCAUSE/s,
    ],
    ['a node has the label by now', { nodes: { two: ssd } }, /two fits now.*--force/s],
    [
      'that node may lack a cluster volume',
      { nodes: { two: ssd }, services: { app: mounting('data', 'cluster') } },
      'REASON: no suitable node',
    ],
    ['other tasks may fill that node', { nodes: { two: ssd }, unread: 'tasks' }, 'REASON: no suitable node'],
    [
      'the node with the label is drained',
      { nodes: { two: { Spec: { ...ssd.Spec, ...drained.Spec } } } },
      '--availability active two',
    ],
    ['the node with the label is down', { nodes: { two: { ...ssd, ...down } } }, /Start the node two.*CAUSE: two/s],
    [
      'that node is too small as well',
      { nodes: { two: { ...ssd, ...down } }, ...app(gigabytes(5)) },
      'REASON: no suitable node',
    ],
    [
      'that node has joined again without its label',
      { nodes: { two: { ...ssd, ...down }, again: rejoined } },
      /two has lost its labels.*--label-add disk=ssd again/s,
    ],
    [
      'the node that has joined again had other labels',
      { nodes: { two: { Spec: { Labels: { zone: 'a' } }, ...down }, again: rejoined } },
      'no node meets the constraint',
    ],
    [
      'that node has the label again, but is drained',
      {
        nodes: {
          two: { Spec: { Labels: { disk: 'ssd', zone: 'a' } }, ...down },
          again: { ...rejoined, Spec: { ...ssd.Spec, ...drained.Spec } },
        },
      },
      'REASON: waits for two',
    ],
    [
      'the constraint has the old ID of a node that has joined again',
      { ...app(placed('node.id==two')), nodes: { two: down, again: rejoined } },
      'REASON: waits for two',
    ],
    [
      'the image is for another platform',
      app({ Placement: { Constraints: [], Platforms: [{ OS: 'linux', Architecture: 'arm64' }] } }),
      'built only for linux/arm64',
    ],
  ),
  table(
    inTasks(noSuitableNode),
    [
      'each node has its most replicas',
      waiting(app({ Placement: { MaxReplicas: 1 } }, { replicas: 3 }), onBothNodes),
      '--replicas-max-per-node 2',
    ],
    ['the service has five replicas', { services: { app: { replicas: 5 } } }, '--replicas-max-per-node 3'],
    [
      'both nodes are paused',
      { nodes: { one: { Spec: { Availability: 'pause' } }, two: { Spec: { Availability: 'pause' } } } },
      '--replicas-max-per-node 3',
    ],
    ['the tasks would share a volume', { services: { app: mounting('data') } }, "Don't allow more replicas"],
    ['each task has its own volume', { services: { app: mounting('data-{{.Task.Slot}}') } }, 'Allow more replicas'],
    [
      'a host port is taken too',
      {
        services: {
          app: {
            EndpointSpec: { Ports: [{ PublishMode: 'host', Protocol: 'tcp', PublishedPort: 80, TargetPort: 80 }] },
          },
        },
      },
      'host port tcp/80 in use',
    ],
  ),
  table(
    inTasks(noSuitableNode),
    [
      'no node has the memory that a task reserves',
      waiting(app(gigabytes(5))),
      /no node has 5.*has only 4 ?Gi?B free\. no suitable node/s,
    ],
    [
      'other services hold reservations',
      {
        services: { db: { task: gigabytes(1) }, cache: { task: gigabytes(1) }, idle: {} },
        nodes: { one: undefined },
        tasks: {
          db1: { service: 'db', node: 'two' },
          db0: { ...ranOn('two'), service: 'db' },
          cache1: { service: 'cache', node: 'two' },
          idle1: { service: 'idle', node: 'two' },
        },
      },
      /reservations on two: cache \(1 ?Gi?B\), db \(1 ?Gi?B\)\./,
    ],
    [
      'a removed service still holds one',
      { nodes: { one: undefined }, tasks: { gone1: { service: 'gone', node: 'two' } } },
      /free\. no suitable node/,
    ],
    ['the task is bound to a node', { tasks: { app1: { node: 'two' } } }, "the node two doesn't have 5"],
    [
      'only a node without its label is large enough',
      {
        ...app({ ...gigabytes(3), ...placed('node.labels.disk==ssd') }),
        nodes: { two: { ...ssd, Description: { Resources: { MemoryBytes: 2 ** 30 } } } },
      },
      'the most room, two,',
    ],
    ['it reserves too many CPUs', reserving({ NanoCPUs: 3e9 }), 'no node has 3 CPU'],
    [
      'it reserves a resource that no node offers',
      reserving({ GenericResources: gpus(2) }),
      'no node offers the resource gpu',
    ],
    [
      'it is bound to a node without that resource',
      { ...reserving({ GenericResources: gpus(2) }), tasks: { app1: { node: 'two' } } },
      "two doesn't offer",
    ],
    [
      'a node offers too little of it',
      {
        ...reserving({ GenericResources: gpus(2) }),
        nodes: { two: { Description: { Resources: { GenericResources: gpus(1) } } } },
      },
      'no node has 2 gpu',
    ],
  ),
];
