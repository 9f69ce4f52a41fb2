// Tests the many ways in which tutorials name their authors' nodes, addresses and tokens.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runShell, scriptFolder } from '../../program/sh/testing/run';
import { isServerOutsideSwarm } from './machines/side-servers';

const { cwd } = scriptFolder();

function page(text: string) {
  fs.writeFileSync(path.join(cwd, 'page.sh'), text);
  return runShell(cwd, ['page.sh']);
}

it("each unknown address reaches a different node on a service's port, and nodes get the tutorial's names", async () => {
  const { out } = await page(`docker node inspect redhat --format '{{.Spec.Role}}'
docker node update redhat --label-add disk
docker service create -q -p published=81,target=80,mode=host --mode global --constraint 'node.hostname != lab-3' --hostname '{{.Node.Hostname}}' traefik/whoami > /dev/null
docker run -qd -p 82:80 -h plain traefik/whoami > /dev/null
for to in 10:81 11:81 12:81 13:81 11:81 11:82; do curl -s 10.9.8.$to | grep Hostname || echo none; done`);
  expect(out.replaceAll('Hostname: ', '')).toBe('worker\nredhat\nswarm-1\nredhat\nnone\nswarm-1\nredhat\nplain\n');
});

it("the author's second shortened token joins a manager if the tutorial asked for both tokens", async () => {
  const { out } = await page(`docker swarm init
docker swarm join --token SWMTKN-1-1a2b3c4d5e6f7g8h9i0j1k-${'a1'.repeat(12)} 10.9.8.7:2377
docker swarm join-token worker
docker swarm join-token manager
docker swarm join --token SWMTKN-1-1a2b3c4d5e8h9i0j1k2l3m-${'b2'.repeat(12)} 10.9.8.7:2377`);
  expect(out.match(/(?<=joined a swarm as a )\w+/g)).toEqual(['worker', 'manager']);
});

it('an ssh login has its own umask, and can read /dev/urandom and /dev/zero', async () => {
  const { out } = await page(`#!/bin/bash
(umask 077; ssh swarm-2 'umask; echo > a; touch b; stat -c %a a b')
ssh swarm-1 'touch /opt/c; stat -c %a /opt/c'
ssh swarm-2 'dd if=/dev/urandom bs=8 count=1 status=none | wc -c; head -c 3 /dev/zero | wc -c'`);
  expect(out).toBe('0022\n644\n644\n644\n8\n3\n');
});

it("node ls shows a tutorial's full hostnames, and the shell types the password that mysql asks for", async () => {
  const { out } = await page(`[root@node01 ~]# docker node ls --format '{{.Hostname}}'
${'a1'.repeat(12)}b * node01.example.com Ready Active Leader
[root@node01 ~]# docker run -d -e MYSQL_ROOT_PASSWORD=secret mysql
[root@node01 ~]# docker exec -it <container name> mysql -uroot -p
mysql> show databases;
mysql> exit`);
  expect(out).toMatch(/^node01\.example\.com\n[\s\S]*information_schema/);
});

it("a node takes the name in a tutorial's node update, and unknown IDs map to the new service or its task", async () => {
  const { out, err } = await page(`docker node update --label-add env=dev saucy-reedbuck
docker service create -d --name web nginx > /dev/null
docker service create -d --name job --restart-condition none alpine sh -c 'echo broken; exit 3' > /dev/null
docker service inspect -f '{{.Spec.Name}}' a1b2c3d4e5f6g7h8i9j0k1l2m
sleep 9
docker service ps job > /dev/null
docker inspect <id> | jq .[0].Status.ContainerStatus.ExitCode
docker logs <id>
docker service create -d --name third nginx > /dev/null
docker service ls > /dev/null
docker service rm z1b2c3d4e5f6g7h8i9j0k1l2m`);
  expect(out).toBe('saucy-reedbuck\njob\n3\nbroken\n');
  expect(err).toContain('z1b2c3d4e5f6g7h8i9j0k1l2m not found');
});

it("the author's manager address keeps working after a join, and notes use a machine's new hostname", async () => {
  const { out, err } = await page(`hostnamectl hostname first
docker swarm init > /dev/null
mkdir -p /srv/app; echo hello > /srv/app/a; echo '/srv/app *(rw)' >> /etc/exports
curl -s 10.9.8.7
ssh second docker swarm join --token SWMTKN-1-${'a1'.repeat(25)}-${'b2'.repeat(12)} 10.9.8.7:2377 > /dev/null
ssh second 'showmount -e 10.9.8.7; mount 10.9.8.7:/srv/app /mnt; cat /mnt/a'
ssh 10.9.8.7 hostname`);
  expect(out).toBe('Export list for 10.9.8.7:\n/srv/app *\nhello\nfirst\n');
  expect(err).toContain('first answers instead');
});

it('an NFS server that a script logs in to stays outside the swarm, unless it is used as a node', async () => {
  const { out } = await page(`#!/bin/bash
NAS_IP=10.9.8.7 JUMP=10.9.8.8
docker service create -q --name web --label from=nfs-server nginx > /dev/null
for host in nfs-server $NAS_IP; do ssh root@$host true; done
ssh $JUMP docker service ls -q | wc -l
ssh nfs2 true; docker node inspect nfs2 -f '{{.Status.State}}'
docker node ls -q | wc -l`);
  expect(out).toBe('1\nready\n5\n');
});

it.each([
  ['ssh nfs1 true\nssh boss docker service create --mount o=addr=nfs1 nginx', true],
  [`NFS=\${1:-nfs1}\nssh $NFS docker run -d nginx`, true],
  ['ssh nfs1\nls\nexit\ndocker node ls', true],
  ['ssh nfs1\nls\ndocker node ls', false],
  ['ssh nfs1 <<END\ndocker stack ls\nEND', false],
  ['ssh nfs1 bash < up.sh\n  docker stack ls', false],
  [`ALL=(a nfs1)\nfor one in "\${ALL[@]}"; do\nssh $one docker swarm leave\ndone`, false],
  ['up() {\n  ssh $to docker stack ls\n}\nup nfs1', false],
  ['on() {\n  ssh nfs1 "$@"\n}', false],
  ['MANAGER=nfs1\nssh $MANAGER true', false],
  ['export DOCKER_HOST=ssh://nfs1', false],
  ['ssh nfs1 true\ndocker service create --constraint node.hostname==nfs1 nginx', false],
  ['ssh nfs$i true', false],
])('detects whether the host nfs1 is a server outside the swarm in the script %j', (script, isBeside) => {
  expect(isServerOutsideSwarm(['nfs1'], script)).toBe(isBeside);
});

it("a host isn't treated as a jump or NFS server if it is only part of the JUMP or NFS_HOSTS value", () => {
  expect(isServerOutsideSwarm(['box'], 'JUMP=box:2222; NFS_HOSTS="box other"; ssh box true')).toBe(false);
});

it('a script keeps the swarm that it uses when another machine leaves and creates its own', async () => {
  const { out } = await page(`#!/bin/bash
echo hello | docker secret create one - > /dev/null
ssh swarm-3 'docker swarm leave; docker swarm init' > /dev/null
docker secret ls --format {{.Name}}`);
  expect(out).toBe('one\n');
});

it("a signal from timeout doesn't truncate a command substitution that runs over ssh", async () => {
  const { out } = await page(`#!/bin/bash
timeout 2 ssh swarm-2 'trap "exit 1" TERM; echo "b/$(sleep 4; echo old)"'; echo end`);
  expect(out).toMatch(/^(?:b\/old\n)?end\n$/);
});

it("background jobs under ssh or sudo don't hold the script's flock, and #!env bash works", async () => {
  const { out } = await page(`#!/bin/bash
flock a ssh swarm-1 'nohup sleep 1000 > /dev/null 2>&1 &'; flock -n a echo ssh
(flock 9; sudo sh -c 'sleep 1000 > /dev/null 2>&1 &') 9> b; flock -n b echo sudo
printf '#!env bash\\necho env\\n' > c; chmod +x c; ./c`);
  expect(out).toBe('ssh\nsudo\nenv\n');
});

it('docker exec in a loop waits for its container while another service is updating', async () => {
  const { out } = await page(`docker service create -q --name web --replicas 4 --update-delay 30s nginx > /dev/null
docker service update -d --force web > /dev/null
docker service create -d --name db --constraint node.role==manager -e POSTGRES_PASSWORD=x postgres > /dev/null
for d in a; do docker exec $(docker ps -qf name=db) psql -U postgres -c "create database $d"; sleep 1; done`);
  expect(out).toBe('CREATE DATABASE\n');
});
