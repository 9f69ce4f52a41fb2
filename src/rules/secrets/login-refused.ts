import type { Cause } from '../cause';

/** The words with which known servers refuse a login, and their families. A pattern matches only fixed words. */
const refusals: readonly (readonly [RegExp, readonly string[]])[] = [
  [/(?:WRONGPASS )?invalid username-password pair|\bWRONGPASS\b|\bNOAUTH\b|ERR invalid password/i, ['redis']],
  [/password authentication failed(?= for user|$)|no pg_hba\.conf entry(?= for host)/i, ['postgres']],
  [/(?<=User \S+ has an )expired password/i, ['postgres']],
  [/Access denied for user|ER_ACCESS_DENIED_ERROR/i, ['mysql', 'mariadb']],
  [/auth(?<=(?:Mongo\w{0,40}(?:Error|Exception).{0,80}|codeName.{1,5})auth)(?:entication(?: ?failed)?)?/i, ['mongodb']],
  [/login was refused|username or password not allowed/i, ['rabbitmq']],
];

/** These prove nothing, because an application says the same about its users. */
const anyRefusals = [
  /\b(?:auth(?:entication)?|login) (?:failed|failure|error|required|refused|rejected|denied)/i,
  /\b(?:invalid|wrong|incorrect|bad) (?:password|credentials)/i,
];

export const loginRefused: Cause = {
  code: 'login-refused',
  errorTexts: refusals.map(([text]) => text),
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

export interface RefusedLogin {
  /** The words that matched. Only they may be quoted, because drivers log the password beside them. */
  readonly phrase: string;
  /** The families of servers that refuse with these words. It is empty if any server may. */
  readonly families: readonly string[];
}

export function findRefusedLogin(line: string): RefusedLogin | undefined {
  for (const [pattern, families = []] of [...refusals, ...anyRefusals.map((text) => [text] as const)]) {
    const [phrase] = pattern.exec(line) ?? [];
    if (phrase) return { phrase, families };
  }

  return undefined;
}
