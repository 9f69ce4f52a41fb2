import { loginsOf, splitAccount } from './accounts';
import type { DumpOptions } from './client';
import { constraintsOf } from './constraints';
import type { Value } from './reader';
import { Reader, SqlError } from './reader';
import type { Session } from './session';
import { runStatement } from './statements';
import type { Table } from './tables';

const marks: Readonly<Record<string, string>> = { '\n': 'n', '\r': 'r', '\0': '0' };
const literal = (value: Value): string =>
  typeof value === 'string'
    ? `'${value.replace(/[\\'"\n\r\0]/g, (one) => `\\${marks[one] ?? one}`)}'`
    : String(value ?? 'NULL');
const quoted = (...names: readonly string[]): string => `\`${names.join('`,`')}\``;

function structure(name: string, table: Table): string {
  const { columns, primary, keys = [], next } = table;
  const lines = columns.map((column) =>
    [
      `  ${quoted(column.name)} ${column.type}`,
      ...(column.notNull ? ['NOT NULL'] : []),
      ...(column.counts ? ['AUTO_INCREMENT'] : []),
      ...(column.unique ? ['UNIQUE'] : []),
      ...(column.default === undefined ? [] : [`DEFAULT ${column.default}`]),
      ...(column.onUpdate ? [`ON UPDATE ${column.onUpdate}`] : []),
    ].join(' '),
  );
  if (primary.length > 0) lines.push(`  PRIMARY KEY (${quoted(...primary)})`);
  for (const key of keys) lines.push(`  UNIQUE KEY ${quoted(key.name || key.columns[0]!)} (${quoted(...key.columns)})`);
  for (const rule of constraintsOf(table, name, 'mysql', quoted))
    lines.push(`  CONSTRAINT ${quoted(rule.name)} ${rule.text}`);
  return `CREATE TABLE ${quoted(name)} (\n${lines.join(',\n')}\n) ENGINE=InnoDB ${next > 1 ? `AUTO_INCREMENT=${next} ` : ''}DEFAULT CHARSET=utf8mb4;\n`;
}

/** Returns the statements that `mysqldump` writes. */
export function mysqlDump(session: Session, { has, ...options }: DumpOptions): string {
  const { databases } = session.data;
  const isPlain = has.includes('compact') || has.includes('skip-comments');
  const title = (text: string): string => (isPlain ? '' : `\n--\n-- ${text}\n--\n\n`);
  const verb = has.includes('replace') ? 'REPLACE' : has.includes('insert-ignore') ? 'INSERT IGNORE' : 'INSERT';
  const ofTable = (database: string, name: string): string => {
    const table = databases[database]![name];
    if (!table) throw new SqlError(`Couldn't find table: "${name}"`);
    if (table.view)
      return has.includes('no-create-info') ? '' : `CREATE OR REPLACE VIEW ${quoted(name)} AS ${table.view};\n`;
    const query = new Reader(`select * from ${quoted(name)} where ${options.where ?? 1}`, 'mysql');
    const { rows = [], columns = [], numbers } = runStatement(query, { ...session, database });
    const values = rows.map((row) => `(${row.map((one, at) => (numbers?.[at] ? (one ?? 'NULL') : literal(one)))})`);
    const into = `${verb} INTO ${quoted(name)} ${has.includes('complete-insert') ? `(${quoted(...columns)}) ` : ''}VALUES `;
    const inserts = has.includes('skip-extended-insert') || rows.length === 0 ? values : [values.join()];
    const drop =
      has.includes('compact') || has.includes('skip-add-drop-table') ? '' : `DROP TABLE IF EXISTS ${quoted(name)};\n`;
    const made = `${title(`Table structure for table ${quoted(name)}`)}${drop}${structure(name, table)}`;
    const filled = title(`Dumping data for table ${quoted(name)}`) + inserts.map((one) => `${into}${one};\n`).join('');
    return (has.includes('no-create-info') ? '' : made) + (has.includes('no-data') ? '' : filled);
  };
  const named = options.all ? Object.keys(databases).sort() : options.databases;
  const parts = (named ?? [session.database]).map((database) => {
    if (!databases[database])
      throw new SqlError(`Got error: 1049: Unknown database '${database}' when selecting the database`);
    const drop = has.includes('add-drop-database') ? `/*!40000 DROP DATABASE IF EXISTS ${quoted(database)}*/;\n\n` : '';
    const made = has.includes('no-create-db')
      ? ''
      : `CREATE DATABASE /*!32312 IF NOT EXISTS*/ ${quoted(database)};\n\n`;
    // Views come after the tables, in order of creation.
    const all = Object.keys(databases[database]);
    const views = all.filter((name) => databases[database]![name]!.view);
    const tables = (options.tables ?? [...all.filter((name) => !views.includes(name)).sort(), ...views])
      .filter((name) => !options.without?.includes(`${database}.${name}`))
      .map((name) => ofTable(database, name));
    // Dumps the accounts as `CREATE USER` statements, where a real dump has the rows of `mysql.user`.
    const accounts = Object.entries(database === 'mysql' && session.user === 'root' ? loginsOf(session.data) : {}).map(
      ([account, [password = '']]) =>
        `CREATE USER IF NOT EXISTS ${splitAccount(account).map(literal).join('@')} IDENTIFIED BY ${literal(password)};\n`,
    );
    const use = `${title(`Current Database: ${quoted(database)}`)}${drop}${made}USE ${quoted(database)};\n`;
    return (named ? use : '') + [...accounts, ...tables].join('');
  });
  if (!has.includes('compact')) parts.unshift('/*!40014 SET FOREIGN_KEY_CHECKS=0 */;\n');
  if (isPlain) return parts.join('');
  const { version, now } = session.known;
  const tool = String(version).includes('MariaDB') ? 'MariaDB dump 10.19' : 'MySQL dump 10.13';
  const head = `-- ${tool}  Distrib ${version}, for Linux (x86_64)\n--\n-- Host: localhost    Database: ${session.database}\n-- ${'-'.repeat(54)}\n-- Server version\t${version}\n`;
  return `${head}${parts.join('')}\n-- Dump completed${has.includes('skip-dump-date') ? '' : ` on ${String(now).replace(' 0', '  ')}`}\n`;
}
