import type { Cause } from '../cause';

export const noRoute: Cause = {
  code: 'no-route',
  connectionResult: 'fails',
  page: {
    title: 'A proxy has no route for a request',
    what: 'The request, or the redirect that it gets, arrives at no server.',
    details: [
      'nginx-proxy and Traefik’s Docker provider see only the containers of their own node. `doctor` compares the nodes of the running tasks. In a plan, such a route fails if constraints keep the site off the proxy’s node, and is partly checked if the site may run elsewhere.',
    ],
    fix: 'Compare the route’s host name, path, port and TLS setting with those that the proxy serves.',
  },
};
