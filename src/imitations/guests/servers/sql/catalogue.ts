import type { SqlResult } from './client';
import { memberOf } from './members';
import { bareTableName, fitsName, matchesTablePattern, schemaOf, schemasOf, shownName } from './schemas';
import type { Session } from './session';
import type { Column } from './tables';
import { attributesOf, uniqueKeys } from './tables';

const defaultOf = (table: string, { name, counts, default: given }: Column): string =>
  counts ? `nextval('${table}_${name}_seq'::regclass)` : (given ?? '');

const attributes = {
  superuser: 'Superuser',
  createrole: 'Create role',
  createdb: 'Create DB',
  login: 'Cannot login',
  replication: 'Replication',
  bypassrls: 'Bypass RLS',
};

/** Runs psql's listing commands, such as `\dt`, `\d TABLE`, `\l` and `\du`. Returns undefined for unknown ones. */
export function psqlListing(words: string, session: Session): SqlResult | undefined {
  const { data, database } = session;
  const owner = Object.keys(data.users)[0]!;
  const tables = data.databases[database] ?? {};
  const [command = '', name] = words.replace(/;$/, '').split(/\s+/);
  const release = Number(/\d+/.exec(String(session.known.version))?.[0] ?? 17);
  const meant = Object.entries(tables).filter(([key]) => matchesTablePattern(name ?? '*', key, session));
  const none = name ? `Did not find any relation named "${name}".` : 'Did not find any relations.';
  if (/^\\d[tv+]*$/.test(command) && (name === undefined || /[tv]/.test(command))) {
    const kinds = command.replace(/[^tv]/g, '') || 'tvs';
    const rows = meant
      .flatMap(([key, { view, columns, owner: own = owner }]) => [
        [key, view ? 'view' : 'table', own],
        ...columns.filter(({ counts }) => counts).map((one) => [`${key}_${one.name}_seq`, 'sequence', own]),
      ])
      .filter(([, kind]) => kinds.includes(kind![0]!))
      .map(([key = '', ...rest]) => [schemaOf(key), bareTableName(key), ...rest])
      .sort((a, b) => (a.join('\0') < b.join('\0') ? -1 : 1));
    return { title: 'List of relations', columns: ['Schema', 'Name', 'Type', 'Owner'], rows, none };
  }
  if (command === '\\dn') {
    const rows = Object.entries(schemasOf(session))
      .filter(([one]) => fitsName(name ?? '*', one))
      .map(([one, own]) => [one, own === 'pg_database_owner' && release < 15 ? owner : own]);
    return { title: 'List of schemas', columns: ['Name', 'Owner'], rows: rows.sort() };
  }
  if (/^\\d\+?$/.test(command) && meant.length < 2) {
    const [key = '', table] = meant[0] ?? [];
    if (!table) return { columns: [], rows: [], none };
    const rows = table.columns.map((column) => [
      column.name,
      column.type,
      '',
      column.notNull || table.primary.includes(column.name) ? 'not null' : '',
      defaultOf(shownName(key, session), column),
    ]);
    const keys = [
      ...(table.primary.length > 0
        ? [`"${bareTableName(key)}_pkey" PRIMARY KEY, btree (${table.primary.join(', ')})`]
        : []),
      ...uniqueKeys(table, bareTableName(key), 'postgres').map(
        (key) => `"${key.name}" UNIQUE CONSTRAINT, btree (${key.columns.join(', ')})`,
      ),
    ];
    return {
      title: `${table.view ? 'View' : 'Table'} "${schemaOf(key)}.${bareTableName(key)}"`,
      columns: ['Column', 'Type', 'Collation', 'Nullable', 'Default'],
      rows,
      footer: keys.length > 0 ? ['Indexes:', ...keys.map((key) => `    ${key}`)] : [],
    };
  }
  if (/^\\l\+?$/.test(command)) {
    const access = `=c/${owner}\n${owner}=CTc/${owner}`;
    const names = [...Object.keys(data.databases), 'template0', 'template1'].sort();
    const since = (first: number, ...values: string[]) => (release >= first ? values : []);
    // Version 15 prints the ICU locale and the provider after the other locale columns, and has no rules column.
    const locale = (provider: string, collate: string, ctype: string, own: string, rules: string) =>
      release >= 16 ? [provider, collate, ctype, own, rules] : [collate, ctype, ...since(15, own, provider)];
    const titles = locale('Locale Provider', 'Collate', 'Ctype', release >= 17 ? 'Locale' : 'ICU Locale', 'ICU Rules');
    return {
      title: 'List of databases',
      columns: ['Name', 'Owner', 'Encoding', ...titles, 'Access privileges'],
      rows: names.map((one) => [
        one,
        data.owners?.[one] ?? owner,
        'UTF8',
        ...locale('libc', 'en_US.utf8', 'en_US.utf8', '', ''),
        /^template\d$/.test(one) ? access : '',
      ]),
    };
  }
  if (/^\\d[ug]\+?$/.test(command))
    return {
      title: 'List of roles',
      columns: ['Role name', 'Attributes', ...(release < 16 ? ['Member of'] : [])],
      rows: Object.keys(data.users)
        .sort()
        .map((one) => {
          const has = attributesOf(data, one);
          const shown = Object.entries(attributes).filter(([key]) => has.includes(key) !== (key === 'login'));
          return [one, shown.map(([, text]) => text).join(', '), ...(release < 16 ? [memberOf(data, one)] : [])];
        }),
      footer: [],
    };
  return undefined;
}
