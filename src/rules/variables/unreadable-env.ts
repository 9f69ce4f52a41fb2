import type { Cause } from '../cause';

export const unreadableEnv: Cause = {
  code: 'unreadable-env',
  isAboutFile: true,
  page: {
    title: 'The .env file has a mistake',
    what: 'docker compose refuses to run with an invalid `.env` file. docker stack deploy ignores the file, but loading it into your shell may fail.',
    rule: 'Each line is `NAME=value`. Names have letters, digits, dots, dashes and underscores. Each quote needs a closing quote, on the same or a later line, and `$` starts a variable.',
    fix: 'Close the quote, or correct the name on the line that the error message names.',
    example: 'GREETING="Hello, world"',
  },
};
