// Tests tutorials that show their authors' terminal sessions.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runShell, scriptFolder } from '../../program/sh/testing/run';

const { cwd } = scriptFolder();

function runPage(text: string) {
  fs.writeFileSync(path.join(cwd, 'page.sh'), text);
  return runShell(cwd, ['page.sh']);
}

it('aliases are expanded in a tutorial but not in a script with #!', async () => {
  const page =
    "alias nodes='docker node ls -q'\nnodes | wc -l\nssh swarm-2\nalias me=hostname\nme\nexit\nll -d /srv | cut -c1\n";
  const outOf = async (text: string) => {
    fs.writeFileSync(path.join(cwd, 'page.sh'), text);
    return (await runShell(cwd, ['page.sh'])).out;
  };
  expect(await outOf(`\ufeff${page}`)).toBe('3\nswarm-2\nd\n');
  expect(await outOf(`#!/bin/bash\n${page.slice(0, page.indexOf('ssh'))}`)).toBe('0\n');
});

it('a tutorial that starts with a prompt runs only the lines with prompts, and skips the output', async () => {
  const page = `$ docker node ls -q | \\\n> wc -l\n7\nID  NAME (a\n$ cat <<END\ntext\nEND\ntext\n$ echo last\nlast\n`;
  fs.writeFileSync(path.join(cwd, 'page.sh'), page);
  expect(await runShell(cwd, ['page.sh'])).toEqual({ status: 0, out: '3\ntext\nlast\n', err: '' });
});

it("a tutorial's commands run on the machine or in the container that each prompt names", async () => {
  const page = `me@node1:~$ docker swarm init > /dev/null
    docker swarm join --token SWMTKN-1-shown 10.0.0.1:2377
me@node2:~$ cd /srv
me@node2:/srv$ echo $(hostname) $PWD
[root@node3 ~]# hostname
me@node1:~$ docker node ls -q | wc -l
$ docker run -q -it -h box alpine sh
/ # echo in $(hostname)
/ # exit
me@node1:~$ ssh node2
me@node2:~$ hostname
me@node2:~$ exit
me@node1:~$ hostname`;
  fs.writeFileSync(path.join(cwd, 'page.sh'), page.replaceAll('\n', '\r\n'));
  const { out } = await runShell(cwd, ['page.sh']);
  expect(out).toBe('node2 /srv\nnode3\n1\n/ # echo in $(hostname)\nin box\n/ # exit\nnode2\nnode1\n');
});

it('prompts of zsh, virtualenv and Play with Docker are recognized, as are comments inside a command', async () => {
  const page = `❯ docker node ls \\ # all of them
  # IDs alone
  -q | wc -l
% echo 1
  % Total
➜  shop git:(main) ✗ echo 2
(env) $ echo 3`;
  expect((await runPage(page)).out).toBe('3\n1\n2\n3\n');
  const ofPlayground = '[one] (local) root@10.0.0.1 ~\n$ hostname\n[two] (local) root@10.0.0.2 ~\n\n$ hostname';
  expect((await runPage(`${ofPlayground}\nme@one ~ % hostname`)).out).toBe('one\ntwo\none\n');
});

it("the swarm gets the node names and roles from a tutorial's prompts and node lists", async () => {
  const token = `SWMTKN-1-${'a'.repeat(48)}-${'b'.repeat(25)}`;
  const { out } = await runPage(`[root@oak ~]# docker swarm leave
[root@elm ~]# docker node ls > /dev/null
aaaaaaaaaaaaaaaaaaaaaaaa1 *   elm.lan   Ready   Active   Reachable
bbbbbbbbbbbbbbbbbbbbbbbb2     fir       Ready   Active   Leader
cccccccccccccccccccccccc3     oak       Down    Active
dddddddddddddddddddddddd4     yew       Ready   Active
[root@elm ~]# docker node rm ccc > /dev/null
[root@elm ~]# docker node update --availability pause ddd > /dev/null
[root@ash ~]# docker swarm join --token ${token} 10.0.0.1:2377
This node joined a swarm as a manager.
[root@ash ~]# docker node ls --format '{{.Hostname}} {{.Availability}} {{.ManagerStatus}}'`);
  expect(out).toBe(
    'Node left the swarm.\nThis node joined a swarm as a manager.\nash Active Reachable\nelm Active Reachable\nfir Active Leader\nyew Pause \n',
  );
});

it("the shell enters and leaves containers when only the tutorial's prompts show the change", async () => {
  const { out } = await runPage(`me@node1:~$ docker service create -q --name shop --mode global nginx > /dev/null
root@0123456789ab:/# echo in
me@node1:~$ echo $(hostname)
me@node2:~$ sudo -i
root@node2:~# docker run -q -it alpine sh
/ # exit
me@node1:~$ echo $(hostname)`);
  expect(out.split('\n').filter((line) => /^\w+$/.test(line))).toEqual(['in', 'node1', 'node1']);
});

it('files shown after vi or cat are created, unless an earlier command should have written them', async () => {
  const { out, err } = await runPage(`$ vi typed.conf
one
$ cat site/shown.yml
two: it's
$ cat typed.conf site/shown.yml
$ false && touch result.json
$ cat result.json
three`);
  expect(out).toBe("two: it's\none\ntwo: it's\n");
  expect(err).toContain('result.json: No such file');
});

it("the author's IDs are resolved through the names in the tutorial's own output", async () => {
  const { out } =
    await runPage(`$ for name in shop blog; do docker service create -q --name $name --replicas 6 nginx; done > /dev/null
k3v8x0q2m7zp   shop   replicated   6/6
t5t5t5t5t5t5    \\_ shop.4   nginx:latest
$ docker network create -d overlay back > /dev/null
n7n7n7n7n7n7   back   overlay   swarm
$ docker service inspect -f '{{.Spec.Name}}' k3v8
$ docker inspect -f '{{.Slot}}' t5t5t5t5t5t5
$ docker network rm n7n
$ docker run -qd --name plain nginx > /dev/null
0a1b2c3d4e5f   nginx   "nginx"   Up 1 second   plain
$ docker cp -q 0a1b:/etc/nginx/nginx.conf 0a1b && ls 0a1b`);
  expect(out).toBe('shop\n4\nback\n0a1b\n');
});

it("prompts without a user are recognized, and a bare # is a prompt only if Docker's output follows", async () => {
  expect((await runPage('[vm1]$ hostname\nvm2:~# hostname\nvm1$ hostname')).out).toBe('vm1\nvm2\nvm1\n');
  expect((await runPage('# docker node ls -q | wc -l\nID  HOSTNAME\n# The end')).out).toBe('3\n');
  expect((await runPage('# docker node ls\necho plain')).out).toBe('plain\n');
});

it("nsenter enters the namespace of the network that the tutorial's output lists for that ID", async () => {
  const { out } = await runPage(`me@node1:~$ docker network create -d overlay --subnet 10.9.9.0/24 back > /dev/null
n7n7n7n7n7n7   back   overlay   swarm
me@node1:~$ docker service create -q --mode global --network back nginx > /dev/null
me@node1:~$ sudo nsenter --net=/var/run/docker/netns/1-n7n7n7n7n7 sh
# ip a | grep -c 10.9.9.1/
me@node1:~$ ip a | grep -c 10.9.9.1/`);
  expect(out).toBe('1\n0\n');
});

it('a new hostname in the prompt after docker run -it is treated as a machine if it runs docker commands', async () => {
  const page = 'me@node1:~$ docker run -q -it alpine sh\nme@node2:~$ docker info -f {{.Name}}';
  expect((await runPage(page)).out).toMatch(/node2\n$/);
});

it('docker commands without a prompt run unless cat printed them, and a shown y/N answer is typed', async () => {
  const { out } = await runPage(`$ docker network create spare > /dev/null
docker node ls \\
  -q | wc -l
$ cat /dev/null
docker node ls
$ docker network prune
Are you sure you want to continue? [y/N] n
$ docker network rm spare`);
  expect(out).toMatch(/^3\nWARNING.*\[y\/N\] spare\n$/s);
});

it('a tutorial continues after a line of prose, and may have prompts on only some commands', async () => {
  const { out, err } = await runPage(`echo one
It prints (among others) this:
$ echo two \\
> three
cat <<END
$ stays
END
me@box:~$ echo four \\
  me@box:/$NONE
if a (b) c; then
echo never
fi
`);
  expect(out).toBe('one\ntwo three\n$ stays\nfour me@box:/\n');
  expect(err.match(/syntax error/g)).toHaveLength(2);
});

it('the shell follows the prompts of an author who switches between several terminals', async () => {
  const { out, err } = await runPage(`me@node1:~$ ssh node2
me@node1:~$ hostname
me@node2:~$ docker run -qd --name box -h box alpine sleep 1d > /dev/null
me@node2:~$ docker exec -it box sh
/ # true
me@node3:~$ ^C
me@node3:~$ hostname
/ # hostname
me@node1:~$ hostname`);
  expect(out).toBe('node1\n/ # true\n/ # \nnode3\n/ # hostname\nbox\n/ # exit\nnode1\n');
  expect(err).not.toContain('not found');
});

it('the shell types into mysql started by sh -c, and presses Ctrl-C for a program that waits for keys', async () => {
  const { out, err } = await runPage(`docker run -qd --name db -e MYSQL_ROOT_PASSWORD=pw mysql > /dev/null
docker exec -it db sh -c 'exec mysql -uroot -p'
select 6 * 7;
docker exec -it db cat
echo behind`);
  expect(out).toMatch(/ 42 .*behind\n$/s);
  expect(err).toContain('"docker exec -it db cat" goes on until Ctrl-C');
});

it("curl waits for all replicas to start, and the author's generated service name is replaced after flags", async () => {
  const { out } = await runPage(`docker service create -q --replicas 3 -p 9200:9200 elasticsearch:2 > /dev/null
docker service logs --raw --timestamps gentle_hopper > /dev/null && echo found
for turn in 1 2 3; do curl -s localhost:9200 | jq .name; done | sort -u | wc -l`);
  expect(out).toBe('found\n3\n');
});

it('the manager is reachable at its --advertise-addr before swarm init, and other machines know its name', async () => {
  const { out } = await runPage(`echo '{"insecure-registries": ["10.7.0.5:5000"]}' > /etc/docker/daemon.json
systemctl restart docker
docker run -qd -p 5000:5000 registry:2 > /dev/null
docker tag registry:2 10.7.0.5:5000/copy
docker push 10.7.0.5:5000/copy > /dev/null
docker swarm init --advertise-addr 10.7.0.5 > /dev/null
curl -s 10.7.0.5:5000/v2/_catalog
ssh node2 docker swarm join --token $(docker swarm join-token -q manager) 10.7.0.5:2377 > /dev/null
ssh node2 docker node update --availability drain node1`);
  expect(out).toBe('{"repositories":["copy"]}\nnode1\n');
});

it('a second dockerd refuses to start, and a machine can write through a mount of its own NFS share', async () => {
  const { out, err } = await runPage(`dockerd --version | cut -c1-14
dockerd
mkdir -p /srv/shared
mount -t nfs swarm-1:/srv/shared /mnt
echo kept > /mnt/note
cat /srv/shared/note`);
  expect(out).toBe('Docker version\nkept\n');
  expect(err).toContain('process with PID 812 is still running');
});

it('httpd, PostgreSQL and Redis exit if --read-only or --cap-drop keeps them from starting', async () => {
  const { out } =
    await runPage(`end() { docker run -qd --name one "$@" > /dev/null; sleep 9; docker ps -q | wc -l; docker rm -f one > /dev/null; }
end --read-only httpd
end --read-only -e POSTGRES_PASSWORD=pw postgres:16
end --read-only --tmpfs /var/run/postgresql -e POSTGRES_PASSWORD=pw postgres:16
end --cap-drop ALL redis:7
end --cap-drop ALL -u redis redis:7
end --cap-drop ALL redis:7 sh -c 'exec redis-server'
end --cap-drop ALL redis:8`);
  expect(out.split('\n').join('')).toBe('0010111');
});

it("a config template's env function returns a value in which {{.Node.Hostname}} is already expanded", async () => {
  const { out } =
    await runPage(`echo '{{ env "HERE" }}' | docker config create --template-driver golang place - > /dev/null
docker service create -q --name one --config place -e 'HERE=on {{.Node.Hostname}}' alpine sleep 1d > /dev/null
docker exec $(docker ps -q -f name=one) cat /place`);
  expect(out).toBe('on swarm-1\n');
});

it("an installed program says that it isn't simulated, and yourmanagerid is treated as a placeholder", async () => {
  const { out } = await runPage(`docker run -q -it ubuntu bash
apt-get update > /dev/null; apt-get install -y cowsay > /dev/null
cowsay moo
exit
docker node inspect -f '{{.Spec.Role}}' yourmanagerid`);
  expect(out).toMatch(/cowsay: what this program does is not simulated\n.*\nmanager\n$/s);
});

it("Python's http.server logs requests in the default format, or through the handler's log_message", async () => {
  const { out } = await runPage(`cat > serve.py <<'END'
import os
from http.server import BaseHTTPRequestHandler, HTTPServer
class Usual(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(204)
        self.end_headers()
class Own(Usual):
    def log_message(self, form, *words):
        print("seen", form % words, flush=True)
HTTPServer(("", 80), Own if os.getenv("OWN") else Usual).serve_forever()
END
for own in '' 1; do
  docker run -qd --name site -p 80:80 -e OWN=$own -v $PWD:/app python:3 python /app/serve.py > /dev/null
  curl -s localhost/a; docker logs site 2>&1; docker rm -f site > /dev/null
done`);
  expect(out).toMatch(
    /^[\d.]+ - - \[01\/Jan\/2026 [\d:]{8}\] "GET \/a HTTP\/1.1" 204 -\nseen "GET \/a HTTP\/1.1" 204 -\n$/,
  );
});

it('psql asks for a password only when it has a terminal', async () => {
  const { out } = await runPage(`docker run -qd --name db -p 5432:5432 -e POSTGRES_PASSWORD=sesame postgres > /dev/null
sleep 20
docker exec db sh -c 'psql -h $HOSTNAME -U postgres -l' 2>&1
docker exec -it db bash
psql -h $HOSTNAME -U postgres -Atc 'select 6 * 7'
sesame
exit`);
  expect(out).toMatch(/no password supplied\n.*Password for user postgres: \n42\n/s);
});

it('a macvlan network accepts any typical interface name as its parent, and refuses others', async () => {
  const { out } = await runPage(`for card in enp3s0 eth1.10 nosuch; do
  docker network create -d macvlan -o parent=$card on-$card &> /dev/null; echo $?
done`);
  expect(out).toBe('0\n0\n1\n');
});

it("a heading before a tutorial's first prompt doesn't change which machines its commands run on", async () => {
  const { out } = await runPage(
    '# Lab 1\n[one] (local) root@10.0.0.1 ~\n$ hostname\n[two] (local) root@10.0.0.2 ~\n$ hostname',
  );
  expect(out).toBe('one\ntwo\n');
});

it.each(['> ', 'PS C:\\Users\\me> ', 'C:\\lab>'])("a tutorial's %s is recognized as a prompt", async (prompt) => {
  const page = `${prompt}docker node ls -q | wc -l\r\n7\r\n${prompt}echo last\r\nlast\r\n`;
  expect(await runPage(page)).toEqual({ status: 0, out: '3\nlast\n', err: '' });
});

it("only a tutorial's first HTTP request after a change waits for servers to start", async () => {
  const { out } = await runPage(`docker service create -q -p 80:80 nginx > /dev/null
    curl -so /dev/null localhost; sleep 2; SECONDS=0; curl -s localhost:81; echo $? $SECONDS`);
  expect(out).toBe('7 0\n');
});

it("returning to a container's prompt changes to the folder that the prompt shows", async () => {
  const { out } = await runPage(`me@m:~$ docker run -qd --name 77bd82b0f0ba nginx
me@m:~$ docker exec -ti 77bd82b0f0ba bash
root@77bd82b0f0ba:/# cd /etc
me@m:~$ true
root@77bd82b0f0ba:/etc# pwd
me@m:~$ true
/opt # pwd`);
  expect(out).toMatch(/pwd\r?\n\/etc\r?\n.*pwd\r?\n\/opt\r?\n/s);
});

it("vi writes the text that a tutorial's next cat shows, and an NFS server gets the author's address", async () => {
  const { out } = await runPage(`me@boss:~$ docker node ls --format '= {{.Hostname}}' | sort
me@store:~$ mkdir -p /srv/a; echo shared > /srv/a/f
me@store:~$ sudo vim /etc/exports
me@store:~$ cat /etc/exports
/srv/a *(rw)
me@boss:~$ vi edited.txt
me@boss:~$ cat edited.txt
= one
me@boss:~$ nano edited.txt
me@boss:~$ cat ./edited.txt
= two
me@boss:~$ showmount -e 10.1.2.3 | sed '1d; s/^/= /'
me@boss:~$ docker volume create -o type=nfs -o o=addr=10.1.2.3,rw -o device=:/srv/a far
me@boss:~$ docker run -q -v far:/d alpine sed 's/^/= /' /d/f
`);
  expect(out.match(/(?<=^= ).*/gm)).toEqual(['boss', 'swarm-1', 'swarm-2', 'one', 'two', '/srv/a *', 'shared']);
});
