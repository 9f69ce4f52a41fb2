import type { Cause } from '../cause';

export const noDigest: Cause = {
  code: 'no-digest',
  isRemark: true,
  isUsualDoubt: true,
  page: {
    title: 'An image has no digest',
    what: 'The service’s image has no digest, so it may never have been pushed to a registry. A task that moves to another node may not find the image there.',
    fix: 'Push the image to a registry, and deploy the service again.',
  },
};
