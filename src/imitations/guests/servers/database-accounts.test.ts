import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();
const start = `docker network create net > /dev/null; d() { docker run -dq --network net --name "$@" > /dev/null; sleep 8; }
  x() { docker exec "$@" 2> /dev/null || echo no; }`;
const printed = async (script: string) => (await run(`${start}\n${script}`)).out.trim().split('\n');

it('a database volume keeps the password from its first start, even if no client has connected', async () => {
  expect(
    await printed(`for p in old new; do docker rm -f my pg mo > /dev/null 2>&1
      d my -v my:/var/lib/mysql -e MYSQL_ROOT_PASSWORD=$p -e MYSQL_DATABASE=d$p mysql:8.0
      d pg -v pg:/var/lib/postgresql/data -e POSTGRES_PASSWORD=$p postgres:16
      d mo -v mo:/data/db -e MONGO_INITDB_ROOT_USERNAME=r -e MONGO_INITDB_ROOT_PASSWORD=$p mongo:7; done
    for p in old new; do x my mysql -p$p -Ne "show databases like 'd%'"
      x -e PGPASSWORD=$p pg psql -h pg -U postgres -Atc 'select 1'; x mo mongosh -u r -p $p --eval 2; done`),
  ).toEqual(['dold', '1', '2', 'no', 'no', 'no']);
});

it('MySQL has a separate account per host, and supports RETAIN CURRENT PASSWORD', async () => {
  expect(
    await printed(`d my -e MYSQL_ROOT_PASSWORD=x mysql:8.0; who() { x my mysql "$@" -Ne 'select current_user()'; }
    x my mysql -px -e "alter user 'root'@'%' identified by 'y'"; who -px; who -py; who -hmy -py
    x my mysql -px -e "create user a@localhost identified by 'l', a identified by 'o'; drop user root@'%', a@localhost;
      alter user a identified by 'n' retain current password"; who -px; who -hmy -px; who -ua -po; who -ua -pl
    x my mysql -ua -pn -e 'alter user a discard old password'; who -ua -po`),
  ).toEqual(['root@localhost', 'no', 'root@%', 'root@localhost', 'no', 'a@%', 'no', 'no']);
});

it('PostgreSQL uses a custom port, and applies postgresql.conf and pg_hba.conf', async () => {
  expect(
    await printed(`d aa -e POSTGRES_PASSWORD=x postgres:16-alpine -c port=5433; d bb -e POSTGRES_PASSWORD=x -e PGPORT=5433 postgres:16
    docker logs aa 2>&1 | grep -c 'port 5433\\|musl'; x aa pg_isready -qh bb; q() { x bb psql -h aa -U postgres -Atc 'show max_connections'; }
    x aa sh -c 'cd $PGDATA; echo max_connections=222 >> postgresql.conf; echo host all all all trust >> pg_hba.conf'; q
    x aa sh -c 'sed -i /scram/d $PGDATA/pg_hba.conf'; docker restart aa > /dev/null; sleep 3; q; docker exec aa pgbench 2>&1`),
  ).toEqual(['4', 'no', 'no', '222', 'pgbench: is in the image, but what it does is not simulated']);
});

it('MongoDB keeps users per database, and a connection stays valid after its password changes', async () => {
  expect(
    await printed(`d mo -e MONGO_INITDB_ROOT_USERNAME=r -e MONGO_INITDB_ROOT_PASSWORD=p mongo:7; u=mongodb://r:p@localhost
    x mo mongosh $u/app --eval 1; x mo mongodump -u r -p p -d app
    x mo mongosh $u/app?authSource=admin --eval 'db.createUser({user: "r", pwd: "q", roles: ["dbOwner"]}); db.getUsers().users.length'
    x mo mongosh -u r -p q app --eval 'db.changeUserPassword("r", "s"); db.a.countDocuments()'`),
  ).toEqual(['no', 'no', '1', '0']);
});

it("mongosh finds a replica set's primary, and members with authentication need a private key file", async () => {
  expect(
    await printed(`for m in aa bb; do d $m mongo:7 --replSet rs; done
    x aa mongosh --eval 'rs.initiate({_id: "rs", members: [{_id: 0, host: "aa"}, {_id: 1, host: "bb"}]}).ok'
    for to in mongodb://bb,aa/x '--host rs/bb' '--host bb'; do x bb mongosh $to --eval 'db.a.insertOne({}).acknowledged'; done
    d cc mongo:7 --replSet rs --auth; docker wait cc; echo abcdefgh | docker secret create key - > /dev/null
    for mode in 0444 0400; do docker service create -d --name k$mode --secret src=key,uid=999,mode=$mode mongo:7 --replSet rs --keyFile /run/secrets/key > /dev/null; done
    sleep 60; docker service logs k0444 2>&1 | grep -om1 'too open'; docker service ps -q k0400 | wc -l`),
  ).toEqual(['1', 'true', 'true', 'no', '2', 'too open', '1']);
});

it('RabbitMQ creates users from rabbitmq.conf and from definition files', async () => {
  // RabbitMQ 3.10 generated this hash for the password "dp".
  const user = { name: 'du', password_hash: 'lQNL2MzQIGNA4xZpHv5NxCvHu7Hx0/jmIoFLKaEvO2m+ibIO', tags: 'administrator' };
  expect(
    await printed(`printf 'default_user = cu\\ndefault_pass = cp\\n' > aa.conf; echo 'load_definitions = /d.json' > bb.conf
    echo '${JSON.stringify({ users: [user] })}' > d.json
    for n in aa bb; do d $n -v $PWD/$n.conf:/etc/rabbitmq/rabbitmq.conf -v $PWD/d.json:/d.json rabbitmq:3; done
    login() { x $1 rabbitmqctl -q authenticate_user $2 $3; }; login bb du dp; login bb du x; login bb guest guest
    x aa rabbitmqctl export_definitions - | docker exec -i bb sh -c 'cat > /e; rabbitmqctl import_definitions /e > /dev/null'; login bb cu cp`),
  ).toEqual(['Success', 'no', 'no', 'Success']);
});

it('MySQL opens an account to all hosts by updating mysql.user, and parses SET PASSWORD without spaces', async () => {
  const { out } = await run(`docker run -dq --name my -e MYSQL_ROOT_PASSWORD=a mysql:8.0 > /dev/null; sleep 30
    docker exec my mysql -pa -e "create user e@localhost identified by 'x'; update mysql.user set host='%' where user='e';
      alter user e@'%' identified by 'y'; set password for root@localhost='b'"
    for login in '-ue -py' -pb; do docker exec my mysql $login -Ne 'select current_user()'; done`);
  expect(out).toBe('e@%\nroot@localhost\n');
});

it('MariaDB denies access to databases without privileges, as long as it can track all grants', async () => {
  const denied = "Access denied for user 'u'@'%' to database 'b'";
  expect(
    await printed(`d my -e MARIADB_ROOT_PASSWORD=x -e MARIADB_USER=u -e MARIADB_PASSWORD=p -e MARIADB_DATABASE=a_1 mariadb
    root() { x my mariadb -px -e "$1"; }; u() { docker exec my mariadb -uu -pp -N "$@" 2>&1 | grep -v '^-*$' | tail -3; }
    root 'create database b; create database cd; grant select on \`c%\`.* to u'
    u -e 'show databases'; u -e 'use b' | tail -1; u b -e 'select 1'; u a_1 -e 'select 1'
    root 'grant select on b.t to u'; u b -e 'select 2'; root 'create database e; grant all on e.* to public'; u e -e 'select 3'`),
  ).toEqual([
    ...['a_1', 'cd', 'information_schema'],
    ...[`ERROR 1044 (42000) at line 1: ${denied}`, `ERROR 1044 (42000): ${denied}`, '1', '2', '3'],
  ]);
});

const mongo = async (script: string) =>
  (await printed(`e() { x $1 mongosh "\${@:3}" --eval "$2"; }\n${script}`)).join('|');

it('a MongoDB replica set keeps its new primary, and needs a default write concern to add an arbiter', async () => {
  expect(
    await mongo(`for m in aa bb cc; do d $m mongo:7 --replSet rs; done
    e aa 'rs.initiate({_id: "rs", members: [{_id: 0, host: "aa"}, {_id: 1, host: "bb"}]}).ok'; sleep 15
    e aa 'rs.addArb("cc").ok'; e aa 'db.adminCommand({setDefaultRWConcern: 1, defaultWriteConcern: {w: 1}}); rs.addArb("cc").ok'
    e cc 'db.hello().secondary'; e aa 1 --host other/aa
    docker kill aa > /dev/null; sleep 15; e bb 'db.hello().primary'; docker start aa > /dev/null; sleep 15; e aa 'rs.status().myState'
    docker kill bb cc > /dev/null; e aa 1 --host rs/aa`),
  ).toBe('1|no|1|false|no|bb:27017|2|no');
});

it('the legacy mongo shell reads from a secondary only after rs.slaveOk()', async () => {
  expect(
    await mongo(`for m in aa bb; do d $m mongo:4.2 --replSet rs; done; o() { x $1 mongo --quiet --eval "$2"; }
    o aa 'rs.initiate({_id: "rs", members: [{_id: 0, host: "aa"}, {_id: 1, host: "bb"}]}).ok'; sleep 15
    o bb 'db.c.count()'; o bb 'rs.slaveOk(); db.c.count()'`),
  ).toBe('1|uncaught exception: Error: not master and slaveOk=false|no|0');
});

it('MongoDB enforces roles, and mongorestore restores users and indexes', async () => {
  expect(
    await mongo(`d mo mongo:7 --auth; r='-u r -p p --authenticationDatabase admin'; a='-u a -p p shop'; put='db.c.insertOne({_id: 1}).insertedId'
    e mo "$put"; e mo 'db.createUser({user: "r", pwd: "p", roles: ["root"]}).ok' admin
    e mo 'db.createUser({user: "a", pwd: "p", roles: ["read"]}); db.c.createIndex({n: 1})' $r shop; e mo "$put" $a
    e mo 'db.grantRolesToUser("a", ["readWrite"]).ok' $r shop; e mo "$put" $a
    x mo mongodump $r --archive=all --gzip; e mo 'db.dropUser("a"); db.dropDatabase().ok' $r shop
    x mo mongorestore $r --archive=all; x mo mongorestore $r --archive=all --gzip; e mo 'db.c.getIndexes().length' $a
    x mo mongodump $r; x mo mongorestore $r -d copy dump; e mo 'db.c.countDocuments()' $r copy`),
  ).toBe('no|1|n_1|no|1|1|1|no|2|0');
});

it("MongoDB's init scripts run without a login", async () => {
  expect(
    await mongo(`echo 'mongosh --eval "db.c.insertOne({})"' > first.sh
    d mo -v $PWD/first.sh:/docker-entrypoint-initdb.d/first.sh -e MONGO_INITDB_ROOT_USERNAME=r -e MONGO_INITDB_ROOT_PASSWORD=p mongo:7
    e mo 'db.c.countDocuments()'; e mo 'db.c.countDocuments()' -u r -p p`),
  ).toBe('no|1');
});
