// Tracks PostgreSQL's role memberships. They aren't enforced, only stored among a role's attributes for `\du`.
import type { Data } from './tables';
import { attributesOf } from './tables';

const namesIn = (list: string): readonly string[] =>
  list.split(',').map((name) => (name.includes('"') ? name.trim().slice(1, -1) : name.trim().toLowerCase()));
const names = /((?:\w+|"[^"]+")(?:\s*,\s*(?:\w+|"[^"]+"))*)/.source;
const change = new RegExp(`^(grant|revoke)\\s+${names}\\s+(?:to|from)\\s+${names}`, 'i');
const creation = new RegExp(
  `^create\\s+(?:group|role|user)\\s+${names}\\s.*?\\bin\\s+(?:group|role)\\s+${names}`,
  'is',
);

/** Records the memberships that a statement granted or revoked. */
export function noteMembers(statement: string, data: Data): void {
  const made = creation.exec(statement);
  const [, verb = '', groups, members] = made ? ['', 'grant', made[2], made[1]] : (change.exec(statement) ?? []);
  if (!groups || !members) return;
  const marks = namesIn(groups).map((name) => `in ${name}`);
  for (const name of namesIn(members).filter((one) => Object.hasOwn(data.users, one))) {
    const others = attributesOf(data, name).filter((one) => !marks.includes(one));
    data.roles = { ...data.roles, [name]: /grant/i.test(verb) ? [...others, ...marks] : others };
  }
}

/** Returns the roles that a role is a member of, formatted as a PostgreSQL array. */
export function memberOf(data: Data, name: string): string {
  const groups = attributesOf(data, name).flatMap((one) => /^in (.*)/.exec(one)?.[1] ?? []);
  return `{${groups.filter((one) => one.startsWith('pg_') || Object.hasOwn(data.users, one))}}`;
}
