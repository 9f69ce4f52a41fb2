import { table } from '../testing/table';
import { earlierFailure } from './earlier-failure';
import { isRevert, onChange } from './testing/service-change';

export const tables = [
  table(
    onChange(earlierFailure),
    [
      'earlier exits with 0 are unclear',
      { from: {}, to: {}, change: { hasUnclearExits: () => true } },
      /^doubt: .*periodic job/,
    ],
    ['the change is a revert', isRevert],
    ['the exits are clear', { change: undefined }],
  ),
  table(
    onChange(earlierFailure),
    [
      'earlier tasks fail, and the copy’s new ones don’t',
      { from: {}, to: {}, service: { after: { Precedents: [{ Kind: 'exits', ExitCode: 1 }] } } },
      'fail in the same way',
    ],
    [
      'the new spec has nothing of the failed one',
      { service: { after: { Precedents: [{ Kind: 'exits', ExitCode: 1 }] }, avoidsFailures: true } },
    ],
    ['the copy’s tasks fail too', { service: { rollout: { tasks: [{ error: 'task: non-zero exit (1)' }] } } }],
  ),
];
