import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();
const start = (name: string, image = 'postgres:17') =>
  `docker run -dq --name ${name} -e POSTGRES_PASSWORD=p -e PGUSER=postgres ${image} > /dev/null; sleep 3`;

it('valkey-cli and keydb-cli work like redis-cli', async () => {
  const { out } = await run(`docker run -dq --name vk valkey/valkey:8 redis-server --requirepass x > /dev/null
    docker run -dq --name kd eqalpha/keydb > /dev/null; sleep 1
    docker exec -e VALKEYCLI_AUTH=x vk valkey-cli incr a; docker exec vk valkey-cli -u valkey://:x@localhost incr a
    docker exec kd keydb-cli ping; docker exec vk valkey-benchmark; echo $?`);
  expect(out).toBe('1\n2\nPONG\n1\n');
});

it("the pgvector and TimescaleDB images take PostgreSQL's version from their tag", async () => {
  const { out } = await run(`${start('v1', 'pgvector/pgvector:0.8.0-pg15')}
    ${start('v2', 'timescale/timescaledb:latest-pg16')}
    for one in v1 v2; do docker exec $one psql -Atc 'show server_version'; done`);
  expect(out).toMatch(/^15\.\d+ \(Debian .*\)\n16\.\d+\n$/);
});

it('DO blocks and format() create missing roles and tables, and a failed block changes nothing', async () => {
  const { out, err } = await run(`${start('blocks')}; docker exec -i blocks psql -qAt -v v=1 <<'END'
DO $$ BEGIN IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'x') THEN CREATE ROLE x; ELSE DROP ROLE x; END IF; END $$;
DO $$ BEGIN CREATE ROLE y; CREATE ROLE x; EXCEPTION WHEN duplicate_object THEN RAISE NOTICE '%!', SQLERRM; END $$;
DO $$ BEGIN CREATE ROLE y; CREATE POLICY p; EXCEPTION WHEN others THEN null; END $$;
DO $$ BEGIN CREATE ROLE y PASSWORD :'v'; END $$;
DO $$ BEGIN RAISE WARNING 'w'; CREATE DATABASE d; END $$;
DO $$ BEGIN IF to_regclass('"T"') IS NULL THEN EXECUTE format('CREATE TABLE %I (a int)', 'T'); END IF; END $$;
SELECT format('CREATE DATABASE %I', 'a-b') WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = 'a-b')\\gexec
SELECT format('%I %L', rolname, to_regclass('public."T"')) FROM pg_roles;
ALTER DATABASE "a-b" RENAME TO c;
ALTER DATABASE postgres RENAME TO z;
END`);
  expect(out).toBe(`postgres '"T"'\nx '"T"'\n`);
  expect(err.match(/^[A-Z]+: .*/gm)).toEqual([
    'NOTICE:  role "x" already exists!',
    `ERROR:  the simulated database doesn't know this statement, from "POLICY" on`,
    'ERROR:  syntax error at or near ":"',
    'WARNING:  w',
    'ERROR:  CREATE DATABASE cannot be executed from a function',
    'ERROR:  current database cannot be renamed',
  ]);
});

it("pg_restore rejects a truncated archive and -j with stdin, and psql -c doesn't substitute variables", async () => {
  const { out } = await run(`${start('tools')}; docker exec -i tools sh -c 'exec 2>&1; sh' <<'END'
psql -qc 'create table t (a int)'; pg_dump -Fc > /a
head -c 700 /a | pg_restore -l; pg_restore -j 2 -d postgres < /a; pg_restore -j 2 -c -d postgres /a; echo $?
psql -v pw=abc -c "ALTER USER postgres PASSWORD :'pw'"; echo $?
END`);
  expect(out).toBe(`pg_restore: error: could not read from input file: end of file
pg_restore: error: parallel restore from standard input is not supported
0
ERROR:  syntax error at or near ":"
1
`);
});
