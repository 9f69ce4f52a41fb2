import type { Cause } from '../cause';

export const misspeltImage: Cause = {
  code: 'image-name',
  level: 'doubt',
  page: {
    title: 'An image’s name looks misspelled',
    what: 'The name differs only slightly from that of a popular image.',
    fix: 'Correct the name. If it is right, plan with `--context`, so that the swarm asks the registry.',
  },
};
