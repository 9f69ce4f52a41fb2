// Imitates SQLite for Python programs. A database file holds its tables as JSON.

import { timestamp } from '../../../../simulation/runtime';
import { noteUnchecked } from '../../../../simulation/runtime/unchecked';
import type { Process } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { unknownFilesMarker, unknownRowsMarker } from '../../languages/apps/libraries';
import { constraintsOf, runWithConstraints } from './constraints';
import { isCalled, tableAt, tablesOf } from './places';
import type { Found } from './query';
import { asTable, subqueryRows } from './query';
import { Reader, SqlError } from './reader';
import type { Session } from './session';
import { runStatement } from './statements';
import type { Table, Tables } from './tables';
import { allKeysOf } from './tables';

const header = 'SQLite format 3, simulated\n';

/** The contents that mark a database file as unreliable, because it missed an unsimulated change. */
const lost = `${header}lost`;

/** An error with SQLite's own message. Any other error means that the statement isn't simulated. */
class Refusal extends Error {}

interface Connection {
  /** The database file, or undefined for an in-memory database. */
  readonly path: string | undefined;
  /** The contents of an in-memory database. */
  text: string;
  /** The open transaction: the database's contents at its start, and the tables once it has changed them. */
  open?: { readonly base: string; tables?: Tables } | undefined;
  checksKeys: number;
  lastRow: number;
}

function tablesIn(text: string): Tables {
  try {
    return text === '' ? {} : (JSON.parse(text.replace(header, '')) as Tables);
  } catch {
    throw new SqlError("the simulation didn't write this file");
  }
}

/**
 * Copies the tables before a statement changes them. Only schema changes need a deep copy, as other statements replace
 * rows instead of mutating them.
 */
function copyOf(tables: Tables, isDefinition: boolean): Tables {
  if (isDefinition) return tablesIn(JSON.stringify(tables));
  const copied = (table: Table): Table => ({ ...table, columns: [...table.columns], rows: [...table.rows] });
  return Object.fromEntries(Object.entries(tables).map(([name, table]) => [name, copied(table)]));
}

/**
 * Matches strings and comments, which stay unchanged, and the placeholders and `==`, which the reader doesn't
 * understand.
 */
const parts = /'[^']*'|"[^"]*"|--.*|\/\*[\s\S]*?\*\/|\?|[:@$]\w+|==/g;

/** Replaces a statement's placeholders with the parameters' literals. */
function filled(sql: string, values: Readonly<Record<string, string>>): string {
  let count = 0;
  const text = sql.replace(parts, (part) => {
    if (!/^[?:@$]/.test(part)) return part === '==' ? '=' : part;
    const value = values[part === '?' ? count++ : part.slice(1)];
    if (value === undefined) throw new SqlError('a parameter lacks');
    return ` ${value} `;
  });
  if (values[count] !== undefined) throw new SqlError('a parameter is left over');
  return text;
}

const simulated =
  /^(?:select|with|insert|replace|update|delete|create (?:table|view|index|unique index)|drop (?:table|view)|alter table \S+ add)\b/i;

/** Matches definitions with clauses that the reader would silently ignore. */
const overlooked = /^(?:create|alter) .*\b(?:collate|on conflict|strict|without rowid)\b/i;

/** Returns the index of a table's `INTEGER PRIMARY KEY` column, or -1 if it has none. */
const rowidOf = ({ columns, primary }: Table): number =>
  columns.findIndex(({ name, type }) => type === 'integer' && primary.join() === name);

/**
 * Sets a table's next row ID to one above the highest; `AUTOINCREMENT` never reuses deleted IDs. Returns a function to
 * call after the statement.
 */
function counting(table: Table): () => void {
  const at = rowidOf(table);
  const column = table.columns[at];
  if (!column) return () => {};
  const after = () => table.rows.reduce((next, row) => Math.max(next, Number(row[at]) + 1), 1);
  table.next = Math.max(after(), column.counts ? table.next : 1);
  table.columns[at] = { ...column, counts: true };
  return () => {
    if (table.rows.some((row) => !Number.isInteger(row[at]))) throw new Refusal('datatype mismatch');
    table.columns[at] = column;
    table.rows.sort((a, b) => Number(a[at]) - Number(b[at]));
  };
}

/** Translates an error of the shared SQL engine, which uses MySQL's and PostgreSQL's wording, into SQLite's. */
function wordsFor({ message }: SqlError, sql: string, session: Session): string | undefined {
  const named = (form: RegExp) => form.exec(message)?.[1];
  const tables = tablesOf(session);
  const missed = named(/^Table 'main\.(?!sqlite_)(.*)' doesn't exist/);
  // Reports a missing table only if the database has other tables. An unsimulated program may have been meant to fill
  // an empty one.
  if (missed) return Object.keys(tables).length > 0 ? `no such table: ${missed}` : undefined;
  if (named(/^Table '(.*)' already exists/)) return message.replace(/Table '(.*)'/, 'table $1');
  if (named(/^Duplicate column name '(.*)'/)) return message.replace(/.*'(.*)'/, 'duplicate column name: $1');
  if (message.includes('violates foreign key')) return 'FOREIGN KEY constraint failed';
  const [start] = /^\s*(?:insert\s+into|update)\s/i.exec(sql) ?? [];
  if (!start) return undefined;
  const { name: given, key: name, table } = tableAt(new Reader(sql.slice(start.length), 'sqlite'), session);
  const empty = named(/^Column '(.*)' cannot be null/);
  if (empty) return `NOT NULL constraint failed: ${name}.${empty}`;
  const taken = allKeysOf(table, given, 'sqlite').find((key) => key.name === named(/ for key '.*?\.(.*)'$/));
  if (taken) return `UNIQUE constraint failed: ${taken.columns.map((one) => `${name}.${one}`).join(', ')}`;
  const at = constraintsOf(table, name, 'sqlite').findIndex((one) => one.name === named(/check constraint "(.*)"/));
  const rule = table.constraints?.[at];
  return rule && `CHECK constraint failed: ${rule.name || rule.check!.slice(1, -1).trim()}`;
}

/** Provides `sqlite_master`, without indexes and definitions, for a query that asks for table names. */
function catalogue(sql: string, tables: Tables): Map<string, Table> {
  if (!/\btype\s*=\s*'table'/i.test(sql) || /select\s+\*/i.test(sql)) return new Map();
  const all = Object.entries(tables).filter(([, { view }]) => !view);
  const names = all.map(([name]) => name);
  const first = all.findIndex(([, { columns }]) => columns.some(({ counts }) => counts));
  if (first >= 0) names.splice(first + 1, 0, 'sqlite_sequence');
  const rows = names.map((name) => ['table', name, name]);
  return new Map([['sqlite_master', asTable({ columns: ['type', 'name', 'tbl_name'], rows })]]);
}

function pragma(words: string, connection: Connection, session: Session): Found {
  const [, name = '', value = ''] = /^pragma (\w+) ?[=(]? ?['"]?(\w*)/i.exec(words) ?? [];
  const setting = value && name.toLowerCase();
  if (setting === 'table_info') {
    const [, table] = Object.entries(tablesOf(session)).find(([name]) => isCalled({ name }, value, session)) ?? [];
    const rows = table?.columns.map(({ name, type, notNull, default: usual = null }, at) => {
      const key = table.primary.indexOf(name) + 1;
      return [at, name, type.toUpperCase(), Number(!key && notNull === true), usual, key];
    });
    return { columns: ['cid', 'name', 'type', 'notnull', 'dflt_value', 'pk'], rows: rows ?? [] };
  }
  if (setting === 'journal_mode') return { columns: [setting], rows: [[value.toLowerCase()]] };
  if (setting === 'foreign_keys') {
    if (!connection.open) connection.checksKeys = Number(/^(?:1|on|true|yes)$/i.test(value));
  } else if (!/^(?:busy_timeout|cache_size|synchronous|temp_store)$/.test(setting)) throw new SqlError(name);
  return {};
}

/** The SQLite connections of one program. */
export class Sqlite {
  readonly #connections = new Map<unknown, Connection>();

  /** A cache of the last text read or written, and its parsed tables. Statements work on copies. */
  #known: { readonly text: string; readonly tables: Tables } | undefined;

  constructor(private readonly process: Process) {}

  /**
   * Handles a request for the connection `id`: `path` opens it, `sql` runs a statement, and a request with neither
   * closes it.
   */
  readonly ask = ({ id, path, sql, values, isScript }: Readonly<Record<string, unknown>>): object => {
    const connection = this.#connections.get(id);
    try {
      if (path !== undefined) this.#connections.set(id, this.#open(String(path)));
      else if (!connection || sql === undefined) this.#connections.delete(id);
      else if (isScript) this.#script(String(sql), connection);
      else {
        const { tag = '', ...found } = this.#run(filled(String(sql), Object(values)), connection);
        const rows = found.rows?.map((row) => row.map((one) => (typeof one === 'boolean' ? Number(one) : one)));
        const count = Number(/^(?:INSERT 0|UPDATE|DELETE) (\d+)/.exec(tag)?.[1] ?? -1);
        return { ...found, rows, count, lastRow: connection.lastRow, isOpen: Boolean(connection.open) };
      }
      return {};
    } catch (error) {
      if (error instanceof Refusal) return { error: error.message, isOpen: Boolean(connection?.open) };
      if (!(error instanceof SqlError)) throw error;
      if (connection && !/^\s*(?:select|with|pragma)\b/i.test(String(sql))) this.#lose(connection);
      return { isUnknown: true };
    }
  };

  #open(name: string): Connection {
    noteUnchecked(this.process.sim, 'sql', 'sqlite');
    const { fs, cwd } = this.process;
    const path = name === ':memory:' || name === '' ? undefined : normalizePath(name, cwd);
    const connection = { path, text: '', checksKeys: 0, lastRow: 0 };
    if (path === undefined || (fs.exists(path) && !fs.isFolder(path))) return connection;
    if (this.process.hasTool(unknownRowsMarker)) throw new SqlError('an earlier program may have made the file');
    if (fs.isFolder(normalizePath('..', path)) && !fs.isFolder(path) && this.#write(connection, '')) return connection;
    if (this.process.hasTool(unknownFilesMarker)) throw new SqlError('the build may have made the folder');
    throw new Refusal('unable to open database file');
  }

  #read({ path, text }: Connection): string {
    return path === undefined ? text : (this.process.fs.read(path) ?? '');
  }

  /** Stores a database's contents. Returns false if the file can't be written. */
  #write(connection: Connection, text: string): boolean {
    try {
      if (connection.path === undefined) connection.text = text;
      else this.process.fs.write(connection.path, text);
      return true;
    } catch {
      return false;
    }
  }

  /** Marks a database as unreliable after an unsimulated change. A real SQLite file is left untouched. */
  #lose(connection: Connection): void {
    connection.open = undefined;
    const text = this.#read(connection);
    if (text === '' || text.startsWith(header)) this.#write(connection, lost);
  }

  #script(sql: string, connection: Connection): void {
    const reader = new Reader(sql, 'sqlite');
    while (!reader.atEnd) {
      const { at } = reader;
      reader.skipStatement();
      this.#run(filled(reader.since(at), {}), connection);
      reader.take(';');
    }
  }

  /** Runs `BEGIN`, `COMMIT` or `ROLLBACK`. */
  #transact(word: string, connection: Connection): Found {
    const { open } = connection;
    const text = this.#read(connection);
    if (word === 'begin' && open) throw new Refusal('cannot start a transaction within a transaction');
    if (word !== 'begin' && !open) throw new Refusal(`cannot ${word} - no transaction is active`);
    connection.open = word === 'begin' ? { base: text } : undefined;
    if (word === 'commit' && open?.tables) this.#store(connection, open.tables, open.base);
    return {};
  }

  /** Commits changed tables. `base` is the text that the changes started from, used to detect concurrent writes. */
  #store(connection: Connection, tables: Tables, base: string): void {
    const text = header + JSON.stringify(tables);
    if (text === base) return;
    if (this.#read(connection) !== base) throw new SqlError('another connection wrote during the transaction');
    if (!this.#write(connection, text)) throw new Refusal('attempt to write a readonly database');
    this.#known = { text, tables };
  }

  #tablesIn(text: string): Tables {
    if (this.#known?.text !== text) this.#known = { text, tables: tablesIn(text) };
    return this.#known.tables;
  }

  #run(given: string, connection: Connection): Found {
    const reader = new Reader(given, 'sqlite');
    const sql = given.slice(reader.at);
    const words = sql.replace(/'[^']*'/g, (text) => (/^pragma/i.test(sql) ? text : "''")).replace(/\s+/g, ' ');
    if (reader.atEnd) return {};
    const [, word] =
      /^(begin|commit|rollback)(?: (?:deferred|exclusive|immediate|transaction))*[ ;]*$/i.exec(words) ?? [];
    if (word) return this.#transact(word.toLowerCase(), connection);
    const { open } = connection;
    const text = open?.base ?? this.#read(connection);
    const tables = copyOf(open?.tables ?? this.#tablesIn(text), /^(?:create|drop|alter)\b/i.test(words));
    const now = timestamp(this.process.sim.now).slice(0, 19).replace('T', ' ');
    const session: Session = {
      data: { users: {}, databases: { main: tables } },
      dialect: 'sqlite',
      user: '',
      database: 'main',
      variables: {},
      named: catalogue(sql, tables),
      query: (inner) => subqueryRows(inner, session),
      known: {
        current_timestamp: now,
        current_date: now.slice(0, 10),
        last_insert_rowid: connection.lastRow,
        '@@foreign_key_checks': connection.checksKeys,
      },
    };
    if (reader.sees('pragma')) return pragma(words, connection, session);
    if (!simulated.test(words) || overlooked.test(words) || sql.includes('\0')) throw reader.unknown();
    const ends = Object.values(tables).map(counting);
    try {
      const found = runWithConstraints(reader, session, () => runStatement(reader, session));
      reader.take(';');
      if (!reader.atEnd) throw reader.unknown();
      for (const end of ends) end();
      connection.lastRow = Number(session.known.last_insert_rowid);
      if (/^(?:select|with)\b/i.test(words)) return found;
      if (open) open.tables = tables;
      else this.#store(connection, tables, text);
      return found;
    } catch (error) {
      const said = error instanceof SqlError && wordsFor(error, sql, session);
      throw said ? new Refusal(said) : error;
    }
  }
}
