// Tests which containers, swarms, folders and names a tutorial's words refer to.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runShell, scriptFolder } from '../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

function page(text: string) {
  fs.writeFileSync(path.join(cwd, 'page'), text);
  return runShell(cwd, ['page']);
}

it("the author's container IDs map to containers of the service that the tutorial inspects next", async () => {
  const { out } = await page(`docker swarm init > /dev/null
docker service create -q --name web --replicas 2 nginx > /dev/null
docker service create -q --name other nginx > /dev/null
docker ps > /dev/null
docker kill 413aaf5ea9b1 > /dev/null
docker kill c049dd508245 > /dev/null
docker service ps web -f desired-state=shutdown --format {{.Name}}`);
  expect(out).toBe('web.1\nweb.2\n');
});

it("the author's join token maps to the swarm whose token was printed last, and stays with that swarm", async () => {
  const join = (letter: string) =>
    `docker swarm join --token SWMTKN-1-${`${letter}1`.repeat(25)}-${'c2'.repeat(12)} 10.9.9.9:2377`;
  const { err } = await run(
    `hostnamectl set-hostname first; docker swarm init; ssh swarm-3 ${join('a')}
    ssh swarm-2 docker swarm init; ssh swarm-4 ${join('b')}; ssh swarm-5 ${join('a').replace('10.9.9.9', '10.9.9.8')}`,
    ...['--no-init', '--nodes', '5'],
  );
  expect(err.match(/\S+(?= is the manager instead)/g)).toEqual(['first', 'swarm-2', 'first']);
});

it("the home folder in a tutorial's first prompt maps to the current folder", async () => {
  fs.writeFileSync(path.join(cwd, 'given'), 'real\n');
  const { out } = await page(`annika@n1:~$ mkdir ~/host; echo ~ $PWD
annika@n1:~$ docker run -q -v /home/annika/host:/c -v ~/given:/given alpine cp /given /c/made
annika@n1:~$ cat ./host/made
annika@n2:~$ cat given
annika@n1:~$ ssh annika@n1 true; cat ~/given`);
  expect(out).toBe('/home/annika /home/annika\nreal\nreal\nreal\n');
});

it("vi at a container's prompt writes the tutorial's lines, and watch shows a machine's new hostname", async () => {
  const { out } = await page(`docker run -q -it alpine sh
vi a.yml
services:
  web: {}
:wq
wc -l a.yml
exit
hostnamectl set-hostname boss
watch date`);
  expect(out).toMatch(/^\/ # vi a.yml\n# The shell has no editor.*\n\/ # wc -l a.yml\n2 a.yml\n/);
  expect(out).toContain(' boss: ');
});

it('/proc/net/ip_vs lists the virtual servers, and psql 15 lists role memberships', async () => {
  const { out } = await run(`docker service create -q --name w -p 80:80 nginx
    nsenter --net=/var/run/docker/netns/ingress_sbox cat /proc/net/ip_vs
    docker run -qd --name pg -e POSTGRES_PASSWORD=x postgres:15; sleep 20; docker exec pg psql -U postgres -c 'create role a; create role b in role a; create role c; grant a, b to c; revoke a from c' -c '\\du'`);
  expect(out).toContain('FWM  00000100 rr \n  -> 0A000006:0000      Masq    1 ');
  expect(out).toMatch(/\| Member of \n.*\n.*\{\}\n.*\{a\}\n.*\{b\}\n/);
});

it('watch and sleeping loops see a service update in progress, while other commands wait for its end', async () => {
  const state = 'docker service inspect web -f {{.UpdateStatus.State}}';
  const { out } = await page(`docker service create -d --name web --replicas 3 -p 80:80 nginx > /dev/null
for i in 1; do docker exec $(docker ps -q) echo up; sleep 1; done
docker service update -d --force web > /dev/null
for i in 1 2; do curl -so /dev/null localhost; echo $(${state}); sleep 1; done
for i in 1; do echo sleep > /dev/null; ${state}; done
docker service update -d --force web > /dev/null
watch -t ${state}`);
  expect(out.match(/\w+/g)).toEqual(['up', 'updating', 'updating', 'completed', 'updating', 'completed']);
});

it("the author's first network namespace ID maps to the only overlay namespace, and a second ID doesn't", async () => {
  const { out, err } = await page(`docker service create -q --name web -p 80:80 nginx > /dev/null
nsenter --net=/run/docker/netns/1-a1b2c3d4e5 ip link | grep -c vxlan0
nsenter --net=/run/docker/netns/1-f6g7h8i9j0 ip link`);
  expect(out).toBe('1\n');
  expect(err).toContain('cannot open /run/docker/netns/1-f6g7h8i9j0');
});

it('multipass transfer reports a missing file and still copies the others', async () => {
  const { out, err } = await run(`multipass launch -n vm > /dev/null; echo here > there
    multipass transfer gone there vm:; echo $?; multipass exec vm -- cat there`);
  expect(out).toBe('2\nhere\n');
  expect(err).toMatch(/^\[[\dT:.-]{23}\] \[error\] \[sftp\] cannot access gone: No such file or directory$/m);
});
