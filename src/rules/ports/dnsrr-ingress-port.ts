import type { Cause } from '../cause';

export const dnsrrIngressPort: Cause = {
  code: 'dnsrr-ingress-port',
  errorTexts: [/ingress mode can't be used with dnsrr mode/i],
  page: {
    title: 'The endpoint mode dnsrr does not allow ports on the routing mesh',
    what: 'The engine refuses the service.',
    rule: 'The routing mesh needs the virtual IP of a service. With `endpoint_mode: dnsrr` a service has none: its name resolves to the addresses of all tasks.',
    fix: 'Use `endpoint_mode: vip`, where `tasks.NAME` still resolves to the addresses of all tasks. Or publish the port with `mode: host`, which opens it only on the nodes that run a task.',
    example: 'ports:\n  - {target: 80, published: 8080, mode: host}',
  },
};
