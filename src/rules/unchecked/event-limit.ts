import type { Cause } from '../cause';

export const eventLimit: Cause = {
  code: 'event-limit',
  level: 'doubt',
  page: {
    title: 'The simulation reached its limit of events',
    what: 'The service had neither settled nor failed for good when the simulation stopped. Scripts that loop quickly and frequent health checks use up the events. The limit is the same on every machine.',
    fix: 'After you deploy, run `swarmscope doctor --wait STACK` to watch the new tasks.',
  },
};
