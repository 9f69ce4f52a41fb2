import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { localImage } from './local-image';
import { onImage } from './testing/image-change';

const placed = (deploy: string, image = 'myagent:latest') => services(`a: {image: ${image}, deploy: {${deploy}}}`);

const runningOn = (node: string) =>
  `{ID: t${node}, NodeID: ${node}, CreatedAt: now, DesiredState: running, Status: {State: running, Timestamp: now}, Spec: {ContainerSpec: {Image: "loaded:latest"}}}`;

export const examples: readonly Example[] = [
  ...['nginx', 'acme/agent', 'localhost:5000/agent', '$IMAGE'].map((image) => ({
    bad: placed('mode: global'),
    marks: 'myagent:latest',
    fine: placed('mode: global', image),
  })),
  { bad: placed('replicas: 3'), marks: 'myagent:latest', fine: placed('replicas: 1') },
  ...['node.role == manager', 'node.hostname == a', 'node.labels.built == here'].map((constraint) => ({
    bad: placed('placement: {constraints: [node.role == worker]}'),
    marks: 'myagent:latest',
    fine: placed(`replicas: 2, placement: {constraints: [${constraint}]}`),
  })),
  {
    cluster: 'nodes: [{name: a, role: manager, labels: {x: y}}, {name: b, role: manager}]',
    bad: placed('mode: global, placement: {constraints: [node.role == manager]}'),
    marks: 'myagent:latest',
    fine: placed('mode: global, placement: {constraints: [node.labels.x == y]}'),
  },
  {
    cluster: `{snapshot: 1, nodes: [a, b], tasks: [${['a', 'b'].map(runningOn)}]}`,
    bad: placed('mode: global'),
    marks: 'myagent:latest',
    fine: placed('mode: global', 'loaded'),
  },
];

const agent = (more: object) => ({ stack: { services: { agent: more } } });
const constrained = (constraint: string, replicas = 2) =>
  agent({ deploy: { replicas, placement: { constraints: [constraint] } } });
const spread = agent({ image: 'myagent', deploy: { replicas: 2 } });
const manager = { name: 'a', role: 'manager' };
const taskOn = (NodeID: string) => ({
  ID: NodeID,
  NodeID,
  CreatedAt: 'now',
  DesiredState: 'running',
  Status: { State: 'running', Timestamp: 'now' },
  Spec: { ContainerSpec: { Image: 'myagent:latest' } },
});

export const tables = [
  table(
    inFiles(localImage),
    ['two replicas use an image without a registry', spread, 'warning at myagent'],
    ['the image is an official one', agent({ image: 'nginx' })],
    ['the name has an owner', agent({ image: 'acme/agent' })],
    ['the name is an unset variable', agent({ image: '$IMAGE' })],
    ['the name is invalid', agent({ image: 'MyAgent' })],
    ['the service has one replica', agent({ deploy: { replicas: 1 } })],
    ['the service has no replicas', agent({ deploy: { replicas: 0 } })],
    ['its one replica stays off the managers', constrained('node.role == worker', 1), 'warning'],
    ['a label may choose the node with the image', constrained('node.labels.built == here')],
    ['a constraint has an unset variable', constrained('node.hostname != $NODE')],
    ['a constraint can’t be read', constrained('manager')],
    [
      'it is pinned to a worker',
      agent({ deploy: { placement: { constraints: ['node.role == worker', 'node.hostname == b'] } } }),
    ],
  ),
  table(
    inFiles(localImage),
    ['they spread over a swarm of two nodes', { ...spread, cluster: { nodes: [manager, { name: 'b' }] } }, 'warning'],
    ['the swarm has one node', { cluster: { nodes: [manager] } }],
    ['the service has one replica', agent({ deploy: { replicas: 1 } })],
    ['its one replica stays off the managers', constrained('node.role == worker', 1), 'warning'],
    [
      'both nodes run the image already',
      { cluster: { snapshot: 1, nodes: ['a', 'b'], tasks: [taskOn('a'), taskOn('b')] } },
    ],
  ),
  table(
    onImage(localImage),
    ['a node has a new image, but the registry doesn’t', { image: 'app:2', answer: { kind: 'local' } }, 'doubt'],
    ['no task starts', { starts: false }],
    ['the registry has the image', { answer: { kind: 'found' } }],
  ),
];
