import type { Cause } from '../cause';

export const noSocket: Cause = {
  code: 'no-socket',
  mayExplainFailure: true,
  page: {
    title: 'The service can’t reach the engine',
    what: 'The application runs, but can’t list the swarm’s services. For example, a proxy then has no routes, and a job scheduler starts no jobs.',
    rule: 'A container reaches its node’s engine through the Docker socket, which the service has to mount.',
    fix: 'Mount the Docker socket, or give the process the address of an engine.',
    example: 'volumes: ["/var/run/docker.sock:/var/run/docker.sock"]',
  },
};
