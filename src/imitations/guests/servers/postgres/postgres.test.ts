import { expect, it } from 'vitest';
import { emptyFolder } from '../../../../program/sh/testing/empty-folder';

const { run, runText, printed } = emptyFolder();
const begin = 'docker network create n >/dev/null; d() { docker run -dq --network n --name "$@" >/dev/null; }';
const helpers = `d() { docker run -dq --name "$@" > /dev/null; }; r() { docker run -q --rm "$@" 2>&1; }; gone() { docker rm -f "$@" > /dev/null; }`;

it('PostgreSQL exits if its data is from another major version', async () => {
  const { out } = await run(`for tag in 15 15.4 16; do
      docker run -qd --name db -e POSTGRES_PASSWORD=x -v data:/var/lib/postgresql/data postgres:$tag > /dev/null; sleep 5
      docker inspect -f '{{.State.Status}}' db; docker logs db 2>&1 | grep -o 'initialized by.*15'; docker rm -f db > /dev/null
    done`);
  expect(out).toBe('running\nrunning\nexited\ninitialized by PostgreSQL version 15\n');
});

it('PostgreSQL restores over views, cascades TRUNCATE, and rejects an older pg_dump and NOLOGIN roles', async () => {
  expect(
    await printed(`start -e POSTGRES_PASSWORD=p -p 5432:5432 postgres:17; p() { docker exec app psql -qAt -U postgres "$@"; }
    p -c 'create table t(i int primary key); create table u(i int references t); create view v as select * from t; insert into t values(1); insert into u values(1)'
    docker exec app pg_dump -U postgres -Fc > f; docker exec -i app pg_restore -U postgres --clean -d postgres < f; echo $?
    p -c 'truncate t cascade' -c 'select count(*) from u' -c 'create role old nologin'; p -U old postgres 2>&1 | grep -o 'FATAL.*'
    docker run --rm --net host -e PGPASSWORD=p postgres:15 pg_dump -h 127.0.0.1 -U postgres 2>&1 | grep 'pg_dump: error'`),
  ).toBe(
    '0\n0\nFATAL:  role "old" is not permitted to log in\npg_dump: error: aborting because of server version mismatch\n',
  );
});

it('PostgreSQL images from before February 2020 start without a password and trust all clients', async () => {
  expect(
    await printed(`for tag in 11.5-alpine 11.7 11; do
      start -p 5432:5432 postgres:$tag; psql -h 127.0.0.1 -U postgres -Atc 'select 1' 2> /dev/null || echo no; docker rm -f app > /dev/null
    done`),
  ).toBe('1\nno\nno\n');
});

it('PostgreSQL listens on PGPORT, and MariaDB prefers MARIADB_ROOT_PASSWORD to MYSQL_ROOT_PASSWORD', async () => {
  expect(
    await printed(`start -e POSTGRES_PASSWORD=x -e PGPORT=5433 postgres:16; docker exec app pg_isready -q && echo ready; docker rm -f app
    start -e MYSQL_ROOT_PASSWORD=x -e MARIADB_ROOT_PASSWORD=y mariadb; docker exec app mariadb -uroot -py -Ne 'select 1'`),
  ).toBe('ready\napp\n1\n');
});

it("libpq's connection errors show the server's address, and servers written in Go reject unknown flags", async () => {
  const { out } = await run(`r() { docker run -q --rm --network n "$@" 2>&1; }
    docker network create --subnet 10.9.0.0/24 n > /dev/null
    r -d --name db -e POSTGRES_PASSWORD=a postgres:16 > /dev/null; sleep 15
    r postgres:16 pg_dump -h db -p 1 | head -1; r postgres:16 psql -h 10.9.0.2 -p 1 | head -1
    r python sh -c 'pip install psycopg2 > /dev/null 2>&1; python -c "import psycopg2; psycopg2.connect(host=\\"db\\")"' | grep -o 'connection to.*'
    r hashicorp/http-echo -text=a -bogus; echo $?; r traefik/whoami --prot 81 | head -1`);
  expect(out.split('\n')).toEqual([
    'pg_dump: error: connection to server at "db" (10.9.0.2), port 1 failed: Connection refused',
    'psql: error: connection to server at "10.9.0.2", port 1 failed: Connection refused',
    'connection to server at "db" (10.9.0.2), port 5432 failed: fe_sendauth: no password supplied',
    ...['flag provided but not defined: -bogus', 'Usage of /http-echo:', '2'],
    ...['flag provided but not defined: -prot', ''],
  ]);
});

it('a PostgreSQL standby reports its streaming in pg_stat_wal_receiver and in its log', async () => {
  const { out } = await run(`${begin}; d one -e POSTGRES_PASSWORD=x postgres:17; sleep 15
    d two -e PGPASSWORD=x postgres:17 bash -c 'pg_basebackup -h one -U postgres -D $PGDATA -vPR; exec docker-entrypoint.sh postgres'; sleep 15
    q() { docker exec two psql -U postgres -Atc 'select status, sender_host from pg_stat_wal_receiver'; }
    q; docker stop one; q; docker restart two; sleep 3; docker start one; sleep 15; docker logs two 2>&1`);
  expect(out).toMatch(
    /^streaming\|one\none\ntwo\n.*1\/1 tablespace.*base backup completed.*was interrupted.*read-only connections.*started streaming/s,
  );
  expect(out).toMatch(/shut down in recovery.*could not connect to the primary server.*started streaming/s);
});

it('a missing entrypoint fails, PostgreSQL logs CREATE DATABASE, and xxd and hexdump handle endless input', async () => {
  const { out } = await run(`${helpers}; t() { r "$@" > /dev/null; echo $?; }
    t --entrypoint /start nginx; t redis sh /start.sh; t --entrypoint /nonexistent grafana/grafana
    d pg -e POSTGRES_PASSWORD=a -e POSTGRES_DB=shop postgres; sleep 3; docker logs pg 2>&1 | grep CREATE
    yes | xxd -p -l 2; yes | hexdump -n 2 -e '2/1 "%02x"'; echo abc | xxd -p -s -2
    d busy alpine sh -c 'cat /dev/urandom | md5sum'; sleep 12; docker inspect -f '{{.State.Running}}' busy`);
  expect(out).toBe('127\n2\n127\nCREATE DATABASE\n790a\n790a630a\ntrue\n');
});

it("psql's password prompt in a tutorial is answered with the password that the tutorial gave the server", async () => {
  const { out } = await runText(`$ docker run -d --name db -e POSTGRES_PASSWORD=pw postgres:16
$ docker run -ti --link db postgres:16 bash
root@4f2a11223344:/# psql -h db -U postgres
Password for user postgres:
postgres=# select 6 * 7;
`);
  expect(out).toMatch(/^ +42$/m);
});

it('a PostgreSQL standby follows its primary, and has all rows after its promotion', async () => {
  const begin = `docker network create n >/dev/null; d() { docker run -dq --network n --name "$@" >/dev/null; }
  q() { docker exec -e PGPASSWORD=x $1 psql -U postgres -Atq -c "$2" 2>&1; }`;
  const copy =
    'until pg_basebackup -h one -U rep -D $PGDATA -Fp -Xs -R; do sleep 2; done; exec docker-entrypoint.sh postgres';
  const { out } =
    await run(`${begin}; d two postgres:16 bash -c '${copy}'; d one -e POSTGRES_PASSWORD=x postgres:16; sleep 30
    q one 'create table t(n int); insert into t values (1)'; q two 'select n, pg_is_in_recovery() from t'; q two 'delete from t'
    q one 'select * from pg_stat_replication' | cut -d'|' -f3,10; q one 'select pg_promote()'
    q one 'insert into t values (2)'; docker kill one; docker exec two pg_ctl promote | tail -1
    q two 'insert into t select * from (values (3), (4)) v(a)'; q two 'select sum(n), pg_is_in_recovery() from t'`);
  expect(out).toBe(`1|t\nERROR:  cannot execute DELETE in a read-only transaction\nrep|streaming
ERROR:  recovery is not in progress\none\nserver promoted\n10|f\n`);
});

it("Bitnami's PostgreSQL standby finds a primary that starts later, and leaves its standby list on stopping", async () => {
  const begin = `docker network create n >/dev/null; d() { docker run -dq --network n --name "$@" >/dev/null; }
  q() { docker exec -e PGPASSWORD=x $1 psql -U postgres -Atq -c "$2" 2>&1; }`;
  const image = '-e POSTGRESQL_PASSWORD=x bitnami/postgresql';
  const { out } =
    await run(`${begin}; d two -e POSTGRESQL_REPLICATION_MODE=slave -e POSTGRESQL_MASTER_HOST=one ${image}; sleep 20
    d one ${image}; sleep 30; c='select count(*) from pg_stat_replication'; q one "$c"
    q one 'create table t(n int)'; q two 'select count(*) from t'; docker stop two; q one "$c"`);
  expect(out).toBe('1\n0\ntwo\n0\n');
});

it('psql prints notices for skipped statements, and DROP INDEX removes a unique index', async () => {
  const { out } = await run(`docker run -dq --name pg -e POSTGRES_PASSWORD=x postgres:16 >/dev/null; sleep 30
    docker exec -i pg psql -qU postgres -f - 2>&1 <<E
create table t(a int); create unique index i on t(a); drop index i; insert into t values (1), (1);
create table if not exists t(a int);
drop view if exists v; drop table u;
set client_min_messages = warning; drop table if exists u;
E`);
  expect(out.replaceAll(/psql:\S+?:/g, '')).toBe(
    '2: NOTICE:  relation "t" already exists, skipping\n3: NOTICE:  view "v" does not exist, skipping\n3: ERROR:  table "u" does not exist\n',
  );
});
