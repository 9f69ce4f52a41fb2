// Tests tutorials and scripts that return to an earlier step: they build again, build late, or use one placeholder
// twice.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runShell, scriptFolder } from '../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

function page(text: string, ...options: string[]) {
  fs.writeFileSync(path.join(cwd, 'page.sh'), text);
  return runShell(cwd, [...options, 'page.sh']);
}

it('BuildKit shows the steps of an earlier build as cached, up to the first change', async () => {
  const { out } =
    await run(`printf 'FROM alpine\\nRUN echo first\\nCOPY a /\\nRUN echo last\\n' > Dockerfile; echo 1 > a
    build() { docker build "$@" -t own . 2>&1 | grep -oE 'CACHED|[0-9] (first|last)$' | tr -d '0-9' | xargs; }
    build; build; echo 2 > a; build; build --no-cache; docker builder prune -f > /dev/null; build`);
  expect(out).toBe('first last\nCACHED CACHED CACHED\nCACHED last\nfirst last\nfirst last\n');
});

const build = `printf 'FROM alpine\\nCMD echo mine; sleep 1d\\n' > Dockerfile\ndocker build -q -t api . > /dev/null`;

it("a service's task waits for an image that the tutorial only builds later", async () => {
  const { out } = await page(`docker service create -d --name api api > /dev/null
docker service ps --format '{{.Error}}' api | grep -m1 -o 'No such image'
${build}
sleep 30
docker service logs --raw api`);
  expect(out).toBe('No such image\nmine\n');
});

it('an image that a script builds replaces the assumed image of the same name', async () => {
  const { out } = await run(
    `docker service create -q --name api api > /dev/null; ${build}
    docker service update -q --force api > /dev/null; docker service logs --raw api`,
    ...['--nodes', '1'],
  );
  expect(out).toBe('mine\n');
});

it('the same placeholder can map to a container first and to a node later', async () => {
  const { out } = await page(`docker service create -q --name web --mode global nginx > /dev/null
docker container rm -f <id> > /dev/null
docker node update --availability drain <id> > /dev/null
docker node ls --format '{{.Availability}}' | grep -c Drain`);
  expect(out).toBe('1\n');
});

it('docker-machine create fails if an option is given in place of the driver name', async () => {
  const { status, err } = await run('docker-machine create -d --virtualbox-memory=512 virtualbox m1');
  expect([status, err]).toEqual([1, expect.stringContaining('Driver "--virtualbox-memory=512" not found')]);
});

it('a script whose only swarm leave is in a trap starts without a swarm, unless --managers is given', async () => {
  const script = '#!/bin/bash\nend() { docker swarm leave -f > /dev/null; }\ntrap end EXIT\ndocker swarm init';
  expect((await page(script)).out).toContain('Swarm initialized');
  expect((await page(script, '--managers', '3')).err).toContain('already part of a swarm');
});

it('swarm join on a manager is refused if the script names that machine and uses the real token', async () => {
  const { err } = await run(
    `docker swarm init > /dev/null
    DOCKER_HOST=tcp://swarm-1:2375 docker swarm join --token $(docker swarm join-token -q worker) swarm-1:2377`,
    '--no-init',
  );
  expect(err).toContain('already part of a swarm');
});

it('the shell interrupts an endless loop written as while (true)', async () => {
  expect((await page('while (true); do sleep 1; done\necho after')).out).toBe('after\n');
});

it("a network's peers show a node's advertised address, and ssh-keygen puts the hostname in a new key", async () => {
  const { out } = await run(
    `docker swarm init --advertise-addr 192.168.0.28 > /dev/null; sleep 5
    docker network inspect -f '{{range .Peers}}{{.IP}}{{end}}' ingress
    ssh-keygen -q -t ed25519 -N '' -f key; grep -o '@.*' key.pub`,
    ...['--no-init', '--nodes', 'vm1'],
  );
  expect(out).toBe('192.168.0.28\n@vm1\n');
});

it('docker push uploads all layers again to a recreated registry', async () => {
  const { out } = await run(`docker pull -q alpine > /dev/null; docker tag alpine localhost:5000/a
    push() { docker push localhost:5000/a | grep -oE -m1 'Pushed|already exists'; }
    for i in 1 2; do docker run -qd -p 5000:5000 --name reg registry:2 > /dev/null; sleep 5; push; push; docker rm -f reg > /dev/null; done`);
  expect(out).toBe('Pushed\nalready exists\n'.repeat(2));
});

it("the address of a container on another machine's bridge isn't mistaken for the author's node", async () => {
  const { out } = await run(`{ docker network create br; docker run -qd --net br --name c1 nginx; } > /dev/null
    for to in $(docker exec c1 hostname -i) 172.31.4.7; do ssh swarm-2 ping -c 1 -W 2 $to | grep -o '[0-9]*% packet loss'; done`);
  expect(out).toBe('100% packet loss\n0% packet loss\n');
});

it("a join with the author's token uses the port that the manager listens on", async () => {
  const { out } = await run(
    `docker swarm init --listen-addr 192.168.99.101:2337 --advertise-addr 192.168.99.101 > /dev/null
    ssh swarm-2 docker swarm join --token SWMTKN-1-${'a'.repeat(50)}-${'b'.repeat(25)} 192.168.99.101:2337`,
    '--no-init',
  );
  expect(out).toBe('This node joined a swarm as a worker.\n');
});

it('a running container sees an NFS share that is mounted over its volume', async () => {
  const { out } = await run(`D=/var/lib/docker/volumes/app/_data
    { docker volume create app; echo mine > $D/index.html; echo "$D *(rw)" >> /etc/exports; exportfs -ar
    docker service create -q -p 80:80 --constraint node.hostname==swarm-2 --mount src=app,dst=/usr/local/apache2/htdocs httpd; } > /dev/null
    curl -s localhost | grep -c 'It works!<'; ssh swarm-2 mount swarm-1:$D $D; curl -s localhost`);
  expect(out).toMatch(/^[12]\nmine\n$/);
});

it('ssh reaches a machine by a second name in /etc/hosts', async () => {
  const { out } = await run(`echo "$(docker-machine ip swarm-2) other" >> /etc/hosts
    ssh other hostname; docker -H ssh://other info -f '{{.Name}}'; docker node ls -q | wc -l`);
  expect(out).toBe('swarm-2\nswarm-2\n3\n');
});
