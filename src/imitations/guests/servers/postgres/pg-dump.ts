import { bytesOf, contentOf } from '../../../../formats/octets';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { readAll } from '../../../../simulation/unix/input';
import { readOptions } from '../../../../simulation/unix/options';
import type { Process, Program } from '../../../../simulation/unix/process';
import { compressed } from '../../../../simulation/unix/programs/archives/gzip';
import { writeFile } from '../../../../simulation/unix/programs/text/tee';
import type { Run } from '../../../../simulation/unix/run-command';
import type { SqlAnswer } from '../sql/client';
import { askDump, askSql, inlineCopyData } from '../sql/client';
import { parsePostgresArgs, reportConnectionErrors } from './psql';

const spec = {
  flags: 'sacCOxvwWbIeglr1',
  values: 'hpUdftnFjTEZNS#',
  long: {
    host: 'h',
    port: 'p',
    username: 'U',
    dbname: 'd',
    file: 'f',
    table: 't',
    schema: 'n',
    'exclude-schema': 'N',
    format: 'F',
    jobs: 'j',
    compress: 'Z',
    'exclude-table': 'T',
    'exclude-table-data': '#',
    'roles-only': 'g',
    role: 'S',
    encoding: 'E',
    list: 'l',
    'no-password': 'w',
    'schema-only': 's',
    'data-only': 'a',
    clean: 'c',
    create: 'C',
    'no-owner': 'O',
    'no-privileges': 'x',
    'no-acl': 'x',
    verbose: 'v',
    inserts: 'I',
    'column-inserts': 'I',
    'if-exists': 'e',
    'globals-only': 'g',
  },
};

/** Maps the short flags in `spec` to the dump options that are sent to the server. */
const wishes: Readonly<Record<string, string>> = {
  s: 'schema-only',
  a: 'data-only',
  c: 'clean',
  C: 'create',
  O: 'no-owner',
  I: 'inserts',
  e: 'if-exists',
  g: 'globals-only',
  r: 'globals-only',
};

/** The first bytes of an archive for `pg_restore`. The database's name and its statements follow. */
const mark = 'PGDMP';

/** Writes text to the file that `-f` names, or to stdout. */
function put(process: Process, file: string | undefined, text: string): number {
  if (file !== undefined && file !== '-') return writeFile(process, file, text) ? 0 : 1;
  process.stdout(text);
  return 0;
}

function fail({ argv, stderr }: Process, why: string): number {
  stderr(`${argv[0]!.replace(/^.*\//, '')}: error: ${why}\n`);
  return 1;
}

function* dump(process: Process, all: boolean): Run {
  const options = readOptions(process.argv.slice(1), spec);
  const wanted = parsePostgresArgs(process, options, all ? ['postgres'] : undefined);
  const [format = 'p'] = options.value('F') ?? '';
  return yield* reportConnectionErrors(process, wanted, function* () {
    // Archive formats ignore `--clean` and `--create`, which `pg_restore` handles.
    const letters = Object.keys(wishes).filter((one) => options.has(one) && (format === 'p' || !'cC'.includes(one)));
    const [tables, without, withoutData, schemas, withoutSchemas] = [...'tT#nN'].map((letter) =>
      options.values.get(letter),
    );
    const has = letters.map((letter) => wishes[letter]!);
    const wish = { has, all, tables, without, withoutData, schemas, withoutSchemas };
    const text = yield* askDump(process, wanted.place, wish);
    if (typeof text !== 'string') return fail(process, text.error);
    const [, server = ''] = /^-- Dumped from database version (.*)/m.exec(text) ?? [];
    const own = (!process.outside && process.env.get('PG_VERSION')) || server;
    if (Number.parseInt(own, 10) < Number.parseInt(server, 10)) {
      fail(process, 'aborting because of server version mismatch');
      process.stderr(`pg_dump: detail: server version: ${server}; pg_dump version: ${own.replace(/-.*/, '')}\n`);
      return 1;
    }
    const file = options.value('f');
    const isPacked = !/^(?:0|none)$/.test(options.value('Z') ?? '0');
    if (format === 'p') return put(process, file, isPacked ? contentOf(compressed(bytesOf(text))) : text);
    if (format === 'd' && file === undefined) return fail(process, 'no output directory specified');
    if (format === 'd') process.fs.makeFolder(normalizePath(file!, process.cwd));
    return put(
      process,
      format === 'd' ? `${file}/toc.dat` : file,
      `${mark}-- ${wanted.place.headers.database}\n${text}`,
    );
  });
}

/** Imitates `pg_dump`, which prints statements that recreate a database's tables. */
export const pgDump: Program = (process) => dump(process, false);

/** Imitates `pg_dumpall`, which dumps the roles and all databases. */
export const pgDumpall: Program = (process) => dump(process, true);

/** Imitates `pg_restore`. It restores an archive from `pg_dump -Fc`, or prints its statements if `-d` is missing. */
export const pgRestore: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), spec);
  const wanted = parsePostgresArgs(process, options, []);
  const [file] = options.operands;
  const path = normalizePath(file ?? '', process.cwd);
  const text =
    file === undefined ? yield* readAll(process) : (process.fs.read(path) ?? process.fs.read(`${path}/toc.dat`));
  if (text === undefined) return fail(process, `could not open input file "${file}": No such file or directory`);
  if (text.length < mark.length) return fail(process, `input file is too short (read ${text.length}, expected 5)`);
  if (!text.startsWith(mark)) return fail(process, 'input file appears to be a text format dump. Please use psql.');
  // A real archive's table of contents precedes the data, so `-l` still works if the file is truncated well inside the
  // data.
  const isListed = options.has('l') && /^-- Data for Name: [\s\S]{2000}/m.test(text);
  if (!isListed && !/^-- PostgreSQL database dump complete\s+--\r*\n\r*\n/m.test(text))
    return fail(process, 'could not read from input file: end of file');
  const [head = '', ...parts] = text.slice(mark.length).split(/^(?=--\n-- (?:Data for )?Name: )/m);
  const items = parts
    .map((part) => {
      const [, name = '', type = '', schema = '', owner] =
        /Name: (.*); Type: (.*); Schema: (.*); Owner: (.*)/.exec(part) ?? [];
      return { part, name, type, schema, owner };
    })
    .filter(({ name, type, schema }) => {
      if (!type || options.values.get('N')?.includes(schema) || options.values.get('n')?.includes(schema) === false)
        return false;
      const isData = /DATA|SET/.test(type);
      return !options.has(isData ? 's' : 'a') && (options.values.get('t')?.includes(name) ?? true);
    });
  const database = /^-- (.*)/.exec(head)?.[1] ?? wanted.place.headers.database!;
  if (options.has('l')) {
    const lines = items.map(
      ({ name, type, schema, owner }, at) => `${215 + at}; 0 0 ${type} ${schema} ${name} ${owner}\n`,
    );
    return put(
      process,
      options.value('f'),
      `;\n;     dbname: ${database}\n;\n; Selected TOC Entries:\n;\n${lines.join('')}`,
    );
  }
  const body = items.map(({ part }) => part).join('');
  const drops = [...body.matchAll(/^CREATE (TABLE|VIEW|SCHEMA) ([^\s;]+)/gm)].map(
    ([, kind, name]) => `DROP ${kind} IF EXISTS ${name};\n`,
  );
  const whole = `${head}${options.has('c') ? drops.reverse().join('') : ''}${body}`;
  const made = `${options.has('c') ? `DROP DATABASE IF EXISTS "${database}";\n` : ''}CREATE DATABASE "${database}";\n`;
  if (options.value('d') === undefined)
    return put(process, options.value('f'), options.has('C') ? `${made}\\connect "${database}"\n${whole}` : whole);
  if (file === undefined && Number(options.value('j')) > 1)
    return fail(process, 'parallel restore from standard input is not supported');
  return yield* reportConnectionErrors(process, wanted, function* () {
    const ask = (statements: string, there = {}) =>
      askSql<SqlAnswer>(process, { ...wanted.place, headers: { ...wanted.place.headers, ...there } }, statements);
    const results = options.has('C') ? [...(yield* ask(made)).results] : [];
    results.push(...(yield* ask(inlineCopyData(whole), options.has('C') ? { database } : {})).results);
    const errors = results.flatMap(({ error }) => error ?? []);
    for (const error of errors) process.stderr(`pg_restore: error: could not execute query: ERROR:  ${error}\n`);
    if (errors.length > 0) process.stderr(`pg_restore: warning: errors ignored on restore: ${errors.length}\n`);
    return errors.length > 0 ? 1 : 0;
  });
};
