import fs from 'node:fs';
import { expect, it } from 'vitest';
import { emptyFolder } from '../../../../program/sh/testing/empty-folder';

const { cwd, run, runText, printed, page } = emptyFolder();

it('exec in a shell changes the name, user and variables of PID 1', async () => {
  const { out } = await run(`d() { docker run -dq --name "$@" > /dev/null; sleep 2; }
    d aa alpine sh -c 'export A=1; exec sleep 99'; docker exec aa sh -c 'pidof sleep; grep -c A=1 /proc/1/environ'
    d bb --entrypoint sh postgres -c 'true; exec gosu postgres sleep 99'; docker top bb -o pid,user,args | awk 'NR > 1 { print $2, $3 }'
    d cc nginx:alpine sh -c 'true; exec nginx -g "daemon off;"'; docker exec cc ps -o args | grep -o 'nginx: [a-z]*' | xargs`);
  expect(out).toBe('1\n1\npostgres sleep\nnginx: master nginx: worker nginx: worker\n');
});

it('files copied with rsync, scp and multipass transfer arrive on other machines and in their containers', async () => {
  const { out } =
    await run(`mkdir -p s/app; cd s; echo 1 > app/a; rsync -a app/ swarm-2:app/; ssh swarm-2 'docker run -q -v ~/app:/a alpine ls /a'
    rsync -ai app swarm-2:/opt/; scp app/a swarm-3:/opt/new/; ssh swarm-3 cat /opt/new/a
    multipass launch -n m1 > /dev/null; multipass transfer app/a m1:; multipass exec m1 -- cat a`);
  expect(out).toBe('a\n<f+++++++++ app/a\n1\n1\n');
});

it('a container can read its resource usage and limits from /sys/fs/cgroup and /proc', async () => {
  const { out } =
    await run(`docker run -dq --name cc -m 64m --cpus 0.5 --ulimit nofile=10:20 --oom-score-adj 5 alpine md5sum /dev/zero > /dev/null; sleep 5
    docker exec -w /sys/fs/cgroup cc sh -c 'cat memory.swap.max /proc/self/oom_score_adj; grep files /proc/1/limits; grep nr_thr cpu.stat; cat memory.current'`);
  expect(out).toMatch(/^67108864\n5\nMax open files +10 +20 +files +\nnr_throttled [45]\d\n\d{7}\n$/);
});

it("a container keeps running when its shell does some setup and then starts the image's server", async () => {
  const { out } = await run(`{ docker run -qd --name php php:8-fpm sh -c 'docker-php-ext-install mysqli && php-fpm'
    docker run -qd --name charts --entrypoint sh grafana/grafana -ec 'echo > /etc/grafana/provisioning/datasources/a.yml; /run.sh'
    } > /dev/null; sleep 20; docker inspect -f '{{.State.Status}}' php charts`);
  expect(out).toBe('running\nrunning\n');
});

it('docker logs -f in a script waits for the container to exit, unless it loops forever or ends with sleep', async () => {
  const { out } = await run(`follow() { docker logs -f $(docker run -dq alpine sh -c "$1"); echo $?; }
    follow 'sleep 100; echo late'; follow 'while true; do sleep 50; echo turn; done'; follow 'sleep 300'
    docker service create -d --name job --mode replicated-job alpine sh -c 'sleep 80; echo over' > /dev/null
    docker service logs -f --raw job`);
  expect(out).toBe('late\n0\nturn\n130\n130\nover\n');
});

it("chroot /host gives a container the node's files and engine, and unzip -l lists an archive", async () => {
  const { out } =
    await run(`docker run -q -v /:/host alpine chroot /host bash -c 'cat /etc/hostname > /opt/name; docker node ls -q | wc -l'
    cd /opt; zip -q all name; unzip -l all | tail -n 3`);
  expect(out).toBe(
    '3\n        8  2026-01-01 00:00   name\n---------                     -------\n        8                     1 file\n',
  );
});

it('a swarm can be restored from a backup that a container copied from a running manager', async () => {
  const { out } = await run(`echo a | docker config create kept - > /dev/null
    docker run -q -v /var/lib/docker/swarm:/from:ro -v /srv:/to alpine cp -a /from /to/swarm; docker config rm kept
    systemctl stop docker; cp -a /srv/swarm /var/lib/docker; systemctl start docker; docker config ls --format {{.Name}}`);
  expect(out).toBe('kept\nkept\n');
});

it.each([
  ['POSTGRES_PASSWORD=x -e POSTGRES_DB=shop postgres:16', 'CREATE DATABASE shop;', 'exited 3'],
  ['POSTGRES_PASSWORD=x postgres:16', 'CREATE DATABASE shop; MERGE INTO a; CREATE DATABASE shop;', 'running 0'],
  ['POSTGRES_PASSWORD=x postgres:16', '\\set ON_ERROR_STOP off\nCREATE DATABASE postgres;', 'running 0'],
  ['MYSQL_ROOT_PASSWORD=x mysql:8', 'CREATE TABLE a (i INT);', 'exited 1'],
  ['MONGO_INITDB_ROOT_USERNAME=a -e MONGO_INITDB_ROOT_PASSWORD_FILE=/run/secrets/x mongo', '', 'exited 1'],
  ['A=1 redis /etc/redis/redis.conf', '', 'exited 1'],
  ['A=1 nginx:alpine bash', '', 'exited 127'],
  ['A=1 node:20-alpine bash', '', 'exited 1'],
  ['A=1 --init alpine bash', '', 'exited 127'],
])('docker run -e %s with the init script "%s" leaves the container %s', async (words, sql, state) => {
  expect(
    await printed(`mkdir i; echo '${sql}' > i/a.sql; start -v $PWD/i:/docker-entrypoint-initdb.d -e ${words}
    docker inspect -f '{{.State.Status}} {{.State.ExitCode}}' app`),
  ).toBe(`${state}\n`);
});

it("a relative command path is resolved from the image's working directory", async () => {
  const { out } = await run(`
    docker run --rm -q alpine bin/sh -c 'echo one; exit 3'; echo $?; docker run --rm alpine ./bin/echo two`);
  expect(out).toBe('one\n3\ntwo\n');
});

it.each(['docker compose', 'docker-compose'])(
  '%s up ends quietly when another terminal removes its containers',
  async (compose) => {
    fs.writeFileSync(`${cwd}/docker-compose.yml`, 'services: {w: {image: redis}}');
    const { out, err } = await page(`${compose} up\n${compose} exec -T w redis-cli ping\n${compose} down`);
    expect(out).toContain('PONG');
    expect(err).not.toContain('No such container');
  },
);

it('a shell continues after read with an invalid name, and tar accepts a file that the image may have', async () => {
  const { out } = await run(`docker run -q debian sh -c 'echo | { read "?go"; echo $?; }'
    docker pull -q nginx > /dev/null; docker run nginx tar -cf /a.tar none 2>&1 | grep -c 'previous errors'`);
  expect(out).toBe('2\n0\n');
});

it("a host symlink reaches a file that a container wrote, and the host sees dind's generated certificates", async () => {
  const { out } =
    await run(`mkdir v; ln -s sub/f v/l; docker run -v $PWD/v:/v alpine sh -c 'mkdir /v/sub; echo hi >/v/sub/f'; [ -f v/l ] && cat v/l
    mkdir c; docker run -d --privileged -v $PWD/c:/certs docker:dind >/dev/null; sleep 15; ls c/client`);
  expect(out).toMatch(/^hi\nca.pem\n/);
});

it('gosu refuses to switch the user unless it runs as root', async () => {
  const { status, err } = await run('docker run -q -u 999 postgres gosu postgres id');
  expect([status, err]).toEqual([1, 'error: failed switching to "postgres": operation not permitted\n']);
});

it('an interactive bash in a container prints "exit" when it exits', async () => {
  expect((await runText('docker run -q -it ubuntu\nexit\n')).out).toMatch(/# exit\nexit\n$/);
});

it('containers read bind-mounted files, and their writes stay in the simulation, not on the real disk', async () => {
  const { out } = await run(`
    echo one > my.conf
    docker run --name once -v $PWD/my.conf:/etc/my.conf alpine cat /etc/my.conf
    echo two > my.conf; docker start -a once
    docker run -v $PWD:/data alpine sh -c 'echo made > /data/new; ls /data; cat /data/new'`);
  expect(out).toBe('one\ntwo\nmy.conf\nnew\nmade\n');
  expect(fs.readdirSync(cwd)).toEqual(['my.conf']);
});

it('daemon.json sets the default log driver, and docker compose refuses external secrets', async () => {
  const { out, err } = await run(`
    echo '{"log-driver": "local", "log-opts": {"max-size": "10m"}}' > /etc/docker/daemon.json; systemctl restart docker
    docker info -f '{{.LoggingDriver}}'; docker create --name one alpine; docker create --name two --log-driver syslog alpine
    docker inspect -f '{{json .HostConfig.LogConfig}}' one two
    echo '{services: {a: {image: alpine, secrets: [s]}}, secrets: {s: {external: true}}}' | docker compose -f - up -d`);
  expect(out).toMatch(/^local\n.*\n.*\n{"Type":"local","Config":{"max-size":"10m"}}\n{"Type":"syslog","Config":{}}\n$/);
  expect(err).toContain('unsupported external secret s\n');
});

it('docker run returns after a second Ctrl-C, and leaves a container that ignores it running', async () => {
  const { out } = await run(`
    printf 'FROM acme/base\\nCMD node server.js' | docker build -qt app - > /dev/null; docker run --name app app; echo $?
    docker run --rm --net container:app nicolaka/netshoot ss -lnt | wc -l; docker ps --format '{{.Names}}'`);
  expect(out).toBe('130\n1\napp\n');
});
