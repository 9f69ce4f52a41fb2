import type { Cause } from '../cause';

export const noRequest: Cause = {
  code: 'no-request',
  connectionResult: 'partly checked',
  page: {
    title: 'No request was sent through a proxy',
    what: 'Swarmscope couldn’t make up a request for the route, for example because the route isn’t for HTTP. It tested only that the proxy reaches the server.',
    details: [
      'Such routes are Traefik’s TCP routers and `ClientIP` rules, nginx’s `grpc_pass` and Caddy’s `php_fastcgi`.',
    ],
    fix: 'Test the connection yourself on the real swarm.',
  },
};
