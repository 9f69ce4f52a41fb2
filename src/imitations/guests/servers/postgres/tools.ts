import { derive } from '../../../../simulation/unix/derive';
import { hasPerson, readNewPassword } from '../../../../simulation/unix/input';
import { readOptions } from '../../../../simulation/unix/options';
import type { Program } from '../../../../simulation/unix/process';
import { connect } from '../../../../simulation/unix/programs/network/connection';
import { psql } from './psql';

const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`;

/** Creates a tool such as `createdb` or `dropuser`, which runs one statement through `psql`. */
function wrapper(statement: (name: string, options: ReturnType<typeof readOptions>) => string, needs: string): Program {
  return function* (process) {
    const options = readOptions(process.argv.slice(1), {
      flags: 'ewWisdrSDRP',
      values: 'hpUOTEl',
      long: {
        host: 'h',
        port: 'p',
        username: 'U',
        owner: 'O',
        template: 'T',
        encoding: 'E',
        superuser: 's',
        'if-exists': 'i',
        pwprompt: 'P',
      },
    });
    const tool = process.argv[0]!.replace(/^.*\//, '');
    const name = options.operands[0] ?? (tool === 'createdb' ? (options.value('U') ?? process.user) : undefined);
    if (!name) {
      process.stderr(`${tool}: error: missing required argument ${needs}\n`);
      return 1;
    }
    const asks = tool === 'createuser' && options.has('P') && hasPerson(process);
    const password = asks ? yield* readNewPassword(process, 'Enter password for new role: ', 'Enter it again: ') : '';
    if (password === undefined) {
      process.stderr("Passwords didn't match.\n");
      return 1;
    }
    const text = statement(name, options) + (password && ` PASSWORD '${password.replaceAll("'", "''")}'`);
    const place = ['h', 'p', 'U'].flatMap((one) => (options.value(one) ? [`-${one}`, options.value(one)!] : []));
    let error = '';
    const result = psql(
      derive(process, {
        argv: ['psql', ...place, '-q', '-d', 'postgres', '-c', text],
        stderr: (line) => {
          error += line;
        },
      }),
    );
    const code = typeof result === 'number' ? result : yield* result;
    const what = { createdb: 'database creation', dropdb: 'database removal', createuser: 'creation of new role' }[
      tool
    ];
    const told = error
      .replace(/^psql: /, `${tool}: `)
      .replace(/^ERROR:/, `${tool}: error: ${what ?? `removal of role "${name}"`} failed: ERROR:`);
    if (error !== '') process.stderr(told);
    return code === 0 ? 0 : 1;
  };
}

export const createdb = wrapper(
  (name, options) =>
    `CREATE DATABASE ${quoted(name)}${options.value('O') ? ` OWNER ${quoted(options.value('O')!)}` : ''} TEMPLATE ${quoted(options.value('T') ?? 'template1')}`,
  'database name',
);
export const dropdb = wrapper(
  (name, options) => `DROP DATABASE ${options.has('i') ? 'IF EXISTS ' : ''}${quoted(name)}`,
  'database name',
);
export const createuser = wrapper(
  (name, options) => `CREATE ROLE ${quoted(name)} LOGIN${options.has('s') ? ' SUPERUSER' : ''}`,
  'role name',
);
export const dropuser = wrapper(
  (name, options) => `DROP ROLE ${options.has('i') ? 'IF EXISTS ' : ''}${quoted(name)}`,
  'role name',
);

/** Imitates `pg_isready`, which reports whether a server accepts connections. */
export const pgIsReady: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), {
    flags: 'q',
    values: 'hpUdt',
    long: { host: 'h', port: 'p', username: 'U', dbname: 'd', timeout: 't', quiet: 'q' },
  });
  const named = options.value('h') ?? process.env.get('PGHOST');
  const host = named?.startsWith('/') ? undefined : named;
  const port = Number(options.value('p') ?? process.env.get('PGPORT') ?? 5_432);
  // Without a host, `pg_isready` on a machine fails, because it can't reach the socket file inside a container.
  const isReached = host !== undefined || !process.outside;
  const ready = isReached && (yield* connect(process, host ?? '127.0.0.1', port)).kind === 'open';
  if (!options.has('q'))
    process.stdout(`${host ?? '/var/run/postgresql'}:${port} - ${ready ? 'accepting connections' : 'no response'}\n`);
  return ready ? 0 : 2;
};
