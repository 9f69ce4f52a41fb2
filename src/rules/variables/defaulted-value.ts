import type { Cause } from '../cause';

export const defaultedValue: Cause = {
  code: 'defaulted-value',
  level: 'harm',
  clause: 'an unset variable changes a running value',
  page: {
    title: 'A default replaces a running value',
    what: 'A variable isn’t set, and its default differs from the value that the running service has.',
    fix: 'Export the variable before you deploy, because `docker stack deploy` doesn’t read `.env`.',
  },
};
