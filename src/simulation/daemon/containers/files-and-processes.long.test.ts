import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const folder = scriptFolder();
const printed = async (text: string) => (await folder.run(text)).out;

it('a base image has the usual directories, its programs as files, and the OS release of its tag', async () => {
  const out = await printed(`docker run alpine sh -c 'echo $(ls -A /); test -x /bin/sh && echo sh'
    docker run alpine:3.18 cat /etc/alpine-release; docker run debian:11 grep CODENAME /etc/os-release
    docker run python:3-slim-buster sh -c 'test -x $(which python) && which python; cat /etc/debian_version'`);
  const top = '.dockerenv bin dev etc home lib media mnt opt proc root run sbin srv sys tmp usr var';
  expect(out).toBe(`${top}\nsh\n3.18.12\nVERSION_CODENAME=bullseye\n/usr/local/bin/python\n10.13\n`);
});

it('a committed image lacks the files that its container deleted, and a built image runs copied programs', async () => {
  const out = await printed(`docker run --name one alpine rm /etc/os-release; docker commit one less > /dev/null
    docker run less test -e /etc/os-release; echo $?
    printf 'FROM debian\\nCOPY --from=node:20-alpine /usr/local/bin /usr/local/bin' | docker build -q -t more - > /dev/null
    docker run more node -e 'console.log(5)'`);
  expect(out).toBe('1\n5\n');
});

it('ps and docker top show the processes and users of nginx and Redis', async () => {
  const out = await printed(`docker run -d --name web nginx:alpine > /dev/null; docker exec web sh -c 'ps; true'
    docker top $(docker run -d redis redis-server --port 7000) -o user,pid,args | awk 'NR > 1 { print $1, $3, $4 }'`);
  expect(out.split('\n')).toEqual([
    'PID   USER     TIME  COMMAND',
    '    1 root      0:00 nginx: master process nginx -g daemon off;',
    '   29 nginx     0:00 nginx: worker process',
    '   30 nginx     0:00 nginx: worker process',
    '   31 root      0:00 sh -c ps; true',
    '   32 root      0:00 ps',
    'redis redis-server *:7000',
    '',
  ]);
});

it("with --init, the command isn't PID 1 and can be killed from inside the container", async () => {
  const out = await printed(`docker run --init alpine ps -o pid,ppid,comm | tail -n +2
    docker run --init -d --name one alpine sleep 99 > /dev/null; docker exec one pkill -9 -x sleep; docker wait one`);
  expect(out).toBe('    1     0 docker-init\n    7     1 ps\n137\n');
});

it('docker logs keeps a burst of 2,600 lines whole, and drops old lines beyond max-size and max-file', async () => {
  const out =
    await printed(`lines() { docker run --name "$@" alpine sh -c 'for i in $(seq 2600); do echo line $i; done' > /dev/null; docker logs $1 | sed -n '1p;$p'; }
    lines all; lines few --log-opt max-size=1k --log-opt max-file=2`);
  expect(out).toMatch(/^line 1\nline 2600\nline 25[78]\d\nline 2600\n$/);
});

it('docker restart rewrites /etc/hosts, and docker cp follows a symlink only with -L', async () => {
  const out = await printed(`docker run -d --name one nginx > /dev/null
    docker exec one sh -c 'echo 10.9.9.9 db >> /etc/hosts; ln -s /etc/debian_version /srv/link'; docker restart one
    docker exec one grep -c 10.9.9.9 /etc/hosts; docker cp one:/srv/link plain; readlink plain; docker cp -L one:/srv/link whole; cat whole`);
  expect(out).toBe('one\n0\n/etc/debian_version\n12.10\n');
});

it('zip and unzip preserve the executable bit of a script', async () => {
  const out = await printed(`echo 'echo hi' > run; chmod +x run; zip -q all run; echo x > more; zip -q all more
    unzip -q all -d back; back/run; test -x back/more; echo $?`);
  expect(out).toBe('hi\n1\n');
});

it('Redis logs the port that is set with --port', async () => {
  const out = await printed(`docker run -d --name one redis --port 7000 > /dev/null; sleep 1
    docker logs one | grep -oE 'port=.*|Configuration.*|no config'`);
  expect(out).toBe('Configuration loaded\nport=7000.\n');
});

it('docker-compose also runs through a symlink in /usr/bin', async () => {
  const out = await printed(`ln -s /usr/local/bin/docker-compose /usr/bin/docker-compose; echo $?
    /usr/bin/docker-compose version --short; docker-compose version --short`);
  expect(out).toBe('0\n1.29.2\n1.29.2\n');
});

it("cat, tail and diff print GNU's messages on Debian and BusyBox's on Alpine", async () => {
  const script = `exec 2>&1; cat /etc; tail none; echo a > a; echo b > b; diff a b | tail -1`;
  expect(await printed(`docker run debian sh -c '${script}'; docker run alpine sh -c '${script}'`)).toBe(
    "cat: /etc: Is a directory\ntail: cannot open 'none' for reading: No such file or directory\n> b\n" +
      "cat: read error: Is a directory\ntail: can't open 'none': No such file or directory\n+b\n",
  );
});

it("Bitnami's Redis requires the password in REDIS_PASSWORD", async () => {
  const out = await printed(`docker run -d --name one -e REDIS_PASSWORD=hidden bitnami/redis > /dev/null; sleep 2
    docker exec one redis-cli ping | head -1; docker exec one redis-cli -a hidden ping`);
  expect(out).toBe('NOAUTH Authentication required.\nPONG\n');
});

it("port 2375 on localhost in a docker:dind container reaches the inner engine, not the node's", async () => {
  const out = await printed(`docker run -d --privileged --name inner --hostname inner docker:dind > /dev/null; sleep 10
    for at in localhost 0.0.0.0; do docker exec -e DOCKER_HOST=tcp://$at:2375 inner docker info -f {{.Name}}; done
    docker -H tcp://0.0.0.0:2375 info -f {{.Name}}`);
  expect(out).toBe('inner\ninner\nswarm-1\n');
});

it('sed adds a missing final newline when it appends empty text', async () => {
  expect(await printed(`printf x | sed '$a\\'; echo y | sed '$a\\'`)).toBe('x\ny\n');
});

it('all requests on one connection reach the same task, and the next connection reaches the next task', async () => {
  const out = await printed(`docker network create -d overlay --attachable net > /dev/null
    make() { docker service create -q --replicas 2 --network net "$@" > /dev/null; }
    make --name web -p 80:80 traefik/whoami; make --name store redis
    for n in 1 2; do printf 'GET / HTTP/1.0\\r\\n\\r\\n' | nc localhost 80; done | grep Hostname | sort -u | wc -l
    docker run -q --network net redis sh -c 'for n in 1 2 3; do printf "incr a\\nincr a\\n" | redis-cli -h store; done' | xargs`);
  expect(out).toBe('2\n1 2 1 2 3 4\n');
});

it("MariaDB's healthcheck.sh fails in docker exec until the server is ready", async () => {
  const out = await printed(`docker run -qd --name db -e MARIADB_ROOT_PASSWORD=word mariadb > /dev/null
    until docker exec db healthcheck.sh --connect; do sleep 1; done; docker exec db mariadb -pword -Ne 'select 1'`);
  expect(out).toBe('1\n');
});

it('an HTTP client that keeps its connection open always reaches the same task', async () => {
  const out = await printed(`docker service create -q --replicas 3 --name web -p 80:80 traefik/whoami > /dev/null
    count() { grep Hostname | sort -u | wc -l; }
    curl -s 'localhost/[1-6]' | count
    curl -s -H 'Connection: close' 'localhost/[1-6]' | count
    wget -qO- localhost localhost | count
    python3 -c 'import requests
s = requests.Session()
for n in 1, 2: print(s.get("http://localhost").text)' | count
    docker service create -q --replicas 3 --name page -p 81:80 nginx > /dev/null
    ab -k -n 6 -c 2 http://localhost:81/ > /dev/null
    docker service logs page 2>&1 | grep GET | cut -d. -f2 | sort | uniq -c | awk '{ print $1 }'`);
  expect(out).toBe('1\n3\n1\n1\n3\n3\n');
});

it('nginx balances requests over the addresses that a name resolved to when nginx started', async () => {
  const out = await printed(`docker network create -d overlay net > /dev/null
    make() { docker service create -q --network net "$@" > /dev/null; }
    make --name web --replicas 2 traefik/whoami
    echo 'server { location / { proxy_pass http://tasks.web; } }' | docker config create site - > /dev/null
    make --name front -p 80:80 --config src=site,target=/etc/nginx/conf.d/default.conf nginx
    count() { for n in 1 2 3 4 5 6; do curl -s localhost; done | grep Hostname | sort | uniq -c | awk '{ print $1 }' | xargs; }
    docker service scale web=3 > /dev/null; count
    docker service update -q --force front > /dev/null; count; docker service logs front 2>&1 | grep -c GET`);
  expect(out).toBe('3 3\n2 2 2\n12\n');
});

it("a service with a host-mode port sees the client's own address", async () => {
  const out =
    await printed(`docker service create -q --mode global --name web -p mode=host,published=80,target=80 traefik/whoami > /dev/null
    for host in swarm-2 localhost; do curl -s $host | grep RemoteAddr | cut -d: -f2; done | sed "s/$(hostname -i)/own/"`);
  expect(out).toBe(' own\n 172.17.0.1\n');
});

it('tini runs its command, haproxy -v prints its version, and MongoDB requires a root password', async () => {
  const out = await printed(`docker run -q alpine sh -c 'apk add -q tini; tini -g -- echo behind'
    docker run -q haproxy:2.8 -v | cut -d' ' -f3
    docker run -q -e MONGO_INITDB_ROOT_USERNAME=root mongo 2>&1 | cut -c -14 | head -n 1`);
  expect(out).toBe('behind\n2.8.15\nerror: missing\n');
});

it('Redis supports CONFIG, PUBLISH and MULTI transactions', async () => {
  const out = await printed(`docker run -qd --name store redis > /dev/null; sleep 1
    printf '%s\\n' 'config set maxmemory 1kb' 'config get maxmemory' 'publish a b' multi 'incr n' discard multi 'incr n' exec |
      docker exec -i store redis-cli | xargs`);
  expect(out).toBe('OK maxmemory 1024 0 OK QUEUED OK OK QUEUED 1\n');
});

it("Traefik sends requests to a service's tasks in round-robin order", async () => {
  const out = await printed(`docker network create -d overlay net > /dev/null
    make() { docker service create -q --network net "$@" > /dev/null; }
    make --name web --replicas 3 -l 'traefik.http.routers.web.rule=Path("/")' \\
      -l traefik.http.services.web.loadbalancer.server.port=80 traefik/whoami
    socket=/var/run/docker.sock
    make -p 80:80 --constraint node.role==manager --mount type=bind,src=$socket,dst=$socket traefik:v3.1 --providers.swarm
    curl -s 'localhost/?[1-18]' | grep Hostname | paste - - - | sort -u | xargs -n 2 | sort -u | wc -l
    curl -s 'localhost/?[1-18]' | grep Hostname | paste - - - | sort -u | wc -l`);
  expect(out).toBe('3\n1\n');
});

it("curl in a container reaches its node's engine through a mounted docker.sock", async () => {
  const out = await printed(`socket=/var/run/docker.sock
    ask() { docker run -q --rm $mount nicolaka/netshoot curl -s --unix-socket $socket "$@"; }
    ask localhost/_ping; echo $?; mount="-v $socket:$socket"
    ask -H 'Content-Type: application/json' -d '{"Name": "made"}' -o /dev/null -w '%{http_code}\\n' localhost/volumes/create
    docker volume ls -q; DOCKER_HOST=tcp://swarm-2:2375 ask localhost/info | jq -r .Name`);
  expect(out).toBe('7\n201\nmade\nswarm-2\n');
});

it('curl and wget fail on the ports of PostgreSQL, MySQL and Redis with the real exit codes', async () => {
  const out = await printed(`docker run -qd -e POSTGRES_PASSWORD=p -p 5432:5432 postgres > /dev/null
    docker run -qd -e MYSQL_ROOT_PASSWORD=p -p 3306:3306 mysql > /dev/null; docker run -qd -p 6379:6379 redis > /dev/null; sleep 40
    for port in 5432 3306 6379; do curl -s localhost:$port; echo $?; done; wget -qt 2 -O- localhost:6379; echo $?
    docker run -q --net host alpine wget -qO- localhost:5432; echo $?; nc -z localhost 5432; echo $?`);
  expect(out).toBe('52\n1\n52\n4\n1\n0\n');
});

it("stack deploy prints a note when a service has a build section but its image wasn't built", async () => {
  const out =
    await printed(`deploy() { echo 'services: {a: {image: me/shop, build: .}, b: {image: nginx}}' | docker stack deploy -dc - s 2>&1 | grep '^#' | cut -c1-22; }
    deploy; echo 'FROM nginx' | docker build -qt me/shop - > /dev/null; deploy`);
  expect(out).toBe("# me/shop wasn't built\n");
});

it('a recreated docker:dind container keeps its swarm if its data volume is kept, but not with a new volume', async () => {
  const start = 'docker run -d --privileged --name mm -h mm -v data:/var/lib/docker docker:dind > /dev/null';
  const state = "sleep 30; docker exec mm docker info -f '{{.Swarm.LocalNodeState}}'";
  const out = await printed(`${start}; docker exec mm docker swarm init > /dev/null
    docker rm -f mm; ${start}; ${state}; docker rm -f mm; docker volume rm data; ${start}; ${state}`);
  expect(out).toBe('mm\nactive\nmm\ndata\ninactive\n');
});

it('mongosh runs a script from its working directory, and reports a missing script', async () => {
  const out = await printed(`docker run -d --name db mongo > /dev/null; sleep 20
    docker exec -w /opt db sh -c 'echo "print(7)" > a.js; mongosh --quiet a.js; mongosh b.js 2>&1; echo $?'`);
  expect(out).toBe("7\nError: ENOENT: no such file or directory, open '/opt/b.js'\n1\n");
});

it('/actuator/health of an unknown image returns JSON that says the page is assumed', async () => {
  const out = await printed(`docker run -d -p 80:8080 acme/api > /dev/null
    curl -s localhost/actuator/health | jq -r '.status, .assumed'`);
  expect(out).toBe("UP\nthe simulation doesn't know the pages of acme/api\n");
});

it("dind engines pull from a registry on their network, and form a swarm with a tutorial's dummy token", async () => {
  const dind = 'docker run -d --privileged --network lab';
  const out =
    await printed(`{ docker network create lab; docker run -d --name registry --network lab -p 5000:5000 registry:2
${dind} --name m1 docker:dind --insecure-registry registry:5000; ${dind} --name w1 docker:dind; sleep 5
echo 'FROM alpine
CMD echo mine' | docker build -q -t localhost:5000/app -; docker push localhost:5000/app; docker exec m1 docker swarm init; } > /dev/null
docker exec m1 docker run -q registry:5000/app
docker exec m1 docker pull -q registry:5000/other 2>&1 | grep -o 'manifest unknown$'
docker exec w1 docker pull -q registry:5000/app 2>&1 | grep -o 'to HTTPS client'
docker exec w1 docker swarm join --token SWMTKN-1-your-token 10.9.8.7:2377 > /dev/null
docker exec m1 docker node ls -q | wc -l`);
  expect(out).toBe('mine\nmanifest unknown\nto HTTPS client\n2\n');
});

it("programs print the version of their image's tag, and an unknown plugin accepts any variable", async () => {
  const out =
    await printed(`for line in 'openjdk:11 java -version' 'postgres:15 pg_dump -V' 'consul:1.15 version'; do docker run -q $line 2>&1 | grep -om1 '[0-9]*[.][0-9]*' | head -1; done
docker plugin install --grant-all-permissions --disable acme/net > /dev/null; docker plugin set acme/net MODE=1; docker plugin inspect -f {{.Settings.Env}} acme/net`);
  expect(out).toBe('11.0\n15.13\n1.15\n[DEBUG=0 MODE=1]\n');
});

it('nmap lists the hosts of a subnet, and mongodump of an empty MongoDB writes an admin directory', async () => {
  const out =
    await printed(`{ docker network create --subnet 10.7.0.0/24 net; docker run -d --name db --network net mongo; sleep 20; } > /dev/null
docker run --name scan --network net nicolaka/netshoot nmap -sn 10.7.0.0/24 | grep -o 'for .*\\|256 .*up'
docker exec db sh -c 'mongodump -o /dump && ls /dump && mongorestore /dump 2>&1 | grep -o "0 doc.* restored"'`);
  expect(out).toBe(
    'for 10.7.0.1\nfor db.net (10.7.0.2)\nfor scan.net (10.7.0.3)\n256 IP addresses (3 hosts up\nadmin\n0 document(s) restored\n',
  );
});

it('a health check can run docker commands, and servers exit if their certificate or password is missing', async () => {
  const out = await printed(`check='--health-interval 1s --health-cmd'; : > empty
{ docker run -d --name dind --privileged $check 'docker version' docker:dind
docker run -d --name socket -v /var/run/docker.sock:/var/run/docker.sock $check 'docker ps' docker:cli sleep 99
docker run -d --name alone $check 'docker ps' docker:cli sleep 99
docker run -d --name registry -e REGISTRY_HTTP_TLS_CERTIFICATE=/certs/a.crt registry:2
docker run -d --name db -v $PWD/empty:/key -e POSTGRES_PASSWORD_FILE=/key postgres; } > /dev/null; sleep 9
docker inspect -f {{.State.Health.Status}} dind socket alone; docker inspect -f {{.State.ExitCode}} registry db
echo x | docker config create c - > /dev/null; docker service create -d --name web --config c nginx > /dev/null
docker service inspect -f {{.Spec.TaskTemplate.ContainerSpec.Configs}} web`);
  expect(out).toBe('healthy\nhealthy\nunhealthy\n1\n1\n[0xc000010000]\n');
});

it('a second server on the host network exits if its port is taken, and --pids-limit is enforced', async () => {
  const out =
    await printed(`{ for one in aa:nginx bb:httpd cc:redis; do docker run -d --name \${one%:*} --network host \${one#*:}; done
docker run -d --name dd --network host redis --port 6380
docker service create -d --name many --network host --replicas 4 --restart-condition none memcached; } > /dev/null; sleep 9
docker inspect -f {{.State.Status}} aa bb cc dd; docker logs bb 2>&1 | grep -o 'bind to .*'; docker service ls --format {{.Replicas}}
docker run --pids-limit 2 alpine sh -c 'sleep 1 & sleep 1 & wait' 2>&1 | grep -o "can't fork"`);
  expect(out).toBe("running\nexited\nrunning\nrunning\nbind to address 0.0.0.0:80\n3/4\ncan't fork\n");
});

it('a server refuses connections except on its address and port, and installing packages needs a network', async () => {
  const out =
    await printed(`echo 'server { listen 127.0.0.1:80; }' > local.conf; start() { docker run -d --network net --name "$@"; }
{ docker network create net; start web -v $PWD/local.conf:/etc/nginx/conf.d/default.conf nginx; start cache redis --bind 127.0.0.1
start db -e POSTGRES_PASSWORD=x postgres -p 5433; start asks alpine sleep 99; } > /dev/null; sleep 20
for place in 'web 80' 'cache 6379' 'db 5432' 'db 5433'; do docker exec asks nc -z $place; echo -n "$? "; done
docker exec cache redis-cli ping
docker run --network none alpine apk add -q curl; echo $?; docker run --network none debian sh -c 'apt-get update && apt-get install -qqy curl' > /dev/null; echo $?`);
  expect(out).toBe('1 1 1 0 PONG\n1\n100\n');
});

it('swarm init can advertise docker0, md5sum -c accepts one space, and Compose v1 accepts a duplicate key', async () => {
  const { out } = await folder.run(
    `docker swarm init --advertise-addr docker0 | grep -o '[0-9.]*:2377'
echo a > a; echo "$(md5sum < a | cut -c-32) a" | md5sum -c
printf 'services:\\n  a:\\n    image: one\\n    image: two\\n' > twice.yml; docker-compose -f twice.yml config | grep image`,
    '--no-init',
  );
  expect(out).toBe('172.17.0.1:2377\na: OK\n    image: two\n');
});

it("extglob patterns expand variables, ls works in a symlinked directory, and ssh to a container's port fails", async () => {
  const out = await printed(`shopt -s extglob
both='a|b'; case b in @($both)) echo fits;; esac
mkdir real; touch real/f; ln -s real link; (cd link; ls -l | grep -c ' f$')
docker run -d --name cache -p 2222:22 redis redis-server '--protected-mode no' > /dev/null; sleep 2; docker exec cache redis-cli ping
ssh -p 2222 127.0.0.1 hostname; echo $?; ssh -p 2200 swarm-2 hostname`);
  expect(out).toBe('fits\n1\nPONG\n255\nswarm-2\n');
});
