import { expect, it } from 'vitest';
import { emptyFolder } from '../../../program/sh/testing/empty-folder';
import { exec, run as start } from '../../../simulation/daemon/testing/node';
import { MemoryBlobs } from '../../../simulation/engine/journal/blobs';
import { restoreCluster, takeState } from '../../../simulation/engine/state/state';
import { Lab } from '../../../simulation/engine/testing/lab';
import { second } from '../../../simulation/runtime';

const { run, write } = emptyFolder();
const helpers = `docker network create n > /dev/null; d() { docker run -dq --network n --name "$@" > /dev/null; }
  x() { docker exec "$@" 2>&1; }; r() { docker run -q --rm "$@" 2>&1; }`;
const lines = async (script: string) => (await run(`${helpers}\n${script}`)).out.trimEnd().split(/\r?\n/);
const code = "curl -so /dev/null -m 2 -w '%{http_code}\\n'";
const begin = 'docker network create n >/dev/null; d() { docker run -dq --network n --name "$@" >/dev/null; }';
const onManager = '--constraint node.role==manager --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock';
const create = (words: string) => `docker service create -d ${words} >/dev/null`;
const job = (name: string, schedule: string, rest: string) =>
  create(
    `--name ${name} --replicas 0 --restart-condition none -l swarm.cronjob.enable=true -l 'swarm.cronjob.schedule=${schedule}' ${rest}`,
  );
const status = 'c() { curl -so /dev/null -w "%{http_code} " "$@"; }';

it("PostgreSQL and MySQL accept definitions of routines, and report that they don't run them", async () => {
  const { out, err } = await run(`
    docker run -qd --name pg -e POSTGRES_PASSWORD=a postgres > /dev/null; docker run -qd --name my -e MYSQL_ROOT_PASSWORD=a mysql > /dev/null; sleep 60
    docker exec -i pg psql -At -U postgres <<'E'
create table t (a text[]); insert into t values (array['x', 'y z', null, '']); table t;
create or replace function f() returns trigger as $$ begin return new; end; $$ language plpgsql;
create trigger g before update on t for each row execute function f(); select f();
E
    docker exec -i -e MYSQL_PWD=a my mysql -Nf <<'E'
drop procedure if exists p;
DELIMITER $$
create definer=root@localhost procedure p() begin select 1; select 2; end$$
select 'a;b$$'$$
DELIMITER ;
select 3; call p();
E`);
  expect(out).toBe('CREATE TABLE\nINSERT 0 1\n{x,"y z",NULL,""}\nCREATE FUNCTION\nCREATE TRIGGER\na;b$$\n3\n');
  expect(err).toMatch(/^# .* run this trigger\n.* function f\n.* at line 6: .* "call" on\n$/);
});

it('a database exits if its data folder is read-only or, for PostgreSQL, holds a dotfile', async () => {
  const { out } = await run(`mkdir d; touch d/.gitkeep
    db() { id=$(docker run -dq -e POSTGRES_PASSWORD=x -e MYSQL_ROOT_PASSWORD=x -v "$@"); sleep 5; docker inspect -f {{.State.ExitCode}} $id; }
    db $PWD/d:/var/lib/postgresql/data postgres:16; db $PWD/d:/var/lib/mysql mysql:8; db ro:/var/lib/mysql:ro mysql:8`);
  expect(out).toBe('1\n0\n1\n');
});

it("podcli works as podinfo's health check, and curl --rate spaces out its requests", async () => {
  const { out, err } =
    await run(`docker service create -q --name pi --replicas 2 -p 80:9898 --health-cmd 'podcli check http localhost:9898/healthz' --health-interval 2s stefanprodan/podinfo > /dev/null
    s=$SECONDS; curl -s0 --rate 30/m -w '%{stderr}[%{urlnum}%{num_retries}]%{onerror}!' 'localhost/?[1-4]' | grep hostname | sort -u | wc -l; echo $((SECONDS - s))`);
  expect(out).toMatch(/^2\n[67]\n$/);
  expect(err).toContain('[00][00][00][00]');
});

it('etcd becomes ready with a majority and rejects an empty key, and memcached reports its uptime', async () => {
  const said =
    await lines(`e() { d $1 quay.io/coreos/etcd:v3.5.0 etcd --name $1 --initial-cluster aa=http://aa:2380,bb=http://bb:2380; }
    e aa; d mc -p 11211:11211 memcached; sleep 10; echo stats | nc localhost 11211 | grep -c 'uptime 1[2-9]'
    docker logs aa 2>&1 | grep -c ready; e bb; sleep 3; docker logs aa 2>&1 | grep -c ready; x aa etcdctl put '' v; x aa etcdctl del '' --prefix`);
  expect(said).toEqual(['1', '0', '1', 'Error: etcdserver: key is not provided', '0']);
});

it('rabbitmqctl rejects unknown commands and missing virtual hosts', async () => {
  const said =
    await lines(`d qq rabbitmq:4-management; sleep 20; c() { x qq rabbitmqctl "$@" > /dev/null; echo -n "$? "; }
    { x qq rabbitmq-plugins list; x qq rabbitmqctl list_bindings; } | grep -c ^Listing
    x qq rabbitmqctl list_user | grep Did; c add-user a b; c list_exchanges; c shovel_status
    c set_permissions -p v guest a b c; c set_policy -p v a b '{"max-length":1}'
    x qq rabbitmqadmin declare vhost name=v > /dev/null; c set_permissions -p v guest a b c`);
  expect(said).toEqual(['2', "Did you mean 'list_users'? ", '64 0 0 69 65 0']);
});

it('whoami sets its health status by POST, and delays its response for ?wait', async () => {
  const { out } = await run(`
    docker run -qd -p 80:80 traefik/whoami > /dev/null; sleep 1; curl -s -d 500 localhost/health
    ${code} localhost/health; ${code} 'localhost/?wait=1s'; ${code} 'localhost/?wait=3s'`);
  expect(out).toBe('500\n200\n000\n');
});

it("a server whose command line names the engine's socket isn't treated as a socket proxy", async () => {
  const { out } = await run(`
    docker run -dq -p 8099:80 -v /var/run/docker.sock:/var/run/docker.sock traefik:v3 --providers.docker.endpoint=unix:///var/run/docker.sock > /dev/null
    sleep 2; curl -s localhost:8099`);
  expect(out).toBe('404 page not found\n');
});

it('Supervisor keeps a server running that is started through bash -c', async () => {
  const { out } = await run(`mkdir sv; cd sv
    printf '[supervisord]\\n[program:a]\\ncommand=bash -c "cd /; ruby app.rb"\\n' > a.conf; touch app.rb
    printf 'FROM ruby\\nRUN apt-get update && apt-get install -y supervisor\\nCOPY app.rb /\\nCOPY a.conf /etc/supervisord.conf\\nCMD ["supervisord","-n"]' > Dockerfile
    docker run -d --name sv $(docker build -q .) > /dev/null; sleep 20; docker logs sv | grep -o 'success\\|exited'`);
  expect(out).toBe('success\n');
});

it("a server's one-off command such as kong migrations exits, so the server can start after it", async () => {
  const { out, err } = await run(`
    timeout 60 docker run -q cockroachdb/cockroach init --insecure; echo $?
    docker run -dq --name gate kong sh -c 'kong migrations bootstrap && echo migrated && kong docker-start' > /dev/null
    sleep 30; docker logs gate 2>&1 | grep -c migrated; docker inspect -f '{{.State.Status}}' gate`);
  expect(out).toBe('0\n1\nrunning\n');
  expect(err).toContain('takes it as done');
});

it('a server started by a shell shuts down gracefully, and the shell then continues', async () => {
  const { out } =
    await run(`${begin}; d db redis:7-alpine sh -c 'redis-server --loglevel warning; echo "ended $?"; redis-server'
    sleep 3; docker exec db redis-cli set a 1; docker exec db pkill -x redis-server; sleep 3; docker exec db redis-cli get a
    docker logs db | head -3 | sed -E 's/.*(#|[)]) //'
    d web nginx:alpine sh -c 'nginx -g "daemon off;"; echo "ended $?"'; sleep 3; docker exec web nginx -s quit; sleep 3; docker logs web | tail -1
    docker run redis:7 sh -c 'timeout 2 redis-server >/dev/null; echo $?' 2>/dev/null`);
  expect(out).toBe(
    'OK\n1\nReceived SIGTERM scheduling shutdown...\nRedis is now ready to exit, bye bye...\nended 0\nended 0\n124\n',
  );
});

it('a Python server that sleeps at startup responds at once after its swarm is saved and restored', async () => {
  const lab = await Lab.create({ nodes: 1 });
  const { daemon } = lab.live.cluster.engines[0]!;
  daemon.images.pull('python:3', () => {});
  await lab.run(60);
  const program = `import time, flask\ntime.sleep(9)\napp = flask.Flask(__name__)\napp.get('/')(lambda: 'up')`;
  daemon.disk.give('/src/app.py', program);
  start(
    daemon,
    'python:3',
    ['python', '-m', 'gunicorn', 'app:app'],
    { WorkingDir: '/a' },
    { Binds: ['/src:/a'] },
    'web',
  );
  await lab.run(20);
  const blobs = new MemoryBlobs();
  const records = Array.from(takeState(lab.live.cluster).records(blobs), (record) => JSON.stringify(record));
  const { sim, engines } = await restoreCluster(records, blobs);
  sim.runFor(second);
  const restored = engines[0]!.daemon;
  expect(exec(restored, restored.containers.get('web'), ['curl', '-s', '127.0.0.1:8000']).out).toBe('up');
});

it('Jenkins keeps its initial password, and Nextcloud stays installed once it had an admin and a database', async () => {
  const helpers = `d() { docker run -dq --name "$@" > /dev/null; }; r() { docker run -q --rm "$@" 2>&1; }; gone() { docker rm -f "$@" > /dev/null; }`;
  const { out } = await run(`${helpers}
    j() { d jj -v jv:/var/jenkins_home jenkins/jenkins; docker exec jj cat /var/jenkins_home/secrets/initialAdminPassword; docker logs jj 2>&1 | grep ^5d1; gone jj; }
    { j; j; } | uniq -c | awk '{ print $1 }'
    n() { d nn -p 80:80 -v nv:/var/www/html "$@" nextcloud; sleep 5; curl -s localhost/status.php | jq .installed; gone nn; }
    n; n -e NEXTCLOUD_ADMIN_USER=a -e NEXTCLOUD_ADMIN_PASSWORD=b -e SQLITE_DATABASE=x; n`);
  expect(out).toBe('4\nfalse\ntrue\ntrue\n');
});

it('whoami sends no delayed response after its container is killed', async () => {
  const helpers = `d() { docker run -dq --name "$@" > /dev/null; }; r() { docker run -q --rm "$@" 2>&1; }; gone() { docker rm -f "$@" > /dev/null; }`;
  const { out } = await run(`${helpers}; d who -p 80:80 traefik/whoami; sleep 1
    (sleep 2; docker kill who > /dev/null) & curl -s 'localhost/?wait=9s'; echo $?`);
  expect(out).toBe('52\n');
});

it("tools such as kibana-plugin exit instead of serving, and unzip extracts elasticsearch-certutil's archives", async () => {
  const { out } = await run(`r() { timeout 60 docker run -q --rm "$@" 2>&1; }; es=elasticsearch:8.15.0
    r -u 0 -v certs:/c $es /usr/share/elasticsearch/bin/elasticsearch-certutil ca --silent --pem --out /c/ca.zip
    r -u 0 -v certs:/c $es bash -c 'cd /c; unzip -q ca.zip; printf "instances:\\n- name: elasticsearch\\n" > in.yml
      for n in 1 2; do elasticsearch-certutil cert -s --pem -in /c/in.yml --ca-cert /c/ca/ca.crt --ca-key=/c/ca/ca.key -out /c/all.zip; done
      unzip -q all.zip; ls */*'
    r $es bash -c 'for o in --help --silent; do elasticsearch-certutil ca $o --out config/ca.p12; done; ls config/*.p12'
    r kibana:8.15.0 bash -c 'bin/kibana-plugin list'; r bitnami/kafka kafka-topics.sh --list
    r $es bash -c 'elasticsearch-plugin install x && A=1 bin/elasticsearch' | grep -c started
    docker run -dq -p 9200:9200 $es > /dev/null; sleep 30
    curl -sk -u elastic:a -d '{}' https://localhost:9200/_security/user/kibana_system/_password`);
  expect(out).toBe(`
ERROR: Output file '/c/all.zip' already exists
ca/ca.crt
ca/ca.key
elasticsearch/elasticsearch.crt
elasticsearch/elasticsearch.key
elasticsearch-certutil: what this program does is not simulated
config/ca.p12
kibana-plugin: what this program does is not simulated
kafka-topics.sh: what this program does is not simulated
1
{}`);
});

it('InfluxDB answers an unsimulated query with a note instead of a success response', async () => {
  const { out } = await run(
    `docker run -dp 8086:8086 influxdb:1.8 >/dev/null; curl -s localhost:8086/query -d 'q=show shards'`,
  );
  expect(out).toContain('nothing was read or changed');
});

it('MinIO, Grafana, nginx and Portainer use the ports and paths from their settings', async () => {
  const helpers = `d() { docker run -dq --name "$@" > /dev/null; }; code() { curl -so /dev/null -w '%{http_code} %{redirect_url}\\n' "$@"; }`;
  write({
    'php.conf':
      'server { root /app; location / { fastcgi_pass php:9000; fastcgi_param SCRIPT_FILENAME $realpath_root/a.php; } }',
    'app/a.php': '<?php echo 1;',
    'grafana.ini': '[server]\ndomain = here\n\nroot_url = %(protocol)s://%(domain)s/g/\n[log]\n',
  });
  const { out } = await run(`${helpers}; docker network create n > /dev/null
    d minio -p 81:81 -p 82:82 -p 9000:9000 minio/minio server --address :81 --console-address :82 /data
    d grafana -p 3000:3000 -v $PWD/grafana.ini:/etc/grafana/grafana.ini -e GF_SERVER_SERVE_FROM_SUB_PATH=true grafana/grafana
    d php --network n -v $PWD/app:/app php:fpm; conf=$PWD/php.conf:/etc/nginx/conf.d/default.conf
    d bare --network n -p 83:80 -v $conf nginx; d full --network n -p 84:80 -v $conf -v $PWD/app:/app nginx
    d old -p 85:9000 portainer/portainer; sleep 5
    for port in 82 9000 83 84 3000/g/ 3000/login; do code localhost:$port; done; docker logs bare 2>&1 | grep -c 'crit.*realpath'
    for api in g/api api; do curl -s localhost:3000/$api/health | jq -r .database; done
    curl -su admin:admin localhost:3000/g/api/org | jq .id; curl -s localhost:85/api/status | jq -r .Version`);
  expect(out.split(/ ?\n/)).toEqual([
    ...['200', '000', '404', '200', '302 http://localhost:3000/g/login', '301 http://here/g/login'],
    ...['1', 'ok', 'ok', '1', '2.16.2', ''],
  ]);
});

it('swarm-cronjob starts jobs on schedule, and with skip-running skips those that still run', async () => {
  const { out } = await run(`${create(`--name cron ${onManager} crazymax/swarm-cronjob`)}
    ${job('aa', '* * * * *', 'busybox echo tick')}; ${job('bb', '@every 70s', '-l swarm.cronjob.replicas=2 busybox true')}
    ${job('cc', '0/30 * * * * ?', '-l swarm.cronjob.skip-running=true busybox sleep 999')}; ${job('dd', '@daily', 'busybox true')}
    sleep 200; docker service logs --raw aa | xargs; docker service ls --format '{{.Replicas}}' | xargs
    docker service logs --raw cron | grep -o 'Start job.*' | sort | uniq -c | xargs`);
  expect(out).toBe(
    'tick tick tick\n0/1 0/2 1/1 1/1 0/0\n3 Start job service=aa 2 Start job service=bb 1 Start job service=cc\n',
  );
});

it('Portainer accepts only one initial administrator, and stores that account on its volume', async () => {
  const start = 'docker run -d --name pp -v pd:/data -p 80:9000 portainer/portainer-ce >/dev/null; sleep 5';
  const { out } = await run(`${start}; ${status}; u=localhost/api; a='{"Username":"ann","password":"twelve-letters"}'
    c $u/users/admin/check; c $u/users/admin/init -d null; c $u/users/admin/init -d "$a"; docker rm -f pp >/dev/null; ${start}
    c $u/users/admin/check; c $u/users/admin/init -d "$a"; c $u/auth -d "\${a/ann/bob}"; curl -s $u/auth -d "$a" $u/status`);
  expect(out).toMatch(/^404 400 200 204 409 422 \{"jwt":"eyJ.*"Version"/s);
});

it('mongo-express and Jenkins require a login, Tomcat shows its version, and Portainer rejects --swarm', async () => {
  const { out } =
    await run(`d() { docker run -dq --name "$@" > /dev/null; }; c() { curl -so /dev/null -w '%{http_code} ' "$@"; }
    d me -p 81:8081 mongo-express; d old -p 82:8081 mongo-express:0.54; d open -p 83:8081 -e ME_CONFIG_BASICAUTH=false mongo-express
    d ci -p 84:8080 jenkins/jenkins:lts; d own -p 85:8080 -e JAVA_OPTS=-Djenkins.install.runSetupWizard=false jenkins/jenkins
    d cat -p 86:8080 tomcat:8.0; d pg -e POSTGRES_PASSWORD=pw postgres:16; d ui portainer/portainer --swarm
    d early portainer/portainer:1.10.2 --swarm; sleep 30
    for url in 81 81/status 82 83 84 84/login 85; do c localhost:$url; done; c -u admin:pass localhost:81; c -u admin:no localhost:81; echo
    curl -s localhost:86 | grep title; docker logs ui 2>&1; docker ps -qf name=early | wc -l
    docker exec pg psql -U postgres -P tuples_only -P format=unaligned --pset=fieldsep=: -c 'select 1, 2'
    docker exec -d cat sh -c 'while :; do :; done'; docker stats --no-stream --format '{{.CPUPerc}}' cat | cut -d. -f1`);
  expect(out.split('\n')).toEqual([
    '401 200 200 200 403 200 200 200 401 ',
    '<title>Apache Tomcat/8.0.53</title>',
    "portainer: error: unknown long flag '--swarm', try --help",
    ...['1', '1:2', '100', ''],
  ]);
});

it('http-echo responds with the text from its command line, and Jenkins writes its initial password', async () => {
  const { out } = await run(`
    docker run -d --name echo -p 8080:81 hashicorp/http-echo -listen :81 -status-code=404 -text="hi there"
    docker run -d --name jenkins -v home:/var/jenkins_home jenkins/jenkins:lts; sleep 20
    curl -s -w '%{http_code}\n' localhost:8080/any; P=$(docker exec jenkins cat /var/jenkins_home/secrets/initialAdminPassword)
    echo \${#P}; docker logs jenkins 2>&1 | grep -c "$P"; docker logs echo 2>&1 | grep -o 'listening.*'`);
  expect(out).toMatch(/\nhi there\n404\n32\n1\nlistening on :81\n$/);
});
