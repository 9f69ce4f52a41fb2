import { table } from '../testing/table';
import { repeatedError } from './repeated-error';
import { inLogs } from './testing/logged-error';

export const tables = [
  table(
    inLogs(repeatedError),
    ['a running task keeps logging a serious error', { since: 100, isSerious: true }, /^warning: app keeps logging/],
    ['the error isn’t serious', { isSerious: false }, 'note'],
    ['the error began with the deployment', { isNew: true }],
    ['the service’s tasks fail', { isFailing: true }],
  ),
];
