import type { Cause } from '../cause';

export const badDescription: Cause = {
  code: 'bad-description',
  isAboutFile: true,
  page: {
    title: 'The description under x-swarmscope has a mistake',
    what: 'Docker ignores the key and deploys the service. A plan goes on without the description, and the simulated swarm refuses it.',
    rule: '`x-swarmscope` describes a service’s image to the simulation. It takes the keys of an entry in the images file, except `name`.',
    fix: 'Correct the key that the message names.',
    example: 'x-swarmscope:\n  ports: [3000]\n  startTime: 8s',
  },
};
