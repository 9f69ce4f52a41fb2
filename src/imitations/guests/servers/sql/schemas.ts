// Implements PostgreSQL's schemas. A database stores the tables of all its schemas in one record.

import { fitsPattern } from '../../../../simulation/unix/shell/expansion/pattern';
import type { SqlResult } from './client';
import type { Reader } from './reader';
import { SqlError } from './reader';
import type { Session } from './session';

/**
 * Returns a table's key in its database: schema and name joined by a zero byte, which no name contains, or just the
 * name in `public`.
 */
export const tableKey = (schema: string, name: string): string => (schema === 'public' ? name : `${schema}\0${name}`);
export const schemaOf = (key: string): string => (key.includes('\0') ? key.split('\0')[0]! : 'public');
export const bareTableName = (key: string): string => key.slice(key.indexOf('\0') + 1);

/** Returns a database's schemas, each mapped to its owner. */
export const schemasOf = ({ data, database }: Pick<Session, 'data' | 'database'>): Readonly<Record<string, string>> =>
  data.schemas?.[database] ?? { public: 'pg_database_owner' };

/**
 * Returns the existing schemas in `search_path`. Data from Swarmscope releases without schemas has all its tables in
 * `public`.
 */
export const searchPath = (session: Session): string[] =>
  String((session.data.schemas && (session.path ?? session.known['@@search_path'])) ?? 'public')
    .split(',')
    .map((one) => one.trim().replaceAll('"', '').replace('$user', session.user))
    .filter((one) => Object.hasOwn(schemasOf(session), one));

/** Resolves an unqualified table name to its key. Returns undefined if no such table is visible. */
export function visibleKey(name: string, session: Session): string | undefined {
  // Simulated client libraries don't send their `search_path`, so search every schema for them.
  const others = session.known['@@application_name'] ? [] : Object.keys(schemasOf(session));
  const keys = [...searchPath(session), ...others].map((schema) => tableKey(schema, name));
  return keys.find((key) => Object.hasOwn(session.data.databases[session.database] ?? {}, key));
}

/** Returns true if a `psql` or `pg_dump` pattern matches a name. Unquoted letters are folded to lower case. */
export const fitsName = (pattern: string, name: string): boolean =>
  fitsPattern(
    pattern.replace(/"([^"]*)"|[^"]+/g, (all, own) => own ?? all.toLowerCase()),
    name,
  );

/**
 * Returns true if a `psql` or `pg_dump` pattern matches a table. Without a schema, it only matches tables on the search
 * path.
 */
export function matchesTablePattern(pattern: string, key: string, session: Session): boolean {
  const [name = '', schema] = pattern.match(/(?:"[^"]*"|[^.])+/g)?.reverse() ?? [];
  return (
    fitsName(name, bareTableName(key)) &&
    (schema ? fitsName(schema, schemaOf(key)) : visibleKey(bareTableName(key), session) === key)
  );
}

/** Runs `CREATE`, `ALTER` or `DROP SCHEMA`. Returns undefined for other statements. */
export function changeSchema(reader: Reader, session: Session): SqlResult | undefined {
  const verb = ['create', 'alter', 'drop'].find((one) => reader.dialect === 'postgres' && reader.take(`${one} schema`));
  if (verb === undefined) return undefined;
  const { data, database } = session;
  const schemas = { ...schemasOf(session) };
  const isLenient = reader.takeAny('if not exists', 'if exists');
  const names = reader.sees('authorization') ? [] : reader.list(() => reader.name());
  const isGiven = reader.takeAny('authorization', 'owner to') && !reader.take('current_user');
  const owner = isGiven ? reader.name() : session.user;
  const cascades = !reader.take('restrict') && reader.take('cascade');
  reader.needEnd();
  if (!Object.hasOwn(data.users, owner) && !owner.startsWith('pg_'))
    throw new SqlError(`role "${owner}" does not exist`);
  let tables = Object.entries(data.databases[database] ?? {});
  const notices: string[] = [];
  for (const name of names.length > 0 ? names : [owner]) {
    const exists = Object.hasOwn(schemas, name);
    if (exists === (verb === 'create')) {
      const text = `schema "${name}" ${exists ? 'already exists' : 'does not exist'}`;
      if (!isLenient) throw new SqlError(text);
      notices.push(`${text}, skipping`);
      continue;
    }
    schemas[name] = owner;
    if (verb !== 'drop') continue;
    const inside = tables.filter(([key]) => schemaOf(key) === name);
    const lines = inside.map(
      ([key, { view }]) => `${view ? 'view' : 'table'} ${shownName(key, session)} depends on schema ${name}`,
    );
    if (inside.length > 0 && !cascades)
      throw new SqlError(
        `cannot drop schema ${name} because other objects depend on it\nDETAIL:  ${lines.join('\n')}\nHINT:  Use DROP ... CASCADE to drop the dependent objects too.`,
      );
    tables = tables.filter((one) => !inside.includes(one));
    delete schemas[name];
  }
  if (verb === 'drop') data.databases[database] = Object.fromEntries(tables);
  data.schemas = { ...data.schemas, [database]: schemas };
  return { tag: `${verb.toUpperCase()} SCHEMA`, notices };
}

/** Returns a table's name for messages, schema-qualified if the search path doesn't find it. */
export const shownName = (key: string, session: Session): string =>
  visibleKey(bareTableName(key), session) === key ? bareTableName(key) : `${schemaOf(key)}.${bareTableName(key)}`;
