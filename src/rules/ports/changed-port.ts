import type { Cause } from '../cause';

export const changedPort: Cause = {
  code: 'changed-port',
  level: 'doubt',
  clause: 'a connection leaves the port that it used',
  page: {
    title: 'A connection leaves the port that it used',
    what: 'A route or a client uses another port of a server that doesn’t change. Nothing shows that the server listens on the new port.',
    fix: 'Keep the old port, or make sure that the server listens on the new one.',
  },
};
