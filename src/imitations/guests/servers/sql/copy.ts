// Implements PostgreSQL's `COPY` in text and CSV format.
import type { Process } from '../../../../simulation/unix';
import type { SqlResult } from './client';
import { parseNameList } from './definitions';
import { defaultOf, tableAt } from './places';
import type { Reader, Value } from './reader';
import { SqlError } from './reader';
import type { Session } from './session';
import { checkRow, toColumnValue } from './tables';

/** Escapes a value for the text format of `COPY`. */
export const escapeCopyValue = (value: Value): string => {
  if (value === null) return '\\N';
  if (typeof value === 'boolean') return value ? 't' : 'f';
  const marks: Readonly<Record<string, string>> = { '\\': '\\\\', '\t': '\\t', '\n': '\\n', '\r': '\\r' };
  return String(value).replace(/[\\\t\n\r]/g, (one) => marks[one]!);
};

const restoredValue = (text: string): Value => {
  const letters: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r' };
  return text === '\\N' ? null : text.replace(/\\(.)/g, (_, one: string) => letters[one] ?? one);
};

/** Parses the options of `COPY`, in the legacy syntax or in parentheses. */
function formOf(reader: Reader) {
  let [isCsv, hasHeader] = [false, false];
  let between: string | undefined;
  for (;;) {
    if (reader.take('csv')) isCsv = true;
    else if (reader.take('header')) hasHeader = !reader.takeAny('false', 'off');
    else if (reader.takeAny('delimiter as', 'delimiter')) between = reader.text();
    else if (!reader.takeAny('with', '(', ',', ')', 'format', 'text', 'true', 'on')) break;
  }
  reader.needEnd();
  return { isCsv, hasHeader, between: between ?? (isCsv ? ',' : '\t') };
}

function csvRows(text: string, between: string): Value[][] {
  const sign = between.replace(/\W/, '\\$&');
  const rows: Value[][] = [[]];
  for (const [, quoted, plain, end] of text.matchAll(new RegExp(`(?:"((?:[^"]|"")*)"|(.*?))(${sign}|\r?\n)`, 'gy'))) {
    rows.at(-1)!.push(quoted?.replaceAll('""', '"') ?? (plain || null));
    if (end !== between) rows.push([]);
  }
  return rows.slice(0, -1);
}

/** Runs `COPY … FROM`, reading a file on the server or the string that the client put after `STDIN`. */
export function copy(reader: Reader, session: Session, { fs }: Process): SqlResult | undefined {
  if (session.dialect !== 'postgres' || !reader.take('copy')) return undefined;
  const { name, table } = tableAt(reader, session);
  const names = reader.sees('(') ? parseNameList(reader) : table.columns.map((column) => column.name);
  reader.need('from');
  const file = reader.take('stdin') ? undefined : reader.text();
  const given = file === undefined ? reader.text()?.replaceAll('\u0001', '\\') : fs.read(file);
  if (given === undefined)
    throw file
      ? new SqlError(`could not open file "${file}" for reading: No such file or directory`)
      : reader.unknown();
  const { isCsv, hasHeader, between } = formOf(reader);
  const text = given.replace(/(?<=[^\n])$/, '\n');
  const lines = isCsv
    ? csvRows(text, between)
    : text
        .split('\n')
        .slice(0, -1)
        .map((line) => line.split(between).map(restoredValue));
  const rows = lines.slice(Number(hasHeader)).map((values, at) => {
    if (values.length > names.length) throw new SqlError('extra data after last expected column');
    if (values.length < names.length) throw new SqlError(`missing data for column "${names[values.length]}"`);
    return table.columns.map((column) => {
      const value = values[names.indexOf(column.name)];
      if (value !== undefined) return toColumnValue(value, column, 'postgres', at + 1);
      return column.counts ? table.next++ : defaultOf(column, session, at + 1);
    });
  });
  for (const row of rows) checkRow(table, name, row, 'postgres');
  table.rows = table.rows.concat(rows);
  return { tag: `COPY ${rows.length}` };
}
