import type { Cause } from '../cause';

export const otherAnswer: Cause = {
  code: 'other-answer',
  connectionResult: 'partly checked',
  page: {
    title: 'A test request gets an error page',
    what: 'Swarmscope made up a request for the route, and got an error page. That doesn’t show whether your real requests work.',
    fix: 'Test the connection yourself on the real swarm.',
  },
};
