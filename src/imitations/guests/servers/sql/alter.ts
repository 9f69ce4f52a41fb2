import type { SqlResult } from './client';
import { constraintsOf } from './constraints';
import { columnOf, takeConstraint, takeOption } from './definitions';
import { parseAddition } from './expression';
import { defaultOf, missingObjectError, resolveTableName } from './places';
import type { Reader } from './reader';
import { SqlError } from './reader';
import type { Session } from './session';
import type { Column, Table } from './tables';

/** Changes one column of a table. Throws if the column doesn't exist. */
function changeColumn(reader: Reader, table: Table, session: Session, change: Partial<Column> | undefined): void {
  const name = reader.name();
  const at = table.columns.findIndex((column) => column.name === name);
  if (at < 0) throw missingObjectError('column', name, session);
  table.columns[at] = { ...table.columns[at]!, ...(change ?? changeOf(reader)) };
}

/** Parses a column change: `SET DEFAULT …`, `SET NOT NULL` or `DROP NOT NULL`. */
function changeOf(reader: Reader): Partial<Column> {
  if (reader.take('set not null')) return { notNull: true };
  if (reader.take('drop not null')) return { notNull: false };
  if (reader.take('set default')) {
    const isCounter = reader.sees('nextval');
    const at = reader.at;
    parseAddition(reader);
    return isCounter ? { counts: true } : { default: reader.since(at) };
  }
  throw reader.unknown();
}

/** Parses and applies one action of an `ALTER TABLE` statement. */
function alteration(reader: Reader, title: string, table: Table, session: Session): void {
  const { columns } = table;
  if (reader.take('alter')) {
    reader.take('column');
    changeColumn(reader, table, session, undefined);
  } else if (reader.takeAny('drop constraint if exists', 'drop constraint', 'drop foreign key', 'drop check')) {
    const name = reader.name();
    const at = constraintsOf(table, title, session.dialect).findIndex((one) => one.name === name);
    if (at < 0) throw reader.unknown();
    table.constraints = table.constraints!.filter((_, index) => index !== at);
  } else if (reader.take('drop')) {
    if (reader.seesName(/^(?:constraint|primary|foreign|index)$/)) throw reader.unknown();
    reader.take('column');
    const mayLack = reader.take('if exists');
    const name = reader.name();
    const at = columns.findIndex((column) => column.name === name);
    if (at < 0 && mayLack) return;
    if (at < 0) throw missingObjectError('column', name, session);
    columns.splice(at, 1);
    if (table.keys) table.keys = table.keys.filter((key) => !key.columns.includes(name));
    table.rows = table.rows.map((row) => row.filter((_, index) => index !== at));
  } else if (reader.take('modify')) {
    reader.take('column');
    const column = columnOf(reader, table, session);
    const at = columns.findIndex(({ name }) => name === column.name);
    if (at < 0) throw missingObjectError('column', column.name, session);
    columns[at] = { ...(columns[at]!.unique && { unique: true }), ...column };
    if (column.counts) table.next = table.rows.reduce((next, row) => Math.max(next, Number(row[at]) + 1), table.next);
  } else if (reader.take('add')) {
    if (takeConstraint(reader, table, session)) return;
    reader.take('column');
    const mayExist = reader.take('if not exists');
    const column = columnOf(reader, table, session);
    if (columns.some(({ name }) => name === column.name)) {
      if (mayExist) return;
      throw session.dialect === 'postgres'
        ? new SqlError(`column "${column.name}" of relation "${title}" already exists`)
        : new SqlError(`Duplicate column name '${column.name}'`, '1060 (42S21)');
    }
    columns.push(column);
    const value = defaultOf(column, session, 1);
    table.rows = table.rows.map((row) => [...row, column.counts ? table.next++ : value]);
  } else if (reader.takeAny('owner to', 'enable', 'disable', 'cluster on', 'replica identity')) reader.skipStatement();
  else if (!takeOption(reader, table)) throw reader.unknown();
}

/** Runs `ALTER TABLE`. The reader must be just past these keywords. */
export function alterTable(reader: Reader, session: Session): SqlResult {
  const mayLack = reader.take('if exists');
  reader.take('only');
  const { tables, name, key, given } = resolveTableName(reader, session);
  if (Object.hasOwn(tables, key)) {
    // Change a copy, so that a failed action leaves the table unchanged.
    const old = tables[key]!;
    const table = { ...old, columns: [...old.columns], primary: [...old.primary] };
    reader.list(() => alteration(reader, name, table, session));
    reader.needEnd();
    tables[key] = table;
  } else if (mayLack) reader.skipStatement();
  else throw missingObjectError('table', given, session);
  return { tag: 'ALTER TABLE' };
}
