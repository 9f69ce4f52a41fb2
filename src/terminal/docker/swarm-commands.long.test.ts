import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { makesSwarm } from '../../imitations/tutorials/machines/own-swarm';
import { emptyFolder } from '../../program/sh/testing/empty-folder';
import { runShell } from '../../program/sh/testing/run';
import { run as start } from '../../simulation/daemon/testing/node';
import type { Cluster } from '../../simulation/engine/cluster';
import { MemoryBlobs } from '../../simulation/engine/journal/blobs';
import { restoreCluster, takeState } from '../../simulation/engine/state/state';
import { Lab } from '../../simulation/engine/testing/lab';
import { minute } from '../../simulation/runtime';

const { cwd, run, runText, printed } = emptyFolder();
const script = (text: string, ...options: string[]) => runText(`#!/bin/bash\n${text}`, ...options);
const dind = (name: string) =>
  `docker run -d --privileged --name ${name} -h ${name} -e DOCKER_TLS_CERTDIR= -p 12375:2375 docker:dind >/dev/null`;
const write = (name: string, text: string) => fs.writeFileSync(path.join(cwd, name), text);
const token = (end: string) => `SWMTKN-1-${'1a'.repeat(25)}-${end.repeat(5)}`;

it("a service's task starts once the script creates its missing bind-mount folder", async () => {
  const { out } = await run(
    `docker service create -d --mount type=bind,src=$PWD/later,dst=/app nginx > /dev/null
    for step in mkdir ls; do sleep 20; docker service ls --format {{.Replicas}}; $step later; done`,
    ...['--nodes', '1'],
  );
  expect(out).toBe('0/1\n1/1\n');
});

it("rotating the root certificate invalidates the swarm's old join token", async () => {
  const { err } = await run(`old=$(docker swarm join-token -q worker); ssh swarm-3 docker swarm leave
    docker node rm -f swarm-3; docker swarm ca --rotate -q; ssh swarm-3 docker swarm join --token $old swarm-1:2377`);
  expect(err).toContain('remote CA does not match fingerprint');
});

it("a manager's Raft log is on disk immediately after its engine stops", async () => {
  const { out } = await run('systemctl stop docker; cat /var/lib/docker/swarm/raft/wal*/*.wal | wc -c');
  expect(Number(out)).toBeGreaterThan(0);
});

it("docker reads a node's file by a path with .., and installing curl also installs openssl", async () => {
  const { out } = await run(`mkdir -p /opt/app/bin; echo 'services: {web: {image: nginx}}' > /opt/app/stack.yml
    docker stack config -c /opt/app/bin/..//stack.yml | grep image
    docker run -q debian sh -c 'apt-get update && apt-get install -y curl && which openssl' | tail -n 1`);
  expect(out).toBe('    image: nginx\n/usr/bin/openssl\n');
});

it('docker swarm ca --rotate prints the same output on every run', async () => {
  const script = 'docker swarm ca --rotate; date +%s.%N';
  const [first, ...others] = [await printed(script), await printed(script), await printed(script)];
  expect(others).toEqual([first, first]);
});

it('a script that runs swarm join only if the swarm is inactive still starts on a manager', async () => {
  const { out } = await run(`docker node ls -q | wc -l
if ! docker info | grep -q "Swarm: active"; then
  docker swarm join --token $TOKEN $MANAGER:2377
fi`);
  expect(out).toBe('3\n');
});

it("curl can't download another project's stack file, unless the user has a local copy", async () => {
  const { out } = await run(`url=https://raw.githubusercontent.com/docker/example-voting-app/main/docker-stack.yml
    curl -fs dockerswarm.rocks/traefik.yml; echo $?; curl -fs $url; echo $?
    curl -fs downloads.portainer.io/ce-lts/portainer-agent-stack.yml; echo $?
    echo mine > docker-stack.yml; curl -fs $url; rm docker-stack.yml`);
  expect(out).toBe('6\n22\n6\nmine\n');
});

it("docker start --attach and docker wait return when an unknown image's program exits", async () => {
  const { out } = await run(`
    docker start -a $(docker create -q acme/app ./check); echo $?
    docker run -dq --name other acme/app ./work > /dev/null; id=$(docker run -dq acme/app ./check); sleep 1
    docker wait $id; docker ps --format '{{.Names}}'`);
  expect(out).toBe('0\n0\nother\n');
});

it('makesSwarm detects scripts that create their own swarm, but not those that reuse an existing one', () => {
  const roles = 'lead() { docker swarm init; }\ncase $1 in\n  first|m) lead ;;\n  status) docker node ls ;;\nesac';
  expect([makesSwarm(roles, ['m']), makesSwarm(roles, ['status'])]).toEqual([true, false]);
  expect(makesSwarm('docker-machine ssh one \\\n  "docker swarm init"')).toBe(true);
  expect(makesSwarm('step docker info -f {{.Swarm.NodeID}}\nstep docker swarm init')).toBe(true);
  expect(makesSwarm('main() {\n  if docker swarm init; then :; fi\n}')).toBe(true);
  expect(makesSwarm('echo "Run docker swarm init first" >&2\ndocker exec one docker swarm init')).toBe(false);
  expect(makesSwarm('if ! docker info | grep -q "Swarm: active"; then\n  docker swarm init\nfi')).toBe(false);
  expect(makesSwarm('docker info | grep Swarm || docker swarm init\nssh two docker swarm join one')).toBe(true);
  expect(makesSwarm('docker info | grep Swarm || docker swarm init\ndocker -H two swarm join one')).toBe(true);
  const refusing = 'if docker info | grep -q "Swarm: active"; then\n  exit 1\nfi\nmake || docker swarm init';
  expect([makesSwarm(refusing), makesSwarm(refusing.replace('exit 1', 'exit 0'))]).toEqual([true, false]);
  expect(makesSwarm(refusing.replace('exit 1', 'read -p "Leave it? " && docker swarm leave -f'))).toBe(true);
  const forced = 'docker swarm init --force-new-cluster\nssh two docker swarm join one';
  expect([makesSwarm(forced), makesSwarm(`${forced}\ndocker node rm old`)]).toEqual([true, false]);
  const tasks = 'case $1 in\n  init) docker swarm init;;\nesac';
  expect([makesSwarm(tasks, ['init']), makesSwarm(tasks, ['status'])]).toEqual([true, false]);
  expect(['init', 'status'].map((word) => makesSwarm(`./tasks.sh ${word}\n${tasks}`))).toEqual([true, false]);
});

it('systemctl is-active, df -i, dpkg, sysctl and redis-cli info work as report scripts expect', async () => {
  const { out, err } = await run(`systemctl is-active docker nothing ssh; echo $?; df -i / | head -1 | xargs
    dpkg --get-selections | grep -c '^docker-ce\\s*install'; sysctl -qw vm.swappiness=1; cat /proc/sys/vm/{swappiness,max_map_count}
    read -nr1; echo $?; docker run -d --name cache redis > /dev/null 2>&1; sleep 2; docker exec cache redis-cli info | grep -c connected_clients`);
  expect(out).toBe('active\ninactive\nactive\n0\nFilesystem Inodes IUsed IFree IUse% Mounted on\n1\n1\n65530\n1\n1\n');
  expect(err).toMatch(/read: r1: invalid number\n$/);
});

it('scripts can check tool versions, systemd units and the hostname on a node', async () => {
  const { out } = await run(`mkdir checks; cd checks; npm -v; mvn --version | head -c 13; go version | cut -c1-10; ls
    echo '[Unit]' | sudo tee /etc/systemd/system/own.service > /dev/null; systemctl list-unit-files | grep -c ^own
    sudo systemctl disable docker; systemctl list-unit-files | grep ^docker | xargs; systemctl --failed --no-legend
    systemctl list-units --type service 'docker.*' --no-legend | xargs; hostnamectl --static; cat /proc/sys/kernel/hostname; docker buildx prune -f`);
  expect(out).toBe(
    '10.8.2\nApache Maven go version\n1\ndocker.service disabled enabled\n' +
      'docker.service loaded active running Docker Application Container Engine\nswarm-1\nswarm-1\nTotal:\t0B\n',
  );
});

it("a restored swarm keeps a container's health check log lines, and continues the checks", async () => {
  const lab = await Lab.create({ nodes: 1 });
  const { daemon } = lab.live.cluster.engines[0]!;
  daemon.images.pull('nginx', () => {});
  await lab.run(20);
  const Healthcheck = { Test: ['CMD', 'curl', '-f', 'localhost'] };
  start(daemon, 'nginx', [], { Healthcheck }, {}, 'web');
  await lab.run(100);
  const blobs = new MemoryBlobs();
  const records = Array.from(takeState(lab.live.cluster).records(blobs), (record) => JSON.stringify(record));
  const later = ({ sim, engines }: Cluster) => {
    sim.runFor(minute);
    const { lines } = engines[0]!.daemon.containerLogs('web', { stdout: true, stderr: false });
    return lines.filter(({ text }) => text.includes('GET'));
  };
  const lines = later(await restoreCluster(records, blobs));
  expect(lines).toHaveLength(5);
  expect(lines).toEqual(later(lab.live.cluster));
});

it.each(['docker swarm join --token', '<<END\ndocker swarm join --token\nEND'])(
  'no extra node is added in place of one whose join failed: %j',
  async (join) => {
    const { out, err } = await script(`ssh 10.1.0.21 docker swarm init >/dev/null
ssh 10.1.0.24 ${join}
ssh 10.1.0.21 'docker node update --label-add a=b worker1; docker node ls -q | wc -l'`);
    expect([out, err]).toEqual(['1\n', expect.stringContaining('node worker1 not found')]);
  },
);

it("other nodes have Debian's standard folders, and install prefixes its errors with its name", async () => {
  const { err } = await run(
    `ssh swarm-2 'touch f; for d in /usr/local/sbin /etc/cron.daily /var/lock /no; do sudo install f $d/f; done'`,
  );
  expect(err).toBe("install: cannot create regular file '/no/f': No such file or directory\n");
});

it('swarm join fails if its token and address are swapped', async () => {
  const { status } = await run(
    'docker swarm init; ssh swarm-2 docker swarm join --token swarm-1 $(docker swarm join-token -q worker):2377',
    '--no-init',
  );
  expect(status).toBe(1);
});

it('a swarm created right after the node left another one can publish service ports', async () => {
  function write(files: Readonly<Record<string, string>>): void {
    for (const [name, text] of Object.entries(files)) {
      fs.mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
      fs.writeFileSync(path.join(cwd, name), text);
    }
  }
  function script(text: string) {
    write({ 'main.sh': `#!/bin/bash\n${text}\n` });
    return runShell(cwd, ['main.sh']);
  }
  const { out } = await script(`eval "docker swarm in"it > /dev/null
    docker service create -q -p 80:80 nginx > /dev/null; curl -sI localhost | grep -c 200
    docker service create --no-resolve-image $'a\\r' 2>&1 | grep -c '"a\\\\r"'`);
  expect(out).toBe('1\n1\n');
});

it.each([
  'cid() { docker ps -q -f name=s_db; }; ask() { docker exec "$(cid)" "$@"; }',
  'ask() {\n  docker ps -qf name=s_db | xargs -I{} docker exec {} "$@"\n}\ndocker node ls > /dev/null',
])("a script whose function looks up a service's local container gets a one-node swarm: %j", async (functions) => {
  const { out } = await runText(`#!/bin/bash
${functions}
echo 'services: {aa: {image: nginx}, db: {image: redis}}' | docker stack deploy -d -c - s >/dev/null
sleep 20; ask redis-cli ping`);
  expect(out).toBe('PONG\n');
});

it.each([
  ['stop', 0],
  ['kill', 255],
])('docker %s on a Docker-in-Docker container ends its inner containers with exit code %d', async (verb, code) => {
  const { out } =
    await run(`{ ${dind('dd')}; sleep 9; docker exec dd docker run -d --name web nginx; docker ${verb} dd; docker start dd; } >/dev/null
    sleep 9; docker exec dd docker inspect -f '{{.State.ExitCode}}' web`);
  expect(out).toBe(`${code}\n`);
});

it("a node isn't renamed if a stack file, an earlier constraint or a later command uses its name", async () => {
  const service = (node: string) =>
    `  ${node}: {image: nginx, deploy: {placement: {constraints: [node.hostname == ${node}]}}}`;
  write('named.yml', `services:\n${['default', 'swarm-2'].map(service).join('\n')}`);
  write(
    'named.sh',
    `#!/bin/bash
    n=3; docker service create -d --constraint node.hostname==swarm-$n nginx > /dev/null
    docker stack deploy -dc named.yml t > /dev/null; sleep 30
    docker service ls --format {{.Replicas}} | xargs; docker node inspect -f {{.Spec.Role}} swarm-4`,
  );
  const { out, err } = await runShell(cwd, ['--nodes', '5', 'named.sh']);
  expect(out).toBe('1/1 1/1 1/1\nworker\n');
  expect(err).toContain('swarm-5 is called default');
  const own = await run('docker network create swarm-1; docker node inspect -f {{.Spec.Role}} manager1');
  expect(own.err).toContain('swarm-1 is called manager1');
});

it('rotation invalidates an abbreviated join token, and unknown tokens get roles in the order requested', async () => {
  const join = (text: string) => `docker swarm join --token ${text} 192.168.0.8:2377\n`;
  const start = 'docker swarm init >/dev/null\n';
  const rotate = 'docker swarm join-token --rotate worker >/dev/null\n';
  const rotated = await runText(start + join('SWMTKN-1-4h5...b8dlf21') + rotate + join('SWMTKN-1-4...8dlf21'));
  expect(rotated.err).toContain('A valid join token is necessary');
  const asked = ['manager', 'worker'].map((role) => `docker swarm join-token ${role} >/dev/null\n`).join('');
  const { out } = await runText(start + asked + join(token('a1b2c')) + join(token('d3e4f')));
  expect(out.match(/manager|worker/g)).toEqual(['manager', 'worker']);
});

it.each([
  ['a function', 'back() {\n  JOIN\n}\nmain() {\n  DRAIN\n  LEAVE\n  back\n}\nmain', '4'],
  ['a retry', 'DRAIN\nJOIN || { LEAVE; JOIN; }', '4'],
  ['a retry, with no sign that it was a member', 'JOIN || { LEAVE; JOIN; }', '2'],
  ['a function, before the node leaves', 'add() {\n  JOIN\n}\nadd\nDRAIN\nLEAVE', '2'],
])('a script starts with the nodes it expects when its worker joins through %s', async (_, text, nodes) => {
  const script = text
    .replaceAll('JOIN', 'ssh swarm-3 docker swarm join --token $(docker swarm join-token -q worker) swarm-1:2377')
    .replace('LEAVE', 'ssh swarm-3 docker swarm leave')
    .replace('DRAIN', 'docker node update --availability drain swarm-3');
  await run(`cat > back.sh <<'END'\n#!/bin/bash -e\n${script}\ndocker node ls -q | wc -l\nEND`);
  expect((await run('bash back.sh')).out.split('\n').at(-2)).toBe(nodes);
});

it('kill ends a background loop or function, even while it is running docker', async () => {
  const { out } = await run(`set -E; trap 'echo failed' ERR
    follow() { docker events; echo again; }
    while :; do docker events; echo again; done & a=$!; follow & b=$!; docker events & c=$!
    sleep 1; kill $a $b $c; sleep 1; jobs -r | wc -l`);
  expect(out).toBe('0\n');
});

it('a script can build its swarm with --no-init, and swarm init suggests that flag if a swarm exists', async () => {
  const script = `docker swarm init > /dev/null; T=$(docker swarm join-token -q worker)
    ssh swarm-2 docker swarm join --token $T $(hostname -i | xargs):2377; docker node ls --format '{{.Hostname}}'`;
  expect((await run(script, '--no-init')).out).toBe('This node joined a swarm as a worker.\nswarm-1\nswarm-2\n');
  expect((await run('docker swarm init')).err).toContain('swarmscope sh --no-init');
  const join = 'docker swarm join --token SWMTKN-1-abc 10.0.0.1:2377\n';
  fs.writeFileSync(path.join(cwd, 'twice.sh'), join + join);
  expect((await runShell(cwd, ['twice.sh'])).err).toMatch(/already part of a swarm.*\n$/);
  expect((await run('docker swarm init; docker swarm init', '--no-init')).err).not.toContain('swarmscope sh');
  const anew =
    "docker swarm init --force-new-cluster > /dev/null; docker node ls --format '{{.Hostname}} {{.Status}}' | head -1";
  expect((await run(anew)).out).toBe('swarm-1 Ready\n');
  const managers = await run('docker node ls -q --filter role=manager | wc -l', '--managers', '3');
  expect(managers.out).toBe('3\n');
});

it('service logs fails with "incomplete log stream" and names the node that is down', async () => {
  const script = `docker service create -d --name web --mode global nginx > /dev/null; sleep 10
    id=$(docker node inspect -f '{{.ID}}' swarm-2); docker-machine kill swarm-2 > /dev/null; docker service logs web > /dev/null 2> err; echo $?
    grep -o "incomplete log stream.*node $id is not available" err | wc -l`;
  expect((await run(script)).out).toBe('1\n1\n');
});

it("when a loop of new services fills a small subnet, the first service runs and the last doesn't", async () => {
  const { out } = await run(`
    docker network create -d overlay --subnet 10.5.0.0/28 small > /dev/null
    for i in $(seq 16); do docker service create -d --name s$i --network small nginx > /dev/null; done
    sleep 20; docker service ls --format '{{.Name}} {{.Replicas}}' | sed -n '1p;16p'`);
  expect(out).toBe('s1 1/1\ns16 0/1\n');
});

it("netstat and ss list engine and published ports, and a worker doesn't listen on 2377", async () => {
  const { out } = await run(`
    docker service create -d --name web -p 8080:80 nginx > /dev/null; docker run -d -p 127.0.0.1:9000:80 nginx > /dev/null 2>&1
    sleep 5; netstat -tln | awk '/LISTEN/ { print $4 }' | xargs; ssh swarm-2 ss -tulpnH | awk '{ print $5, $7 }'`);
  expect(out).toBe(`0.0.0.0:22 :::22 :::2377 :::7946 :::8080 127.0.0.1:9000
*:7946 users:(("dockerd",pid=812,fd=21))
0.0.0.0:4789 
0.0.0.0:22 users:(("sshd",pid=640,fd=3))
[::]:22 users:(("sshd",pid=640,fd=3))
*:7946 users:(("dockerd",pid=812,fd=21))
*:8080 users:(("dockerd",pid=812,fd=21))
`);
});

it('a task with a missing bind-mount folder starts during the sleep that follows mkdir', async () => {
  const { out } = await run(`
    docker service create -d --name one --constraint node.role==manager --mount type=bind,source=/data-of-test/late,target=/x nginx > /dev/null
    sleep 7; docker service ls --format '{{.Replicas}}'; mkdir -p /data-of-test/late; sleep 12; docker service ls --format '{{.Replicas}}'`);
  expect(out).toBe('0/1\n1/1\n');
});

it('updating a global service gives up after 2 minutes if no node matches or its last node is down', async () => {
  const { out, err } = await run(`
    docker service create -q --name g --mode global nginx > /dev/null; date +%M; docker service update --constraint-add node.labels.x==1 g | uniq; date +%M
    docker service create -q --name h --mode global nginx > /dev/null; docker-machine stop swarm-3 > /dev/null; docker service update -q --force h; date +%M`);
  expect(out).toBe('00\ng\noverall progress: waiting for new tasks\n02\nh\n04\n');
  expect(err).toBe(
    "the service doesn't converge: it has no tasks, for no node fits it\n" +
      "the service doesn't converge: a task didn't start within 2m0s of the swarm's time: scheduler confirmed task can run on preassigned node\n",
  );
});

it('swarm ca --rotate gives up after 2 minutes if a node is down', async () => {
  const { err } = await run('ssh swarm-2 sudo poweroff; sleep 20; docker swarm ca --rotate --quiet');
  expect(err).toContain("the certificates don't rotate: the old one is still on swarm-2\n");
});

it('only the first ten tasks of a service start their application right away', async () => {
  const { out } = await run(`
    printf 'from flask import Flask\\nFlask("app").run("0.0.0.0", 80)\\n' | docker config create app - > /dev/null
    docker service create -q --name web --replicas 11 --config source=app,target=/app.py python:3 python /app.py > /dev/null
    sleep 5; docker service logs web 2>&1 | grep -c 'Serving Flask'`);
  expect(out).toBe('10\n');
});

it("a container's requests to a service alternate between its two tasks", async () => {
  const { out } = await run(
    `docker network create -d overlay --attachable net > /dev/null
    docker service create -q --name web --network net --replicas 2 traefik/whoami > /dev/null
    docker run --rm --network net alpine sh -c 'for i in 1 2 3 4; do wget -qO- web | head -1; done' 2> /dev/null | sort | uniq -c | awk '{ print $1 }'`,
  );
  expect(out).toBe('2\n2\n');
});
