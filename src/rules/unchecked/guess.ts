import type { Cause } from '../cause';

export const guessedStart: Cause = {
  code: 'guess',
  isRemark: true,
  page: {
    title: 'The plan continues with an assumption',
    what: 'A task failed on the copy of the swarm for a reason that may not apply to your real swarm. The plan assumes that the task starts.',
    fix: 'Check the assumption that the message names.',
  },
};
