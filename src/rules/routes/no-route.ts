import type { Cause } from '../cause';

export const noRoute: Cause = {
  code: 'no-route',
  connectionResult: 'fails',
  page: {
    title: 'A proxy has no route for a request',
    what: 'The request, or the redirect that it gets, arrives at no server.',
    fix: 'Compare the route’s host name, path, port and TLS setting with those that the proxy serves.',
  },
};
