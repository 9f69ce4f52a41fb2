import type { Cause } from '../cause';

export const unknownName: Cause = {
  code: 'unknown-name',
  connectionResult: 'fails',
  differsByValue: true,
  mayExplainFailure: true,
  page: {
    title: 'A host name matches no service',
    what: 'The engine forwards the query to the node’s DNS servers, but they don’t know the name either.',
    rule: 'These names resolve on a network: services, their aliases, and the host names of their containers. With `tasks.` in front, a name resolves to the addresses of all tasks.',
    details: [
      'The connection is "not checked" if a standalone container or a host outside the swarm may have that name. A mistyped name in a variable may therefore be "not checked" too. If a proxy crashes because it can’t resolve several servers, only the connection to the first one fails.',
      'To keep the name, give it to a service as a network alias.',
    ],
    fix: 'Use the name of the service exactly as the stack file spells it.',
  },
};
