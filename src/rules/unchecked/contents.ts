import type { Cause } from '../cause';

export const unreadContents: Cause = {
  code: 'contents',
  isRemark: true,
  isUsualDoubt: true,
  page: {
    title: 'The contents of a secret or config can’t be compared',
    what: 'The secret or config exists in the swarm, but the plan can’t read its contents. Docker refuses the deployment if your file differs from them.',
    fix: 'Give the secret or config a new name whenever its file changes.',
  },
};
