import type { Cause } from '../cause';

export const unfinishedJob: Cause = {
  code: 'job',
  level: 'doubt',
  page: {
    title: 'A job may not complete',
    what: 'The job was still running on the copy of the swarm when the plan ended.',
    fix: 'After you deploy, run `swarmscope doctor --wait STACK` to watch the new tasks.',
  },
};
