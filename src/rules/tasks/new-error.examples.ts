import { table } from '../testing/table';
import { newError } from './repeated-error';
import { inLogs } from './testing/logged-error';

export const tables = [
  table(
    inLogs(newError),
    [
      'an error began with an update',
      { service: { update: ['completed', 90, 100] }, since: 100, isNew: true },
      /^harm: .*RUN: docker service rollback app/s,
    ],
    ['the update came long before the error', { since: 9_000 }, /RUN: docker service logs/],
    [
      'the update was rolled back',
      { service: { update: ['rollback_completed', 90, 100] } },
      /RUN: docker service logs/,
    ],
    ['the error is an old one', { isNew: false }],
    ['the service’s tasks fail', { isFailing: true }],
    [
      'the deployment has created the service',
      { service: { update: undefined } },
      /^harm: .*RUN: docker service logs/s,
    ],
  ),
];
