import { jobMode, readyNode } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { nodeSettings } from './node-settings';
import { onChange, withContainer } from './testing/service-change';

const mounting = withContainer({ Mounts: [{ Type: 'bind', Source: '/srv/rows', Target: '/data' }] });
const tuned = withContainer({ Sysctls: { 'net.core.somaxconn': '1024' } });
const twoNodes = { change: { cluster: { nodes: [readyNode('up'), readyNode('spare')] } } };
const pinned = { task: { ...tuned.task, Placement: { Constraints: ['node.hostname==up'] } } };

export const tables = [
  table(
    onChange(nodeSettings),
    ['the change mounts a folder of the nodes', { from: {}, to: mounting }, /^doubt: .*can start on up/],
    ['a task runs with it on the only node', { from: mounting }],
    ['another node may get a task', { from: mounting, ...twoNodes }, 'can start on spare'],
    ['the nodes are unknown', { change: { cluster: {} } }, 'the nodes can start'],
    ['there is no swarm', { from: undefined, isInvented: true }],
    ['the new setting concerns only the program', { to: withContainer({ Mounts: [], ReadOnly: true }) }],
  ),
  table(
    onChange(nodeSettings),
    ['the change sets a sysctl', { from: {}, to: tuned, ...twoNodes }, 'can start on spare, up'],
    ['the service runs with it on one node', { from: tuned }],
    ['a job has ended with it', { from: { ...tuned, ...jobMode }, isIdle: true }],
    ['a job has ended without it', { from: jobMode, isIdle: true }, 'spare, up'],
    ['the service was pinned to its node until now', { from: pinned }, 'can start on spare with'],
    ['there is no swarm', { from: undefined, isInvented: true, change: undefined }, 'the nodes can start'],
  ),
];
