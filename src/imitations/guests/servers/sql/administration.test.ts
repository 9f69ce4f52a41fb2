// Tests schemas, replication slots, privileges and channels. The expected output is from PostgreSQL 15, MySQL 9,
// MariaDB 10.11 and Redis 8.
import { expect, it } from 'vitest';
import { exec, run, testNode } from '../../../../simulation/daemon/testing/node';
import { second } from '../../../../simulation/runtime';

/** Starts a server, and returns a function that runs a script in its container. */
function started(image: string, ...Env: string[]) {
  const { daemon, sim } = testNode({ preload: [image] });
  const server = run(daemon, image, [], { Env });
  sim.runFor(30 * second);
  return (script: string) => exec(daemon, server, ['sh', '-c', `exec 2>&1; ${script}`]).out;
}

function postgres() {
  const sh = started('postgres', 'POSTGRES_PASSWORD=pw', 'PGUSER=postgres');
  return { sh, ask: (text: string, database = 'postgres') => sh(`psql -qtA -d ${database} <<'E'\n${text}\nE`) };
}

const tables = `create schema app; create table t (a text); insert into t values ('public');
  set search_path to app, public; create table t (id serial primary key, a text); insert into t (a) values ('app');
  create table c (t int references t); create view v as select a from t;`;

it('PostgreSQL schemas hold separate tables of the same name, and search_path selects among them', () => {
  const { sh, ask } = postgres();
  expect(ask(`${tables} show search_path; select a from t`)).toBe('app, public\napp\n');
  expect(ask('select a from t; select a from app.v;\n\\dt app.*\n\\dn a*')).toBe(
    'public\napp\napp|c|table|postgres\napp|t|table|postgres\napp|postgres\n',
  );
  expect(ask('insert into app.c values (9)')).toContain('"c" violates foreign key constraint "c_t_fkey"');
  expect(ask('select * from c; create table no.t (a int)')).toBe(
    'ERROR:  relation "c" does not exist\nERROR:  schema "no" does not exist\n',
  );
  expect(sh('PGOPTIONS=--search_path=app psql -tAc "select a from t"')).toBe('app\n');
  ask("alter role postgres set search_path = 'app'");
  expect(ask('select a from t; drop schema app')).toMatch(/^app\nERROR: {2}cannot drop schema app because/);
  expect(ask('drop schema app cascade; begin; create schema b; rollback;\n\\dn')).toBe('public|pg_database_owner\n');
});

it('restoring a pg_dump recreates the schemas and their tables', () => {
  const { sh, ask } = postgres();
  ask(`${tables} create database copy`);
  expect(sh('pg_dump | psql -q copy | grep ERROR; pg_dump -N app | grep -c app')).toBe('0\n');
  expect(sh('pg_dump -Fc | pg_restore --clean -d copy')).toBe('');
  expect(ask("insert into app.t (a) values ('b') returning id; select * from app.v", 'copy')).toBe('2\napp\nb\n');
});

it('PostgreSQL data from Swarmscope releases without schemas has its tables in the public schema', () => {
  const { sh, ask } = postgres();
  const table = { columns: [{ name: 'a', type: 'text' }], primary: [], rows: [['old']], next: 1 };
  const data = { users: { postgres: 'pw' }, databases: { postgres: { 'a.b': table } } };
  sh(`echo '${JSON.stringify(data)}' > $PGDATA/tables.json`);
  expect(ask('select a from public."a.b";\n\\dt')).toBe('old\npublic|a.b|table|postgres\n');
  expect(ask('set search_path to app;\nselect a from "a.b";')).toMatch(/^(?:SET\n)?old\n$/);
});

it('PostgreSQL creates, lists and drops a replication slot, and rejects a duplicate', () => {
  const { ask } = postgres();
  const make = "select pg_create_physical_replication_slot('a');";
  const list = 'select slot_name, active from pg_replication_slots;';
  expect(ask(make + make + list)).toBe('(a,)\nERROR:  replication slot "a" already exists\na|f\n');
  expect(ask(`select pg_drop_replication_slot('a'); ${list}`)).toBe('\n');
});

it("MySQL's SHOW GRANTS lists granted privileges, and fails for those that the simulation can't track", () => {
  const sh = started('mysql:8', 'MYSQL_ALLOW_EMPTY_PASSWORD=1', 'MYSQL_DATABASE=shop', 'MYSQL_USER=app');
  const ask = (text: string) => sh(`mysql -Ne "${text}"`);
  ask("grant replication slave, process on *.* to 'app'@'%'; revoke process on *.* from app");
  expect(ask('show grants for app')).toBe(
    'GRANT REPLICATION SLAVE ON *.* TO `app`@`%`\nGRANT ALL PRIVILEGES ON `shop`.* TO `app`@`%`\n',
  );
  expect(ask('show grants for app@localhost')).toContain('ERROR 1141');
  expect(ask("create user 'a@b'@'c'; show grants for 'a@b'@'c'")).toBe('GRANT USAGE ON *.* TO `a@b`@`c`\n');
  expect(ask('grant backup_admin on *.* to app; show grants for app')).toContain("doesn't know the rights");
  expect(ask('show processlist')).toContain('\troot\tlocalhost\tNULL\tQuery\t0\tinit\tshow processlist\n');
});

it('redis-cli subscribe receives published messages until it exits', () => {
  const sh = started('redis');
  const publish = 'redis-cli publish news';
  const script = `redis-cli subscribe news > /tmp/o & sleep 1; ${publish} a; ${publish} b; sleep 0.1; kill $!; sleep 0.1; ${publish} c`;
  expect(sh(`${script}; xargs < /tmp/o`)).toBe('1\n1\n0\nsubscribe news 1 message news a message news b\n');
  const pattern = `timeout 2 redis-cli psubscribe 'n*' > /tmp/o & sleep 1; ${publish} a; wait; xargs < /tmp/o`;
  expect(sh(pattern)).toBe('1\npsubscribe n* 1 pmessage n* news a\n');
});
