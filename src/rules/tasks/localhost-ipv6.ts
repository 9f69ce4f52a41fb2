import type { Cause } from '../cause';

export const localhostIpv6: Cause = {
  code: 'localhost-ipv6',
  whileRunning: 'settled',
  page: {
    title: 'The health check connects to localhost over IPv6',
    what: 'If the server listens only on IPv4, the health check can’t connect. Docker then stops each task as unhealthy, although the server works.',
    rule: 'Since Docker 26, `localhost` also has the address `::1` in containers. Alpine’s `wget` connects to that address, and tries no other.',
    fix: 'Write `127.0.0.1` in place of `localhost`.',
    example: 'healthcheck:\n  test: wget -qO- http://127.0.0.1/ || exit 1',
  },
};
