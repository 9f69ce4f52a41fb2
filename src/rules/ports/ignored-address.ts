import type { Cause } from '../cause';

export const ignoredAddress: Cause = {
  code: 'ignored-address',
  isAboutFile: true,
  page: {
    title: 'A swarm ignores this IP address',
    what: 'In a swarm, `127.0.0.1:8080:80` opens port 8080 on all addresses of all nodes, also for the outside world.',
    rule: 'The routing mesh listens on every node. Tasks get their addresses from their networks, and you can’t choose them.',
    fix: 'Don’t publish ports that only other services need: services on the same network reach all of each other’s ports. Or close the port in the firewall.',
  },
};
