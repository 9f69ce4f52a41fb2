import { table } from '../testing/table';
import { eventLimit } from './event-limit';
import { onChange } from './testing/service-change';

const undecided = { spinning: ['app'], waiting: [], unsettled: [], budget: 1_000 };

export const tables = [
  table(
    onChange(eventLimit),
    ['the trial has stopped a script that never waits', { to: {}, change: { undecided } }, 'almost without a pause'],
    [
      'another service may wait for it',
      { change: { undecided: { waiting: ['web'] } } },
      ['without a pause', 'happens to web'],
    ],
    [
      'the trial has used up its events instead',
      { change: { undecided: { spinning: [], unsettled: ['app'] } } },
      'its limit of',
    ],
    ['the trial has followed all services', { change: undefined }],
  ),
];
