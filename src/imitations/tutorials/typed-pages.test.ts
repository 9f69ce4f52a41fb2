import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { emptyFolder } from '../../program/sh/testing/empty-folder';
import { runShell } from '../../program/sh/testing/run';
import { withoutPrompts } from './pages/prompts';

const { cwd, run, runText, page } = emptyFolder();
const made = 'Swarm initialized: current node (a) is now a manager.';
const write = (name: string, text: string) => fs.writeFileSync(path.join(cwd, name), text);
const runFile = (name: string) => runShell(cwd, [name]);
const token = (end: string) => `SWMTKN-1-${'1a'.repeat(25)}-${end.repeat(5)}`;
const listed = "$ docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'\n";

it.each([
  ['Anns-MacBook:~ ann$ ', 'Anns-MacBook:shop ann$ '],
  ['~/shop (main) $ ', '~ $ '],
  ['ann@pc MINGW64 ~/shop (main)\n$ ', 'ann@pc MINGW64 ~\n$ '],
  ['[10:02:11] ann@pc:~$ ', '[10:02:15] ann@pc:~# '],
  ['λ ', 'λ '],
  ['bash-3.2$ ', 'bash-3.2$ '],
])("an author's custom prompt is recognized from its use before a docker command: %s", (first, second) => {
  expect(withoutPrompts(`${first}docker ps\nID  <none> 100% up\n${second}echo a > b\n`)).toBe(
    'docker ps\necho a > b\n',
  );
});

it("a custom prompt names its machine, and a command followed by a comment isn't taken as a prompt", () => {
  expect(withoutPrompts('[node1] ~> docker ps\n[node2] ~> id\n')).toBe('docker ps\nssh root@node2\nid\n');
  expect(withoutPrompts('master # docker ps\nworker1 # id\n')).toBe('docker ps\nssh root@worker1\nid\n');
  const plain =
    'ls # docker ps is next\nmake > docker-compose.yml\ncd ~ # docker ps\n## docker swarm init\n#$ docker ps\n';
  expect(withoutPrompts(plain)).toBe(plain);
});

it("a token rotation invalidates the author's join token, and swarm join ... is completed", async () => {
  const join = (letter: string) => `docker swarm join --token SWMTKN-1-${'a'.repeat(50)}-${letter.repeat(25)} 10.1.1.1`;
  const { out, err } =
    await runText(`docker swarm init > /dev/null\n${join('b')}\ndocker swarm join-token -q --rotate worker > /dev/null
${join('b')}\n${join('c')}\ndocker swarm join ...\ndocker node promote [hostname] | grep -c promoted
ssh swarm-4 docker swarm init --force-new-cluster`);
  expect(out).toBe(`${'This node joined a swarm as a worker.\n'.repeat(3)}1\n`);
  expect(err).toContain('A valid join token is necessary');
  expect(err).toContain("Worker nodes can't be used");
});

it("a tutorial's shortened swarm join is completed, and a deliberately wrong token is refused", async () => {
  const joins = ['', '--token YOUR_TOKEN', '--token SWMTKN-1-4 ... 10.0.0.1:2377', '--token wrong swarm-1:2377'];
  const { out, err } = await runText(
    `docker swarm init > /dev/null\n${joins.map((words, at) => `ssh node${at + 2}\ndocker swarm join ${words}\nexit\n`).join('')}` +
      'export DOCKER_HOST=swarm-1\ndocker node inspect <node-id> -f {{.Spec.Role}}\ndocker swarm leave',
  );
  expect(out).toMatch(/^(This node joined a swarm as a worker.\n){3}worker\n/);
  expect(err).toContain('invalid join token');
  expect(err).not.toContain('unable to parse');
});

it.each([
  [
    'a sentence before the first prompt',
    `1) Begin\n[root@m1 ~]# docker swarm init\n${made}\n[root@n1 ~]# id\n`,
    '1) Begin\ndocker swarm init\nssh root@n1\nid\n',
  ],
  ['output that would remove files', 'id\n$ docker secret\n  rm          Remove one\n', 'id\ndocker secret\n'],
  [
    'a worker has the first prompt',
    'docker swarm init\nroot@n2:~# docker swarm join x\nThis node joined a swarm as a worker.\nroot@n1:~# id\n',
    'docker swarm init\nssh root@n2\ndocker swarm join x\nexit\nid\n',
  ],
  [
    'commands without prompts',
    'root@n1:~# docker swarm init\nroot@n2:~# docker swarm join x\ndocker node ls\ntouch a\nID  NAME\ntouch b\ncurl localhost\n',
    'docker swarm init\nssh root@n2\ndocker swarm join x\nexit\ndocker node ls\ntouch a\ncurl localhost\n',
  ],
  [
    'indented prompts, a prompt without a space, and a placeholder',
    '$ docker ps <ID>\nID NAME\n    $ docker info\nSwarm updated.\nservice docker restart\n[node2]$docker ps\n',
    'docker ps <ID>\ndocker info\nservice docker restart\nssh node2\ndocker ps\n',
  ],
  [
    'indented blocks',
    '    $ cat <<E\n    a\n    E\n    $ docker swarm join \\\n    >  x\n  $ id\n\n      echo a | docker secret create a -\n',
    'cat <<E\na\nE\ndocker swarm join \\\n x\nid\necho a | docker secret create a -\n',
  ],
  [
    "root's bare # among its full prompts",
    'root@n1:~# id\n# docker service ls\n# docker is fine\n',
    'id\ndocker service ls\n',
  ],
  [
    'a manager command at a prompt without a hostname',
    'me@n1:~$ docker node ls\nme@n2:~$ docker ps\n$ docker service ls\n',
    'docker node ls\nssh me@n2\ndocker ps\nexit\ndocker service ls\n',
  ],
  [
    'a manager that is named later',
    '$ docker swarm init\nme@node-0:~$ docker service ls\n',
    'docker swarm init\ndocker service ls\n',
  ],
  [
    'no prompts',
    'docker ps\nCONTAINER ID  IMAGE  NAMES\nab  rm  x\n> 1/1: running\n> empty\ncat <<E\n$ docker ps\nID  NAME\nE\n',
    'docker ps\n\n\n\n> empty\ncat <<E\n$ docker ps\nID  NAME\nE\n',
  ],
])("a tutorial's commands are extracted without running its output: %s", (_, text, commands) => {
  expect(withoutPrompts(text)).toBe(commands);
});

it("a tutorial's prompt maps to the node that node ls stars, and an unusual name used twice gets a node", async () => {
  const list = `${'a1'.repeat(12)}a *  ip-10-0-0-1  Ready  Active  Leader\n${'b1'.repeat(12)}b  ip-10-0-0-2  Ready  Active`;
  const { out } = await runText(`me@boss:~$ docker node ls --format {{.Hostname}}\n${list}\n`);
  expect(out).toBe('ip-10-0-0-1\nip-10-0-0-2\n');
  const named = await runText(
    'docker node update --label-add a=b feynman\ndocker node ps -q feynman\ndocker node ps bohr\n',
  );
  expect([named.out, named.status]).toEqual(['feynman\n', 1]);
});

it("the nodes in a tutorial's node list join its new swarm before its first service is created", async () => {
  const row = (id: string, rest: string) => `${id.repeat(12)}a ${rest}`;
  const { out } =
    await runText(`root@one:~# docker swarm init --listen-addr <IP>:<PORT> --availability drain > /dev/null
# docker service create -q --name web nginx > /dev/null\nroot@one:~# docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'
${row('a1', '*  one  Ready  Drain  Leader')}\n${row('b1', ' Two  Ready  Active  Reachable')}\n${row('c1', ' vm_3  Ready  Active')}
root@two:~# docker service ls --format {{.Replicas}}\n`);
  expect(out.split('\n').sort()).toEqual(['', '1/1', 'Two Reachable', 'one Leader', 'vm_3 ']);
});

it('a tutorial continues after a closing brace that has no opening block', async () => {
  expect((await runText('server {\n}\nhtml { color: red; }\necho on\n')).out).toBe('on\n');
});

it('curl fails instead of hanging while the task of a service update keeps crashing', async () => {
  const { err } = await runText(`echo 'from flask import Flask; Flask("a").run(host="0.0.0.0", port=8000)' > app.py
printf 'FROM python:3-alpine\\nADD app.py /\\nCMD ["python", "/app.py"]\\n' > Dockerfile; docker build -qt me/w:bad .
echo 'RUN pip install flask' >> Dockerfile; docker build -qt me/w:ok .
docker push -q me/w:bad; docker push -q me/w:ok
docker service create -q --name w -p 8000:8000 me/w:ok
docker service update -d --image me/w:bad w
curl -sS 127.0.0.1:8000`);
  expect(err).toContain('curl: (7)');
});

it("an address placeholder in a docker:dind container maps to that container's address", async () => {
  const { out } = await runText(`docker run -qd --privileged --name boss docker:dind > /dev/null
docker exec boss docker swarm init --advertise-addr <MANAGER_IP> | grep -o '[0-9.]*:2377'`);
  expect(out).toBe('172.17.0.2:2377\n');
});

it('the shell confirms the removal of the ingress network when a tutorial removes it by ID', async () => {
  fs.writeFileSync(
    path.join(cwd, 'page'),
    'docker network rm $(docker network ls -q -f driver=overlay | head -1)\ndocker network ls -q -f name=ingress | wc -l\n',
  );
  expect((await runShell(cwd, ['page'])).out).toMatch(/\[y\/N\] \w{12}\n0\n$/);
});

it("a foreground server keeps running for a tutorial's next requests, and is stopped afterwards", async () => {
  const { out, err } = await page(`docker run -q --rm -p 8080:80 --name web httpd

    curl -s localhost:8080
    docker exec web echo inside
    docker rm -f other
    docker volume create vv
    echo left: $(docker ps -q)
    docker run --rm --name once alpine false
    echo status $?`);
  expect(out).toMatch(/It works!.*\ninside\nvv\nleft:\nstatus 1\n$/s);
  expect(err.match(/second terminal/g)).toHaveLength(1);
});

it('placeholders may contain apostrophes, slashes and Chinese characters', async () => {
  const { out } = await page(`docker swarm init --advertise-addr IPADDRESS
    docker swarm leave -f
    docker swarm init --advertise-addr=[private IP address]
    docker swarm leave -f
    docker swarm init --advertise-addr <manager node's ip>
    docker network create -d overlay net
    docker service create -d --name web nginx
    docker service update -d --network-add [NETWORK] SERVICE_ID/SERVICE_NAME
    docker inspect -f '{{.Spec.Name}} {{len .Spec.TaskTemplate.Networks}}' [服务名]
    docker service update -d 服务名称`);
  expect(out.match(/Swarm initialized/g)).toHaveLength(3);
  expect(out).toMatch(/\nweb 1\nweb\n$/);
});

it("demoting manager-03 demotes an added manager, not the shell's own machine", async () => {
  const { out } = await page(`docker node demote manager-03\ndocker node ls -f role=manager --format {{.Hostname}}`);
  expect(out).toBe('Manager manager-03 demoted in the swarm.\nswarm-1\n');
});

it("docker exec finds exactly one local container of a tutorial's service with two replicas", async () => {
  const { out } = await page(`docker service create -q --name ff --replicas 2 nginx > /dev/null
    docker exec $(docker ps -q -f name=ff) echo ok`);
  expect(out).toBe('ok\n');
});

it('placeholders may stand for numbers or contain notes, and a missing join token is added', async () => {
  const { out } = await page(`docker swarm init --listen-addr <master-IP(this ip)>:2377 > /dev/null
    docker swarm join <master-ip>:2377
    docker service create -d --name web --replicas <number> nginx > /dev/null
    docker service scale -d web=1 > /dev/null
    docker service scale -d <SERVICE-ID>=<NUMBER-OF-TASKS>
    docker node inspect -f {{.Spec.Role}} worker-node-name`);
  expect(out).toBe('This node joined a swarm as a worker.\nweb scaled to 3\nworker\n');
});

it('<stack.yml> maps to the existing file, and operands such as ID are treated as placeholders', async () => {
  fs.writeFileSync(`${cwd}/stack.yml`, 'services: {web: {image: nginx, ports: ["80:80"]}}');
  const { out } = await page(`docker stack deploy -c <stack.yml> st > /dev/null
    docker service inspect -f {{.Spec.Name}} NAME_OF_INSTANCE
    docker exec ID echo inside
    curl -sI http://address-of-other-node | head -1`);
  expect(out).toBe('st_web\ninside\nHTTP/1.1 200 OK\r\n');
});

it("echoed text in brackets or quotes, and a container named NODE, aren't treated as placeholders", async () => {
  const { out } = await page(`docker run -q --name NODE alpine echo [ok] {status} "<a (b)> <John's file>"
    docker inspect -f {{.Name}} NODE`);
  expect(out).toBe("[ok] {status} <a (b)> <John's file>\n/NODE\n");
});

it('a tutorial that runs docker node promote <node> gets workers to promote', async () => {
  expect((await page('docker swarm init > /dev/null\ndocker node promote <node>')).out).toContain(
    'promoted to a manager',
  );
});

it.each(["--entrypoint='' alpine sh", '--entrypoint "/bin/sh" nginx', 'nginx "bash"'])(
  "a tutorial's next lines are typed into the shell of docker run -ti %s",
  async (words) => {
    const { out } = await runText(`docker run -ti -h inner ${words}\necho at $(hostname)\nexit\necho after`);
    expect(out).toMatch(/at inner.*after/s);
  },
);

it("the author's container ID is recognized even if it has no digit", async () => {
  expect((await runText('docker service create --name w nginx\ndocker kill bedb', '--nodes', '1')).status).toBe(0);
});

it("a tutorial's next command waits for the whole of a service update with a short delay", async () => {
  const { out } = await runText(`docker service create -q --name w --replicas 2 --update-delay 2s nginx:1.25
docker service update -d --image nginx:1.26 w
docker service ps w -f desired-state=running --format {{.Image}}`);
  expect(out).toMatch(/nginx:1.26\nnginx:1.26\n$/);
});

it("a tutorial's next command doesn't wait for a job to complete", async () => {
  const { out } = await runText('docker service create -d --mode replicated-job alpine sleep 30\ndocker service ls');
  expect(out).toContain('1/1 (0/1 completed)');
});

it('curl gets the response of a PHP page that is busy for 40 seconds', async () => {
  const { out } = await run(`mkdir w; echo '<?php $t = time(); while (time() - $t < 40) {} echo "done ";' > w/index.php
    docker run -dq -p 80:80 -v $PWD/w:/var/www/html php:apache >/dev/null; curl -s localhost`);
  expect(out).toBe('done ');
});

it("the author's generated container name maps to the only container without a given name", async () => {
  const { out } = await runText('docker run -q alpine true\ndocker wait admiring_stallman\n');
  expect(out).toBe('0\n');
});

it('a $ prompt needs no space after it, and iptables lists a single rule by its number', async () => {
  const { out } = await runText(
    '$docker service create -q --name w -p 8000:80 nginx >/dev/null\n$iptables -t nat -S DOCKER-INGRESS 1\n$iptables -t nat -nL DOCKER-INGRESS 1 | wc -l\n',
  );
  expect(out).toMatch(/^-A DOCKER-INGRESS .*--dport 8000 .*\n1\n$/);
});

it('lines at a psql prompt are typed into the client, and an image named dig can run dig', async () => {
  const { out } = await runText(`docker network create n >/dev/null
docker run -dq --network n --name db -e POSTGRES_PASSWORD=x postgres:16 >/dev/null
docker run -q --network n acme/dig dig +short db
docker exec -it db psql -U postgres
postgres=# select 6 * 7;
postgres=# \\q
`);
  expect(out).toMatch(/^172\.\d+\.0\.2\n.*^ +42$/ms);
});

it("mongosh accepts a tutorial's multi-line statement, and stays open after a failed login", async () => {
  const lines = ['docker run -d --name db mongo:7', 'docker exec -it db mongosh', 'db.auth("x", "y")'];
  fs.writeFileSync(
    `${cwd}/page`,
    [...lines, 'db.c.insertOne({', '  n: 42', '})', 'db.c.findOne().n + 1', 'exit\n'].join('\n'),
  );
  expect((await runShell(cwd, ['page'])).out).toMatch(/Authentication failed.*acknowledged: true.*^43$/ms);
});

it("the lines after telnet go to the server, and an edited haproxy.cfg replaces the package's", async () => {
  const { out } = await runText(`docker run -d -p 6379:6379 redis
docker run -it --net host busybox telnet localhost 6379
INCR a
QUIT
telnet localhost 6379
INCR a
apt install -y haproxy
nano /etc/haproxy/haproxy.cfg
global
frontend f
  mode http
  bind *:8080
systemctl restart haproxy
curl -sI localhost:8080
`);
  expect(out).toMatch(/:1\s+\+OK.*:2\s.* 503 /s);
});

it('<TOKEN> keeps the role that the tutorial asked for across several joins', async () => {
  const join = 'docker swarm join --token <TOKEN> <MANAGER-IP>:2377\n';
  const { out } = await runText(`docker swarm init\ndocker swarm join-token manager\n${join}${join}`);
  expect(out.match(/(?<=joined a swarm as a )\w+/g)).toEqual(['manager', 'manager']);
});

it("a tutorial's background curl loop sees the outage during a service update", async () => {
  const { out } = await runText(`docker service create -q --name w -p 80:80 nginx >/dev/null
while true; do curl -so /dev/null -w '%{http_code} ' localhost; sleep 0.5; done &
sleep 9
docker service update -d --image nginx:alpine w >/dev/null
sleep 30
kill %1`);
  expect(out).toMatch(/^(?:200 )+(?:000 )+(?:200 )+$/);
});

it("a tutorial's two join tokens get different roles, and its two container IDs different containers", async () => {
  write(
    'page.sh',
    `docker swarm init --advertise-addr 192.168.1.10
docker swarm join --token SWMTKN-1-xxx 192.168.1.10:2377
docker swarm join --token SWMTKN-1-yyy 192.168.1.10:2377
docker service create -d --name web -p 80:80 nginx
docker service create -d --name client busybox sleep 3600
docker service ps client
docker exec cd2a77adb9c9 hostname
docker exec ffcd8b7b9706 hostname
curl -o /dev/null http://<public-hostname-of-node>
curl -o /dev/null http://node1
`,
  );
  const { out, err } = await runFile('page.sh');
  expect(out).toMatch(/as a worker\.\n.*as a manager\.\n/);
  expect(new Set(out.match(/^[0-9a-f]{12}$/gm)).size).toBe(2);
  expect(err).toContain('<public-hostname-of-node> is a placeholder');
  expect(err).toMatch(/\n# \S+ is called node1/);
});

it('a placeholder is replaced before multi-line quoted text, and an interrupted ping prints a summary', async () => {
  const { out } = await runText(`docker run -dq --name cc alpine sleep 999 >/dev/null
docker exec <container_id> echo 'a
<b>'
docker exec -it cc ping localhost
`);
  expect(out).toMatch(/^a\n<b>\nPING.*0% packet loss/s);
});

it("a swarm join without a prompt runs, and joins a machine from the tutorial's node list", async () => {
  const { out } = await runText(`$ docker swarm init >/dev/null
    docker swarm join --token ${token('a1b2c')} 192.168.0.8:2377
docker swarm join --token ${token('a1b2c')} 192.168.0.8:2377
${listed}xhgk0uk0rlul0j8bhb2lp0abq *   alpha   Ready    Active    Leader
ygjmlj95ulky5052hob88c2a8     beta    Ready    Active    Reachable
`);
  expect(out).toBe('This node joined a swarm as a manager.\nalpha Leader\nbeta Reachable\n');
});

it('a worker that a tutorial drains joins before the first service, even with CRLF line endings', async () => {
  const { out } = await runText(
    `docker swarm init >/dev/null
docker service create -q --name w --replicas 3 nginx >/dev/null
docker node update --availability drain worker1 >/dev/null
docker service ps w -f desired-state=shutdown --format {{.Node}}
`.replaceAll('\n', '\r\n'),
  );
  expect(out).toBe('worker1\n');
});

it('a repeated docker ps waits for the health check, and nc gets the lines after a comment', async () => {
  const look = "docker ps --format '{{.Status}}'\n";
  const { out } = await runText(`docker run -dq --name rr --health-cmd 'redis-cli ping' redis >/dev/null
${look}${look}docker run --rm -q -i --link rr alpine nc rr 6379

# Ask it
PING
`);
  expect(out).toMatch(/starting\)\n.*\(healthy\)\n\+PONG/);
});

it("swarm leave runs on the worker that the tutorial's next node list shows as down", async () => {
  const list = (state: string) => `$ docker node ls --format '{{.Hostname}} {{.Status}}'
xhgk0uk0rlul0j8bhb2lp0abq *   alpha   Ready    Active    Leader
ygjmlj95ulky5052hob88c2a8     beta    ${state}    Active
r02lffiopkyeib342ac9grsi0     gamma   Ready    Active
`;
  const { out } = await runText(
    `$ docker swarm init\n${list('Ready')}$ docker swarm leave\nNode left the swarm.\n${list('Down')}`,
  );
  expect(out).toMatch(/Node left the swarm.\nalpha Ready\nbeta Down\ngamma Ready\n$/);
});

it("a tutorial waits for a new volume's folder, and finds a container whose health check fails", async () => {
  const { out } = await runText(
    `docker service create -d --name w --health-cmd false --health-interval 10s --mount src=vol,dst=/data nginx >/dev/null
cd /var/lib/docker/volumes/vol/_data && echo there
docker ps -q | wc -l
`,
    '--nodes=1',
  );
  expect(out).toBe('there\n1\n');
});

it("service logs -f shows a new service's first task, and ends when its pipe is closed", async () => {
  const { out } = await run(`
    docker service create -d --name once --restart-condition none alpine echo done > /dev/null; docker service logs -f once
    docker service create -d --name web nginx > /dev/null; docker service logs -f web 2>&1 | head -n 1; echo on`);
  expect(out).toMatch(/^once\.1\.\w+@swarm-\d +\| done\nweb\.1.*docker-entrypoint.*\non\n$/);
});

it('curl waits for a server that was just started, but fails at once after the server is removed', async () => {
  const script = `
    mkdir pages; echo mine > pages/index.html
    docker run -d --name web -p 80:80 -v $PWD/pages:/usr/share/nginx/html nginx > /dev/null 2>&1; curl -s localhost
    echo 'services: {registry: {image: registry:2, ports: ["5000:5000"]}}' > stack.yml
    docker stack deploy -c stack.yml registry > /dev/null; docker stack ps -q registry > /dev/null; curl -s localhost:5000/v2/_catalog
    sleep 1; docker rm -f web; start=$(date +%s); curl -s localhost; echo $? $(($(date +%s) - start)); rm -r pages stack.yml`;
  const { out } = await run(script, '--nodes', 'node1,node2');
  expect(out).toBe('mine\n{"repositories":[]}\nweb\n7 0\n');
});
