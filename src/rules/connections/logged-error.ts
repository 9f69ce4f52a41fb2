import type { Cause } from '../cause';

export const loggedError: Cause = {
  code: 'logged-error',
  connectionResult: 'fails',
  page: {
    title: 'A client keeps logging an error about its server',
    what: 'A running task repeats an error that names the host or the address of a server in its settings, or the name of another service.',
    details: ['The error has ended when the client logs a success, or when its next repetition is overdue.'],
    fix: 'Correct the error that the message quotes.',
  },
};
