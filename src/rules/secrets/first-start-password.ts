import type { Cause } from '../cause';

export const firstStartPassword: Cause = {
  code: 'first-start-password',
  level: 'doubt',
  page: {
    title: 'A database ignores its new password',
    what: 'The image reads this password only when it creates a new database. An existing database keeps its old password.',
    fix: 'Change the password inside the database too.',
  },
};
