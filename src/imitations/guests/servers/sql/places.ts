import type { Scope } from './expression';
import { expression, floating } from './expression';
import { quotedName } from './functions';
import type { Reader, Value } from './reader';
import { SqlError, Reader as SqlReader } from './reader';
import { schemaOf, schemasOf, searchPath, tableKey, visibleKey } from './schemas';
import type { Session } from './session';
import type { Column, Table, Tables } from './tables';
import { affinityOf, kept } from './tables';

/** Rows of one table or several, joined. */
export interface Source {
  readonly name: string;
  readonly table: Table;
  readonly rows: readonly (readonly Value[])[];
  /** The real table has more columns. */
  readonly isPartial?: boolean;
}

export const missing = (
  kind: 'table' | 'column' | 'database' | 'role',
  name: string,
  { dialect, database }: Session,
): SqlError => {
  if (dialect === 'postgres') return new SqlError(`${kind === 'table' ? 'relation' : kind} "${name}" does not exist`);
  if (kind === 'table') return new SqlError(`Table '${database}.${name}' doesn't exist`, '1146 (42S02)');
  if (kind === 'database') return new SqlError(`Unknown database '${name}'`, '1049 (42000)');
  return new SqlError(`Unknown column '${name}' in 'field list'`, '1054 (42S22)');
};

export function tablesOf(session: Session): Tables {
  if (session.database === '') throw new SqlError('No database selected', '1046 (3D000)');
  const tables = session.data.databases[session.database];
  if (!tables) throw missing('database', session.database, session);
  return tables;
}

/** Tables that the servers keep for themselves. */
const ofServer = /^(pg_\w*|information_schema|performance_schema|mysql|sys)$/;

/** The place of a table: `key` finds it among `tables`, and `given` is its name in the message that it is missing. */
interface Place {
  readonly tables: Tables;
  readonly name: string;
  readonly key: string;
  readonly given: string;
}

/** A table's name, which may have its schema or database in front. A new table goes into the first schema of the path. */
export function place(reader: Reader, session: Session, isNew = false): Place {
  if (reader.seesName(ofServer)) throw reader.unknown();
  const first = reader.name();
  const [outer, name] = reader.take('.') ? [first, reader.name()] : [undefined, first];
  if (reader.dialect === 'mysql')
    return { tables: tablesOf({ ...session, database: outer ?? session.database }), name, key: name, given: name };
  if (reader.dialect === 'sqlite') {
    const tables = tablesOf(session);
    const key = Object.keys(tables).find((one) => isCalled({ name: one }, name, session)) ?? name;
    return { tables, name, key, given: name };
  }
  if (reader.sees('.')) throw reader.unknown();
  const schema = outer ?? searchPath(session)[0] ?? '';
  if (isNew && !Object.hasOwn(schemasOf(session), schema))
    throw new SqlError(outer ? `schema "${outer}" does not exist` : 'no schema has been selected to create in');
  const key = (outer || isNew ? undefined : visibleKey(name, session)) ?? tableKey(schema, name);
  return { tables: tablesOf(session), name, key, given: outer ? `${outer}.${name}` : name };
}

export function tableAt(reader: Reader, session: Session, mayBeView = false): Place & { readonly table: Table } {
  const found = place(reader, session);
  const { tables, name, key, given } = found;
  const table = Object.hasOwn(tables, key) ? tables[key] : undefined;
  if (!table) throw missing('table', given, session);
  if (table.view && !mayBeView) throw new SqlError(`the simulated database only reads views, such as ${name}`);
  return { ...found, table };
}

/** `to_regclass`. Sequences and most indexes aren't kept, so their usual names get no answer. */
function relation(text: Value, session: Session): Value {
  if (text === null) return null;
  const { tables, name, key } = place(new SqlReader(String(text), 'postgres'), session);
  if (Object.hasOwn(tables, key))
    return (visibleKey(name, session) === key ? [name] : [schemaOf(key), name]).map(quotedName).join('.');
  if (/(?:^|_)(?:id?x|index|seq)(?:_|$)|_p?key$/.test(name))
    throw new SqlError(`the simulated database doesn't know indexes and sequences, such as ${name}`);
  return null;
}

/** Digits behind the point of a type: 2 of `numeric(10,2)`. Without a size it shows those that a number has. */
function digitsOf(type: string): number | undefined {
  const [, size] = /^(?:numeric|decimal)(?:\((.*)\))?$/.exec(type) ?? [type, undefined];
  if (size === undefined) return /^(?:numeric|decimal|real|float|double)/.test(type) ? floating : undefined;
  return Number(size.split(',')[1] ?? 0);
}

/** MySQL and SQLite take the name of a column in any case of its letters. */
export const isCalled = (column: Pick<Column, 'name'>, name: string, { dialect }: Session): boolean =>
  column.name === name || (dialect !== 'postgres' && column.name.toLowerCase() === name.toLowerCase());

export function remember({ known, variables }: Session, name: string, value: Value): void {
  known[name] = variables[name] = value;
}

export function scopeOf(sources: readonly Source[], values: readonly (readonly Value[])[], session: Session): Scope {
  const find = (given: string): readonly [source: number, column: number] => {
    const [alias, name] = given.includes('.') ? given.split('.') : [undefined, given];
    for (const [at, source] of sources.entries()) {
      if (alias !== undefined && alias !== source.name) continue;
      const column = source.table.columns.findIndex((one) => isCalled(one, name!, session));
      if (column >= 0) return [at, column];
    }
    if (sources.some(({ isPartial }) => isPartial))
      throw new SqlError(`the simulated database doesn't know the column ${given}`);
    throw missing('column', given, session);
  };
  const scope: Scope = {
    known: session.known,
    query: session.query,
    call: (name, given) =>
      name === 'to_regclass' && session.dialect === 'postgres'
        ? relation(given[0] ?? null, session)
        : session.slots?.call(name, given),
    get(given) {
      const [source, column] = find(given);
      return values[source]?.[column] ?? null;
    },
    digits(given) {
      const [source, column] = find(given);
      const { type } = sources[source]!.table.columns[column]!;
      if (session.dialect !== 'sqlite') return digitsOf(type);
      return affinityOf(type) === 'real' ? floating : undefined;
    },
    get group() {
      return [scope];
    },
  };
  return scope;
}

/** The value of a column that a new row doesn't name. */
export function defaultOf(column: Column, session: Session, row: number): Value {
  if (column.default === undefined) return null;
  const value = expression(new SqlReader(column.default, session.dialect)).of(scopeOf([], [], session));
  return kept(value, column, session.dialect, row);
}
