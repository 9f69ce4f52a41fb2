// Stores RabbitMQ's users and permissions, and imports and exports definition files.
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';

interface Policy {
  readonly vhost: string;
  readonly name: string;
  readonly pattern: string;
  readonly definition: string;
  readonly priority: number;
  readonly 'apply-to'?: string;
}

interface User {
  password: string;
  /** The password hash, which replaces `password` for a user from a definitions file. */
  hash?: string | undefined;
  tags: readonly string[];
}

type Entry = Readonly<Record<string, unknown>>;

export interface Definitions {
  readonly users: Record<string, User>;
  vhosts: readonly string[];
  permissions: readonly (readonly [vhost: string, user: string, configure: string, write: string, read: string])[];
  policies: readonly Policy[];
  /** The queues, exchanges and bindings from definition files. They carry no messages. */
  routes?: Record<string, readonly Entry[]>;
}

/** Hashes a password as RabbitMQ does: four bytes of salt plus the digest of salt and password, in Base64. */
function hashOf(password: string, salt = 'salt', digest: (bytes: Uint8Array) => Uint8Array = sha256): string {
  const bytes = concatBytes(
    Uint8Array.from(salt, (one) => one.charCodeAt(0)),
    utf8ToBytes(password),
  );
  return btoa(salt + String.fromCharCode(...digest(bytes)));
}

/** Checks a user's password. Any password passes if the stored hash is neither SHA-256 nor SHA-512. */
export function hasPassword(user: User | undefined, password: string): boolean {
  if (!user?.hash) return password !== '' && user?.password === password;
  const digest = /^[\w+/]{48}$/.test(user.hash) ? sha256 : /^[\w+/]{91}=$/.test(user.hash) ? sha512 : undefined;
  return (
    !digest || user.hash === hashOf(password, atob(user.hash.slice(0, 8).replaceAll('_', '/')).slice(0, 4), digest)
  );
}

function parsed(text: string): Entry | undefined {
  try {
    return { ...JSON.parse(text) };
  } catch {
    return undefined;
  }
}

/** Merges a definitions file into the state. Returns false if the file isn't JSON. */
export function importDefinitions(state: Definitions, text: string): boolean {
  const file = parsed(text);
  if (!file) return false;
  const list = (name: string): Entry[] => [file[name] ?? []].flat().map((one) => ({ ...one }));
  const merged = <Item>(items: readonly Item[], key: (item: Item) => unknown) => [
    ...new Map(items.map((one) => [JSON.stringify(key(one)), one])).values(),
  ];
  for (const { name, password = '', password_hash: hash, tags = '' } of list('users'))
    state.users[`${name}`] = {
      password: `${password}`,
      hash: hash ? `${hash}` : undefined,
      tags: `${tags}`.match(/[^,\s]+/g) ?? [],
    };
  state.vhosts = [...new Set([...state.vhosts, ...list('vhosts').map(({ name }) => `${name}`)])];
  const rights = list('permissions').map(
    (one) => [`${one.vhost}`, `${one.user}`, `${one.configure}`, `${one.write}`, `${one.read}`] as const,
  );
  state.permissions = merged([...state.permissions, ...rights], (one) => one.slice(0, 2));
  const policies = list('policies').map(
    (one) => ({ priority: 0, ...one, definition: JSON.stringify(one.definition ?? {}) }) as Policy,
  );
  state.policies = merged([...state.policies, ...policies], ({ vhost, name }) => [vhost, name]);
  for (const kind of ['queues', 'exchanges', 'bindings']) {
    const all = merged([...(state.routes?.[kind] ?? []), ...list(kind)], (one) => [one.vhost, one.name ?? one]);
    state.routes = { ...state.routes, [kind]: all };
  }
  return true;
}

export const exportDefinitions = ({ users, vhosts, permissions, policies, routes }: Definitions, version: string) => ({
  ...{ bindings: [], exchanges: [], queues: [], ...routes },
  permissions: permissions.map(([vhost, user, configure, write, read]) => ({ configure, read, user, vhost, write })),
  policies: policies.map((one) => ({ 'apply-to': 'all', ...one, definition: parsed(one.definition) })),
  rabbit_version: version,
  users: Object.entries(users).map(([name, { password, hash = hashOf(password), tags }]) => ({
    hashing_algorithm: `rabbit_password_hashing_sha${hash.length > 48 ? 512 : 256}`,
    ...{ name, password_hash: hash, tags },
  })),
  vhosts: vhosts.map((name) => ({ name })),
});
