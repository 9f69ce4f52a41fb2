import { expect, it } from 'vitest';
import { scriptFolder } from './testing/run';

const { run } = scriptFolder();

it('curl sees the outage behind a kill and a detached update', async () => {
  const { out } = await run(`ask() { curl -so /dev/null -w '%{http_code}\\n' "$@" 127.0.0.1; }
    docker service create -q --name web -p 80:80 --constraint node.hostname==swarm-1 nginx > /dev/null; ask
    docker kill $(docker ps -q) > /dev/null; ask; sleep 10
    docker service update -d --force web > /dev/null; for i in {1..20}; do ask; sleep .3; done | sort -u
    docker volume create vv > /dev/null; SECONDS=0; curl -sm 1 127.0.0.1:81; echo $((SECONDS < 3))`);
  expect(out).toBe('200\n000\n000\n200\n1\n');
});

it('streams end with their engine, and with the time of curl', async () => {
  const { out } = await run(`(sleep 1; docker volume create vv > /dev/null) &
    curl -sm 3 --unix-socket /var/run/docker.sock http://localhost/events > seen; echo $? $(grep -c volume seen)
    docker service create -q --name web nginx > /dev/null
    docker events > /dev/null & docker service logs -f web > /dev/null &
    sleep 1; systemctl restart docker; sleep 1; jobs -r | wc -l`);
  expect(out).toBe('28 1\n0\n');
});

it("curl prints an engine's stream as it comes, on a machine and in a container", async () => {
  const { out } = await run(`ask='curl -s --unix-socket /var/run/docker.sock http://localhost'
    docker run -dq --name ww -v /var/run/docker.sock:/var/run/docker.sock curlimages/curl $ask/events > /dev/null
    (sleep 1; docker volume create vv; sleep 1; docker volume rm vv) > /dev/null &
    $ask/events | grep -m1 -o '"volume"'; wait; sleep 1; docker logs ww | grep -c '"volume"'
    $ask/containers/none/stats -w '%{http_code}\\n'
    $ask'/containers/ww/logs?follow=1&stdout=1' -m 2 -w '%{size_download}' | tail -1 | grep -c '^[1-9]'
    $ask/events; echo $?`);
  expect(out).toBe('"volume"\n2\n{"message":"No such container: none"}\n404\n1\n130\n');
});

it('each machine has its own processes, and its logins end with it', async () => {
  const { out } = await run(`nohup sleep 1000 &> /dev/null & own=$!
    ssh swarm-3 pkill sleep; echo $?; ps -o comm= -p $own
    ssh swarm-2 'nohup env A=1 sleep 2000 &> /dev/null &'; ssh swarm-3 sleep 3000 & sleep 1
    for n in 1 2 3; do ssh swarm-$n 'ps -o args= -C sleep'; done
    ps -eo comm= --sort=-pid | head -1; pgrep -cx ssh
    ssh swarm-3 reboot; wait $!; echo $?; kill $own; ssh swarm-2 pkill sleep`);
  expect(out).toMatch(/^1\nsleep\nsleep 1000\nsleep 2000\nsleep 3000\n(?:ps|head)\n1\n255\n$/);
});

it('watch -g ends at a change, ping -D tells the time, and root reads dmesg', async () => {
  const { out } = await run(`touch f; (sleep 5; echo new > f) & watch -t -g cat f | tail -1
    ping -D -c 1 swarm-2 | grep -c '^\\[[0-9.]*] 64 bytes'; sudo dmesg; echo $?`);
  expect(out).toBe('new\n1\n0\n');
});

it("Python's docker heeds filters, the tail of logs and the address of an engine", async () => {
  const { out } = await run(`docker service create -q --name web --replicas 3 nginx > /dev/null
    docker run -q alpine true; python3 -c "
import docker
c = docker.from_env(); s = c.services.get('web')
print(len(s.tasks(filters={'node': 'swarm-2'})), c.containers.list()[0].logs(tail=1).count(b'\\n'))
print(len(list(s.logs(stdout=True, stderr=True, tail=1))), len(c.containers.prune()['ContainersDeleted']))
far = docker.DockerClient(base_url='ssh://swarm-2')
print(far.info()['Name'], far.containers.list()[0].stats(stream=False)['name'][:4])"`);
  expect(out).toBe('1 1\n3 1\nswarm-2 /web\n');
});

it('a script that lets a node leave and join again begins with its workers', async () => {
  const join = 'docker swarm join --token $(docker swarm join-token -q worker) 192.168.99.101:2377';
  const script = `#!/bin/bash\nssh swarm-3 docker swarm leave\ndocker node rm -f swarm-3\nssh swarm-3 ${join}\ndocker node ls -q | wc -l\n`;
  await run(`cat > again.sh <<'END'\n${script}END`);
  expect((await run('bash again.sh')).out).toMatch(/\n3\n$/);
});

it.each([
  ['a function', 'back() {\n  JOIN\n}\nmain() {\n  DRAIN\n  LEAVE\n  back\n}\nmain', '4'],
  ['a second try', 'DRAIN\nJOIN || { LEAVE; JOIN; }', '4'],
  ['a second try, without a sign of a member', 'JOIN || { LEAVE; JOIN; }', '2'],
  ['a function, before the node leaves', 'add() {\n  JOIN\n}\nadd\nDRAIN\nLEAVE', '2'],
])('a script whose worker joins through %s has the nodes that it expects', async (_, text, nodes) => {
  const script = text
    .replaceAll('JOIN', 'ssh swarm-3 docker swarm join --token $(docker swarm join-token -q worker) swarm-1:2377')
    .replace('LEAVE', 'ssh swarm-3 docker swarm leave')
    .replace('DRAIN', 'docker node update --availability drain swarm-3');
  await run(`cat > back.sh <<'END'\n#!/bin/bash -e\n${script}\ndocker node ls -q | wc -l\nEND`);
  expect((await run('bash back.sh')).out.split('\n').at(-2)).toBe(nodes);
});

it('the first curl waits for a new server, although an old container was killed', async () => {
  const { out } =
    await run(`{ docker run -d --name old alpine sleep 99; docker run -d -p 8080:80 nginx; docker kill old; } > /dev/null
    curl -so /dev/null -w '%{http_code}' localhost:8080`);
  expect(out).toBe('200');
});

it('a signal ends a loop or function in the background, also while docker runs in it', async () => {
  const { out } = await run(`set -E; trap 'echo failed' ERR
    follow() { docker events; echo again; }
    while :; do docker events; echo again; done & a=$!; follow & b=$!; docker events & c=$!
    sleep 1; kill $a $b $c; sleep 1; jobs -r | wc -l`);
  expect(out).toBe('0\n');
});
