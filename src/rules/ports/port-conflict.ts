import type { Cause } from '../cause';

export const portConflict: Cause = {
  code: 'port-conflict',
  errorTexts: [/port '\d+' is already in use by service|duplicate published ports provided/i],
  whileRunning: 'settled',
  page: {
    title: 'Another service already publishes this port',
    what: 'The engine refuses the second service that publishes the same port.',
    rule: 'On the routing mesh, only one service can publish a given port and protocol. In host mode, several services can use the same port if their tasks run on different nodes.',
    fix: 'Choose another published port, or leave it out to let the swarm choose one.',
  },
};
