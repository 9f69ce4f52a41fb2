import type { Node } from '../../api';
import { describeSign, readyNode } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { nodeDrained } from './node-drained';
import { down } from './testing/nodes';

const scope = { services: [], tried: [], proxies: { containers: [], services: [] }, failures: new Map() };
const inReport = (node: Partial<Node>) =>
  (nodeDrained.inReport?.({ now: 0, nodes: [readyNode('b', node)] }, scope) ?? []).map(describeSign);

export const tables = [
  table(
    inReport,
    ['a node is drained', { Spec: { Role: 'worker', Availability: 'drain' } }, /^note: The node b is drained/],
    ['it is active', { Spec: { Availability: 'active' } }],
    ['it is paused', { Spec: { Availability: 'pause' } }, 'is paused'],
    ['it is down', down],
  ),
];
