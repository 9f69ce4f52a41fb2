import type { Cause } from '../cause';

export const loginNotSent: Cause = {
  code: 'registry-auth',
  isRemark: true,
  page: {
    title: 'The nodes don’t get your registry login',
    what: 'You are logged in to the image’s registry, but a deployment doesn’t pass your login to the nodes by default.',
    details: ['Without the login, the service of a private image also loses its digest, so its tasks are replaced.'],
    fix: 'If the image is private, deploy with `--with-registry-auth`.',
  },
};
