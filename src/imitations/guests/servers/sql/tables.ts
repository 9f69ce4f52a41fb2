import type { Dialect, Value } from './reader';
import { SqlError } from './reader';

export interface Column {
  readonly name: string;
  /** As the database calls it. */
  readonly type: string;
  readonly notNull?: boolean;
  readonly unique?: boolean;
  /** It counts by itself. */
  readonly counts?: boolean;
  /** An expression. */
  readonly default?: string;
  /** An expression for its value whenever its row changes. */
  readonly onUpdate?: string;
}

/** Columns whose values no two rows share. */
export interface Key {
  readonly name: string;
  readonly columns: readonly string[];
}

/** `CHECK`, or a foreign key. */
export interface Constraint {
  /** Empty where the database gives one. */
  readonly name: string;
  readonly columns: readonly string[];
  readonly check?: string;
  readonly parent?: string;
  /** Columns of the parent; none: its primary key. */
  readonly keys?: readonly string[];
  /** Such as `ON DELETE CASCADE`. */
  readonly actions?: string;
}

export interface Table {
  readonly columns: Column[];
  readonly primary: string[];
  /** Unique keys that stand apart from their columns; a name may be empty. */
  keys?: readonly Key[];
  constraints?: readonly Constraint[];
  /** The query of a view, which has no rows of its own. */
  readonly view?: string;
  /** The `search_path` with which a view was made, where that isn't `public`. */
  readonly path?: string;
  /** PostgreSQL alone: the user who made it. */
  readonly owner?: string;
  rows: Value[][];
  /** The next number of the column that counts. */
  next: number;
}

export type Tables = Record<string, Table>;

/** All that a database server keeps. */
export interface Data {
  /** Passwords by user. */
  readonly users: Record<string, string>;
  readonly databases: Record<string, Tables>;
  /** PostgreSQL alone: the owners of databases, and the attributes of roles, such as `createdb`. */
  owners?: Record<string, string>;
  roles?: Record<string, string[]>;
  /** PostgreSQL alone: the schemas of each database with their owners, and the `search_path` of `database NAME` and `role NAME`. */
  schemas?: Record<string, Readonly<Record<string, string>>>;
  paths?: Record<string, string>;
  /** MySQL alone: the source of a replica, and the rights and passwords of accounts. */
  replica?: Replica;
  grants?: Grants;
  /** A statement may have given rights that `grants` lacks. */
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

/** The name of a type as the database shows it. */
export function typeName(given: string, dialect: Dialect): string {
  if (dialect === 'sqlite') return given;
  const [, name = '', size = ''] = /^([^([]*)(.*)$/s.exec(given) ?? [];
  if (dialect === 'mysql') return { integer: 'int', bool: 'tinyint(1)', boolean: 'tinyint(1)' }[name] ?? name + size;
  return (longNames[name] ?? name) + size;
}

const isNumber = (type: string): boolean =>
  /^(?:(?:tiny|small|medium|big)?int(?:eger|\d)?|numeric|decimal|real|float\d?|double)\b[^[]*$/.test(type);

/** SQLite takes each name of a type, and finds the kind of its values by parts of that name. */
export function affinityOf(type: string): 'text' | 'none' | 'real' | 'number' {
  if (type.includes('int')) return 'number';
  if (/char|clob|text/.test(type)) return 'text';
  return /^$|blob/.test(type) ? 'none' : /real|floa|doub/.test(type) ? 'real' : 'number';
}

/** SQLite changes a value that fits its column's kind, and keeps any other. */
function withAffinity(given: NonNullable<Value>, type: string): Value {
  const value = typeof given === 'boolean' ? Number(given) : given;
  const affinity = affinityOf(type);
  if (affinity === 'text') return String(value);
  return affinity !== 'none' && /^ *[-+]?(?:\d+\.?\d*|\.\d+) *$/.test(String(value)) ? Number(value) : value;
}

/** A value as a column keeps it. Throws for what doesn't fit. */
export function kept(value: Value, { name, type }: Column, dialect: Dialect, row: number): Value {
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

/** The unique keys of a table besides the primary one, with the names that the database gives them. */
export function uniqueKeys({ columns, keys = [] }: Table, table: string, dialect: Dialect): Key[] {
  const own = columns.filter(({ unique }) => unique).map(({ name }) => ({ name: '', columns: [name] }));
  return [...own, ...keys].map(({ name, columns }) => ({
    name: name || (dialect === 'mysql' ? columns[0]! : `${table}_${columns.join('_')}_key`),
    columns,
  }));
}

/** All keys of a table, the primary one first. */
export function keysOf(table: Table, name: string, dialect: Dialect): Key[] {
  const primary = { name: dialect === 'mysql' ? 'PRIMARY' : `${name}_pkey`, columns: table.primary };
  return [...(table.primary.length > 0 ? [primary] : []), ...uniqueKeys(table, name, dialect)];
}

const placesOf = (table: Table, key: Key): number[] =>
  key.columns.map((one) => table.columns.findIndex((column) => column.name === one));

/** The other row that has a row's values in a key. */
export function rivalOf(table: Table, key: Key, row: readonly Value[]): Value[] | undefined {
  const at = placesOf(table, key);
  if (at.some((one) => row[one] === null)) return undefined;
  const [first = 0] = at;
  const value = row[first];
  return table.rows.find(
    (other) => other[first] === value && other !== row && at.every((one) => other[one] === row[one]),
  );
}

/** Says for each row whether an earlier one may have one of its keys. Many rows need no search then. */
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

/** Throws when a row may not stand in a table. */
export function checkRow(table: Table, name: string, row: readonly Value[], dialect: Dialect, mayClash = true): void {
  const { columns, primary } = table;
  const empty = columns.find((column, at) => row[at] === null && (column.notNull || primary.includes(column.name)));
  if (empty)
    throw dialect === 'postgres'
      ? new SqlError(
          `null value in column "${empty.name}" of relation "${name}" violates not-null constraint\nDETAIL:  Failing row contains (${row.map((one) => one ?? 'null').join(', ')}).`,
        )
      : new SqlError(`Column '${empty.name}' cannot be null`, '1048 (23000)');
  for (const key of mayClash ? keysOf(table, name, dialect) : []) {
    if (!rivalOf(table, key, row)) continue;
    const values = placesOf(table, key).map((one) => row[one]);
    throw dialect === 'postgres'
      ? new SqlError(
          `duplicate key value violates unique constraint "${key.name}"\nDETAIL:  Key (${key.columns.join(', ')})=(${values.join(', ')}) already exists.`,
        )
      : new SqlError(`Duplicate entry '${values.join('-')}' for key '${name}.${key.name}'`, '1062 (23000)');
  }
}

/** The attributes of a role of PostgreSQL. The first one has them all. */
export const attributesOf = ({ roles, users }: Data, name: string): readonly string[] =>
  roles && Object.hasOwn(roles, name)
    ? roles[name]!
    : name === Object.keys(users)[0]
      ? ['superuser', 'createrole', 'createdb', 'login', 'replication', 'bypassrls']
      : ['login'];

/** The passwords of each `user@host`: its own, and one that it has retained. */
export type Logins = Record<string, readonly string[]>;

/** Rights by `user@host` and by their place, such as `*.*`. An account has `null` when the simulation can't follow its rights. */
export type Grants = Record<string, Record<string, readonly string[]> | null>;

/** Where a replica of MySQL or MariaDB takes its tables from. */
export interface Replica {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  readonly running: boolean;
  /** The columns of its status that further options of `CHANGE MASTER` have set. */
  readonly shown?: Readonly<Record<string, string>>;
  /** Why the source refuses its replica, or can't be reached; absent while it answers. */
  readonly error?: string;
  readonly log?: BinaryLog;
}

export interface BinaryLog {
  readonly file: string;
  readonly position: number;
}
