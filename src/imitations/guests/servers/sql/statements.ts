import { dropLogin, loginsOf, openLogins, parseAccountHost, setLogin } from './accounts';
import { alterTable } from './alter';
import { changedRow, conflictOf, parseAssignments } from './changes';
import type { SqlResult } from './client';
import { columnOf, parseNameList, takeConstraint, takeOption } from './definitions';
import { expression, like } from './expression';
import { lacksPrivileges, needPrivileges, showGrants } from './grants';
import {
  defaultOf,
  isCalled,
  missingObjectError,
  resolveTableName,
  scopeOf,
  setSessionVariable,
  tableAt,
  tablesOf,
} from './places';
import { asTable, parseReturning, parseRowFilter, query, seesQuery } from './query';
import type { Reader, Value } from './reader';
import { SqlError, Reader as SqlReader } from './reader';
import { createRoutine, dropRoutine } from './routines';
import { schemaOf, schemasOf, searchPath } from './schemas';
import { processList } from './server-tables';
import type { Session } from './session';
import type { Table, Tables } from './tables';
import { allKeysOf, attributesOf, checkRow, clashesOf, conflictingRow, toColumnValue, uniqueKeys } from './tables';

function createTable(reader: Reader, session: Session, kind = 'TABLE', replaces = false): SqlResult {
  const mayExist = reader.take('if not exists');
  const { tables, name, key } = resolveTableName(reader, session, true);
  let table: Table = { columns: [], primary: [], rows: [], next: 1 };
  let tag = `CREATE ${kind}`;
  if (reader.take('as') || kind === 'VIEW' || seesQuery(reader)) {
    const { at } = reader;
    // A replacement view can't select from the view that it replaces.
    const others = Object.fromEntries(Object.entries(tables).filter(([one]) => !replaces || one !== key));
    const data = { ...session.data, databases: { ...session.data.databases, [session.database]: others } };
    table = asTable(query(reader, replaces ? { ...session, data } : session));
    reader.needEnd();
    const path = searchPath(session).join(', ');
    if (kind === 'VIEW') table = { ...table, rows: [], view: reader.since(at), ...(path !== 'public' && { path }) };
    else tag = `SELECT ${table.rows.length}`;
  } else {
    reader.need('(');
    reader.list(() => {
      if (!takeConstraint(reader, table, session)) table.columns.push(columnOf(reader, table, session));
    });
    reader.need(')');
  }
  while (!reader.atEnd && !reader.sees(';')) {
    if (reader.seesName(/^(?:select|inherits)$/)) throw reader.unknown();
    if (!takeOption(reader, table)) reader.skip();
  }
  if (Object.hasOwn(tables, key) && !(replaces && tables[key]!.view)) {
    if (mayExist) return { tag: 'CREATE TABLE', notices: [`relation "${name}" already exists, skipping`] };
    throw session.dialect === 'postgres'
      ? new SqlError(`relation "${name}" already exists`)
      : new SqlError(`Table '${name}' already exists`, '1050 (42S01)');
  }
  tables[key] = session.dialect === 'postgres' ? { ...table, owner: session.user } : table;
  return { tag };
}

/** Runs `CREATE UNIQUE INDEX`. An index on plain columns becomes a key; others have no effect. */
function createUniqueIndex(reader: Reader, session: Session): SqlResult {
  const at = reader.at;
  reader.skipStatement();
  if (/^[^(]*\([^(]*\)$/.test(reader.since(at))) {
    const index = new SqlReader(reader.since(at), session.dialect);
    for (const words of ['concurrently', 'if not exists']) index.take(words);
    const name = index.sees('on') ? '' : index.name();
    index.need('on');
    const { table } = tableAt(index, session);
    if (index.take('using')) index.skip();
    table.keys = [
      ...(table.keys ?? []).filter((key) => !name || key.name !== name),
      { name, columns: parseNameList(index) },
    ];
  }
  return { tag: 'CREATE INDEX' };
}

/** Runs `DROP INDEX`. Only unique indexes are stored, so dropping any other name succeeds. */
function dropIndex(reader: Reader, session: Session): SqlResult {
  for (const words of ['concurrently', 'if exists']) reader.take(words);
  const { tables, name, key, given } = resolveTableName(reader, session);
  if (/_p?key$/.test(name)) throw reader.unknown();
  reader.take('cascade');
  reader.needEnd();
  const schemas = given === name ? searchPath(session) : [schemaOf(key)];
  const all = schemas.flatMap((schema) => Object.entries(tables).filter(([one]) => schemaOf(one) === schema));
  const [, table] = all.find(([, { keys }]) => keys?.some((one) => one.name === name)) ?? [];
  if (table) table.keys = table.keys!.filter((one) => one.name !== name);
  return { tag: 'DROP INDEX' };
}

function giveDatabase(name: string, owner: string, session: Session): void {
  if (!Object.hasOwn(session.data.users, owner)) throw missingObjectError('role', owner, session);
  session.data.owners = { ...session.data.owners, [name]: owner };
}

/**
 * Gives a new or renamed database the schemas of its source database. Also clears any `search_path` left by an earlier
 * database of the same name.
 */
function inherit(name: string, database: string, { data }: Session): void {
  if (data.schemas) data.schemas[name] = schemasOf({ data, database });
  delete data.paths?.[`database ${name}`];
}

function createDatabase(reader: Reader, session: Session): SqlResult {
  const mayExist = reader.take('if not exists');
  if (mayExist && session.dialect === 'postgres') throw new SqlError('syntax error at or near "NOT"');
  const name = reader.name();
  needPrivileges(name, session);
  const { databases } = session.data;
  let template = 'template1';
  let owner = session.user;
  while (!reader.atEnd && !reader.sees(';'))
    if (reader.takeAny('template =', 'template')) template = reader.text() ?? reader.name();
    else if (reader.takeAny('owner =', 'owner')) owner = reader.text() ?? reader.name();
    else reader.skip();
  if (!/^template[01]$/.test(template) && !databases[template]) throw missingObjectError('database', template, session);
  if (Object.hasOwn(databases, name) && !mayExist)
    throw session.dialect === 'postgres'
      ? new SqlError(`database "${name}" already exists`)
      : new SqlError(`Can't create database '${name}'; database exists`, '1007 (HY000)');
  if (session.dialect === 'postgres') giveDatabase(name, owner, session);
  inherit(name, template, session);
  databases[name] ??= JSON.parse(JSON.stringify(databases[template] ?? {})) as Tables;
  return { tag: session.dialect === 'mysql' ? 'CREATE DATABASE 1' : 'CREATE DATABASE' };
}

function createUser(reader: Reader, session: Session, isNew = true, first = ['login']): SqlResult {
  const { data, dialect, user } = session;
  const { users } = data;
  const mayExist = reader.take('if not exists');
  reader.take('if exists');
  reader.list(() => {
    const isOwn = reader.sees('=') || reader.takeAny('current_user', 'user ( )');
    const name = isOwn ? user : (reader.text() ?? reader.name());
    const account = isOwn ? String(session.known.current_user) : `${name}@${parseAccountHost(reader)}`;
    if (dialect === 'postgres' && !mayExist && name !== 'all' && isNew === Object.hasOwn(users, name))
      throw isNew ? new SqlError(`role "${name}" already exists`) : missingObjectError('role', name, session);
    let password: string | undefined;
    let old: 'retain' | 'discard' | undefined;
    const attributes = new Set(isNew ? first : attributesOf(data, name));
    while (!reader.atEnd && !reader.sees(';') && !(dialect === 'mysql' && reader.sees(',')))
      if (reader.takeAny('password (', 'password', 'by', '= password (', '=')) password = reader.text() ?? password;
      else if (reader.take('retain current password')) old = 'retain';
      else if (reader.take('discard old password')) old = 'discard';
      else if (reader.sees('rename')) throw reader.unknown();
      else if (reader.sees('with mysql_native_password') && session.known['@@mysql_native_password'] === 0)
        throw new SqlError("Plugin 'mysql_native_password' is not loaded", '1524 (HY000)');
      else if (
        dialect === 'postgres' &&
        reader.seesName(/^(?:no)?(?:superuser|createrole|createdb|login|replication|bypassrls)$/)
      ) {
        const word = reader.name();
        if (word.startsWith('no')) attributes.delete(word.slice(2));
        else attributes.add(word);
      } else reader.skip();
    if (dialect === 'postgres') data.roles = { ...data.roles, [name]: [...attributes] };
    if (dialect === 'mysql') {
      if (!mayExist || !loginsOf(data)[account]) setLogin(data, account, password, old);
    } else if (!mayExist || !Object.hasOwn(users, name)) users[name] = password ?? users[name] ?? '';
  });
  return { tag: 'CREATE ROLE' };
}

/**
 * Validates a `GRANT`, whose privileges `noteGrants` records. Before MySQL 8, and in MariaDB, `IDENTIFIED BY` creates
 * the user.
 */
function grant(reader: Reader, session: Session): SqlResult {
  while (!reader.atEnd && !reader.sees(';') && !reader.take('to')) {
    const name = reader.take('on database') ? reader.name() : reader.skip();
    if (typeof name === 'string' && !session.data.databases[name]) throw missingObjectError('database', name, session);
  }
  const { at } = reader;
  reader.skipStatement();
  const whom = reader.since(at);
  if (/\bidentified\s+by\b/i.test(whom)) {
    if (/^[89]\.[\d.]+$/.test(String(session.known.version)))
      throw new SqlError(
        `You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '${/identified\s.*/is.exec(whom)![0]}' at line 1`,
      );
    createUser(new SqlReader(whom, session.dialect), session);
  }
  return { tag: 'GRANT' };
}

/** Runs `ALTER DATABASE`. Only a new name or owner has an effect. */
function alterDatabase(reader: Reader, session: Session): SqlResult {
  const { databases } = session.data;
  const name = reader.name();
  if (reader.take('rename to')) {
    const next = reader.name();
    if (!databases[name]) throw missingObjectError('database', name, session);
    if (databases[next]) throw new SqlError(`database "${next}" already exists`);
    if (name === session.database) throw new SqlError('current database cannot be renamed');
    databases[next] = databases[name];
    delete databases[name];
    inherit(next, name, session);
    const { owners } = session.data;
    if (owners?.[name]) owners[next] = owners[name];
  } else if (reader.take('owner to')) giveDatabase(name, reader.name(), session);
  reader.skipStatement();
  return { tag: 'ALTER DATABASE' };
}

/**
 * Evaluates `VALUES (generate_series(1, 9), 'a')` as a `SELECT` of the same values. Returns undefined for other
 * `VALUES`.
 */
function seriesOf(reader: Reader, session: Session): SqlResult | undefined {
  if (!reader.sees('values ( generate_series')) return undefined;
  reader.skip();
  const { at } = reader;
  reader.skipBrackets();
  return query(new SqlReader(`select ${reader.since(at).slice(1, -1)}`, session.dialect), session);
}

function insert(reader: Reader, session: Session, manner?: 'ignore' | 'replace'): SqlResult {
  const { dialect } = session;
  const { name, table } = tableAt(reader, session);
  const { columns } = table;
  let names = columns.map((column) => column.name);
  if (reader.take('(')) {
    const spelt = (given: string) => names.find((name) => isCalled({ name }, given, session)) ?? given;
    names = reader.list(() => spelt(reader.name()));
    reader.need(')');
  }
  const unknown = names.find((one) => !columns.some((column) => column.name === one));
  if (unknown !== undefined) throw missingObjectError('column', unknown, session);
  const isDefault = reader.take('default values');
  const found = (seesQuery(reader) ? query(reader, session) : seriesOf(reader, session))?.rows;
  const set = dialect === 'mysql' && reader.take('set') ? parseAssignments(reader, table, session) : undefined;
  if (isDefault) names = [];
  else if (set) names = [...set.keys()].map((at) => columns[at]!.name);
  else if (!found && !reader.take('value')) reader.need('values');
  const scope = scopeOf([], [], session);
  const values = (): (Value | undefined)[] => {
    reader.need('(');
    const row = reader.list(() => (reader.take('default') ? undefined : expression(reader).of(scope)));
    reader.need(')');
    return row;
  };
  const assigned = set && [[...set.values()].map((value) => value.of(scope))];
  const given = found ?? assigned ?? (isDefault ? [[]] : reader.list(values));
  const conflict = conflictOf(reader, { name, table }, session, manner);
  const answer = parseReturning(reader, { name, table }, session);
  const first = table.next;
  const before = [...table.rows];
  const fresh: Value[][] = [];
  const clashes = given.length > 100 ? clashesOf(table, allKeysOf(table, name, dialect)) : () => true;
  let count = 0;
  let added: Value[] | undefined;
  try {
    for (const [at, values] of given.entries()) {
      if (values.length !== names.length && dialect !== 'postgres')
        throw new SqlError(`Column count doesn't match value count at row ${at + 1}`, '1136 (21S01)');
      if (values.length > names.length) throw new SqlError('INSERT has more expressions than target columns');
      const row = columns.map((column) => {
        const value = values[names.indexOf(column.name)];
        if (value !== undefined && !(value === null && column.counts)) {
          if (column.counts) table.next = Math.max(table.next, dialect === 'postgres' ? 0 : Number(value) + 1);
          return toColumnValue(value, column, dialect, at + 1);
        }
        if (column.counts) return table.next++;
        return defaultOf(column, session, at + 1);
      });
      const mayClash = clashes(row);
      const rivals = (mayClash ? conflict.keys : []).flatMap((key) =>
        [conflictingRow(table, key, row)].filter((one) => one !== undefined),
      );
      const [rival] = rivals;
      if (manner === 'replace') table.rows = table.rows.filter((one) => !rivals.includes(one));
      const isNew = !rival || manner === 'replace';
      const result = isNew ? row : conflict.resolve(rival, row);
      if (!result) continue;
      table.rows[isNew ? table.rows.length : table.rows.indexOf(rival)] = result;
      if (isNew) added = result;
      else clashes(result);
      checkRow(table, name, result, dialect, mayClash);
      fresh.push(result);
      // MySQL counts a replaced or updated row as two affected rows.
      count += rival && dialect === 'mysql' ? 2 : 1;
    }
  } catch (error) {
    table.rows = before;
    throw error;
  }
  if (dialect === 'sqlite' && added)
    setSessionVariable(
      session,
      'last_insert_rowid',
      added[columns.findIndex(({ counts }) => counts)] ?? table.rows.length,
    );
  if (table.next > first) setSessionVariable(session, 'last_insert_id', first);
  return { ...answer(fresh), tag: `INSERT 0 ${count}`, ...(table.next > first && { id: first }) };
}

function update(reader: Reader, session: Session): SqlResult {
  const { name, table } = tableAt(reader, session);
  reader.need('set');
  const changes = parseAssignments(reader, table, session);
  const isMeant = parseRowFilter(reader);
  const answer = parseReturning(reader, { name, table }, session);
  const source = [{ name, table, rows: table.rows }];
  const meant: Value[][] = [];
  const before = table.rows;
  const rows = before.map((row) => {
    const scope = scopeOf(source, [row], session);
    if (!isMeant(scope)) return row;
    meant.push(changedRow(table, row, changes, scope, session, meant.length + 1));
    return meant.at(-1)!;
  });
  table.rows = rows;
  try {
    const keys = allKeysOf(table, name, session.dialect);
    const mayClash = meant.length <= 100 || rows.some(clashesOf({ ...table, rows: [] }, keys));
    for (const [at, row] of rows.entries())
      if (row !== before[at]) checkRow(table, name, row, session.dialect, mayClash);
  } catch (error) {
    table.rows = before;
    throw error;
  }
  return { ...answer(meant), tag: `UPDATE ${meant.length}` };
}

function remove(reader: Reader, session: Session): SqlResult {
  const { name, table } = tableAt(reader, session);
  const isMeant = parseRowFilter(reader);
  const source = [{ name, table, rows: table.rows }];
  const answer = parseReturning(reader, { name, table }, session);
  const gone = new Set(table.rows.filter((row) => isMeant(scopeOf(source, [row], session))));
  table.rows = table.rows.filter((row) => !gone.has(row));
  return { ...answer([...gone]), tag: `DELETE ${gone.size}` };
}

/** Runs `TRUNCATE`. `CASCADE` also empties the tables whose foreign keys reference these. */
function truncate(reader: Reader, session: Session): SqlResult {
  reader.take('table');
  const tables = new Map(reader.list(() => tableAt(reader, session)).map(({ key, table }) => [key, table]));
  const restarts = reader.take('restart identity') || session.dialect === 'mysql';
  for (const parent of session.dialect === 'postgres' && reader.take('cascade') ? tables.keys() : [])
    for (const [name, table] of Object.entries(tablesOf(session)))
      if (table.constraints?.some((rule) => rule.parent === parent)) tables.set(name, table);
  reader.needEnd();
  for (const table of tables.values()) Object.assign(table, { rows: [] }, restarts && { next: 1 });
  return { tag: 'TRUNCATE TABLE' };
}

function drop(reader: Reader, session: Session): SqlResult {
  const { databases, users } = session.data;
  const isView = reader.take('view');
  const kind = isView
    ? 'table'
    : reader.take('schema')
      ? 'database'
      : ['table', 'database', 'user', 'role'].find((one) => reader.take(one));
  if (kind === undefined) throw reader.unknown();
  const mayLack = reader.take('if exists');
  const what = kind === 'table' || kind === 'database' ? kind : 'role';
  const notices: string[] = [];
  reader.list(() => {
    const found = kind === 'table' ? resolveTableName(reader, session) : undefined;
    const tables = found?.tables ?? (kind === 'database' ? databases : users);
    const name = found?.name ?? reader.text() ?? reader.name();
    if (what === 'role' && session.dialect === 'mysql')
      return dropLogin(session.data, name, parseAccountHost(reader), mayLack);
    const key = found?.key ?? name;
    const lack = `${isView ? 'view' : what} "${name}" does not exist`;
    if (!Object.hasOwn(tables, key) && !mayLack)
      throw session.dialect === 'postgres' ? new SqlError(lack) : missingObjectError(what, name, session);
    if (!Object.hasOwn(tables, key)) notices.push(`${lack}, skipping`);
    if (session.dialect === 'postgres' && kind === 'database' && name === session.database)
      throw new SqlError('cannot drop the currently open database');
    const old = kind === 'table' && Object.hasOwn(tables, key) ? (tables as Tables)[key] : undefined;
    if (old && isView !== Boolean(old.view))
      throw new SqlError(`"${name}" is not a ${isView ? 'view' : 'table'}`, '1347 (HY000)');
    delete (tables as Record<string, unknown>)[key];
  });
  reader.skipStatement();
  return { tag: `DROP ${isView ? 'VIEW' : what.toUpperCase()}`, notices };
}

function listed(reader: Reader, title: string, names: readonly string[]): SqlResult {
  const wanted = reader.take('like') ? reader.text() : undefined;
  const rows = names.filter((name) => like(name, wanted ?? '%', false)).map((name) => [name]);
  return { columns: [wanted ? `${title} (${wanted})` : title], rows };
}

/** Runs MySQL's `SHOW …` statements. */
function show(reader: Reader, session: Session, start: number): SqlResult {
  if (reader.take('grants')) return showGrants(reader, session);
  if (reader.takeAny('processlist', 'full processlist')) return processList(session, reader.since(start));
  if (reader.take('databases')) {
    const version = String(session.known.version);
    const own = [
      'information_schema',
      'performance_schema',
      ...(/^(?:5\.[56]|10\.[0-5])\./.test(version) ? [] : ['sys']),
    ];
    const all = [...Object.keys(session.data.databases), ...own]
      .filter((name) => !lacksPrivileges(name, session))
      .sort();
    const isOld = /^5\.[\d.]+$/.test(version);
    if (isOld) all.unshift(...all.splice(all.indexOf('information_schema'), 1));
    // Users other than root don't see the system databases.
    const hidden = ['mysql', 'sys', ...(isOld || version.includes('MariaDB') ? ['performance_schema'] : [])];
    return listed(reader, 'Database', session.user === 'root' ? all : all.filter((name) => !hidden.includes(name)));
  }
  if (reader.take('tables')) {
    const inside = reader.take('from') || reader.take('in') ? { ...session, database: reader.name() } : session;
    if (inside !== session) needPrivileges(inside.database, session);
    return listed(reader, `Tables_in_${inside.database}`, Object.keys(tablesOf(inside)).sort());
  }
  if (!reader.take('columns from')) throw reader.unknown();
  return describe(reader, session);
}

function describe(reader: Reader, session: Session): SqlResult {
  // `DESCRIBE` before these keywords asks for a query plan, which isn't simulated.
  if (['table', 'select', 'insert', 'update', 'delete'].some((word) => reader.sees(word))) throw reader.unknown();
  const { name, table } = tableAt(reader, session, true);
  const unique = uniqueKeys(table, name, 'mysql').map(({ columns }) => columns.join());
  return {
    columns: ['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'],
    rows: table.columns.map((column) => [
      column.name,
      column.type,
      column.notNull || table.primary.includes(column.name) ? 'NO' : 'YES',
      table.primary.includes(column.name) ? 'PRI' : unique.includes(column.name) ? 'UNI' : '',
      column.default?.replace(/^'(.*)'$/, '$1') ?? null,
      column.counts ? 'auto_increment' : column.onUpdate ? `on update ${column.onUpdate}` : '',
    ]),
  };
}

/** Statements that are accepted but have no effect in the simulation. */
const accepted = 'set revoke flush lock unlock analyze vacuum comment checkpoint'
  .split(' ')
  .concat('alter default privileges');

/** Runs the next statement. Throws an `SqlError` if the database rejects it or it isn't simulated. */
export function runStatement(reader: Reader, session: Session): SqlResult {
  const { dialect } = session;
  if (seesQuery(reader)) return query(reader, session);
  if (dialect === 'postgres' && reader.take('table')) {
    const at = reader.at;
    reader.skipStatement();
    return query(new SqlReader(`select * from ${reader.since(at)}`, dialect), session);
  }
  if (reader.take('insert into')) return insert(reader, session);
  if (dialect === 'mysql' && reader.take('insert ignore into')) return insert(reader, session, 'ignore');
  if (dialect === 'sqlite' && reader.take('insert or ignore into')) return insert(reader, session, 'ignore');
  if (dialect === 'sqlite' && reader.take('insert or replace into')) return insert(reader, session, 'replace');
  if (dialect !== 'postgres' && reader.take('replace into')) return insert(reader, session, 'replace');
  // Updating the host in `mysql.user` lets the named user, or all users, connect from any host.
  if (
    dialect === 'mysql' &&
    (reader.take('update mysql . user set host') ||
      (session.database === 'mysql' && reader.take('update user set host')))
  ) {
    const user = /^[^;]*\buser`? *= *['"]([^'"]*)/i.exec(reader.source.slice(reader.at))?.[1];
    reader.skipStatement();
    delete session.data.grants;
    openLogins(session.data, user);
    return { tag: 'UPDATE 1' };
  }
  if (reader.take('update')) return update(reader, session);
  if (reader.take('delete from')) return remove(reader, session);
  if (reader.take('create table')) return createTable(reader, session);
  if (reader.take('create view')) return createTable(reader, session, 'VIEW');
  if (reader.take('create or replace view')) return createTable(reader, session, 'VIEW', true);
  if (reader.take('create database') || (dialect === 'mysql' && reader.take('create schema')))
    return createDatabase(reader, session);
  if (reader.take('create user')) return createUser(reader, session);
  if (reader.take('create role')) return createUser(reader, session, true, []);
  if (reader.take('create unique index')) return createUniqueIndex(reader, session);
  for (const kind of ['extension', 'index', 'type'])
    if (reader.take(`create ${kind}`)) {
      while (kind === 'index' && !reader.atEnd && !reader.sees(';') && !reader.takeAny('on only', 'on')) reader.skip();
      if (kind === 'index') tableAt(reader, session);
      reader.skipStatement();
      return { tag: `CREATE ${kind.toUpperCase()}` };
    }
  if (reader.take('create')) {
    const made = createRoutine(reader);
    if (!made) throw reader.unknown();
    return made;
  }
  if (dialect === 'postgres' && reader.take('drop index')) return dropIndex(reader, session);
  if (reader.take('drop')) return dropRoutine(reader) ?? drop(reader, session);
  if (reader.takeAny('alter table', 'alter view')) return alterTable(reader, session);
  if (reader.take('alter user') || reader.take('alter role'))
    return { ...createUser(reader, session, false), tag: 'ALTER ROLE' };
  if (reader.take('grant')) return grant(reader, session);
  if (reader.take('alter database')) return alterDatabase(reader, session);
  if (reader.take('truncate')) return truncate(reader, session);
  if (dialect === 'mysql') {
    if (reader.takeAny('set password for', 'set password')) return createUser(reader, session, false);
    const { at } = reader;
    if (reader.take('show')) return show(reader, session, at);
    if (reader.take('describe') || reader.take('desc')) return describe(reader, session);
    if (reader.take('use')) {
      const name = reader.name();
      needPrivileges(name, session);
      if (!session.data.databases[name]) throw missingObjectError('database', name, session);
      session.database = session.known.database = name;
      return {};
    }
  }
  const word = accepted.find((one) => reader.take(one));
  if (word === undefined) throw reader.unknown();
  reader.skipStatement();
  return { tag: word.toUpperCase() };
}
