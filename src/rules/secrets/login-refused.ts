import type { Cause } from '../cause';

export const loginRefused: Cause = {
  code: 'login-refused',
  errorTexts: [/password authentication failed|Access denied for user|\bWRONGPASS\b|\bNOAUTH\b/i],
  connectionResult: 'fails',
  page: {
    title: 'The server refuses the client’s login',
    what: 'A running task of the client keeps logging that the server refuses its user or password.',
    details: [
      'If the log line names no host, Swarmscope reports it only when the client’s settings name exactly one server of that kind. It knows PostgreSQL, MySQL, MariaDB, Redis, MongoDB and RabbitMQ.',
    ],
    fix: 'Give the client the user and the password that the server has. A database keeps the user and the password from its first start, even if its variables change.',
  },
};
