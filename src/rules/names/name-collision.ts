import type { Cause } from '../cause';

export const nameCollision: Cause = {
  code: 'name-collision',
  errorTexts: [/(?<![\d.])127\.0\.53\.53(?!\d)/],
  page: {
    title: 'A public name server has answered for an internal name',
    what: 'No service on the client’s networks had the name, so Docker passed it on. Public name servers answer 127.0.53.53 for a name that collides with a top-level domain, such as `app` or `db.prod`.',
    details: ['A service’s name resolves only on its own networks, and only while it has a running task.'],
    fix: 'Put both services on one network, and check the name’s spelling. `swarmscope doctor` shows which of the two is wrong. If you choose a name that isn’t a top-level domain, a failed lookup gives a plain error instead.',
    manual: 'network-troubles.md#subnets-names-and-logins',
  },
};
