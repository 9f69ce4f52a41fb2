// Changes existing rows, for `UPDATE` and for an `INSERT` that conflicts with an existing key.
import { parseNameList } from './definitions';
import type { Expression, Scope } from './expression';
import { expression } from './expression';
import type { Source } from './places';
import { defaultOf, isCalled, missingObjectError, scopeOf } from './places';
import type { Reader, Value } from './reader';
import { SqlError } from './reader';
import type { Session } from './session';
import type { Key, Table } from './tables';
import { allKeysOf, toColumnValue } from './tables';

/** The expressions for the new values, keyed by column index. */
type Changes = ReadonlyMap<number, Expression>;

/** Parses assignments such as `a = 1, b = b + 1`. */
export function parseAssignments(reader: Reader, table: Table, session: Session): Changes {
  return new Map(
    reader.list(() => {
      const name = reader.name();
      reader.need('=');
      const at = table.columns.findIndex((one) => isCalled(one, name, session));
      if (at < 0) throw missingObjectError('column', name, session);
      return [at, expression(reader)] as const;
    }),
  );
}

/**
 * Applies changes to a row. Returns the same array if nothing changes. `number` is the row's number within the
 * statement.
 */
export function changedRow(
  { columns }: Table,
  row: Value[],
  changes: Changes,
  scope: Scope,
  session: Session,
  number: number,
): Value[] {
  const changed = [...row];
  for (const [at, value] of changes)
    changed[at] = toColumnValue(value.of(scope), columns[at]!, session.dialect, number);
  if (changed.every((value, at) => value === row[at])) return row;
  for (const [at, column] of columns.entries())
    if (column.onUpdate && !changes.has(at))
      changed[at] = defaultOf({ ...column, default: column.onUpdate }, session, number);
  return changed;
}

interface Conflict {
  /** The keys on which a new row may conflict without an error. */
  readonly keys: readonly Key[];
  /** Returns the row that replaces the old one, or undefined to keep the old one. */
  resolve(old: Value[], fresh: Value[]): Value[] | undefined;
}

/**
 * Parses `ON CONFLICT` or `ON DUPLICATE KEY UPDATE` after an `INSERT`'s values. `manner` is a MySQL keyword before
 * them, such as `IGNORE`.
 */
export function conflictOf(
  reader: Reader,
  { name, table }: Omit<Source, 'rows'>,
  session: Session,
  manner?: string,
): Conflict {
  const isMysql = session.dialect === 'mysql';
  const alias = isMysql && reader.take('as') ? reader.name() : 'excluded';
  let keys = allKeysOf(table, name, session.dialect);
  if (!reader.take(isMysql ? 'on duplicate key update' : 'on conflict'))
    return { keys: manner ? keys : [], resolve: () => undefined };
  if (!isMysql) {
    const title = reader.take('on constraint') ? reader.name() : undefined;
    const wanted = reader.sees('(') ? parseNameList(reader).sort().join() : undefined;
    if (title ?? wanted) {
      keys = keys.filter((key) => key.name === title || [...key.columns].sort().join() === wanted);
      if (keys.length === 0)
        throw new SqlError('there is no unique or exclusion constraint matching the ON CONFLICT specification');
    }
    if (reader.take('do nothing')) return { keys, resolve: () => undefined };
    reader.need('do update set');
  }
  const changes = parseAssignments(reader, table, session);
  const condition = reader.take('where') ? expression(reader) : undefined;
  const sources = [name, alias].map((name) => ({ name, table, rows: [] }));
  return {
    keys,
    resolve(old, fresh) {
      const scope = scopeOf(sources, [old, fresh], session);
      if (condition && !condition.of(scope)) return undefined;
      const row = changedRow(table, old, changes, scope, session, 1);
      return isMysql && row === old ? undefined : row;
    },
  };
}
