import type { Cause } from '../cause';
import { unknownName } from './unknown-name';

export const ignoredName: Cause = {
  code: 'ignored-name',
  leadsTo: unknownName,
  mayExplainFailure: true,
  page: {
    title: 'Only docker compose creates this host name',
    what: 'The name works with `docker compose up`, but it does not resolve in a swarm.',
    rule: 'A swarm ignores `container_name` and `links`, so the host names that these keys define don’t resolve.',
    fix: 'Connect with the name of the service, or add the host name that doesn’t resolve to the service’s aliases.',
    example: 'networks:\n  default:\n    aliases: [old-name]',
  },
};
