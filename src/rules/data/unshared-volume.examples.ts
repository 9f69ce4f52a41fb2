import type { SwarmInfo } from '../../api';
import { table } from '../testing/table';
import { inReport, localVolume, mounting, nfsVolume, onFileServer, postgres, runningOn } from './testing/swarm';
import { unsharedVolume } from './unshared-volume';

const self = { NodeID: 'a' } as SwarmInfo;

export const tables = [
  table(
    inReport(unsharedVolume),
    [
      'a task runs on another node than the manager, whose volume is on a file server',
      { service: postgres, tasks: runningOn('b'), swarm: { self, volumes: [nfsVolume] } },
      /^warning.*Unless you did that on b too/,
    ],
    ['the task runs on the manager', { tasks: runningOn('a') }],
    ['the manager’s volume is a plain one', { swarm: { volumes: [localVolume] } }],
    ['the mount has the options', mounting(onFileServer)],
    ['the task’s node has the same volume', { nodes: { b: { volumes: [nfsVolume] } } }],
    ['the task’s node has a plain volume', { nodes: { b: { volumes: [localVolume] } } }, 'uses a local volume on b'],
    ['the manager is unknown', { swarm: { self: undefined } }],
  ),
];
