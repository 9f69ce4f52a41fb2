import type { Cause } from '../cause';

export const nodeSettings: Cause = {
  code: 'node-settings',
  level: 'doubt',
  page: {
    title: 'New settings depend on the node',
    what: 'The service needs a path, a driver or a kernel setting on its node. No running task shows that each possible node has it.',
    details: [
      'This covers sysctls, ulimits, capabilities, log drivers, volume drivers and the source of a bind mount.',
    ],
    fix: 'Check the nodes that the message names, or constrain the service to the nodes that you have prepared.',
  },
};
