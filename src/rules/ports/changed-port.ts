import type { Cause } from '../cause';

export const changedPort: Cause = {
  code: 'changed-port',
  level: 'doubt',
  clause: 'a connection leaves the port that it used',
  page: {
    title: 'A connection uses a different port than before',
    what: 'The change points a route or a client to another port, but the server stays the same. Nothing shows that it listens on the new port.',
    fix: 'Keep the old port, or make sure that the server listens on the new one.',
  },
};
