import type { Cause } from '../cause';

export const engineSideName: Cause = {
  code: 'engine-side-name',
  mayExplainFailure: true,
  page: {
    title: 'The Docker engine itself can’t resolve service names',
    what: 'The service’s logging options name another service. The node’s engine sends the logs, and can’t resolve that name, so the container may not even start.',
    rule: 'Names of services resolve only inside containers.',
    fix: 'Publish the port of the log service, and send the logs to `localhost` with that port. The routing mesh answers on every node.',
  },
};
