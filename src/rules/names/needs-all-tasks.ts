import type { Cause } from '../cause';

export const needsAllTasks: Cause = {
  code: 'needs-all-tasks',
  whileRunning: 'harms-requests',
  page: {
    title: 'The service name reaches only one task at a time, but this client needs all tasks',
    what: 'The name of the service resolves to one virtual IP. A database that uses this name to find its peers may reach itself, and start a separate database cluster. A monitoring tool reaches a different task each time, and so does a client whom a proxy pins with a cookie or `ip_hash`.',
    rule: '`NAME` resolves to the virtual IP, and `tasks.NAME` to the addresses of all running tasks.',
    fix: 'Use `tasks.NAME`, or `endpoint_mode: dnsrr`. With a sticky cookie in Traefik’s labels, remove the label `lbswarm`.',
  },
};
