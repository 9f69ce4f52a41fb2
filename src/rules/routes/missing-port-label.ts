import type { Cause } from '../cause';

export const missingPortLabel: Cause = {
  code: 'missing-port-label',
  errorTexts: [/port is missing/i],
  connectionResult: 'fails',
  page: {
    title: 'Traefik does not know the port of the service',
    what: 'Traefik ignores the service, and answers "404 page not found".',
    rule: 'On a single machine, Traefik takes the port from the image. In a swarm it can’t, so a label must name the port. Even Traefik’s dashboard needs this label, with any port number.',
    details: ['The label is `traefik.http.services.NAME.loadbalancer.server.port`, under `deploy.labels`.'],
    fix: 'Add Traefik’s port label to the service, and set it to the port on which the container listens.',
    example: 'deploy:\n  labels:\n    - traefik.http.services.shop.loadbalancer.server.port=80',
  },
};
