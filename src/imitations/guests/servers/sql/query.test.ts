// The expected results are from real PostgreSQL 16 and MySQL 9 servers.
import { expect, it } from 'vitest';
import { exec, run, testNode } from '../../../../simulation/daemon/testing/node';
import { second } from '../../../../simulation/runtime';

function server(image: string, variables: string[], client: string[]) {
  const { daemon, sim } = testNode({ preload: [image] });
  const container = run(daemon, image, [], { Env: variables });
  sim.runFor(40 * second);
  const shell = (text: string) => exec(daemon, container, ['sh', '-c', text]);
  const ask = (text: string) => {
    const { out, err } = exec(daemon, container, [...client, text]);
    return (out + err).trimEnd();
  };
  return { ask, shell };
}
const postgres = () => server('postgres:16', ['POSTGRES_PASSWORD=pw', 'PGUSER=postgres'], ['psql', '-qAt', '-c']);
const mysql = () => server('mysql:8', ['MYSQL_ALLOW_EMPTY_PASSWORD=1', 'MYSQL_DATABASE=d'], ['mysql', '-N', 'd', '-e']);

it('PostgreSQL and MySQL each follow their own rules for division, casts and the || operator', () => {
  const { ask } = postgres();
  expect(ask("select 7/2, 7::float/2, 1.0/4, 7 % 4, 2.567::numeric(4,1), 'a' || 'b', length('')")).toBe(
    '3|3.5|0.25000000000000000000|3|2.6|ab|0',
  );
  expect(ask('select 1/0')).toBe('ERROR:  division by zero');
  expect(ask("select '2026-01-31'::date + interval '1 month'")).toBe('2026-02-28 00:00:00');
  expect(mysql().ask("select 7/2, 7 div 2, 1/0, 'a' || 'b', '2026-03-01' - interval 1 day")).toBe(
    '3.5000\t3\tNULL\t0\t2026-02-28',
  );
});

it('generate_series fills a table, and the primary key still rejects duplicates', () => {
  const { ask } = postgres();
  ask(
    "create table t (id int primary key, k text); insert into t select n, 'k' || n % 2 from generate_series(1, 300) n",
  );
  ask('insert into t values (generate_series(301, 303), md5(random()::text))');
  expect(ask('select count(distinct k), sum(case when id > 300 then 1 else 0 end) from t')).toBe('5|3');
  expect(ask('insert into t (id) select generate_series(400, 600) union all select 401')).toContain('duplicate key');
  expect(ask('select generate_series(1, 1000000)')).toContain('up to 100000');
});

it('PostgreSQL evaluates UNION, WITH and subqueries', () => {
  const { ask } = postgres();
  expect(ask('select 1 a, 1.50 union all select 2, 2.25 union select 1, 1.50 order by a desc')).toBe('2|2.25\n1|1.50');
  expect(ask('with a as (select generate_series(1, 3) n) select n from a where n = (select max(n) from a)')).toBe('3');
  expect(ask("select string_agg(n::text, '-') from (select 1 n union select 2) x")).toBe('1-2');
});

it("an SQL view shows the table's current rows, and survives a dump and restore", () => {
  const tables =
    'create table t as select 1 n; create view big as select n from t where n > 1; insert into t values (2)';
  const { ask, shell } = postgres();
  ask(tables);
  expect(ask('delete from big')).toContain('only reads views');
  expect(ask('create or replace view big as select n from big')).toContain('ERROR');
  expect(shell("createdb b; pg_dump | psql -q b > /dev/null; psql b -Atc 'table big' -c '\\dv'").out).toBe(
    '2\npublic|big|view|postgres\n',
  );
  const other = mysql();
  other.ask(`${tables}; create database b`);
  expect(other.shell("mysqldump d | mysql b; mysql b -Ne 'select * from big'").out).toBe('2\n');
});

it("psql shows database owners, role attributes and the server's address", () => {
  const { ask, shell } = postgres();
  ask('create user app createdb; create role readers');
  ask('create database shop owner app');
  expect(ask('\\du')).toMatch(/^app\|Create DB\n.*\nreaders\|Cannot login$/);
  expect(ask('\\l')).toContain('shop|app|');
  expect(ask('select inet_server_addr() is null')).toBe('t');
  expect(shell("PGPASSWORD=pw psql -h $(hostname -i) -xc 'select inet_server_addr() a'").out).toBe(
    '-[ RECORD 1 ]-\na | 172.17.0.2\n\n',
  );
});
