// Recognizes a refused login in a line of a log.

export interface RefusedLogin {
  /** The words that matched. Only they may be quoted, because drivers log the password beside them. */
  readonly phrase: string;
  /** The families of servers that refuse with these words. It is empty if any server may. */
  readonly families: readonly string[];
}

/** A pattern matches only fixed words. */
const refusals: readonly (readonly [RegExp, readonly string[]])[] = [
  [/(?:WRONGPASS )?invalid username-password pair|\bWRONGPASS\b|\bNOAUTH\b|ERR invalid password/, ['redis']],
  [/password authentication failed(?= for user)|no pg_hba\.conf entry(?= for host)/i, ['postgres']],
  [/Access denied for user|ER_ACCESS_DENIED_ERROR/, ['mysql', 'mariadb']],
  [/auth(?<=(?:Mongo\w{0,40}(?:Error|Exception).{0,80}|codeName.{1,5})auth)(?:entication(?: ?failed)?)?/i, ['mongodb']],
  [/login was refused|username or password not allowed/i, ['rabbitmq']],
  [/\b(?:auth(?:entication)?|login) (?:failed|failure|error|required|refused|rejected|denied)/i, []],
  [/\b(?:invalid|wrong|incorrect|bad) (?:password|credentials)/i, []],
];

export function findRefusedLogin(line: string): RefusedLogin | undefined {
  for (const [pattern, families] of refusals) {
    const [phrase] = pattern.exec(line) ?? [];
    if (phrase) return { phrase, families };
  }

  return undefined;
}
