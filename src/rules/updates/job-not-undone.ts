import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import { effectOf } from '../on-copy';

export const jobNotUndone: Cause = {
  code: 'job-not-undone',
  isRemark: true,
  page: {
    title: 'A rollback doesn’t undo a job',
    what: 'A job, such as a migration, has run since the release that you return to. The rollback neither runs it again nor takes back what it has done to the data.',
    fix: 'Check that the earlier release works with the data as it is now, or undo the migration yourself.',
  },
};

export function describeJobsSince(jobs: readonly string[], release: number): Problem {
  const message = say(
    'These jobs have run since release {0}, and the rollback doesn’t undo their work: {1}.',
    release,
    shortList(jobs),
  );
  return effectOf(jobNotUndone, jobs, message);
}
