// Parses the column and key definitions of `CREATE TABLE` and `ALTER TABLE`.
import { parseAddition } from './expression';
import { resolveTableName } from './places';
import type { Reader } from './reader';
import { SqlError } from './reader';
import type { Session } from './session';
import type { Column, Constraint, Table } from './tables';
import { typeName } from './tables';

/** Parses a list of names such as `(a, b)`. Skips the length and sort order that a key may add to each. */
export function parseNameList(reader: Reader): string[] {
  reader.need('(');
  const names = reader.list(() => {
    const name = reader.name();
    if (reader.dialect === 'mysql') reader.skipBrackets();
    reader.takeAny('asc', 'desc');
    return name;
  });
  reader.need(')');
  return names;
}

/** Parses a name that may be schema-qualified, and returns it without the schema. */
function lastName(reader: Reader): string {
  const name = reader.name();
  return reader.take('.') ? reader.name() : name;
}

function typeOf(reader: Reader): string {
  let word = lastName(reader).toLowerCase();
  if (reader.take('varying')) word = 'varchar';
  if (reader.take('precision')) word = 'double precision';
  const at = reader.at;
  reader.skipBrackets();
  reader.take('[ ]');
  const size = reader.since(at).replace(/('[^']*')|\s+/g, '$1');
  if (reader.take('with time zone')) word += 'tz';
  for (const more of ['without time zone', 'signed', 'unsigned', 'zerofill']) reader.take(more);
  return word + size;
}

/** Parses the next value, and returns its source text. */
function valueText(reader: Reader): string {
  const at = reader.at;
  parseAddition(reader);
  return reader.since(at);
}

/** Parses a `CHECK` or `REFERENCES` clause. Returns false if neither follows. */
function takeRule(reader: Reader, table: Table, name: string, columns: readonly string[], session: Session): boolean {
  let rule: Partial<Constraint>;
  if (reader.take('check')) {
    const { at } = reader;
    reader.skipBrackets();
    rule = { check: reader.since(at) };
  } else if (reader.take('references')) {
    const parent = reader.dialect === 'mysql' ? lastName(reader) : resolveTableName(reader, session).key;
    const keys = reader.sees('(') ? parseNameList(reader) : [];
    reader.takeAny('match simple', 'match full');
    const { at } = reader;
    while (reader.takeAny('on delete', 'on update'))
      reader.takeAny('cascade', 'restrict', 'no action', 'set null', 'set default');
    rule = { parent, keys, actions: reader.since(at).toUpperCase().replace(/\s+/g, ' ') };
  } else return false;
  if (!reader.seesName(/^(?:deferrable|initially)$/) && !reader.sees('not enforced'))
    table.constraints = [...(table.constraints ?? []), { name, columns, ...rule }];
  return true;
}

/** Skips a column clause that the simulation ignores. Returns false if none follows. */
function skipClause(reader: Reader): boolean {
  if (reader.takeAny('comment', 'character set', 'charset', 'collate')) {
    if (reader.text() === undefined) lastName(reader);
  } else return reader.takeAny('null', 'deferrable', 'initially deferred');
  return true;
}

export function columnOf(reader: Reader, table: Table, session: Session): Column {
  const name = reader.name();
  const isBare =
    reader.dialect === 'sqlite' && reader.seesName(/^(?:[,)]|check|default|not|primary|references|unique)$/);
  const type = isBare ? '' : typeOf(reader);
  let column: Column = {
    name,
    type: typeName(type, reader.dialect),
    ...(/serial$/.test(type) && reader.dialect !== 'sqlite' && { counts: true, notNull: true }),
  };
  for (;;) {
    const title = reader.take('constraint') && !reader.sees('check') ? reader.name() : '';
    // MySQL parses a column's `REFERENCES` but ignores it.
    const owner = reader.dialect === 'mysql' && reader.sees('references') ? { ...table } : table;
    if (takeRule(reader, owner, title, [name], session)) continue;
    if (reader.take('not null')) column = { ...column, notNull: true };
    else if (reader.take('primary key')) {
      table.primary.push(name);
      column = { ...column, notNull: true };
    } else if (reader.takeAny('unique key', 'unique')) column = { ...column, unique: true };
    else if (reader.take(reader.dialect === 'sqlite' ? 'autoincrement' : 'auto_increment'))
      column = { ...column, counts: true };
    else if (reader.take('generated')) {
      reader.takeAny('by default', 'always');
      reader.need('as identity');
      reader.skipBrackets();
      column = { ...column, counts: true, notNull: true };
    } else if (reader.take('default')) {
      const text = valueText(reader);
      column = { ...column, ...(/^nextval\b/i.test(text) ? { counts: true } : { default: text }) };
    } else if (reader.take('on update')) column = { ...column, onUpdate: valueText(reader) };
    else if (!skipClause(reader)) return column;
  }
}

/** Parses a table's key or constraint. Returns false if none follows. Plain indexes are ignored. */
export function takeConstraint(reader: Reader, table: Table, session: Session): boolean {
  const isNamed = reader.take('constraint') && !reader.seesName(/^(?:primary|unique|foreign|check)$/);
  let name = isNamed ? reader.name() : '';
  if (reader.take('primary key')) {
    if (table.primary.length > 0)
      throw new SqlError('multiple primary keys for a table are not allowed', '1068 (42000)');
    table.primary.push(...parseNameList(reader));
  } else if (reader.takeAny('unique key', 'unique index', 'unique')) {
    if (!reader.sees('(')) name = reader.name();
    table.keys = [
      ...(table.keys ?? []).filter((key) => !name || key.name !== name),
      { name, columns: parseNameList(reader) },
    ];
  } else if (reader.take('foreign key')) {
    if (!reader.sees('(')) reader.name();
    takeRule(reader, table, name, parseNameList(reader), session);
  } else if (!takeRule(reader, table, name, [], session)) {
    const isIndex = reader.dialect === 'mysql' && reader.takeAny('key', 'index', 'fulltext', 'spatial');
    if (!isIndex && !isNamed) return false;
  }
  reader.skipItem();
  return true;
}

/**
 * Parses a table option such as `ENGINE`. Returns false if none follows. Only `AUTO_INCREMENT` and MyISAM, which drops
 * foreign keys, have an effect.
 */
export function takeOption(reader: Reader, table: Table): boolean {
  const counts = reader.take('auto_increment');
  if (!counts && !reader.takeAny('engine', 'comment', 'default charset', 'default character set')) return false;
  reader.take('=');
  if (reader.seesName(/^myisam$/)) table.constraints = table.constraints?.filter(({ check }) => check) ?? [];
  if (counts) table.next = Math.max(table.next, reader.number() ?? 1);
  else reader.skip();
  return true;
}
