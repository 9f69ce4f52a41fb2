// Tests docker commands in the combinations that scripts use. Most expectations are the output of a real engine 28.5.2
// with the docker CLI 28.2.2.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const folder = scriptFolder();
const run = (text: string) => folder.run(`docker pull -q busybox > /dev/null; ${text}`);

it('docker run forwards signals, and leaves its container running if it is killed or its pipe closes', async () => {
  const { out, err } = await run(`state() { sleep 1; docker inspect -f '{{.State.Status}} {{.State.ExitCode}}' $1; }
    docker run busybox sh -c 'trap "echo u" USR1; trap "exit 9" TERM; while :; do sleep 1; done' & sleep 2; kill -USR1 $!; sleep 2; kill $!; wait $!; echo $?
    timeout 2 docker run --init --name ca busybox sleep 30; state ca
    timeout -k 1 2 docker run --name cb busybox sleep 30; echo $?
    docker run --init --name cc busybox sleep 30 & sleep 2; kill -9 $!; state cc
    docker run --name cd busybox sh -c 'while :; do echo y; sleep 1; done' | head -1; echo \${PIPESTATUS[0]}; state cd`);
  expect(out).toBe('u\n9\nexited 143\n137\nrunning 0\ny\n1\nrunning 0\n');
  expect(err).toContain('write /dev/stdout: broken pipe\n');
});

it('SIGTERM ends docker events and a waiting service create with 143, without the Ctrl-C message', async () => {
  const { out } = await run(`docker events & sleep 1; kill $!; wait $!; echo $?
    timeout --preserve-status 3 docker service create --constraint node.id==x busybox > said; echo $?; grep -c background said`);
  expect(out).toBe('143\n143\n0\n');
});

it("a container can't start a script with a missing interpreter, CRLF line endings or no #! line", async () => {
  const { out } =
    await run(`exec 2>&1; printf '#!/bin/bash\\necho b' > b; printf '#!/bin/sh\\r\\necho c' > c; echo 'echo n' > n; chmod +x b c n
    for one in b c n; do docker run -v $PWD:/m busybox /m/$one; echo $?; docker run -v $PWD:/m busybox sh -c "/m/$one; echo \\$?"; done`);
  const missing = (name: string) => `exec /m/${name}: no such file or directory\n255\nsh: /m/${name}: not found\n127\n`;
  expect(out).toBe(`${missing('b')}${missing('c')}exec /m/n: exec format error\n255\nn\n0\n`);
});

it('a build after chmod +x on a copied file makes a new image', async () => {
  const { out } =
    await run(`mkdir built; cd built; printf '#!/bin/sh\\necho hi' > s; printf 'FROM busybox\\nCOPY s /s\\nCMD ["/s"]' > Dockerfile
    docker run $(docker build -q .); echo $?; chmod +x s; docker run $(docker build -q .)`);
  expect(out).toBe('126\nhi\n');
});

it('programs report "Permission denied" to a non-root user, and --group-add grants group access', async () => {
  const { out } =
    await run(`exec 2>&1; docker run -v vol:/v busybox sh -c 'umask 027; mkdir -p /v/d/e; echo s > /v/f; chgrp 55 /v/f'
    docker run -u 99:99 -v vol:/v busybox sh -c 'cat /v/f; grep s /v/f; read x < /v/f; ls /v/d; cd /v/d; chmod 777 /v/f; [ -r /v/f -o -w /v ]; echo $?; whoami'
    docker run -u 99:99 --group-add 55 -v vol:/v busybox cat /v/f; docker run -u 1234 busybox id`);
  const denied = [
    "cat: can't open '/v/f'",
    'grep: /v/f',
    "sh: can't open /v/f",
    "ls: can't open '/v/d'",
    "sh: cd: line 0: can't cd to /v/d",
  ];
  expect(out).toBe(
    `${denied.map((line) => `${line}: Permission denied\n`).join('')}chmod: /v/f: Operation not permitted\n1\nwhoami: unknown uid 99\ns\nuid=1234 gid=0(root) groups=0(root)\n`,
  );
});

it("programs can't replace or remove a mount point, and a file can't be mounted over a directory", async () => {
  const { out, err } = await run(`echo a > f
    docker run -v $PWD/f:/f -v vol:/w busybox sh -c 'for one in "sed -i s/a/b/ /f" "sed -i 1d /etc/hosts" "rm /f" "mv /etc/group /f" "rm -rf /w"; do $one; echo $?; done; cat /f'
    docker run -v $PWD/f:/etc busybox true; echo $?`);
  expect(out).toBe('1\n1\n1\n1\n1\na\n125\n');
  expect(err.match(/Device or resource busy/g)).toHaveLength(5);
  expect(err).toContain('dst=/etc, dstFd=/proc/thread-self/fd/14, flags=MS_BIND|MS_REC: not a directory: Are you');
});

it('push and pull report which layers the registry and the node already have', async () => {
  const { out } = await run(`docker run -qd -p 5000:5000 registry:2 > /dev/null; sleep 3; name=127.0.0.1:5000/p
    docker tag busybox $name; docker push -q $name; docker push $name; docker rmi $name; docker pull $name`);
  expect(out).toMatch(/: Layer already exists\n.*latest: Pulling from p\nDigest: \S+\nStatus: Downloaded newer image/s);
});

it("the gelf log driver needs an address, BusyBox's read -t returns 1 on timeout, and su sets HOME", async () => {
  const { out, err } = await run(`docker run --log-driver gelf busybox true
    sleep 5 | docker run -i busybox sh -c 'read -t 1 x; echo $?; su nobody -s /bin/sh -c "echo \\$HOME"'`);
  expect(err).toContain('gelf-address is a required parameter');
  expect(out).toBe('1\n/home\n');
});

it("docker run -w creates the directory, and a bind-type volume shows the directory's current files", async () => {
  const { out } = await run(`docker run -w /new busybox sh -c 'touch x; ls'; mkdir bound
    docker volume create -o type=none -o o=bind -o device=$PWD/bound vol; touch bound/later; docker run -v vol:/v busybox ls /v`);
  expect(out).toBe('x\nvol\nlater\n');
});

it('docker logs holds back an unfinished line, and service logs skips a task that has no node', async () => {
  const { out } =
    await run(`id=$(docker run -d busybox sh -c 'printf "a\\nb"; sleep 4'); docker logs $id; docker wait $id; docker logs $id
    docker service create -d --name waits --constraint node.id==x busybox > /dev/null; sleep 2; docker service logs waits; echo $?
    docker service update -d --constraint-rm node.id==x waits > /dev/null; sleep 2; docker service logs waits; echo $?`);
  expect(out).toBe('a\n0\na\nb0\n1\n');
});

it("docker restart resets RestartCount, and the classic builder exits with the failed step's code", async () => {
  const { out } =
    await run(`id=$(docker run -d --restart always busybox sh -c 'test -f /x && exec sleep 99; touch /x'); sleep 3
    docker inspect -f {{.RestartCount}} $id; docker restart -t 0 $id > /dev/null; docker inspect -f {{.RestartCount}} $id
    printf 'FROM busybox\\nRUN exit 3' | DOCKER_BUILDKIT=0 docker build -q -; echo $?`);
  expect(out).toBe('1\n0\n3\n');
});

it("the processes of a paused container don't run, and --init forwards every signal", async () => {
  const { out } =
    await run(`id=$(docker run -d --init busybox sh -c 'sleep 2; echo late; exec sleep 99'); docker pause $id > /dev/null
    sleep 5; docker logs $id | wc -l; docker unpause $id > /dev/null; docker logs $id; docker kill -s USR1 $id > /dev/null; docker wait $id`);
  expect(out).toBe('0\nlate\n138\n');
});

it('a tmpfs is empty after a restart, an emptied directory stays, and sed -i edits a read-only file', async () => {
  const { out } =
    await run(`id=$(docker run -d --tmpfs /t -v vol:/v -w /v/sub busybox sleep 99); docker exec $id touch /t/f here
    docker restart -t 0 $id > /dev/null; docker exec $id sh -c 'ls /t /v/sub; mkdir -p /a/b; rm -r /a/*; ls -d /a'
    docker exec -u 99 -w /tmp $id sh -c 'echo a > f; chmod 400 f; sed -i s/a/b/ f; cat f'`);
  expect(out).toBe('/t:\n\n/v/sub:\nhere\n/a\nb\n');
});

it('during docker wait, a container sees a file that the script created in its bind mount', async () => {
  const { out } =
    await run(`mkdir flags; id=$(docker run -d -v $PWD/flags:/d busybox sh -c 'until [ -f /d/go ]; do sleep 1; done')
    touch flags/go; timeout 10 docker wait $id`);
  expect(out).toBe('0\n');
});

it('a config can be mounted in a volume; a task fails with a config over a directory, or --network host -p', async () => {
  const { out } = await run(`echo a | docker config create conf - > /dev/null
    once() { docker service create -d --restart-condition none "$@" > /dev/null; sleep 9; }
    once --name a --mount src=data,dst=/v --config src=conf,target=/v/in/a busybox sh -c 'touch /v/b; find /v -type f; cat /v/in/a'
    once --name b --config src=conf,target=/etc busybox; once --name c --network host -p 80:80 busybox
    docker service logs --raw a; docker service ps --no-trunc --format {{.Error}} b c`);
  expect(out).toMatch(
    /^\/v\/b\n\/v\/in\/a\na\n"starting container failed: .* at "\/etc": .*not a directory.*\n"starting container failed: .*network.*\n$/,
  );
});

it('stack rm --detach=false waits only for the first task, and timeout can interrupt it', async () => {
  const { out } = await run(`echo 'services: {a: {image: nginx, deploy: {mode: global}}}' > all.yml
    echo 'services: {a: {image: nginx, deploy: {placement: {constraints: [node.hostname==swarm-3]}}}}' > one.yml
    for s in all one; do docker stack deploy --detach=false -c $s.yml $s > /dev/null; done; docker-machine kill swarm-3 > /dev/null
    for s in all one; do timeout 20 docker stack rm --detach=false $s > /dev/null; echo $?; done`);
  expect(out).toBe('0\n124\n');
});

it("--read-only keeps the workdir and /dev/shm; a volume over a file and a secret's non-numeric uid fail", async () => {
  const { out } = await run(`exec 2>&1; docker run --read-only -w /w busybox sh -c 'ls -d /w; touch /dev/shm/a /w/a'
    docker run -v conf:/etc/passwd busybox 2>&1 | grep -o 'merged.*'
    echo a | docker secret create s - > /dev/null; docker service create -d --name a --secret src=s,uid=bob busybox > /dev/null
    sleep 6; docker service ps --no-trunc --format {{.Error}} a | tail -1`);
  expect(out).toBe(
    '/w\ntouch: /w/a: Read-only file system\nmerged/etc/passwd is not directory\n' +
      '"starting container failed: strconv.Atoi: parsing "bob": invalid syntax"\n',
  );
});

it('a manager is ready as soon as systemctl restart docker returns', async () => {
  const { out } = await run('systemctl restart docker; docker node inspect -f {{.Status.State}} self');
  expect(out).toBe('ready\n');
});

it('a demoted node can leave or be removed at once', async () => {
  const { out } = await run(`exec 2>&1; docker node promote swarm-2 swarm-3 > /dev/null; sleep 5
    docker node demote swarm-2 > /dev/null; ssh swarm-2 docker swarm leave
    docker node demote swarm-3 > /dev/null; docker node rm -f swarm-3`);
  expect(out).toBe('Node left the swarm.\nswarm-3\n');
});

it('a locked manager is down until it is unlocked', async () => {
  const { out } =
    await run(`{ docker node promote swarm-2 swarm-3; sleep 5; docker swarm update --autolock; } > /dev/null
    state() { sleep 20; docker node inspect -f {{.Status.State}} swarm-2; }
    ssh swarm-2 systemctl restart docker; state; docker swarm unlock-key -q | ssh swarm-2 docker swarm unlock; state`);
  expect(out).toBe('down\nready\n');
});

it('a manager that was removed while powered off still acts as a manager, but has no leader', async () => {
  const { out } = await run(`{ docker node promote swarm-2 swarm-3; sleep 5; docker-machine kill swarm-3; sleep 20
    docker node demote swarm-3; docker node rm swarm-3; docker-machine start swarm-3; } > /dev/null
    ssh swarm-3 'docker info -f {{.Swarm.ControlAvailable}}; docker node ls; docker swarm leave; docker swarm leave -f' 2>&1`);
  expect(out).toMatch(/^true\n.*does not have a leader.*\n.*as a manager\. The only way.*\nNode left the swarm\.\n$/);
});

it('a mount inside a read-only mount fails unless its mount point exists', async () => {
  const { out } =
    await run(`exec 2>&1; mkdir -p app/have app/node_modules; echo x | docker config create c - > /dev/null
    for one in have node_modules lacks; do docker run -v $PWD/app:/app:ro -v /app/$one busybox echo ran; done
    docker service create -d --name s --restart-condition none --mount src=vv,dst=/v,ro --config src=c,target=/v/c nginx
    sleep 20; docker service ps s --no-trunc --format {{.Error}}`);
  expect(out).toMatch(/^ran\nran\n.*merged\/app\/lacks: read-only file system.*at "\/v\/c": .*read-only file system/s);
});

it('service logs prints whole lines, and the unfinished last line of a task that has exited', async () => {
  const { out } =
    await run(`docker service create -d --name s --restart-condition none busybox sh -c 'sleep 3; printf a; sleep 1; echo b; printf c' > /dev/null
    timeout 20 docker service logs -f --raw s; docker service logs --raw s`);
  expect(out).toBe('ab\ncab\nc');
});

it('--force-new-cluster stops task containers within their grace period, and removes them', async () => {
  const { out } =
    await run(`{ docker service create --name s --stop-grace-period 1s --constraint node.role==manager busybox sleep 999
    docker swarm init --force-new-cluster; } > /dev/null; sleep 9
    docker ps -a --format {{.State}}; docker service ps s --format {{.Error}}`);
  expect(out).toBe('running\n\n"task: non-zero exit (137)"\n');
});

it('docker commit keeps the mount points of secrets, configs and volumes, without their contents', async () => {
  const { out } = await run(`{ echo x | docker secret create s -; echo y | docker config create c -
    docker service create -q --name one --constraint node.role==manager --secret s --config c --mount src=data,dst=/vol busybox sleep 99; } > /dev/null
    docker diff $(docker ps -q); docker commit $(docker ps -q) kept > /dev/null; docker run kept stat -c '%n %F' /c /vol; docker run kept wc -c /run/secrets/s`);
  expect(out).toBe(
    'A /c\nA /run\nA /run/secrets\nA /run/secrets/s\nA /vol\n/c regular empty file\n/vol directory\n0 /run/secrets/s\n',
  );
});

it("docker node ps with two nodes lists the first node's task twice, with both rows indented", async () => {
  const { out } = await run(`docker service create -q --name web --mode global nginx > /dev/null
    docker node ps swarm-1 swarm-2 --format 'table {{.Name}} {{.Node}}' | sed 's/web[.][a-z0-9]*/web/' | LC_ALL=C sort`);
  expect(out).toBe(' \\_ web swarm-1\n \\_ web swarm-1\nNAME NODE\nweb swarm-2\n');
});

it('a restarted worker rejoins the routing mesh, and restarts an overlay container by its restart policy', async () => {
  const { out } = await run(`{ docker network create -d overlay --attachable net
docker service create --name web --network net -p 80:80 --constraint node.role==manager nginx
ssh swarm-2 docker run -d --name solo --restart always --network net alpine sh -c "'sleep 20; exit 1'"; } > /dev/null
ask() { ssh swarm-2 docker exec solo wget -qO- web | grep -c title; }
sleep 25; ask
ssh swarm-2 systemctl restart docker; ssh swarm-3 reboot; sleep 10; ask
sleep 60; curl -s swarm-3 | grep -c title
systemctl stop docker; ssh swarm-2 'systemctl restart docker && sleep 30 && docker inspect -f {{.State.Status}} solo'
systemctl start docker; sleep 60; docker service rm web > /dev/null; sleep 15; docker network rm net`);
  expect(out).toBe('1\n1\n1\nexited\nnet\n');
});

it('an engine restart starts a stopped container only if its restart policy is always', async () => {
  const { out } =
    await run(`for policy in always unless-stopped no; do docker run -d --name $policy --restart $policy nginx; docker stop $policy; done > /dev/null
docker create --name unstarted --restart always nginx > /dev/null; systemctl restart docker; docker ps --format {{.Names}}`);
  expect(out).toBe('always\n');
});

it('docker-machine stop shuts tasks down cleanly, and docker-machine kill fails them with 255', async () => {
  const { out } = await run(`docker service create -q --name web --mode global nginx > /dev/null
{ docker-machine stop swarm-2; docker-machine kill swarm-3; sleep 30; docker-machine start swarm-2 swarm-3; } > /dev/null; sleep 30
docker service ps web -f desired-state=shutdown --format '{{.Node}} {{.Error}}' | sort`);
  expect(out).toBe('swarm-2 \nswarm-3 "task: non-zero exit (255)"\n');
});

it('connecting to an unused address on a network fails with "no route to host" after three seconds', async () => {
  const { out } = await run(`{ docker network create -d overlay --attachable --subnet 10.5.0.0/24 net
docker run -d --name far --network net nginx; docker run -d --name near alpine sleep 999; docker-machine kill swarm-3; } > /dev/null 2>&1
SECONDS=0; docker exec far curl -s 10.5.0.77; echo $? $SECONDS; docker exec far curl -sm 2 10.5.0.77; echo $?
docker exec near wget -q 172.17.0.77 2>&1; docker exec near nc -w 5 10.5.0.77 80 2>&1
for host in 172.17.0.77 swarm-3; do curl -sv $host 2>&1 | grep -o 'failed: .*'; done`);
  expect(out).toBe(
    "7 3\n28\nwget: can't connect to remote host (172.17.0.77): Host is unreachable\nnc: timed out\n" +
      'failed: No route to host\n'.repeat(2),
  );
});

it('a standalone container is disconnected from its overlay network when its node leaves the swarm', async () => {
  const { out } = await run(`docker network create -d overlay --attachable net > /dev/null
ssh swarm-2 '{ docker run -d --name solo --network net nginx; docker swarm leave; sleep 1; } > /dev/null 2>&1
docker network ls -qf scope=swarm; docker inspect -f "{{.State.Status}} {{len .NetworkSettings.Networks}}" solo'`);
  expect(out).toBe('running 0\n');
});

it("other tags of a locally built image can't be pulled if its name has no account", async () => {
  const { out } = await run(`for name in shop me/shop; do echo FROM nginx | docker build -qt $name:1 - > /dev/null; done
for name in shop:2 shop me/shop:2; do docker pull -q $name 2>&1 | cut -d, -f1; done`);
  expect(out).toBe(`${'Error response from daemon: pull access denied for shop\n'.repeat(2)}docker.io/me/shop:2\n`);
});

it("a container can't reach hosts that --network none, --internal or enable_icc=false block", async () => {
  const { out } = await run(`{ docker network create -d overlay --attachable --internal --subnet 10.6.0.0/24 closed
docker network create -o com.docker.network.bridge.enable_icc=false apart
for one in none:none closed:closed aa:apart bb:apart; do docker run -d --name \${one%:*} --network \${one#*:} busybox httpd -f; done; } > /dev/null 2>&1
for one in 'none 8.8.8.8' 'closed 8.8.8.8' 'closed 10.6.0.1' 'aa bb' 'aa 127.0.0.2'; do
  docker exec \${one% *} nc -vzw 5 \${one#* } 80 2>&1 | sed 's/.*[:)] //'
done`);
  expect(out).toBe(`${'Network is unreachable\n'.repeat(2)}Connection refused\ntimed out\nopen\n`);
});

it('a port published on 127.0.0.1 refuses other hosts, and an outside name server knows no containers', async () => {
  const { out } =
    await run(`{ docker network create net; docker run -d --name web --network net -p 127.0.0.1:81:80 nginx; } > /dev/null 2>&1
ask() { "$@" > /dev/null 2>&1; echo -n "$? "; }
ask curl localhost:81; ask curl swarm-1:81; ask ssh swarm-2 curl swarm-1:81; ask docker exec web curl 192.168.99.101:81
docker exec web sh -c 'echo nameserver 8.8.8.8 > /etc/resolv.conf'
docker run -d --name db --network net nginx > /dev/null; ask docker exec web curl db; ask docker exec web curl example.com
ssh swarm-2 docker run -qd -p 127.0.0.1:82:80 nginx > /dev/null; ssh -fNL 9000:localhost:82 swarm-2; ask curl localhost:9000`);
  expect(out).toBe('0 7 7 7 6 0 0 ');
});

it("a container can't publish a port that the routing mesh uses, and skips that port in a port range", async () => {
  const { out, err } = await run(`docker service create -q -p 81:80 nginx > /dev/null
docker run -qd -p 81:80 nginx > /dev/null; docker port $(docker run -qd -p 81-82:80 nginx) | head -1`);
  expect(err).toContain('failed to bind host port for 0.0.0.0:81:172.17.0.2:80/tcp: address already in use');
  expect(out).toBe('80/tcp -> 0.0.0.0:82\n');
});
