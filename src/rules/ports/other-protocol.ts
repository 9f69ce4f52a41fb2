import type { Cause } from '../cause';

export const otherProtocol: Cause = {
  code: 'other-protocol',
  connectionResult: 'partly checked',
  page: {
    title: 'A server may speak another protocol',
    what: 'The server listens on the port, but it seems to expect a different protocol, such as FastCGI instead of HTTP.',
    fix: 'Make sure that the client and the server use the same protocol.',
  },
};
