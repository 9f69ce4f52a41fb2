import type { Cause } from '../cause';

export const loginRefused: Cause = {
  code: 'login-refused',
  errorTexts: [/password authentication failed|Access denied for user|\bWRONGPASS\b|\bNOAUTH\b/i],
  connectionResult: 'fails',
  page: {
    title: 'The server refuses the client’s login',
    what: 'A running task of the client keeps logging that the server refuses its user or password.',
    details: [
      'A line that names no host counts only if the client declares one server of that kind: PostgreSQL, MySQL, MariaDB, Redis, MongoDB or RabbitMQ.',
    ],
    fix: 'Give the client the user and the password that the server has. A database keeps those of its first start, even if its variables change.',
  },
};
