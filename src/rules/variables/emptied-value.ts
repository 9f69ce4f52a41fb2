import type { Cause } from '../cause';

export const emptiedValue: Cause = {
  code: 'emptied-value',
  level: 'harm',
  clause: 'an unset variable changes a running value',
  page: {
    title: 'An unset variable empties a value',
    what: 'The stack file uses a variable that isn’t set. The deployment would replace a value of the running service with an empty string.',
    fix: 'Export the variable before you deploy, because `docker stack deploy` doesn’t read `.env`.',
  },
};
