import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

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
