import type { Cause } from '../cause';

export const unaskedRegistry: Cause = {
  code: 'new-images',
  isRemark: true,
  isUsualDoubt: true,
  page: {
    title: 'No registry was asked about the new images',
    what: 'Only a running swarm can ask a registry about an image. The plan assumes that the new images exist for the platforms of your nodes.',
    fix: 'Plan against the running swarm with `--context` or `--host`.',
  },
};
