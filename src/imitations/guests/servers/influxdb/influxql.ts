// Parses and runs the InfluxQL statements that setup scripts use.
import { formatDuration } from '../../../../formats/duration';
import { sha256 } from '../../../../simulation/swarm/ca/sha256';
import type { Point } from './points';
import { nanosecondsPerUnit, selectPoints } from './points';

/** A retention policy with its points. Durations are in nanoseconds, and 0 means forever. */
interface Policy {
  readonly name: string;
  readonly duration: number;
  readonly shard: number;
  readonly copies: number;
  points: readonly Point[];
}

interface Database {
  readonly name: string;
  /** The name of the database's default retention policy. */
  usual: string;
  policies: Policy[];
}

export interface Data {
  databases: Database[];
  users: { readonly name: string; readonly sum: string; readonly isAdmin: boolean }[];
}

export interface Series {
  readonly name?: string;
  readonly columns: readonly string[];
  readonly values?: readonly (readonly unknown[])[];
}

/** The named parts of a statement. The request parameters `db`, `rp` and `epoch` supply defaults. */
type Parts = Readonly<Record<string, string | undefined>>;
/** Runs a statement, and returns a table, an error message, or nothing. */
type Action = (data: Data, parts: Parts) => Series | string | undefined;

const hour = 3_600e9;
const word = String.raw`(?:"(?:\\.|[^"\\])+"|[a-z_]\w*)`;
const unquoted = (text: string): string => (/^["']/.test(text) ? text.slice(1, -1).replace(/\\(.)/g, '$1') : text);

/** Converts a duration such as `1w2d` to nanoseconds. */
export const durationNanoseconds = (text = ''): number =>
  [...text.matchAll(/(\d+)(\D+)/g)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * (nanosecondsPerUnit.get(unit!) ?? 0),
    0,
  );
const table = (head: Series, values: NonNullable<Series['values']>): Series =>
  values.length > 0 ? { ...head, values } : head;

function policyOf({ name = 'autogen', duration: given, shard, copies = '1' }: Parts): Policy | string {
  const duration = durationNanoseconds(given);
  if (duration > 0 && duration < hour) return 'retention policy duration must be at least 1h0m0s';
  const usual = duration === 0 || duration >= 180 * 24 * hour ? 168 : duration >= 48 * hour ? 24 : 1;
  return {
    name,
    duration,
    shard: Math.max(hour, durationNanoseconds(shard) || usual * hour),
    copies: Number(copies),
    points: [],
  };
}

const isSame = (a: Policy, b: Policy): boolean =>
  a.duration === b.duration && a.shard === b.shard && a.copies === b.copies;

/** Wraps an action so that it receives the statement's database, or fails if that doesn't exist. */
const within =
  (action: (database: Database, parts: Parts, data: Data) => ReturnType<Action>): Action =>
  (data, parts) => {
    const found = data.databases.find(({ name }) => name === parts.db);
    return found ? action(found, parts, data) : parts.db ? `database not found: ${parts.db}` : 'database name required';
  };

/** The actions by statement pattern. In a pattern, `<x>` matches a name and `{x}` a duration. */
const actions: Readonly<Record<string, Action>> = {
  'create database <db>(?<has> with(?: duration {duration})?(?: replication (?<copies>[1-9]))?(?: shard duration {shard})?(?: name <name>)?)?':
    ({ databases }, parts) => {
      const policy = policyOf(parts);
      if (typeof policy === 'string') return policy;
      const before = databases.find(({ name }) => name === parts.db);
      if (!before) databases.push({ name: parts.db!, usual: policy.name, policies: [policy] });
      const fits = before?.policies.some((one) => one.name === policy.name && isSame(one, policy)) ?? true;
      return fits || !parts.has ? undefined : 'retention policy conflicts with an existing policy';
    },
  'drop database <db>': (data, { db }) => {
    data.databases = data.databases.filter(({ name }) => name !== db);
  },
  'show databases': ({ databases }) =>
    table(
      { name: 'databases', columns: ['name'] },
      databases.map(({ name }) => [name]),
    ),
  "create user <name> with password (?<password>'(?:\\\\.|[^'\\\\])*')(?<all> with all privileges)?": (
    { users },
    parts,
  ) => {
    const user = { name: parts.name!, sum: sha256(parts.password!), isAdmin: parts.all !== undefined };
    const before = users.find(({ name }) => name === user.name);
    if (!before) users.push(user);
    return before && (before.sum !== user.sum || before.isAdmin !== user.isAdmin) ? 'user already exists' : undefined;
  },
  'drop user <name>': (data, parts) => {
    const count = data.users.length;
    data.users = data.users.filter(({ name }) => name !== parts.name);
    return data.users.length < count ? undefined : 'user not found';
  },
  'show users': ({ users }) =>
    table(
      { columns: ['user', 'admin'] },
      users.map(({ name, isAdmin }) => [name, isAdmin]),
    ),
  'grant (?:read|write|all(?: privileges)?) on <db> to <name>': within((_, parts, { users }) =>
    users.some(({ name }) => name === parts.name) ? undefined : 'user not found',
  ),
  'create retention policy <name> on <db> duration {duration} replication (?<copies>[1-9])(?: shard duration {shard})?(?<usual> default)?':
    within((database, parts) => {
      const policy = policyOf(parts);
      if (typeof policy === 'string') return policy;
      const before = database.policies.find(({ name }) => name === policy.name);
      if (before && !isSame(before, policy)) return 'retention policy already exists';
      if (!before) database.policies.push(policy);
      if (parts.usual) database.usual = policy.name;
      return undefined;
    }),
  'drop retention policy <name> on <db>': ({ databases }, { db, name }) => {
    for (const one of databases) if (one.name === db) one.policies = one.policies.filter((own) => own.name !== name);
  },
  'show retention policies(?: on <db>)?': within(({ policies, usual }) =>
    table(
      { columns: ['name', 'duration', 'shardGroupDuration', 'replicaN', 'default'] },
      policies.map(({ name, duration, shard, copies }) => [
        name,
        ...[duration, shard].map(formatDuration),
        copies,
        name === usual,
      ]),
    ),
  ),
  'show measurements(?: on <db>)?': ({ databases }, { db }) => {
    const policies = databases.find(({ name }) => name === db)?.policies ?? [];
    const values = [...new Set(policies.flatMap(({ points }) => points.map(({ name }) => name)))]
      .sort()
      .map((name) => [name]);
    if (!db) return 'database name required';
    return values.length > 0 ? { name: 'measurements', columns: ['name'], values } : undefined;
  },
  [`select (?<list>\\*|${word}(?:\\s*,\\s*${word})*) from (?:(?:<db>\\.)?<rp>?\\.)?<name>(?: limit (?<limit>\\d+))?`]:
    within(({ policies, usual }, { list = '', name = '', rp, limit = 0, epoch = '' }) => {
      const policy = policies.find((one) => one.name === (rp || usual));
      if (!policy) return `retention policy not found: ${rp || usual}`;
      const wanted = list === '*' ? undefined : list.match(new RegExp(word, 'gi'))?.map(unquoted);
      const found = selectPoints(
        policy.points.filter((one) => one.name === name),
        wanted,
        Number(limit),
        nanosecondsPerUnit.get(epoch),
      );
      return found.values.length > 0 ? { name, ...found } : undefined;
    }),
};

const forms = Object.entries(actions).map(([form, action]) => {
  const pattern = form
    .replace(/(?<!\(\?)<(\w+)>/g, `(?<$1>${word})`)
    .replace(/\{(\w+)\}/g, String.raw`(?<$1>inf|(?:\d{1,9}[smhdw])+)`)
    .replaceAll(' ', String.raw`\s+`);
  return { pattern: new RegExp(`^${pattern}$`, 'i'), action };
});

export interface Statement {
  readonly text: string;
  readonly parts: Parts;
  readonly action: Action;
}

/** Splits a query into parsed statements. An entry is undefined if that statement isn't simulated. */
export function statementsOf(query: string): readonly (Statement | undefined)[] {
  if (query.length > 20_000) return [undefined];
  const texts = query.replace(/^[ \t]*--.*/gm, '').match(/(?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[^;])+/g) ?? [];
  return texts
    .map((text) => text.trim())
    .filter(Boolean)
    .map((text) => {
      const { pattern, action } = forms.find((form) => form.pattern.test(text)) ?? {};
      const given = Object.entries(pattern?.exec(text)?.groups ?? {}).filter(([, part]) => part !== undefined);
      const parts = Object.fromEntries(given.map(([name, part]) => [name, name === 'list' ? part : unquoted(part)]));
      return action && { text, parts, action };
    });
}
