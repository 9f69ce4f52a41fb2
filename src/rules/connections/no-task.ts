import type { Cause } from '../cause';

export const noTask: Cause = {
  code: 'no-task',
  connectionResult: 'not checked',
  page: {
    title: 'One end of a connection has no running task',
    what: 'Swarmscope can’t test the connection, because the client or the server isn’t running.',
    fix: 'Scale the service up, or run `swarmscope doctor` to find out why its tasks don’t run.',
  },
};
