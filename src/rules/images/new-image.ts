import type { Cause } from '../cause';

export const newImage: Cause = {
  code: 'new-image',
  level: 'doubt',
  page: {
    title: 'The registry gave no clear answer about an image',
    what: 'The swarm asked the registry about a new image, but didn’t learn whether the image exists.',
    fix: 'Check that the manager reaches the registry and that your login is valid. Then plan again.',
  },
};
