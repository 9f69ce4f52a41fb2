import type { Cause } from '../cause';

export const privateImage: Cause = {
  code: 'private-image',
  level: 'doubt',
  page: {
    title: 'The nodes may have no registry login',
    what: 'The registry requires a login for this image, and the deployment doesn’t pass yours to the nodes.',
    fix: 'Deploy with `--with-registry-auth`.',
  },
};
