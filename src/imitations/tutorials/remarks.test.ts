// Tests tutorials without prompts, whose comments and placeholders say which machine or object they mean.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runShell, scriptFolder } from '../../program/sh/testing/run';
import { withRemarkedMachines } from './pages/machine-remarks';

const { cwd } = scriptFolder();
const join = 'docker swarm join --token <token> <ip>:2377';
const nodes = "docker node ls --format '= {{.Hostname}} {{.Status}}' | sort";

/** Runs the lines as a tutorial, and returns the output lines that start with `= `, without that prefix. */
async function shown(...lines: string[]) {
  fs.writeFileSync(path.join(cwd, 'page'), lines.join('\n'));
  return (await runShell(cwd, ['page'])).out.match(/(?<=^= ).*/gm);
}

it("a tutorial's comments send commands to workers, and each hostname that it sets goes to another machine", async () => {
  const names = ['boss', 'worker1', 'worker2'].map((name) => `sudo hostnamectl set-hostname ${name}`);
  const stop = ['# On worker 2', 'sudo systemctl stop docker'];
  expect(await shown(...names, 'docker swarm init', '# on both workers', join, ...stop, nodes)).toEqual([
    'boss Ready',
    'worker1 Ready',
    'worker2 Down',
  ]);
});

it.each([
  '# stop the worker\ndocker stop app_worker',
  '# on worker1\n\ndocker ps',
  "# on worker1\ndocker ps # it's here",
  '# Check that the workers have joined\ndocker info',
  '# It runs here, and not on a worker\ndocker ps',
  '# on the manager, not on worker1\ndocker ps',
  '# on worker1\ndocker service ls\ndocker ps',
  'cat <<EOF\n# on worker1\ndocker ps\nEOF',
  'ssh worker2\n# on worker1\ndocker ps',
  'docker swarm init\n# on worker1\ndocker ps',
])("a tutorial's command stays on the manager if a comment only mentions a worker: %j", (lines) => {
  const page = `docker node ls\n${lines}`;
  expect(withRemarkedMachines(page)).toBe(page);
});

it('swarm leave --force runs on a worker if the tutorial keeps using the manager', async () => {
  const leave = 'docker swarm leave --force';
  const state = "docker info -f '= {{.Swarm.LocalNodeState}}'";
  expect(await shown('docker swarm init', join, leave, 'docker node rm <node>', nodes)).toEqual([
    'swarm-1 Ready',
    'swarm-2 Down',
  ]);
  expect(await shown('docker swarm init', join, leave, leave, 'echo "= $?"', state)).toEqual(['0', 'inactive']);
});

it('<node-id> maps to another node for each value of a label, and is replaced in constraints', async () => {
  expect(
    await shown(
      'docker swarm init',
      join,
      'docker node update --label-add zone=east <node-id>',
      'docker node update --label-add zone=west <node-id>',
      "docker node inspect -f '= {{.Spec.Labels.zone}}' swarm-2 swarm-1",
      'docker service create --name web --constraint node.hostname==<node-name> httpd',
      "docker service ps web --filter node=<node-name> --format '= {{.Node}}'",
    ),
  ).toEqual(['east', 'west', 'swarm-2']);
});

it("a placeholder's service is picked by the client program or the --image in the command", async () => {
  expect(
    await shown(
      'docker service create --name one redis:6',
      'docker service create --name two httpd',
      'docker exec <container-id> redis-cli echo "= here"',
      'docker service update --image redis:7 <service>',
      "docker service ls --format '= {{.Image}}'",
      'docker service ps <service1> <service2>',
      'echo "= $?"',
    ),
  ).toEqual(['here', 'redis:7', 'httpd:latest', '0']);
});

it("ssh to the address of the author's worker reaches a worker that has joined", async () => {
  const look = 'ssh root@10.1.1.12 "docker ps --format \'= {{.Image}}\'"';
  expect(await shown('docker swarm init', join, 'docker service create --mode global httpd', look)).toEqual([
    'httpd:latest',
  ]);
});

it("a joining machine gets the name in a tutorial's comment, and swarm leave runs on a force-removed worker", async () => {
  const joins = ['# node2 加入', join, '# (node3)', join];
  const look = "docker -H tcp://node2:2375 info -f '= {{.Swarm.LocalNodeState}}'";
  expect(
    await shown(
      'docker swarm init',
      ...joins,
      'docker node rm -f node2',
      'docker swarm leave',
      look,
      nodes,
      join,
      'docker node rm -f <nodo_id >',
      'docker node promote <nodo_id >',
      'echo = $?',
    ),
  ).toEqual(['inactive', 'node3 Ready', 'swarm-1 Ready', '0']);
});

it("a joining machine gets the name at the start of a tutorial's comment, and later comments can use it", async () => {
  const joins = [
    '# On node01, join the manager',
    join,
    '# on zeus',
    '# paste the command',
    join,
    `${join} # db-worker-1`,
  ];
  const later = ['docker node update --availability drain zeus', '# on node01', "docker info -f '= {{.Name}}'"];
  expect(await shown('docker swarm init', join, ...joins, ...later, nodes)).toEqual([
    'node01',
    ...['db-worker-1', 'node01', 'swarm-1', 'swarm-2', 'zeus'].map((name) => `${name} Ready`),
  ]);
  const namesBehind = (remark: string) =>
    withRemarkedMachines(`# on a1\ndocker swarm init\n# ${remark}\n${join}`).match(/(?<=ssh .* set-hostname )\w+/g) ??
    [];
  expect(namesBehind('on b1 and b2')).toEqual(['b1', 'b2']);
  for (const remark of [
    'on a1',
    'b1 is the manager',
    'Step2',
    'Lab2: add one',
    'b1 prints this command',
    'on EC2',
    'on Linux',
    'join the swarm on b1',
    'on manager1',
  ])
    expect(namesBehind(remark)).toEqual([]);
});

it('a placeholder such as <failed_task_id> maps to a task in that state', async () => {
  const state = (word: string) => `docker inspect -f '= {{.Status.State}}' <${word}_id>`;
  expect(
    await shown(
      'docker service create -d --name ends --restart-condition none alpine false',
      'docker service create -d --name web --replicas 4 --replicas-max-per-node 1 nginx',
      ...['pending_replica', 'failed_task', 'replica', 'rejected_task'].map(state),
    ),
  ).toEqual(['pending', 'failed', 'running']);
});

it('a container placeholder maps to the service that the tutorial listed last', async () => {
  const services = ['httpd', 'nginx'].map((name) => `docker service create --mode global --name ${name} ${name}`);
  const image = "docker inspect -f '= {{.Config.Image}}' [container id | name] | cut -d: -f1";
  const task = "docker inspect -f '= {{.Status.ContainerStatus.ExitCode}}' kioi1wbl2il8";
  expect(await shown(...services, image, 'docker ps | grep httpd', image, task)).toEqual(['nginx', 'httpd', '0']);
});

it('a script keeps its swarm if it only mentions a script with swarm init, and ssh -tt gets a terminal', async () => {
  fs.writeFileSync(path.join(cwd, 'init.sh'), '#!/bin/bash\ndocker swarm init\n');
  const names = ['test -f init.sh', 'echo --exclude=init.sh'];
  expect(await shown('#!/bin/bash', ...names, 'echo = $(docker node ls -q | wc -l) $(ssh -tt swarm-2 tty)')).toEqual([
    '3 /dev/pts/0',
  ]);
});

it.each([
  ['the removal of ingress', 'docker network rm ingress', 'docker network ls -q -f name=ingress | wc -l', '0'],
  ['join-token and a join', `docker swarm join-token worker\n${join}`, 'docker node ls -q | wc -l', '2'],
  [
    'the node list of an old engine',
    '$ docker node ls\n0ifozw9of91jjusuc6b1e12aq *  first  Accepted  Ready  Active  Leader\n5lmhctrkrwl6c39qkewvdf6ys  node05  Accepted  Ready  Active\n$ docker node rm -f node05\n$',
    'docker node ls -q | wc -l',
    '1',
  ],
  [
    'returning to a container prompt',
    '$ docker run -it --name box -h box alpine\n/ # pwd\n$ docker ps\n/ #',
    'hostname',
    'box',
  ],
  ['the output of pull and inspect', 'true\nDigest: sha256:ab\n[\n    {\n        "Id": 1\n    }\n]', 'echo $?', '0'],
])("a page from Docker's manual keeps running after %s", async (_, lines, look, expected) => {
  const found = await shown(`${lines}${/[$#]$/.test(lines) ? ' ' : '\n'}echo = $(${look})`);
  expect(found?.at(-1)?.trim()).toBe(expected);
});

it("a command that a comment sends to a worker still gets the tutorial's variables and placeholders", async () => {
  const lines = ['docker service create --mode global --name web httpd', 'N=web', '# On the second worker'];
  const looks = [
    "docker ps -f name=$N --format '= {{.Image}}'",
    'docker kill <container-id> && echo = gone',
    "docker info -f '= {{.Name}}'",
  ];
  expect(await shown(...lines, ...looks)).toEqual(['httpd:latest', 'gone', 'worker2']);
});

it("docker node ls fails on the worker that a tutorial's comment names, and one comment makes all workers leave", async () => {
  const tried = ['# on node2', 'docker node ls', 'echo = $?'];
  const leave = ['# On the worker nodes', 'docker swarm leave'];
  const lines = await shown('docker swarm init', '# on all workers', join, ...tried, ...leave, nodes);
  expect(lines).toEqual(['1', 'node2 Down', 'swarm-1 Ready', 'swarm-3 Down']);
});

it("vi in a container writes the tutorial's lines, and redis-cli parses backslash escapes", async () => {
  const edit = ['docker run -it alpine sh', 'vi a.txt', '= text', ':wq', 'cat a.txt', 'exit'];
  const redis = ['docker run -d --name db redis', 'docker exec -it db redis-cli', 'SET k "= a\\"b"', 'exit'];
  const lines = await shown(...edit, ...redis, 'docker exec db redis-cli get k');
  expect(lines?.slice(-2).map((line) => line.trim())).toEqual(['text', 'a"b']);
});

it("an old sh script gets dash's echo and the old ifconfig, and its start subcommand can create the swarm", async () => {
  const script = [
    '#!/bin/sh',
    'go() {\n  up\n}',
    'up() {\n  docker swarm init && echo "\\n= made"\n}',
    'case $1 in\n  start) go;;\nesac',
  ];
  fs.writeFileSync(path.join(cwd, 'old.sh'), [...script, "ifconfig eth0 | grep 'inet addr'"].join('\n'));
  expect((await runShell(cwd, ['old.sh', 'start'])).out).toMatch(/^= made\n +inet addr:192\.168\.99\.101 /m);
});

it('an unusual hostname that is used twice gets a node, and API 1.29 refuses docker config ls', async () => {
  const label = 'docker node update --label-add a=b London-NT69IO';
  const old = 'DOCKER_API_VERSION=1.29 docker config ls; echo = $?';
  expect(await shown('#!/bin/bash', label, label, 'echo = $?', old)).toEqual(['0', '1']);
});

it('swarm leave -f runs on a worker if a manager command follows it', async () => {
  const lines = ['docker swarm init', join, 'docker swarm leave -f', 'docker service ls', nodes];
  expect(await shown(...lines)).toEqual(['swarm-1 Ready', 'swarm-2 Down']);
});

it("a tutorial's comment names a second manager, and swarm leave --force runs on the force-removed machine", async () => {
  const roles = "docker node ls --format '= {{.Hostname}} {{.ManagerStatus}}' | sort";
  const joins = ['docker swarm init', '# on wrk1', join, '# on manager2', join];
  const ends = ['docker node demote manager2', 'docker node rm --force manager2', 'docker swarm leave --force'];
  expect(await shown(...joins, roles, ...ends, 'docker service ls', roles)).toEqual([
    ...['manager2 Reachable', 'swarm-1 Leader', 'wrk1 '],
    ...['swarm-1 Leader', 'wrk1 '],
  ]);
});

it('placeholders map to the last image, the last machine and the stopped container', async () => {
  expect(
    await shown(
      'docker pull -q alpine',
      'docker tag 5c2192a82876 me/shop:1',
      "docker image inspect -f '= {{.RepoTags}}' <image id>",
      'docker service create --name web --constraint node.role==manager httpd',
      'docker exec web.1.8fay6vb9ml0u echo = in',
      'docker kill <container_id>',
      'docker start <container_id>',
      'echo = $?',
      'docker-machine create -d virtualbox m1',
      'docker-machine stop <machine name>',
      'echo = $(docker-machine status machineName)',
    ),
  ).toEqual(['[alpine:latest me/shop:1]', 'in', '0', 'Stopped']);
});

it("a shell loop inside a stack file doesn't end the text that follows a vi command", async () => {
  const file = ['services:', '  a:', '    command: sh -c "while true; do date; done"', '    image: busybox'];
  expect(await shown('vi loop.yml', ...file, 'echo = $(wc -l < loop.yml)')).toEqual(['4']);
});

it("ssh for a join token reaches the tutorial's own manager, and pulling an unknown image fails", async () => {
  expect(
    await shown(
      'docker swarm init --advertise-addr xx.xx.xx',
      'token=$(ssh -q 172.17.0.14 "docker swarm join-token -q worker") && docker swarm join 172.17.0.14:2377 --token $token',
      'docker node promote workerOne',
      nodes,
      'docker pull http; echo = $?',
    ),
  ).toEqual(['swarm-1 Ready', 'workerOne Ready', '1']);
});

it("a tutorial's comments send sudo, halt and two-line joins to workers, and a task waits for its node", async () => {
  const both = ['# 각 worker에서', 'sudo docker swarm join \\', '  --token <token> <ip>:2377'];
  const look = ['# on worker1', "sudo docker info -f '= {{.Name}}'", 'sudo halt'];
  expect(await shown('docker swarm init', ...both, ...look, nodes)).toEqual([
    ...['worker1', 'swarm-1 Ready'],
    ...['swarm-3 Ready', 'worker1 Down'],
  ]);
  const service = 'docker service create -d --name a --constraint node.hostname==worker2 httpd';
  const count = "docker service ls --format '= {{.Replicas}}'";
  expect(await shown('docker swarm init', service, count, '# on worker2', join, count)).toEqual(['0/1', '1/1']);
});

it('the first hostname that a tutorial sets goes to the manager despite later logins, and ^C lines are skipped', async () => {
  const names = ['boss', 'node01'].map((name) => `sudo hostnamectl set-hostname ${name}`);
  const prompt = ['docker run -it alpine sh', 'true', '^C', 'echo = $?', 'exit', '^C', 'echo = $?'];
  expect(await shown(...names, 'docker swarm init', `ssh node01 ${join}`, nodes, ...prompt)).toEqual([
    'boss Ready',
    'node01 Ready',
    '0',
    '0',
  ]);
});

it('a tutorial that leaves its swarm first can join machines, and ssh -t docker exec expands variables', async () => {
  const begin = ['docker swarm leave --force', 'docker swarm init', `ssh swarm-2 ${join}`, nodes];
  const box = ['C=box', 'ssh swarm-2 docker run -d --name $C -h far alpine sleep 1d'];
  const prompt = ['ssh -t swarm-2 docker exec -it $C sh', "C=it\\'s; echo = $C $(hostname)", 'exit'];
  expect(await shown(...begin, ...box, ...prompt)).toEqual(['swarm-1 Ready', 'swarm-2 Ready', "it's far"]);
});

it("a tutorial's comment names the first manager, and an ID prefix maps to the only matching node or secret", async () => {
  const swarm = ['# on bd0', 'docker swarm init', '# on bd1', join, '', 'docker node promote 7xk || echo = none'];
  const secrets = ['docker secret rm 2fa || echo = name', 'echo b | docker secret create 2fa -'];
  expect(
    await shown(
      ...swarm,
      "docker node ls --format '= {{.Hostname}} {{.ManagerStatus}}' | sort",
      'docker node inspect 4ab || echo = several',
      'echo a | docker secret create first -',
      "docker secret inspect -f '= {{.Spec.Name}}' n99",
      ...secrets,
      'docker secret rm 9zz || echo = several',
    ),
  ).toEqual(['bd0 Leader', 'bd1 Reachable', 'several', 'first', 'name', 'several']);
  const firstName = (page: string) => /^sudo hostnamectl set-hostname (\w+)/m.exec(withRemarkedMachines(page))?.[1];
  expect(firstName(`docker swarm init\n# on b1\n${join}\n# on b0\ndocker node ls`)).toBe('b0');
  expect(firstName(`docker swarm init\n# on b1\n${join}\n# on b1\ndocker node ls`)).toBeUndefined();
  expect(firstName('# enp0s8 has the address\ndocker swarm init --advertise-addr enp0s8')).toBeUndefined();
});

it("a tutorial's comment sends shutdown to a worker with an unusual name, and not to the manager", async () => {
  const lines = ['# on docker-node1', 'shutdown now', '# on the manager', 'docker ps', nodes];
  expect(await shown(...lines)).toEqual(['docker-node1 Down', 'swarm-1 Ready', 'swarm-3 Ready']);
  for (const page of ['# on vm1\ndocker ps\ndocker node ls', '# on vm2\ndocker ps\n# on vm2\ndocker service ls'])
    expect(withRemarkedMachines(page)).toBe(page);
});

it('comments give machines their names and roles in a tutorial that only uses ssh later', async () => {
  const joinWith = (end: string) => `docker swarm join --token SWMTKN-1-${'a1'.repeat(25)}-${end.repeat(25)} 10.1.1.1`;
  const tokens = ['manager', 'worker'].map((role) => `docker swarm join-token ${role}`);
  const joins = ['# on nodo1, as a manager', joinWith('b'), '# on nodo2', joinWith('c')];
  const roles = `ssh nodo1 "docker node ls --format '= {{.Hostname}} {{.ManagerStatus}}'" | sort`;
  const later = ['# on nodo2', "docker info -f '= {{.Name}}'"];
  expect(await shown('# on docker-manager', 'docker swarm init', ...tokens, ...joins, roles, ...later)).toEqual([
    ...['docker-manager Leader', 'nodo1 Reachable', 'nodo2 '],
    'nodo2',
  ]);
});

it.each([
  ['mkdir -p /home/vagrant/web; chown vagrant web; ssh-keygen; ufw allow ssh; cat /etc/ssh/x ~/.ssh/y', true],
  ['apt install -y curl ssh; mv docker-machine /usr/bin/docker-machine', true],
  ['vagrant ssh one', false],
  ['/usr/bin/ssh one', false],
  ['alias dm=docker-machine', false],
])("a tutorial's comments decide where commands run, unless it calls a tool such as ssh itself: %s", (line, counts) => {
  expect(withRemarkedMachines(`${line}\ndocker swarm init\n# on node2\n${join}`).includes('node2;')).toBe(counts);
});

it('a tutorial can set hostnames with flags, try node ls on a worker, and use --force-new-cluster', async () => {
  const names = ['hostnamectl set-hostname boss --static', 'hostnamectl hostname "worker1"'];
  const lines = await shown(
    ...names,
    'docker swarm init --advertise-addr 10.1.1.1',
    join,
    'docker node promote worker1',
    "docker swarm init --force-new-cluster --advertise-addr <IP>; docker info -f '= {{.Swarm.NodeAddr}}'",
    "docker node inspect -f '= {{.Description.Hostname}}' <name-of-master>",
    nodes,
  );
  expect(lines?.map((line) => line.split(' ')[0])).toEqual(['10.1.1.1', 'boss', 'boss', 'worker1']);
  const tried = `docker swarm init\n# on node1\n${join}\ndocker node ls`;
  expect(withRemarkedMachines(tried)).not.toContain('tcp://node1');
  expect(withRemarkedMachines(`${tried}\n# on the manager\ndocker node ls`)).toContain('tcp://node1');
});

it('services of one unknown image listen on the same port, and two task IDs map to different tasks', async () => {
  const lines = await shown(
    'docker network create -d overlay --attachable net',
    'docker service create -q --name first -p 80:8080 acme/shop',
    'docker service create -q --name second --network net --replicas 2 acme/shop',
    "docker run --rm --network net alpine sh -c 'for p in 8080 80; do nc -z second $p; echo = $?; done'",
    ...['a1', 'b2'].map((id) => `docker inspect ${id.repeat(12)}c -f '{{.NodeID}} {{.Slot}}' >> tasks`),
    'echo = $(sort -u tasks | wc -l)',
  );
  expect(lines).toEqual(['0', '1', '2']);
});
