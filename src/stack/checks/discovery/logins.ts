import { percentDecoded } from '../../../formats/percent';
import { parseReference } from '../../../formats/reference';
import { unsetText } from '../../compose/interpolate';
import type { ComposeService } from '../../compose/types';
import type { Path } from '../../yaml/values';
import { say } from '../diagnostic';
import type { Report } from '../report';
import type { StackView } from '../stack-view';
import type { Reference } from './references';
import type { ServiceText } from './texts';
import { serviceTexts } from './texts';

/** The variables that create an account in each server image, and the default user name. */
const accounts: readonly (readonly [image: RegExp, user: string, password: string, usual: string])[] = [
  [/postgres|postgis|pgvector|timescale/, 'POSTGRES_USER', 'POSTGRES_PASSWORD', 'postgres'],
  [/postgres/, 'POSTGRESQL_USERNAME', 'POSTGRESQL_PASSWORD', 'postgres'],
  [/mysql|mariadb|percona/, '', 'MYSQL_ROOT_PASSWORD', 'root'],
  [/mysql|mariadb|percona/, 'MYSQL_USER', 'MYSQL_PASSWORD', ''],
  [/mariadb/, '', 'MARIADB_ROOT_PASSWORD', 'root'],
  [/mariadb/, 'MARIADB_USER', 'MARIADB_PASSWORD', ''],
  [/^mongo/, 'MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD', ''],
  [/rabbitmq/, 'RABBITMQ_DEFAULT_USER', 'RABBITMQ_DEFAULT_PASS', ''],
  [/^server$/, '', 'MSSQL_SA_PASSWORD', 'sa'],
  [/^server$/, '', 'SA_PASSWORD', 'sa'],
];

/** Returns the passwords by user name that a server's environment variables set up. */
function accountsOf({ image = '', environment = {} }: ComposeService): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  let name: string;
  try {
    name = parseReference(image).repository.split('/').at(-1)!;
  } catch {
    return found;
  }
  for (const [images, userKey, passwordKey, usual] of accounts) {
    const password = environment[passwordKey];
    const user = environment[userKey] || usual;
    if (images.test(name) && password && user) found.set(user, password);
  }
  return found;
}

interface Login {
  readonly user: string;
  readonly password: string;
  readonly path: Path;
}

/** Finds the user and password for an address, in the same text or in variables with the same prefix. */
function loginFor({ in: text, start }: Reference, beside: () => readonly ServiceText[]): Login | undefined {
  const [, user, password] = /:\/\/([^:@/\s]+):([^@/\s]+)@$/.exec(text.text.slice(0, start)) ?? [];
  if (user !== undefined) return { user: percentDecoded(user), password: percentDecoded(password!), path: text.path };
  const inText = (name: RegExp) => name.exec(text.text)?.[1]?.trim();
  const [named, secret] = [inText(/(?:user(?: ?name| ?id)?|uid)=([^;]+)/i), inText(/(?:password|pwd)=([^;]+)/i)];
  if (named && secret) return { user: named, password: secret, path: text.path };
  const stem = text.key.replace(/(?:host(?:name)?|server|addr(?:ess)?|ur[il])$/i, '').toLowerCase();
  if (text.place !== 'environment' || stem === text.key.toLowerCase()) return undefined;
  const find = (ends: RegExp) =>
    beside().find(({ key }) => key.toLowerCase().startsWith(stem) && ends.test(key.slice(stem.length)));
  const other = find(/^(?:user|username|login)$/i);
  const its = find(/^(?:password|passwd|pass|pwd)$/i);
  return other && its ? { user: other.text, password: its.text, path: its.path } : undefined;
}

/** Warns if a service logs in to a server of its stack with a password other than the one that the server sets. */
export function checkLogin(view: StackView, report: Report, name: string, reference: Reference, target: string): void {
  const server = view.config.services[target];
  const known = server && target !== name ? accountsOf(server) : undefined;
  if (!known || known.size === 0) return;
  const login = loginFor(reference, () => serviceTexts(view, name, 'environment'));
  const expected = login && known.get(login.user);
  if (expected === undefined || expected === login!.password) return;
  // A password with an unset variable may still match at deployment.
  if (`${expected}${login!.password}`.includes(unsetText)) return;
  const message = say(
    '"{0}" logs in to "{1}" as "{2}", but "{1}" has a different password for that user.',
    name,
    target,
    login!.user,
  );
  report.add(view, login!.path, 'warning', 'other-password', message);
}
