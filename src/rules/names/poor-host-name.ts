import type { Cause } from '../cause';

export const poorHostName: Cause = {
  code: 'poor-host-name',
  mayExplainFailure: true,
  page: {
    title: 'Some applications refuse the name of this service as a host name',
    what: 'The swarm resolves the name, but some applications refuse it. Web frameworks answer "400 Bad Request" to hosts with an underscore, and Java does not accept them.',
    rule: 'Host names may contain letters, digits and dashes. In a swarm, they aren’t case-sensitive.',
    fix: 'Rename the service, or give it an alias that is a valid host name.',
    example: 'networks:\n  default:\n    aliases: [order-api]',
  },
};
