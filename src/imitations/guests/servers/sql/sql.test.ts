import { describe, expect, it } from 'vitest';
import type { Container } from '../../../../simulation/daemon/containers/container';
import { exec, run, testNode } from '../../../../simulation/daemon/testing/node';
import { second } from '../../../../simulation/runtime';

describe('tables in PostgreSQL and MySQL', () => {
  it('PostgreSQL stores tables on its volume, so the next container has them', () => {
    const { daemon, sim } = testNode();
    const settings = { Env: ['POSTGRES_PASSWORD=pw', 'POSTGRES_DB=shop'] };
    const volume = { Binds: ['data:/var/lib/postgresql'] };
    const ask = (container: Container, text: string) =>
      exec(daemon, container, ['psql', '-U', 'postgres', '-d', 'shop', '-c', text]);
    const first = run(daemon, 'postgres', [], settings, volume);
    sim.runFor(10 * second);
    const table = 'create table notes (id serial primary key, text varchar(20) not null)';
    expect(ask(first, `${table}; insert into notes (text) values ('a'), ('b')`).out).toBe('CREATE TABLE\nINSERT 0 2\n');
    expect(ask(first, 'insert into notes values (3, null)').err).toContain('violates not-null constraint');
    expect(ask(first, 'merge into notes').err).toContain("doesn't know this statement");
    daemon.containers.remove(first, { force: true, volumes: false }, () => {});
    const next = run(daemon, 'postgres', [], settings, volume);
    sim.runFor(10 * second);
    expect(ask(next, "select count(*), max(text) as last from notes where text like '%'").out).toBe(
      ' count | last \n-------+------\n     2 | b\n(1 row)\n\n',
    );
  });

  it("PostgreSQL accepts DROP COLUMN IF EXISTS, and doesn't treat DROP CONSTRAINT as dropping a column", () => {
    const { daemon, sim } = testNode();
    const server = run(daemon, 'postgres', [], { Env: ['POSTGRES_PASSWORD=pw'] });
    sim.runFor(10 * second);
    const ask = (text: string) => exec(daemon, server, ['psql', '-U', 'postgres', '-c', text]);
    expect(ask('create table t (a int); alter table t drop column if exists b').out).toBe(
      'CREATE TABLE\nALTER TABLE\n',
    );
    expect(ask('alter table t drop constraint c').err).toContain("doesn't know this statement");
    expect(ask("insert into t values (interval '1 day')").err).toContain("doesn't know this statement");
  });

  it('MySQL runs the init scripts of a new volume in order', () => {
    const { daemon, sim } = testNode({ preload: ['mysql:8'] });
    daemon.disk.give('/init/1.sql', 'create table t (price decimal(10,2)); insert into t values (1.5), (2);');
    daemon.disk.give(
      '/init/2.sh',
      'echo "made by $MYSQL_USER"\nmysql -uroot "$MYSQL_DATABASE" -e "insert into t values (3)"',
    );
    const settings = { Env: ['MYSQL_ROOT_PASSWORD=pw', 'MYSQL_DATABASE=shop', 'MYSQL_USER=app', 'MYSQL_PASSWORD=a'] };
    const server = run(daemon, 'mysql:8', [], settings, { Binds: ['/init:/docker-entrypoint-initdb.d'] });
    sim.runFor(10 * second);
    const log = server.logs.read({ stdout: true, stderr: true }).map(({ text }) => text);
    expect(log[log.indexOf('made by app') - 1]).toMatch(/: sourcing \/docker-entrypoint-initdb.d\/2.sh$/);
    const ask = (text: string) => exec(daemon, server, ['mysql', '-ppw', '-N', 'shop', '-e', text]).out;
    expect(ask('select price from t')).toBe('1.50\n2.00\n3.00\n');
    expect(ask('select sum(price), avg(price) from t')).toBe('6.50\t2.166667\n');
    expect(ask('insert or replace into t (price) values (4); select 1')).toBe('');
    expect(ask("show variables like 'max_connecti%'")).toBe('max_connections\t151\n');
    expect(exec(daemon, server, ['mysql', '-uapp', '-pa', '-N', '-e', 'show databases']).out).toBe(
      'information_schema\nperformance_schema\nshop\n',
    );
  });

  /** Starts a server, and returns a function that runs statements on it. */
  function client(image: string, argv: readonly string[]) {
    const { daemon, sim } = testNode({ preload: [image] });
    const Env = ['POSTGRES_PASSWORD=pw', 'MYSQL_ROOT_PASSWORD=pw', 'MYSQL_DATABASE=shop'];
    const server = run(daemon, image, [], { Env });
    return (text: string) => {
      sim.runFor(10 * second);
      const { out, err } = exec(daemon, server, [...argv, text]);
      return out + err.replace(/^mysql: .*\n/, '');
    };
  }

  it('the catalog tables of PostgreSQL and MySQL list tables, users and databases', () => {
    const psql = client('postgres', ['psql', '-U', 'postgres', '-qtA', '-c']);
    psql('create table t (a int)');
    psql('create database shop');
    expect(psql('\\q') + psql('\\set ON_ERROR_STOP on') + psql("\\echo 'a b'")).toBe('a b\n');
    expect(psql('select datname from pg_database where not datistemplate')).toBe('postgres\nshop\n');
    expect(psql("select 1 from pg_catalog.pg_roles where rolname = 'app'")).toBe('');
    expect(psql("select count(*) from information_schema.tables where table_schema = 'public'")).toBe('1\n');
    const others = "datname = 'postgres' and pid <> pg_backend_pid()";
    expect(psql(`select pg_terminate_backend(pid) from pg_stat_activity where ${others}`)).toBe('');
    expect(psql('select datacl from pg_database')).toContain("doesn't know the column");
    const mysql = client('mysql:8', ['mysql', '-ppw', '-N', '-e']);
    expect(['exit', '\\q', 'select 1; quit;'].map(mysql)).toEqual(['', '', '1\n']);
    expect(mysql("SELECT SCHEMA_NAME FROM INFORMATION_SCHEMA.SCHEMATA WHERE SCHEMA_NAME = 'shop'")).toBe('shop\n');
  });

  it('MySQL accepts the clauses that are common in schema scripts and dumps', () => {
    const ask = client('mysql:8', ['mysql', '-ppw', '-N', 'shop', '-e']);
    const script = `# It's a dump
      /*!40101 SET NAMES utf8 */; SET FOREIGN_KEY_CHECKS=0;
      CREATE DATABASE /*!32312 IF NOT EXISTS*/ shop /*!40100 DEFAULT CHARACTER SET utf8 */;
      CREATE TABLE t (
        id int(11) unsigned NOT NULL AUTO_INCREMENT COMMENT 'a, b',
        name varchar(9) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin DEFAULT NULL,
        kind ENUM('Print', 'on line') NOT NULL DEFAULT 'print', n int DEFAULT '0' CHECK (n >= 0),
        made datetime(6) DEFAULT CURRENT_TIMESTAMP(6),
        seen timestamp NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP,
        PRIMARY KEY (id) USING BTREE, UNIQUE KEY one (name(5), kind), KEY by_n (n), INDEX (made DESC),
        CONSTRAINT up FOREIGN KEY (n) REFERENCES t (id) ON DELETE SET NULL ON UPDATE NO ACTION
      ) ENGINE=InnoDB AUTO_INCREMENT=7 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin COMMENT='x';
      LOCK TABLES t WRITE; INSERT INTO t (name) VALUES ('a'), ('b'); UNLOCK TABLES;
      CREATE TABLE u (id int NOT NULL); INSERT INTO u VALUES (3);
      ALTER TABLE u ADD PRIMARY KEY (id), ADD KEY k (id);
      ALTER TABLE u MODIFY id int NOT NULL AUTO_INCREMENT, AUTO_INCREMENT=2; INSERT INTO u VALUES (NULL)`;
    expect(ask(script)).toBe('');
    expect(ask('select id from u')).toBe('3\n4\n');
    expect(ask("insert into t (name) values ('a')")).toContain("Duplicate entry 'a-Print' for key 't.one'");
    expect(ask("insert into t (kind) values ('x')")).toContain("Data truncated for column 'kind' at row 1");
    ask(
      "set foreign_key_checks = 0; insert into t (name, n) values ('a', 2) on duplicate key update n = n + values(n) + 1",
    );
    ask("insert ignore into t (name, n) values ('b', 9); update t set n = 0 where name = 'b'");
    expect(ask('select id, kind, n from t where seen > made')).toBe('7\tPrint\t3\n');
    expect(ask("replace into t (id, name, n) values (8, 'c', 7); select name from t")).toBe('a\nc\n');
  });

  it('PostgreSQL accepts the clauses that are common in schema scripts', () => {
    const ask = client('postgres', ['psql', '-U', 'postgres', '-tA', '-c']);
    const script = `CREATE EXTENSION IF NOT EXISTS "uuid-ossp"; CREATE TYPE mood AS ENUM ('ok');
      CREATE TABLE t (
        id uuid PRIMARY KEY DEFAULT public.uuid_generate_v4(), key text COLLATE pg_catalog."default",
        n int CONSTRAINT big CHECK (n > 0), tags int[] DEFAULT '{}'::int[], how public.mood, day date DEFAULT CURRENT_DATE,
        up uuid REFERENCES public.t (id) ON DELETE RESTRICT, UNIQUE (n, up), CHECK (n < 99));
      CREATE UNIQUE INDEX one ON t USING btree (key); INSERT INTO t (key, n) VALUES ('a', 1), ('b', 2)`;
    expect(ask(script)).toMatch(/INSERT 0 2\n$/);
    const insert = "insert into t (key, n) values ('a', 5)";
    expect(ask(insert)).toContain('violates unique constraint "one"');
    expect(ask(`${insert}, ('c', 3) on conflict do nothing`)).toBe('INSERT 0 1\n');
    expect(ask(`${insert} on conflict (n) do nothing`)).toContain('no unique or exclusion constraint');
    expect(ask(`${insert} on conflict (key) do update set n = t.n + excluded.n returning n`)).toBe('6\nINSERT 0 1\n');
  });

  it('PostgreSQL enforces foreign keys and CHECK constraints', () => {
    const ask = client('postgres', ['psql', '-U', 'postgres', '-qtA', '-c']);
    ask(`create table p (id int primary key); insert into p values (1), (2);
      create table c (p int references p on delete cascade, q int references p (id), n int check (n > 0));
      insert into c values (1, 2, 1), (2, null, null)`);
    expect(ask('insert into c values (3, 1, 1)')).toContain(
      '"c_p_fkey"\nDETAIL:  Key (p)=(3) is not present in table "p".',
    );
    expect(ask('create index on none (a)')).toContain('relation "none" does not exist');
    expect(ask('update c set n = 0')).toContain('violates check constraint "c_n_check"');
    expect(ask('delete from p where id = 2')).toContain('Key (id)=(2) is still referenced from table "c"');
    expect(ask('delete from p where id = 1; select p from c')).toBe('2\n');
  });

  it('restoring a mysqldump recreates the tables with their foreign keys', () => {
    const ask = client('mysql:8', ['sh', '-c']);
    const mysql = 'export MYSQL_PWD=pw; mysql -N shop';
    ask(`${mysql} -e 'create table p (id int primary key); create table c (p int, foreign key (p) references p (id));
      insert into p values (1); insert into c values (1)'`);
    expect(ask(`MYSQL_PWD=pw mysqldump shop > /tmp/d; ${mysql} < /tmp/d; ${mysql} -e 'select * from c'`)).toBe('1\n');
    expect(ask(`${mysql} -e 'delete from p'`)).toContain('ERROR 1451 (23000)');
    ask(`${mysql} -f -e 'begin; savepoint a; delete from c; rollback to a; commit'`);
    expect(ask(`${mysql} -e 'select * from c'`)).toBe('1\n');
    expect(ask(`${mysql} --bogus -e 'select 1' 2>&1`)).toContain("doesn't know the option '--bogus'");
  });

  it('PostgreSQL starts without POSTGRES_PASSWORD if its volume already has data', () => {
    const { daemon, sim } = testNode();
    const volume = { Binds: ['data:/var/lib/postgresql'] };
    const first = run(daemon, 'postgres', [], { Env: ['POSTGRES_PASSWORD=pw'] }, volume);
    sim.runFor(10 * second);
    daemon.containers.remove(first, { force: true, volumes: false }, () => {});
    const next = run(daemon, 'postgres', [], {}, volume);
    sim.runFor(10 * second);
    expect(next.status).toBe('running');
    const text = next.logs.read({ stdout: true, stderr: true }).map((line) => line.text);
    expect(text.at(-1)).toContain('database system is ready to accept connections');
    expect(text.join()).not.toContain('init process complete');
  });

  it('PostgreSQL exits if the file that POSTGRES_USER_FILE names is missing', () => {
    const { daemon, sim } = testNode();
    const Env = ['POSTGRES_PASSWORD=pw', 'POSTGRES_USER_FILE=/run/secrets/user'];
    const server = run(daemon, 'postgres', [], { Env });
    sim.runFor(10 * second);
    expect(server.exitCode).toBe(1);
    expect(server.logs.read({ stdout: true, stderr: true }).at(-1)?.text).toContain('/run/secrets/user: No such file');
  });

  it('restoring a pg_dump recreates the rows and continues their serial numbers', () => {
    const { daemon, sim } = testNode();
    const server = run(daemon, 'postgres', [], { Env: ['POSTGRES_PASSWORD=pw'] });
    sim.runFor(10 * second);
    const sh = (text: string) => exec(daemon, server, ['sh', '-c', text]).out;
    sh(`psql -U postgres -c "create table t (id serial primary key, text varchar(9) default 'x')"`);
    sh(`psql -U postgres -c "insert into t (text) values ('it''s'), (null)"`);
    expect(sh('pg_dump -U postgres')).toContain("COPY public.t (id, text) FROM stdin;\n1\tit's\n2\t\\N\n\\.\n");
    sh('createdb -U postgres copy; pg_dump -U postgres | psql -U postgres copy');
    sh('psql -U postgres copy -c "insert into t default values"');
    expect(sh('psql -U postgres -tA copy -c "select * from t"')).toBe("1|it's\n2|\n3|x\n");
    expect(sh('psql -U postgres -xA -c "select * from t"')).toBe("id|1\ntext|it's\n\nid|2\ntext|\n");
  });

  it("a MySQL replica copies its source's tables once it has the right password", () => {
    const { daemon, sim } = testNode({ preload: ['mysql:8.0'] });
    const settings = { Env: ['MYSQL_ROOT_PASSWORD=pw', 'MYSQL_DATABASE=shop'] };
    const [source, replica] = ['source', 'replica'].map((name) => run(daemon, 'mysql:8.0', [], settings, {}, name));
    sim.runFor(10 * second);
    const ask = (container: Container, text: string) =>
      exec(daemon, container, ['mysql', '-ppw', '-N', '-e', text]).out;
    ask(
      source!,
      "create user 'repl'@'%' identified by 'r'; create table shop.t (a int); insert into shop.t values (7)",
    );
    expect(ask(source!, 'show master status')).toMatch(/^binlog\.\d+\t\d+/);
    ask(
      replica!,
      "change master to master_host='source', master_user='repl', master_password='wrong', master_ssl=1; start slave",
    );
    expect(ask(replica!, 'show slave status\\G')).toMatch(
      /Slave_IO_Running: Connecting[\s\S]*Access denied for user 'repl'/,
    );
    ask(replica!, "stop slave; change master to master_password='r', master_connect_retry=10; start slave");
    expect(ask(replica!, 'show replica status\\G')).toMatch(
      /Connect_Retry: 10[\s\S]*Replica_IO_Running: Yes[\s\S]*SSL_Allowed: Yes[\s\S]*Seconds_Behind_Source: 0/,
    );
    expect(ask(replica!, 'select a, a + 1 more from shop.t')).toBe('7\t8\n');
  });
});

/**
 * Starts a server, and returns a function that runs shell commands in it. The expected output is from PostgreSQL 15 and
 * MariaDB 10.11.
 */
function shellOf(image: string, variables: readonly string[]) {
  const { daemon, sim } = testNode({ preload: [image] });
  const server = run(daemon, image, [], { Env: [...variables] });
  sim.runFor(20 * second);
  return (text: string) => exec(daemon, server, ['sh', '-c', `cd /tmp; { ${text}\n} 2>&1`]).out;
}

describe('psql runs transactions, queries and COPY', () => {
  const table = 'create table t (id serial, name varchar(3), n int)';
  const open = () => {
    const sh = shellOf('postgres', ['POSTGRES_PASSWORD=pw', 'PGUSER=postgres']);
    sh(`psql -c "${table}; insert into t (name, n) values ('äöü', 1), ('B', null), ('c', 3)"`);
    return { sh, ask: (text: string) => sh(`psql -Atqc "${text}"`) };
  };

  it('PostgreSQL undoes a transaction that is rolled back, fails or is left open', () => {
    const { sh, ask } = open();
    expect(sh(`psql -At -c begin -c 'delete from t' -c 'select count(*) from t' -c rollback`)).toBe(
      'BEGIN\nDELETE 3\n0\nROLLBACK\n',
    );
    expect(sh(`echo 'begin; delete from t; table nope; table t; commit;' | psql`)).toMatch(/is aborted.*\nROLLBACK\n$/);
    sh(`echo 'begin; delete from t;' | psql; psql -c 'delete from t; table nope'`);
    expect(sh(`printf 'delete from t;\\ntable nope;' > f; psql -q1 -f f`)).toMatch(/^psql:f:2: ERROR: {2}relation/);
    expect(ask('delete from t using u')).toContain("doesn't know");
    expect(ask('select count(*) from t')).toBe('3\n');
    sh(`psql -c begin -c 'delete from t where n = 1' -c commit`);
    expect(ask('select count(*) from t')).toBe('2\n');
    expect(ask('create database a; create database b')).toContain('cannot run inside a transaction block');
  });

  it('arithmetic, comparisons and sorting treat NULL as real PostgreSQL does', () => {
    const { ask } = open();
    expect(ask('select n + 1, name || n from t order by n desc')).toBe('|\n4|c3\n2|äöü1\n');
    expect(ask('select id from t where not n = 1 or n not in (1, 3)')).toBe('3\n');
    expect(ask('select name as x from t where id in (select n from t) group by x having max(n) > 1')).toBe('c\n');
    expect(ask('update t set n = 1.7::int where id = 1 returning n')).toBe('2\n');
    expect(ask("insert into t (name) values ('long')")).toContain('value too long for type character varying(3)');
  });

  it("psql imports and prints CSV, runs gexec, and rejects options that aren't simulated", () => {
    const { sh } = open();
    const copies = `psql -c "\\copy t (name, n) from 'i' csv header" --csv -tc 'select * from t offset 3'`;
    expect(sh(`printf 'name,n\\n"y,z",\\n' > i; ${copies}`)).toBe('COPY 1\n4,"y,z",\n');
    const make = `select 'create database ' || :'db' where not exists (select from pg_database where datname = :'db')`;
    expect(sh(`for i in 1 2; do echo "${make}\\gexec" | psql -v db=shop; done`)).toBe('CREATE DATABASE\n');
    expect(sh(`psql --csv dbname=shop -c 'select current_database() as a, 1 as b'`)).toBe('a,b\nshop,1\n');
    expect(sh('psql -H -l; echo $?; pg_basebackup -Ft -D b; echo $?')).toMatch(
      /doesn't know.*\n1\n.*not simulated\n1\n$/,
    );
  });
});

it('MariaDB keeps variables and rolls back transactions, and mariadb-admin checks the password', () => {
  const sh = shellOf('mariadb', ['MARIADB_ROOT_PASSWORD=pw', 'MARIADB_DATABASE=shop']);
  sh(`printf '[client]\\npassword="pw"\\n' > c`);
  const ask = (text: string) => sh(`mariadb --defaults-extra-file=c -s shop -e "${text}"`);
  ask("create table t (id int auto_increment, a text); insert into t (A) values ('B'), ('a')");
  ask('set autocommit = 0; delete from t');
  expect(ask('begin; delete from t; rollback; select A from t order by a limit 1, 1')).toBe('B\n');
  ask("set global max_connections = 9; grant all on *.* to 'g'@'%' identified by 'p'");
  expect(sh('mariadb -ug -pp -Ne "set @a = 2; select @a, @@max_connections, @@port"')).toBe('2\t9\t3306\n');
  expect(sh('mariadb-admin -px ping; echo $?; mariadb-admin -px status; echo $?')).toMatch(
    /denied.*\n0\n[\s\S]*\n1\n$/,
  );
});
