import { jobMode } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { missingHistory } from './history';
import { onChange } from './testing/service-change';

export const tables = [
  table(
    onChange(missingHistory),
    [
      'a service lacks a task in a snapshot without ended tasks',
      { from: { replicas: 2 }, to: {}, change: { cluster: { lacksHistory: true } } },
      'doubt',
    ],
    ['the snapshot has the ended tasks', { change: undefined }],
    ['all tasks run', { from: { replicas: 1 } }],
    ['all tasks run, but an update is paused', { from: { replicas: 1, update: ['paused', 0] } }, 'doubt'],
    ['the service is a job', { from: jobMode, isIdle: true }],
    ['the service is new', { from: undefined }],
  ),
];
