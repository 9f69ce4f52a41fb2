import type { Cause } from '../cause';

export const oldClient: Cause = {
  code: 'old-client',
  errorTexts: [/client version \S+ is too old/i],
  mayExplainFailure: true,
  page: {
    title: 'The engine refuses this client’s API version',
    what: 'The process starts, but each of its requests fails with "client version is too old". For example, a proxy then has no routes, and a tool that updates services does nothing.',
    rule: 'Each client requests a version of the Engine API. Docker 28 accepts 1.24 and later. Docker 29.0 to 29.2 need at least 1.44, and later releases of Docker 29 need at least 1.40.',
    fix: 'Use a newer version of the application, such as Traefik 2.11.31 or 3.6.1, Portainer 2.33.5 or 2.36.0, or CapRover 1.14.1, or remove the variable that sets the Docker API version. Until then, `"min-api-version": "1.24"` in the `daemon.json` of each node allows the old client to connect.',
    example: 'image: traefik:v3.6',
  },
};
