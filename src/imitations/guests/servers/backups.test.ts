// Tests that data survives a backup and restore.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();

const make =
  'mkdir -p /d/empty /d/sub; cd /d; echo a > f; echo b > sub/g; ln -s f link; chown 70:71 f empty; chmod 640 f; chmod 700 empty sub; touch -d @1000000 f';
const show = 'cd /d; stat -c "%a %u:%g" f empty sub; stat -c %Y f; readlink link; cat sub/g';
const same = '640 70:71\n700 70:71\n700 0:0\n1000000\nf\nb\n';
const volumes = '/var/lib/docker/volumes';

it.each([
  ['tar in containers', 'docker run -v aa:/d alpine tar -C /d -cz . | docker run -i -v bb:/d alpine tar -C /d -xz'],
  ['cp -a', 'docker run -v aa:/a -v bb:/b alpine cp -a /a/. /b'],
  ['tar on the machine', `sudo tar -C ${volumes}/aa/_data -c . | sudo tar -C ${volumes}/bb/_data -x`],
  ['rsync', `rsync -a ${volumes}/aa/_data/ ${volumes}/bb/_data`],
  ['mv', `mv ${volumes}/aa/_data/* ${volumes}/bb/_data`],
  ['docker cp', 'docker cp one:/d - | docker cp - $(docker create -v bb:/d alpine):/'],
])('copying a volume with %s preserves owners, modes, times, links and empty folders', async (_, copy) => {
  const { out } = await run(`docker run --name one -v aa:/d alpine sh -c '${make}'; docker volume create bb > /dev/null
    ${copy}; docker run -v bb:/d alpine sh -c '${show}'`);
  expect(out).toBe(same);
});

it('docker save and export preserve file metadata, and docker cp via a local folder keeps modes and links', async () => {
  const { out } = await run(`docker run --name one alpine sh -c '${make}'; docker commit one own > /dev/null
    docker save own | ssh swarm-2 docker load > /dev/null; docker -H ssh://swarm-2 run own sh -c '${show}'
    docker export one | docker import - flat > /dev/null; docker run flat sh -c '${show}'
    docker cp one:/d out; docker run --name two -d alpine sleep 9 > /dev/null; docker cp out two:/d
    docker exec two sh -c 'stat -c %a /d/f; readlink /d/link'`);
  expect(out).toBe(`${same}${same}640\nf\n`);
});

it("a machine and its containers see each other's changes to file modes and owners", async () => {
  const { out } = await run(`docker run -v aa:/d alpine sh -c '${make}'; docker run -v aa:/d alpine chmod 750 /d/sub
    cat ${volumes}/aa/_data/sub/g; chown 5 ${volumes}/aa/_data/f; echo 'echo ran' > /opt/x; chmod +x /opt/x
    docker run -v aa:/d -v /opt/x:/x alpine sh -c 'stat -c %u /d/f; /x'
    docker run -v aa:/d alpine sh -c 'rm -r /d/sub; mkdir /d/sub'; ls ${volumes}/aa/_data/sub`);
  expect(out).toBe('b\n5\nran\n');
});

it('mysqldump dumps all databases or selected tables, and another server restores the dump', async () => {
  const { out } = await run(String.raw`
    for one in aa bb; do docker run -d --name $one -e MYSQL_ALLOW_EMPTY_PASSWORD=1 mysql; done > /dev/null
    sleep 30; docker exec -i aa mysql <<'END'
      create database s; use s; create table t (id int auto_increment primary key, a text); create table u (a int);
      insert into t (a) values ('a\\b'), ('gone'); delete from t where id = 2;
      create user app identified by 'one'; set password for app = 'two';
END
    docker exec aa mysqldump --all-databases | docker exec -i bb sh -c 'cat > /all.sql; mysql -e "source /all.sql"'
    docker exec bb mysqladmin -uapp -ptwo password three
    docker exec bb mysql -uapp -pthree -N s -e "insert into t (a) values ('c'); select id, length(a) from t"
    docker exec aa mysqldump -d s t | grep -oE '^(CREATE TABLE|INSERT INTO) .{3}'`);
  expect(out).toBe('1\t3\n3\t1\nCREATE TABLE `t`\n');
});

it('pg_dump and pg_restore preserve quoted names and escaped text, and apply their options', async () => {
  const { out } = await run(String.raw`
    docker run -d --name aa -e POSTGRES_PASSWORD=p -e PGUSER=postgres -e POSTGRES_DB=my-app postgres > /dev/null
    sleep 20; docker exec -i aa bash <<'END'
      psql -q my-app -c "create table \"User\" (a text); insert into \"User\" values (''), ('C:\\'), (E'a\tb'); create table u (a int)"
      count() { psql -tA $1 -c 'select sum(length(a)), count(a) from "User"'; }
      cd /tmp; pg_dump -Fd -f dir my-app; psql -qc 'alter database "my-app" rename to old'; pg_restore -C -d postgres dir; count my-app
      createdb -T old copy; count copy; pg_dump -Z9 -T '"User"' old | zcat | grep ^CREATE
      psql -qc 'alter user postgres with login'
      PGPASSWORD=p psql -tA -h $HOSTNAME -c "select pg_size_pretty(pg_database_size('postgres'))"
END`);
  expect(out).toBe('6|3\n6|3\nCREATE TABLE public.u (\n7516 kB\n');
});

it.each([
  ['docker stop saves', '', 'docker stop aa', '1'],
  ['docker kill loses', '', 'docker kill aa', ''],
  ['docker stop without save points loses', '--save ""', 'docker stop aa', ''],
  ['a save point keeps', '--save 5 1', 'sleep 9; docker kill aa', '1'],
  ['the append-only file keeps', '--appendonly yes', 'docker kill aa', '1'],
  ['a reboot saves', '', 'reboot; sleep 30', '1'],
])("%s Redis's latest keys", async (_, options, end, value) => {
  const { out } = await run(`{ docker run -d --name aa redis ${options}; sleep 1; docker exec aa redis-cli set a 1
    docker exec aa redis-cli -n 1 set a 2; ${end}; docker start aa; sleep 1; } > /dev/null; docker exec aa redis-cli get a`);
  expect(out).toBe(`${value}\n`);
});

it('redis-server --daemonize runs in the background, and a build that waits for a server fails', async () => {
  const { out, err } = await run(`
    docker run -q redis sh -c 'redis-server --daemonize yes; sleep 1; redis-cli info memory | grep -c ^used'
    printf 'FROM mysql\nRUN mysqld & until mysqladmin ping; do sleep 1; done' | docker build -; echo $?`);
  expect(out).toBe('2\n1\n');
  expect(err).toContain('no server runs in a simulated build');
});

it('the shell warns about an empty swarm backup, and that ip_forward, yum search and shutdown +5 are unsimulated', async () => {
  const { out, err } = await run(`
    cp -a /var/lib/docker/swarm /opt; : > /opt/swarm/raft/wal*/*.wal; systemctl -q stop docker; /etc/init.d/docker start; echo - >&2
    systemctl -q stop docker; rm -r /var/lib/docker/swarm; cp -a /opt/swarm /var/lib/docker; systemctl start docker; systemctl restart docker
    systemctl status -n 0 docker | grep -c dockerd; iptables-save | grep -E '^(:DOCKER |COMMIT)'
    sysctl -q net.ipv4.ip_forward=0; yum search x; ssh swarm-3 shutdown +5
    HOME=$PWD; mkdir .ssh; printf 'Host prod\n HostName swarm-2' > .ssh/config; docker -H ssh://prod info -f '{{.Name}}'`);
  expect(out).toBe(
    'Starting docker (via systemctl): docker.service.\n2\n:DOCKER - [0:0]\nCOMMIT\n:DOCKER - [0:0]\nCOMMIT\nswarm-2\n',
  );
  expect(err).toMatch(/^-\n# This backup has no .*\n# .* forwards .*\n# yum search .*\n# .* wait for that time.*\n$/);
});

it('Redis saves its keys when its machine shuts down, but not when the machine is killed', async () => {
  const { out } = await run(`{ docker-machine create n1; eval $(docker-machine env n1)
    docker run -d --restart always --name aa redis; sleep 1
    for how in stop kill; do
      docker exec aa redis-cli set a $how; docker-machine $how n1; docker-machine start n1; sleep 10
    done; } > /dev/null; docker exec aa redis-cli get a`);
  expect(out).toBe('stop\n');
});

it('a locally built nginx image serves its pages after docker save and load on another node', async () => {
  const { out } =
    await run(`printf 'FROM nginx:alpine\\nRUN echo own > /usr/share/nginx/html/index.html' | docker build -qt site:1 - > /dev/null
    docker save site:1 | ssh swarm-2 'docker load -q && docker run -d -p 81:80 --name site site:1' > /dev/null
    curl -s swarm-2:81; ssh swarm-2 docker exec site nslookup localhost > /dev/null 2>&1; echo $(( $? < 126 ))`);
  expect(out).toBe('own\n1\n');
});

it('removing a bind-mounted folder deletes the files that containers wrote, and it can be created again', async () => {
  const { out } = await run(`for turn in 1 2; do mkdir -p state/db; echo a > state/db/given
    docker run -q --rm --mount type=bind,src=$PWD/state/db,dst=/db busybox sh -c 'ls /db; touch /db/made'; rm -rf state/db; ls -A state; done`);
  expect(out).toBe('given\ngiven\n');
});

it("a backup of another running manager's swarm folder restores the swarm's services", async () => {
  const { out } =
    await run(`docker service create -qd --name web httpd > /dev/null; docker node promote swarm-2 > /dev/null; sleep 10
    ssh swarm-2 'sudo tar czf - -C /var/lib/docker swarm' > swarm.tgz; docker service rm web > /dev/null
    docker swarm leave -f > /dev/null; tar xzf swarm.tgz -C /var/lib/docker
    docker swarm init --force-new-cluster > /dev/null; docker service ls --format '{{.Name}}'`);
  expect(out).toBe('web\n');
});

it('Flask exits on SIGTERM only in debug mode, and ab prints the first word of the Server header', async () => {
  const { out } = await run(`for debug in True False; do
      printf 'FROM python:3\\nRUN pip install flask\\nCOPY a.py .\\nCMD ["python", "a.py"]' > Dockerfile
      printf 'import flask\\nflask.Flask("a").run(debug=%s)' $debug > a.py; docker build -qt a . > /dev/null
      docker run -d --name $debug a > /dev/null; sleep 3; docker stop $debug > /dev/null; docker wait $debug
    done; docker run -dq -p 80:80 httpd > /dev/null; sleep 3; ab localhost/ | grep Software:`);
  expect(out).toMatch(/^0\n137\nServer Software: +Apache\/[\d.]+\n$/);
});

it('systemctl status shows how long a service has been active', async () => {
  const { out } = await run(`
    sleep 600; systemctl start ufw; systemctl restart docker ssh; systemctl status docker ufw ssh`);
  expect(out).toMatch(/since .* 00:10:0\d UTC; \ds ago\n.*00:10:0\d swarm-1 systemd\[1\]: Started docker/s);
  expect(out).toMatch(/Uncomplicated firewall\n.*\n.*active \(exited\) since .*; 10min ago\n.*\n.*\n.*; \ds ago\n$/s);
});
