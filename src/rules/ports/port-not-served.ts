import type { Cause } from '../cause';

export const portNotServed: Cause = {
  code: 'port-not-served',
  connectionResult: 'fails',
  mayExplainFailure: true,
  page: {
    title: 'The other service does not listen on this port',
    what: 'The name resolves, but the service refuses the connection.',
    rule: 'Services reach each other on the port of the container. In `8080:80`, port 8080 is only for connections from outside.',
    details: [
      'A log line such as "Listening on port 3000" contradicts a port only if the task’s whole log was read, and neither the service’s settings nor its image name that port.',
    ],
    fix: 'Use the container port, which is the number after the colon.',
  },
};
