import type { Cause } from '../cause';

export const localNetwork: Cause = {
  code: 'local-network',
  errorTexts: [/cannot be used with services|is declared as external, but it is not in the right scope/i],
  stopsTasks: {},
  whileRunning: 'settled',
  page: {
    title: 'This network exists on one node only',
    what: 'The engine creates the network, but refuses the first service on it: "The network cannot be used with services."',
    rule: 'Tasks of a service run on any node, so they need a network that reaches all nodes. The drivers `bridge`, `host`, `macvlan` and `ipvlan` create networks on one node.',
    fix: 'Use `overlay`, or leave the driver out: `overlay` is the default of a stack.',
    example: 'networks:\n  back:\n    driver: overlay',
  },
};
