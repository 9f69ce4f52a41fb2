import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { effectOf } from '../on-copy';

export const guessedStart: Cause = {
  code: 'guess',
  isRemark: true,
  page: {
    title: 'The plan continues with an assumption',
    what: 'A task failed on the copy of the swarm for a reason that may not apply to your real swarm. The plan assumes that the task starts.',
    fix: 'Check the assumption that the report names.',
  },
  onCopy: listAssumptions,
};

function listAssumptions({ guessed = [] }: ChangeFacts): Problem[] {
  return guessed.map((message) => effectOf(guessedStart, [], message));
}
