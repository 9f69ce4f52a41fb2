import type { Dialect, Value } from './reader';
import { SqlError } from './reader';

export interface Column {
  readonly name: string;
  /** The type's name as the database shows it. */
  readonly type: string;
  readonly notNull?: boolean;
  readonly unique?: boolean;
  /** True for an auto-increment column. */
  readonly counts?: boolean;
  /** The SQL expression for the default value. */
  readonly default?: string;
  /** The SQL expression for the column's new value whenever its row is updated. */
  readonly onUpdate?: string;
}

/** A set of columns whose values must be unique across rows. */
export interface Key {
  readonly name: string;
  readonly columns: readonly string[];
}

/** A `CHECK` constraint or a foreign key. */
export interface Constraint {
  /** The constraint's name, or an empty string if the database generates one. */
  readonly name: string;
  readonly columns: readonly string[];
  readonly check?: string;
  readonly parent?: string;
  /** The referenced columns of the parent table. If there are none, its primary key is used. */
  readonly keys?: readonly string[];
  /** The referential actions, such as `ON DELETE CASCADE`. */
  readonly actions?: string;
}

export interface Table {
  readonly columns: Column[];
  readonly primary: string[];
  /** Unique keys declared separately from their columns. A key's name may be empty. */
  keys?: readonly Key[];
  constraints?: readonly Constraint[];
  /** The query of a view, which has no rows of its own. */
  readonly view?: string;
  /** The `search_path` at the time a view was created, unless it was `public`. */
  readonly path?: string;
  /** PostgreSQL only: the user who created the table. */
  readonly owner?: string;
  rows: Value[][];
  /** The next value of the auto-increment column. */
  next: number;
}

export type Tables = Record<string, Table>;

/** Everything that a database server stores. */
export interface Data {
  /** The passwords, keyed by user name. */
  readonly users: Record<string, string>;
  readonly databases: Record<string, Tables>;
  /** PostgreSQL only: the owner of each database. `roles` holds each role's attributes, such as `createdb`. */
  owners?: Record<string, string>;
  roles?: Record<string, string[]>;
  /**
   * PostgreSQL only: each database's schemas with their owners. `paths` holds the `search_path` for `database NAME` and
   * `role NAME`.
   */
  schemas?: Record<string, Readonly<Record<string, string>>>;
  paths?: Record<string, string>;
  /** MySQL only, like the fields below: the source that this replica follows. */
  replica?: Replica;
  grants?: Grants;
  /** True if a statement may have granted privileges that `grants` doesn't list. */
  hasOtherGrants?: true;
  logins?: Logins;
}

const longNames: Readonly<Record<string, string>> = {
  bool: 'boolean',
  char: 'character',
  decimal: 'numeric',
  int: 'integer',
  int4: 'integer',
  int8: 'bigint',
  bigserial: 'bigint',
  serial: 'integer',
  smallserial: 'smallint',
  timestamp: 'timestamp without time zone',
  timestamptz: 'timestamp with time zone',
  varchar: 'character varying',
};

/** Returns a type's name as the database shows it. */
export function typeName(given: string, dialect: Dialect): string {
  if (dialect === 'sqlite') return given;
  const [, name = '', size = ''] = /^([^([]*)(.*)$/s.exec(given) ?? [];
  if (dialect === 'mysql') return { integer: 'int', bool: 'tinyint(1)', boolean: 'tinyint(1)' }[name] ?? name + size;
  return (longNames[name] ?? name) + size;
}

const isNumber = (type: string): boolean =>
  /^(?:(?:tiny|small|medium|big)?int(?:eger|\d)?|numeric|decimal|real|float\d?|double)\b[^[]*$/.test(type);

/** Returns a column's type affinity. SQLite accepts any type name, and derives the affinity from substrings of it. */
export function affinityOf(type: string): 'text' | 'none' | 'real' | 'number' {
  if (type.includes('int')) return 'number';
  if (/char|clob|text/.test(type)) return 'text';
  return /^$|blob/.test(type) ? 'none' : /real|floa|doub/.test(type) ? 'real' : 'number';
}

/** Converts a value to its column's affinity if possible, as SQLite does, and otherwise leaves it unchanged. */
function withAffinity(given: NonNullable<Value>, type: string): Value {
  const value = typeof given === 'boolean' ? Number(given) : given;
  const affinity = affinityOf(type);
  if (affinity === 'text') return String(value);
  return affinity !== 'none' && /^ *[-+]?(?:\d+\.?\d*|\.\d+) *$/.test(String(value)) ? Number(value) : value;
}

/** Converts a value to a column's type for storage. Throws if the value is invalid for that type. */
export function toColumnValue(value: Value, { name, type }: Column, dialect: Dialect, row: number): Value {
  if (value === null) return null;
  if (dialect === 'sqlite') return withAffinity(value, type);
  if (isNumber(type)) {
    const number = Number(value);
    if (Number.isFinite(number) && value !== '') return type.includes('int') ? Math.round(number) : number;
    throw dialect === 'postgres'
      ? new SqlError(`invalid input syntax for type ${type}: "${value}"`)
      : new SqlError(`Incorrect integer value: '${value}' for column '${name}' at row ${row}`, '1366 (HY000)');
  }
  if (type === 'boolean') return typeof value === 'string' ? /^(t|true|y|yes|on|1)$/i.test(value) : Boolean(value);
  const text = typeof value === 'boolean' ? String(Number(value)) : String(value);
  if (type.startsWith('enum(')) {
    const choices = type.slice(6, -2).replaceAll("''", "'").split("','");
    const choice = choices.find((one) => one.toLowerCase() === text.toLowerCase()) ?? choices[Number(text) - 1];
    if (choice === undefined) throw new SqlError(`Data truncated for column '${name}' at row ${row}`, '1265 (01000)');
    return choice;
  }
  const [, most] = /^(?:varchar|char|character|character varying)\((\d+)\)$/.exec(type) ?? [];
  if (most && [...text.trimEnd()].length > Number(most))
    throw dialect === 'postgres'
      ? new SqlError(`value too long for type ${type}`)
      : new SqlError(`Data too long for column '${name}' at row ${row}`, '1406 (22001)');
  if (type === 'date') return text.replace(/^([\d-]{10})[ T].*/, '$1');
  if (/^(?:timestamp(?! with )|datetime)/.test(type) && /^[\d-]{10}$/.test(text)) return `${text} 00:00:00`;
  return type.startsWith('timestamp without') ? text.replace(/\+\d\d$/, '') : text;
}

/** Returns a table's unique keys other than the primary key, generating names as the database does. */
export function uniqueKeys({ columns, keys = [] }: Table, table: string, dialect: Dialect): Key[] {
  const own = columns.filter(({ unique }) => unique).map(({ name }) => ({ name: '', columns: [name] }));
  return [...own, ...keys].map(({ name, columns }) => ({
    name: name || (dialect === 'mysql' ? columns[0]! : `${table}_${columns.join('_')}_key`),
    columns,
  }));
}

/** Returns all keys of a table, starting with the primary key. */
export function allKeysOf(table: Table, name: string, dialect: Dialect): Key[] {
  const primary = { name: dialect === 'mysql' ? 'PRIMARY' : `${name}_pkey`, columns: table.primary };
  return [...(table.primary.length > 0 ? [primary] : []), ...uniqueKeys(table, name, dialect)];
}

const placesOf = (table: Table, key: Key): number[] =>
  key.columns.map((one) => table.columns.findIndex((column) => column.name === one));

/** Finds another row that has the same values in a key's columns. */
export function conflictingRow(table: Table, key: Key, row: readonly Value[]): Value[] | undefined {
  const at = placesOf(table, key);
  if (at.some((one) => row[one] === null)) return undefined;
  const [first = 0] = at;
  const value = row[first];
  return table.rows.find(
    (other) => other[first] === value && other !== row && at.every((one) => other[one] === row[one]),
  );
}

/**
 * Returns a function that reports whether a row may share a key with an earlier one, so that bulk changes needn't
 * search for every row.
 */
export function clashesOf(table: Table, keys: readonly Key[]): (row: readonly Value[]) => boolean {
  const places = keys.map((key) => placesOf(table, key));
  const taken = new Set<string>();
  const clashes = (row: readonly Value[]): boolean => {
    const before = taken.size;
    for (const [key, at] of places.entries()) taken.add(`${key} ${at.map((one) => row[one])}`);
    return taken.size < before + keys.length;
  };
  table.rows.forEach(clashes);
  return clashes;
}

/** Throws if a row violates a NOT NULL or unique constraint. */
export function checkRow(table: Table, name: string, row: readonly Value[], dialect: Dialect, mayClash = true): void {
  const { columns, primary } = table;
  const empty = columns.find((column, at) => row[at] === null && (column.notNull || primary.includes(column.name)));
  if (empty)
    throw dialect === 'postgres'
      ? new SqlError(
          `null value in column "${empty.name}" of relation "${name}" violates not-null constraint\nDETAIL:  Failing row contains (${row.map((one) => one ?? 'null').join(', ')}).`,
        )
      : new SqlError(`Column '${empty.name}' cannot be null`, '1048 (23000)');
  for (const key of mayClash ? allKeysOf(table, name, dialect) : []) {
    if (!conflictingRow(table, key, row)) continue;
    const values = placesOf(table, key).map((one) => row[one]);
    throw dialect === 'postgres'
      ? new SqlError(
          `duplicate key value violates unique constraint "${key.name}"\nDETAIL:  Key (${key.columns.join(', ')})=(${values.join(', ')}) already exists.`,
        )
      : new SqlError(`Duplicate entry '${values.join('-')}' for key '${name}.${key.name}'`, '1062 (23000)');
  }
}

/** Returns a PostgreSQL role's attributes. By default the first role has all of them. */
export const attributesOf = ({ roles, users }: Data, name: string): readonly string[] =>
  roles && Object.hasOwn(roles, name)
    ? roles[name]!
    : name === Object.keys(users)[0]
      ? ['superuser', 'createrole', 'createdb', 'login', 'replication', 'bypassrls']
      : ['login'];

/** The passwords of each `user@host`: the current one, and optionally a retained secondary one. */
export type Logins = Record<string, readonly string[]>;

/**
 * Privileges keyed by `user@host` and then by scope, such as `*.*`. An account is `null` if the simulation can't track
 * its privileges.
 */
export type Grants = Record<string, Record<string, readonly string[]> | null>;

/** The source from which a MySQL or MariaDB replica copies its tables. */
export interface Replica {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  readonly running: boolean;
  /** The status columns that additional `CHANGE MASTER` options have set. */
  readonly shown?: Readonly<Record<string, string>>;
  /** The error if the source rejects the replica or is unreachable. */
  readonly error?: string;
  readonly log?: BinaryLog;
}

export interface BinaryLog {
  readonly file: string;
  readonly position: number;
}
