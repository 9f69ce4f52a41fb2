import type { Mount, TaskSpec } from '../../api';
import { image } from '../../diagnosis/testing/timeline';
import { table } from '../testing/table';
import { bindPathMissing } from './bind-path-missing';
import type { TaskRow } from './testing/running-service';
import { globalMode, inTasks, readyNode, rejected, without } from './testing/running-service';

const find = inTasks(bindPathMissing);
const lacking = (path: string) =>
  rejected(`invalid mount config for type "bind": bind source path does not exist: ${path}`);
const mounting = (more: Partial<Mount> = {}): TaskSpec => ({
  ContainerSpec: { Image: 'app:2', Mounts: [{ Type: 'bind', Source: '/srv/rows', Target: '/data', ...more }] },
});
const atPath = (Source: string) => ({ service: { task: mounting({ Source }) }, tasks: [lacking(Source)] });
const after = (earlier: TaskRow) => ({ tasks: [earlier, lacking('/srv/rows')] });
const missing = { now: 60, ...atPath('/srv/rows') };
const pinned = { Placement: { Constraints: ['node.hostname==up'] } };
const createsFolder = /If the service has no data yet, create the folder.*RUN: mkdir -p \/srv\/rows/s;

export const tables = [
  table(
    find,
    [
      'a node lacks a data folder',
      missing,
      /^failure: .*\/srv\/rows, which doesn't exist on up.*another node \(down, drained\).*RUN: none/s,
    ],
    ['the error is another one', { tasks: [rejected('permission denied')] }],
    ['the task runs', { tasks: [['running', 50, 51]] }],
    [
      'the source is a template',
      { service: { task: mounting({ Source: '/srv/{{.Service.Name}}' }) } },
      'may be on another node',
    ],
    [
      'the mount is read-only',
      { service: { task: mounting({ ReadOnly: true }) } },
      /Or use a Docker config.*RUN: none/s,
    ],
    ['the folder is on shared storage', atPath('/mnt/nfs/rows'), 'Check that up has mounted it'],
    ['the service has used the folder on that node', after(['shutdown', 0, 50]), 'The folder is missing now'],
    [
      'the service has run on another node',
      after(['shutdown', 0, 50, { NodeID: 'drained' }]),
      'The service has run on drained',
    ],
    [
      'a global service has run on another node',
      { service: globalMode, ...after(['running', 0, 1, { NodeID: 'drained' }]) },
      without('has run on'),
    ],
    [
      'the service has run with another folder',
      after(['shutdown', 0, 50, { Spec: mounting({ Source: '/srv/old' }) }]),
      'may be on another node',
    ],
  ),
  table(
    find,
    [
      'a service that has never started lacks its data folder',
      { ...missing, service: { ...missing.service, changed: 50 } },
      createsFolder,
    ],
    ['the target looks like a file', { service: { task: mounting({ Target: '/app/rows.db' }) } }, 'RUN: none'],
    ['the source looks like a file', atPath('/srv/rows.db'), 'RUN: none'],
  ),
  table(
    find,
    [
      'a new service that is pinned to a node lacks its data folder',
      { ...missing, service: { task: { ...mounting(), ...pinned } } },
      createsFolder,
    ],
    ['the service is global instead', { service: { ...globalMode, task: { Placement: undefined } } }, createsFolder],
    [
      'the swarm has one node instead',
      { service: { task: { Placement: undefined } }, swarm: { nodes: [readyNode('up')] } },
      /data may be on a disk.*RUN: mkdir/s,
    ],
    [
      'the service has been updated',
      { stored: { PreviousSpec: { Name: 'app', TaskTemplate: image('app:1') } } },
      'RUN: none',
    ],
    ['the service is an hour old', { service: { changed: -3_600 } }, 'RUN: none'],
  ),
];
