import type { Cause } from '../cause';

export const refusedDeployment: Cause = {
  code: 'refused',
  level: 'failure',
  page: {
    title: 'Docker refuses the deployment',
    what: '`docker stack deploy` would stop with an error. Docker doesn’t undo its earlier steps, so a part of the stack may be deployed.',
    fix: 'Correct the mistake that the error names. You can’t accept this problem with `--accept`.',
  },
};
