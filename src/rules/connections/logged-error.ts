import type { Cause } from '../cause';

export const loggedError: Cause = {
  code: 'logged-error',
  connectionResult: 'fails',
  page: {
    title: 'A client keeps logging an error about its server',
    what: 'A running task repeats an error that names the host or the address of a server in its settings, or the name of another service.',
    details: [
      'Swarmscope stops reporting the error when the client logs a success, or when the error doesn’t return after its usual interval.',
    ],
    fix: 'Correct the error that the report quotes.',
  },
};
