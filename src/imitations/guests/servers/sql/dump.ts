import type { DumpOptions, SqlResult } from './client';
import { constraintsOf } from './constraints';
import { escapeCopyValue } from './copy';
import { quotedName as q } from './functions';
import type { Reader, Value } from './reader';
import { SqlError } from './reader';
import { bareTableName, fitsName, matchesTablePattern, schemaOf, schemasOf, searchPath, tableKey } from './schemas';
import type { Session } from './session';
import type { Column, Table } from './tables';
import { attributesOf, uniqueKeys } from './tables';

const literal = (value: Value): string =>
  value === null ? 'NULL' : typeof value === 'string' ? `'${value.replaceAll("'", "''")}'` : String(value);

const settings = (version: string): string =>
  `SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
${Number.parseInt(version, 10) >= 17 ? 'SET transaction_timeout = 0;\n' : ''}SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

`;

/** Returns the schema-qualified name of a table or sequence. */
const full = (key: string): string => `${q(schemaOf(key))}.${q(bareTableName(key))}`;

/** Returns the statements that `pg_dump` writes for a database. */
export function postgresDump(session: Session, options: DumpOptions): string {
  const { data, database, known } = session;
  const isAmong = (key: string, patterns: readonly string[] = []) =>
    patterns.some((one) => matchesTablePattern(one, key, session));
  const isDumped = (schema: string) =>
    (options.schemas ?? ['*']).some((one) => fitsName(one, schema)) &&
    !options.withoutSchemas?.some((one) => fitsName(one, schema));
  const schemas = Object.keys(schemasOf(session)).filter((one) => one !== 'public' && !options.tables && isDumped(one));
  const owner = Object.keys(data.users)[0]!;
  const version = /PostgreSQL (\S+ \([^)]*\)|\S+)/.exec(String(known.version))?.[1] ?? '17.5';
  const { has } = options;
  const chosen = Object.entries(data.databases[database] ?? {}).filter(
    ([name]) =>
      (options.tables ? isAmong(name, options.tables) : isDumped(schemaOf(name))) && !isAmong(name, options.without),
  );
  const views = chosen.filter(([, { view }]) => view);
  const tables = chosen.filter(([, { view }]) => !view).sort(([a], [b]) => (a < b ? -1 : 1));
  const depthOf = ({ constraints = [] }: Table, above: readonly string[] = []): number =>
    Math.max(
      0,
      ...tables.map(([name, table]) =>
        !above.includes(name) && constraints.some(({ parent }) => parent === name)
          ? 1 + depthOf(table, [...above, name])
          : 0,
      ),
    );
  // A data-only dump is restored into tables that already have foreign keys, so parent tables come first.
  if (has.includes('data-only')) tables.sort(([, a], [, b]) => depthOf(a) - depthOf(b));
  if (options.tables && chosen.length === 0) throw new SqlError('no matching tables were found');
  const item = (title: string, type: string, text: string): string =>
    `--\n-- ${type === 'TABLE DATA' ? 'Data for ' : ''}Name: ${bareTableName(title)}; Type: ${type}; Schema: ${type === 'SCHEMA' ? '-' : schemaOf(title)}; Owner: ${has.includes('no-owner') ? '-' : owner}\n--\n\n${text}\n\n`;
  const owned = (kind: string, name: string): string =>
    has.includes('no-owner') ? '' : `\n\nALTER ${kind} ${full(name)} OWNER TO ${q(owner)};`;
  const counters = tables.flatMap(([name, table]) =>
    table.columns.filter(({ counts }) => counts).map((column) => ({ name, table, column })),
  );
  const lineOf = ({ name, type, notNull, default: given }: Column, { primary }: Table): string => {
    const value = given?.startsWith("'") && !given.includes('::') ? `${given}::${type.replace(/\(.*/, '')}` : given;
    const isNeeded = notNull || primary.includes(name);
    return `    ${q(name)} ${type}${value === undefined ? '' : ` DEFAULT ${value}`}${isNeeded ? ' NOT NULL' : ''}`;
  };
  const structure = tables.flatMap(([name, table]) => {
    const lines = table.columns.map((column) => lineOf(column, table)).join(',\n');
    const own = counters
      .filter((one) => one.name === name)
      .flatMap(({ column }) => {
        const sequence = `${name}_${column.name}_seq`;
        const as = column.type === 'bigint' ? '' : `\n    AS ${column.type}`;
        const made = `CREATE SEQUENCE ${full(sequence)}${as}\n    START WITH 1\n    INCREMENT BY 1\n    NO MINVALUE\n    NO MAXVALUE\n    CACHE 1;\n`;
        const by = `ALTER SEQUENCE ${full(sequence)} OWNED BY ${full(name)}.${q(column.name)};\n`;
        return [
          item(sequence, 'SEQUENCE', made + owned('SEQUENCE', sequence)),
          item(sequence, 'SEQUENCE OWNED BY', by),
        ];
      });
    return [item(name, 'TABLE', `CREATE TABLE ${full(name)} (\n${lines}\n);\n${owned('TABLE', name)}`), ...own];
  });
  for (const [name, { view, path }] of views) {
    const made = `CREATE VIEW ${full(name)} AS\n ${view};\n`;
    const text = path ? `SET search_path = ${path.split(', ').map(q).join(', ')};\n${made}RESET search_path;\n` : made;
    structure.push(item(name, 'VIEW', text + owned('VIEW', name)));
  }
  structure.unshift(...schemas.map((one) => item(one, 'SCHEMA', `CREATE SCHEMA ${q(one)};\n`)));
  const defaults = counters.map(({ name, column: { name: column } }) =>
    item(
      `${name} ${column}`,
      'DEFAULT',
      `ALTER TABLE ONLY ${full(name)} ALTER COLUMN ${q(column)} SET DEFAULT nextval('${full(`${name}_${column}_seq`)}'::regclass);\n`,
    ),
  );
  const rows = tables
    .filter(([name]) => !isAmong(name, options.withoutData))
    .map(([name, { columns, rows: values }]) => {
      const inserts = values
        .map((row) => `INSERT INTO ${full(name)} VALUES (${row.map(literal).join(', ')});\n`)
        .join('');
      const lines = values.map((row) => `${row.map(escapeCopyValue).join('\t')}\n`).join('');
      const copy = `COPY ${full(name)} (${columns.map((column) => q(column.name)).join(', ')}) FROM stdin;\n${lines}\\.\n`;
      return item(name, 'TABLE DATA', has.includes('inserts') ? inserts : copy);
    });
  const numbers = counters.map(({ name, table: { next }, column }) =>
    item(
      `${name}_${column.name}_seq`,
      'SEQUENCE SET',
      `SELECT pg_catalog.setval('${full(`${name}_${column.name}_seq`)}', ${Math.max(1, next - 1)}, ${next > 1});\n`,
    ),
  );
  const keys = tables.flatMap(([name, table]) => {
    const { primary } = table;
    const key = (title: string, text: string): string =>
      item(
        `${name} ${title}`,
        'CONSTRAINT',
        `ALTER TABLE ONLY ${full(name)}\n    ADD CONSTRAINT ${q(title)} ${text};\n`,
      );
    return [
      ...uniqueKeys(table, bareTableName(name), 'postgres').map((one) =>
        key(one.name, `UNIQUE (${one.columns.map(q).join(', ')})`),
      ),
      ...(primary.length > 0 ? [key(`${bareTableName(name)}_pkey`, `PRIMARY KEY (${primary.map(q).join(', ')})`)] : []),
    ];
  });
  for (const [name, table] of tables)
    for (const rule of constraintsOf(table, name, 'postgres', q, full))
      keys.push(
        item(
          `${name} ${rule.name}`,
          rule.check ? 'CHECK CONSTRAINT' : 'FK CONSTRAINT',
          `ALTER TABLE ONLY ${full(name)}\n    ADD CONSTRAINT ${q(rule.name)} ${rule.text};\n`,
        ),
      );
  const exists = has.includes('if-exists') ? 'IF EXISTS ' : '';
  const drops =
    has.includes('clean') && !has.includes('create')
      ? `${[...views.toReversed(), ...tables].map(([name, { view }]) => `DROP ${view ? 'VIEW' : 'TABLE'} ${exists}${full(name)};\n`).join('')}${schemas.map((one) => `DROP SCHEMA ${exists}${q(one)};\n`).join('')}\n`
      : '';
  const made = has.includes('create')
    ? `${has.includes('clean') ? `DROP DATABASE ${exists}${q(database)};\n` : ''}CREATE DATABASE ${q(database)} WITH TEMPLATE = template0 ENCODING = 'UTF8' LOCALE_PROVIDER = libc LOCALE = 'en_US.utf8';\n\n\nALTER DATABASE ${q(database)} OWNER TO ${q(data.owners?.[database] ?? owner)};\n\n\\connect ${q(database)}\n\n${settings(version)}`
    : '';
  const all = [
    ...(has.includes('data-only')
      ? []
      : ["SET default_tablespace = '';\n\nSET default_table_access_method = heap;\n\n", ...structure, ...defaults]),
    ...(has.includes('schema-only') ? [] : [...rows, ...numbers]),
    ...(has.includes('data-only') ? [] : keys),
  ];
  const title = `--\n-- PostgreSQL database dump\n--\n\n-- Dumped from database version ${version}\n-- Dumped by pg_dump version ${version}\n\n`;
  return `${title}${settings(version)}${made}${drops}${chosen.length + schemas.length > 0 ? all.join('') : ''}--\n-- PostgreSQL database dump complete\n--\n\n`;
}

/** Returns the statements that `pg_dumpall` writes: the roles, then each database. */
export function clusterDump(session: Session, options: DumpOptions): string {
  const { users, databases } = session.data;
  const { has } = options;
  const rights = (name: string): string =>
    'superuser inherit createrole createdb login replication bypassrls'
      .replace(/\w+/g, (one) =>
        one === 'inherit' || attributesOf(session.data, name).includes(one) ? one : `no${one}`,
      )
      .toUpperCase();
  const roles = Object.entries(users)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(
      ([name, password]) =>
        `CREATE ROLE ${q(name)};\nALTER ROLE ${q(name)} WITH ${rights(name)} PASSWORD ${literal(password)};\n`,
    );
  const parts = ['template1', ...Object.keys(databases).sort()].map((database) => {
    const isOwn = database !== 'postgres' && database !== 'template1';
    const text = postgresDump({ ...session, database }, { has: [...has, 'if-exists', ...(isOwn ? ['create'] : [])] });
    return `--\n-- Database "${database}" dump\n--\n\n${isOwn ? '' : `\\connect ${q(database)}\n\n`}${text}`;
  });
  return `--\n-- PostgreSQL database cluster dump\n--\n\nSET default_transaction_read_only = off;\n\nSET client_encoding = 'UTF8';\nSET standard_conforming_strings = on;\n\n--\n-- Roles\n--\n\n${roles.join('')}\n--\n-- User Configurations\n--\n\n\n\n\n\n\n--\n-- Databases\n--\n\n${has.includes('globals-only') ? '' : parts.join('')}--\n-- PostgreSQL database cluster dump complete\n--\n\n`;
}

/** Runs the statements that occur only in dumps, such as `setval`. Returns undefined for all others. */
export function runDumpStatement(reader: Reader, session: Session): SqlResult | undefined {
  if (session.dialect !== 'postgres') return undefined;
  if (reader.take('select pg_catalog . set_config')) {
    reader.skipStatement();
    return { columns: ['set_config'], rows: [['']] };
  }
  if (reader.take('select pg_catalog . setval (') || reader.take('select setval (')) {
    const [own = '', schema = searchPath(session)[0] ?? ''] = (reader.text() ?? '')
      .replaceAll('"', '')
      .split('.')
      .reverse();
    const sequence = tableKey(schema, own);
    reader.need(',');
    const value = reader.number() ?? 1;
    const isUsed = !reader.take(', false');
    reader.skipStatement();
    for (const [name, table] of Object.entries(session.data.databases[session.database] ?? {}))
      if (table.columns.some((column) => sequence === `${name}_${column.name}_seq`))
        table.next = isUsed ? value + 1 : value;
    return { columns: ['setval'], rows: [[value]] };
  }
  for (const action of ['create', 'alter', 'drop'])
    for (const kind of ['sequence', ...(action === 'alter' ? ['function', 'type', 'extension'] : [])])
      if (reader.take(`${action} ${kind}`)) {
        reader.skipStatement();
        return { tag: `${action} ${kind}`.toUpperCase() };
      }
  return undefined;
}
