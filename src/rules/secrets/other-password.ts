import type { Cause } from '../cause';

export const otherPassword: Cause = {
  code: 'other-password',
  connectionResult: 'fails',
  mayExplainFailure: true,
  page: {
    title: 'The database server has a different password for this user',
    what: 'The database server refuses the login, so the service exits or runs without its database.',
    rule: 'A database creates its users and passwords from its environment variables only once, when its volume is new. Later changes of the variables have no effect.',
    details: [
      'Swarmscope reads the client’s password in its URL, or in a variable such as `DB_PASSWORD`. In a plan, the connection also fails if the server gets its first password and the client has none.',
    ],
    fix: 'Give both services the password from the same variable or secret.',
    example:
      'services:\n  app:\n    environment:\n      DB_PASSWORD: $DB_PASSWORD\n  db:\n    environment:\n      POSTGRES_PASSWORD: $DB_PASSWORD',
  },
};
