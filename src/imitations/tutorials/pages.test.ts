// Tests commands as tutorials write them.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runShell, scriptFolder } from '../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

async function runFile(text: string, ...options: string[]): Promise<string> {
  fs.writeFileSync(path.join(cwd, 'page.sh'), text);
  return (await runShell(cwd, [...options, 'page.sh'])).out;
}

it("a tutorial's commands wait for the swarm to settle, but those of a script with #! don't", async () => {
  const text = `docker service create -d --name web --mode global nginx > /dev/null; docker ps -q | wc -l
    ssh swarm-3 docker swarm leave > /dev/null; docker node rm swarm-3
    docker node promote swarm-2 > /dev/null; docker node demote swarm-1`;
  expect(await runFile(text)).toBe('1\nswarm-3\nManager swarm-1 demoted in the swarm.\n');
  expect(await runFile(`#!/bin/bash\n${text}`)).toBe('0\n');
});

it("a tutorial doesn't wait for the tasks of a machine that is powered off", async () => {
  const text = `docker service create -q --name web --replicas 3 nginx > /dev/null; ssh swarm-3 sudo poweroff; docker service ls > /dev/null
    docker service scale -d web=4 > /dev/null; SECONDS=0; docker service ls > /dev/null; echo $((SECONDS < 20))`;
  expect(await runFile(text)).toBe('1\n');
});

it('a tutorial waits until the swarm marks a machine stopped by multipass as down', async () => {
  const text = `{ multipass launch -n boss; multipass launch -n hand; multipass exec boss -- docker swarm init
    multipass exec hand -- $(multipass exec boss -- docker swarm join-token worker | grep SWMTKN); } > /dev/null
    multipass stop hand; multipass exec boss -- docker node ls --format {{.Status}}`;
  expect(await runFile(text)).toBe('Ready\nDown\n');
});

it('the shell says once that a file without #! waits for the swarm, and only if it did wait', async () => {
  const notes = async (text: string) => {
    fs.writeFileSync(path.join(cwd, 'page.sh'), text);
    return (await runShell(cwd, ['page.sh'])).err.split('no #! line').length - 1;
  };
  const commands = 'docker run -d nginx; docker ps; docker run -d nginx; docker ps';
  expect(await notes(commands)).toBe(1);
  expect(await notes('docker ps; docker node ls')).toBe(0);
  expect(await notes(`\ufeff#!/bin/bash\n${commands}`)).toBe(0);
});

it('the lines after an interactive ssh, docker run or docker exec are typed into that session', async () => {
  const page = `docker run -qd --name box --hostname box alpine sleep 1d > /dev/null
docker-machine ssh swarm-2
  docker run -q --rm -it --hostname inner debian
    echo "it's $HOSTNAME"
  exit
  hostname
exit
docker exec -it box sh # no exit follows
ping -q localhost > /dev/null
docker ps -q | wc -l; echo $LINENO $HOSTNAME
cat <<EOF
ssh swarm-3
exit
EOF`;
  expect((await runFile(page)).replace(/ +$/gm, '')).toMatch(
    /^root@inner:\/# +echo "it's \$HOSTNAME"\nit's inner\n.*exit\nexit\nswarm-2\n\/ # ping .*\n[\s\S]*\n1\n10 swarm-1\nssh swarm-3\nexit\n$/,
  );
  expect(await runFile('#!/bin/bash\nssh swarm-2 < /dev/null\nhostname\nexit')).toBe('swarm-1\n');
});

it("a tutorial's sessions end at exit or at the next host command, and needed containers keep running", async () => {
  const page = `docker run -q -it --name box --hostname box alpine
docker exec -it box sh
docker attach box
hostname
docker exec box echo runs
exit
su - ubuntu
whoami
exit
docker run -q --rm -it --net host nicolaka/netshoot
ip -br a; ip route | head -1
exit`;
  expect(await runFile(page)).toMatch(
    /# +hostname\nbox\n[\s\S]*runs\nubuntu\n[\s\S]*eth0 +UP +192.168.99.101\/24 \ndocker0 +UP +172.17.0.1\/16 [\s\S]*default via 192.168.99.1 /,
  );
});

it('a tutorial waits for a new MySQL server, then types its password and statements into the client', async () => {
  const page = `docker service create -qd --name db --constraint node.role==manager -e MYSQL_ROOT_PASSWORD=hidden mysql
docker exec -it $(docker ps -q) mysql -p
hidden
exit
docker exec -it $(docker ps -q) mysql -phidden
select 6
  * 7;
hostname`;
  const out = await runFile(page);
  expect(out).toMatch(/Enter password: *\n[\s\S]*\| +42 \|[\s\S]*swarm-1\n$/);
  expect(out).not.toContain('hidden');
});

it("pulls of misspelled images fail as on a real machine, and the shell says what it doesn't simulate", async () => {
  const { out } = await run(`exec 2>&1
    docker pull -q ngnix; docker pull -q dockersample/visualizer; docker pull -q jruby
    curl -s https://tools.example.org/install.sh
    curl -s https://releases.rancher.com/install-docker/20.10.sh | sh
    docker run -q --rm alpine wget -qO- example.org
    docker login -u me registry.example.com | tail -1
    docker-machine create box > /dev/null; docker-machine ssh box docker swarm init`);
  for (const text of [
    'denied for ngnix',
    'denied for dockersample/visualizer',
    'docker.io/library/jruby:latest',
    "# tools.example.org isn't in the simulated internet",
    '# Docker is installed already',
    "# The simulation doesn't know the pages of this site",
    'Login Succeeded',
    'on eth1) - specify one with --advertise-addr',
  ])
    expect(out).toContain(text);
});

it('a tutorial waits until the managers mark a machine without a network as down', async () => {
  fs.writeFileSync(path.join(cwd, 'cut'), 'ssh swarm-2 ip link set eth0 down\ndocker node ls | grep -c Down\n');
  expect((await runShell(cwd, ['cut'])).out).toBe('1\n');
});

it("the author's two join tokens get different roles, and a tutorial waits for a stopped leader", async () => {
  const join = (end: string) => `docker swarm join --token SWMTKN-1-${'a'.repeat(50)}-${end.repeat(25)} 10.1.1.1:2377`;
  const out = await runFile(`docker swarm init > /dev/null; docker swarm join-token manager > /dev/null
ssh swarm-2 ${join('m')}
ssh worker1 ${join('w')}
ssh swarm-3 ${join('m')}
docker-machine stop swarm-1
docker -H swarm-2 node ls --format '{{.Status}} {{.ManagerStatus}}'`);
  expect(out).toMatch(/as a manager.\n.*as a worker.\n.*as a manager.\n[\s\S]*Down Unreachable/);
});

it("Ubuntu 14.04 shows bash's prompt and can ping a .bg domain, and multipass find lists images", async () => {
  const out = await runFile(
    'docker run -q -it -h old ubuntu:14.04\nping -c 1 example.bg; cat /etc/issue\nexit\nmultipass find',
  );
  expect(out).toMatch(/^root@old:\/# [\s\S]*1 received[\s\S]*Ubuntu 14.04[\s\S]*jammy/);
});

it("a tutorial's y/N answer is typed, and a join works if the manager advertises the worker's own address", async () => {
  const out = await runFile(`docker swarm init --advertise-addr 192.168.99.102 > /dev/null
docker network rm ingress # asks
y
ssh swarm-2 docker swarm join --token SWMTKN-1-${'a'.repeat(50)}-${'b'.repeat(25)} 192.168.99.102:2377`);
  expect(out).toMatch(/\[y\/N\] ingress\nThis node joined a swarm as a worker/);
});

it("an unknown image answers HTTP requests with its container's hostname and the image name", async () => {
  const { out } = await run(`
    docker service create -q --replicas 2 --hostname 'n{{.Task.Slot}}' -p 80:3000 acme/shop:2 > /dev/null
    for i in 1 2; do curl -s localhost; done | sort`);
  const line = (host: string) => `Hostname: ${host} (the simulation doesn't know the pages of acme/shop:2)\n`;
  expect(out).toBe(line('n1') + line('n2'));
});

it("the author's container of a global service maps to the container on this machine", async () => {
  const { out } = await run(`
    docker service create -q --name all --mode global --hostname '{{.Node.Hostname}}' nginx > /dev/null
    docker exec all.${'a'.repeat(25)}.${'b'.repeat(25)} hostname`);
  expect(out).toBe('swarm-1\n');
});

it('DISC-70, DISC-71: iptables and ipvsadm on a node show the rules that route to a service', async () => {
  const { out, err } = await run(`
    id=$(docker network create -d overlay net)
    docker service create -q --name web --network net --mode global -p 8080:80 nginx > /dev/null
    docker run -qd -p 81:80 nginx > /dev/null
    iptables -t nat -S | grep DNAT; iptables -t nat -nvL DOCKER-INGRESS
    in=--net=/var/run/docker/netns
    nsenter $in/ingress_sbox sh -c 'ip -br a; iptables -t mangle -nL | grep MARK; ipvsadm -ln | tail -n +4; curl 10.0.0.5'
    ssh swarm-2 nsenter $in/lb_\${id:0:9} ipvsadm | grep -c Masq
    nsenter $in/lb_none ip a`);
  expect(
    out.replace(/ +$/gm, ''),
  ).toBe(`-A DOCKER ! -i docker0 -p tcp -m tcp --dport 81 -j DNAT --to-destination 172.17.0.2:80
-A DOCKER-INGRESS -p tcp -m tcp --dport 8080 -j DNAT --to-destination 172.18.0.2:8080
Chain DOCKER-INGRESS (2 references)
 pkts bytes target     prot opt in     out     source               destination
    0     0 DNAT       tcp  --  *      *       0.0.0.0/0            0.0.0.0/0            tcp dpt:8080 to:172.18.0.2:8080
    0     0 RETURN     all  --  *      *       0.0.0.0/0            0.0.0.0/0
lo               UNKNOWN        127.0.0.1/8
eth0@if7         UP             10.0.0.2/24 10.0.0.5/32
eth1@if9         UP             172.18.0.2/16
MARK       tcp  --  0.0.0.0/0            0.0.0.0/0            tcp dpt:8080 MARK set 0x100
MARK       all  --  0.0.0.0/0            10.0.0.5             MARK set 0x100
FWM  256 rr
  -> 10.0.0.6:0                   Masq    1      0          0
  -> 10.0.0.7:0                   Masq    1      0          0
  -> 10.0.0.8:0                   Masq    1      0          0
3
`);
  expect(err).toContain('has only ip, bridge, brctl, iptables and ipvsadm');
  expect(err).toContain('cannot open /var/run/docker/netns/lb_none');
});

it("shell globs match the files of a node's network namespaces", async () => {
  const { out } = await run(`for ns in /var/run/docker/netns/i*; do nsenter --net=$ns echo $ns; done
    ssh swarm-2 'cd /run/docker/netns; echo *box'`);
  expect(out).toBe('/var/run/docker/netns/ingress_sbox\ningress_sbox\n');
});

it('nsenter and ip netns enter the namespaces of overlay networks and containers', async () => {
  const { out, err } = await run(`
    id=$(docker network create -d overlay net); cd /var/run/docker/netns
    docker service create -q --name web --network net --mode global -p 8080:80 traefik/whoami > /dev/null
    pid=$(docker inspect -f {{.State.Pid}} $(docker ps -q)); ls | wc -l
    nsenter --net=1-\${id:0:10} sh -c 'ip -br a | tail -n +2; ip -d link | grep -o "vxlan id [0-9]*"; bridge fdb | grep -c dst'
    sudo nsenter -t $pid -n sh -c 'hostname; ip -br a show eth2; iptables -t nat -S PREROUTING; curl -s web || echo $?'
    (sleep 1; nsenter -nt $pid dig @127.0.0.11 web > /dev/null) &
    nsenter -n -t $pid tcpdump -tni lo -c 1 port 53 | cut -d ' ' -f 2,6-
    ln -s /var/run/docker/netns /var/run/netns; ip netns | wc -l; ip netns exec ingress_sbox ip route | head -1; rm /var/run/netns || echo stays
    nsenter -t 7 -n ip a`);
  expect(out.replace(/ +$/gm, '')).toBe(`5
br0              UP             10.0.1.1/24
vxlan0@if9       UNKNOWN
veth0@if10       UP
veth1@if16       UP
vxlan id 4097
2
swarm-1
eth2@if17        UP             10.0.1.3/24
-P PREROUTING ACCEPT
-A PREROUTING -d 10.0.0.6/32 -p tcp -m tcp --dport 8080 -j REDIRECT --to-ports 80
6
127.0.0.11.53 1/0/0 A 10.0.1.2 (40)
5
default via 172.18.0.1 dev eth1
`);
  expect(err).toContain('cannot open /proc/7/ns/net');
});

it('route lists docker0, and systemctl and php print the real errors for bad arguments', async () => {
  const { out, err } = await run(`
    route -n | grep -c docker0; systemctl docker restart; docker run -q php php none.php`);
  expect(out).toBe('1\n');
  expect(err).toBe('Unknown command verb docker.\nCould not open input file: none.php\n');
});

it('MySQL reads its password file from a path with a double slash', async () => {
  const { out } = await run(`
    echo hidden | docker secret create word - > /dev/null
    docker service create -q --name db --secret word -e MYSQL_ROOT_PASSWORD_FILE=/run//secrets/word mysql > /dev/null; sleep 30
    docker exec $(docker ps -q) mysql -uroot -phidden -Ne 'select 1'`);
  expect(out).toBe('1\n');
});

it('nginx -T prints the config files, and service nginx handles status, reload and stop', async () => {
  const { out } = await run(`
    docker run -qd --name web nginx > /dev/null; sleep 1
    docker exec web nginx -T | grep '^# configuration file.*conf:'
    for verb in status reload stop; do docker exec web service nginx $verb; done; sleep 1; docker ps -q`);
  expect(out).toBe(
    '# configuration file /etc/nginx/nginx.conf:\n# configuration file /etc/nginx/conf.d/default.conf:\n' +
      'nginx is running.\nReloading nginx: nginx.\n',
  );
});

it("the author's task container names are replaced on a worker too, and in every argument", async () => {
  const { out } = await run(`
    docker network create -d overlay net > /dev/null; docker service create -q --name web --network net --replicas 3 nginx:alpine > /dev/null
    ssh swarm-2 docker exec web.1.${'a'.repeat(25)} ping -c1 web.2.${'b'.repeat(25)} | grep -c '1 packets received'
    for n in 1 2 3; do docker exec $(docker ps -q) ping -c1 web.$n.${'b'.repeat(25)}; done | grep -c '1 packets received'`);
  expect(out).toBe('1\n3\n');
});

it('a tutorial that looks for its containers on its own machine gets a swarm of one node', async () => {
  const text = `docker service create -q --name web --replicas 3 nginx > /dev/null; echo $(docker ps -q --filter name=web) | wc -w`;
  expect(await runFile(text)).toBe('3\n');
  expect(await runFile(text, '--nodes', '3')).toBe('1\n');
});

it('a script that deploys a locally built image gets one node, unless its stack needs workers', async () => {
  const text = `#!/bin/bash\necho FROM nginx | docker build -qt app - > /dev/null
    docker stack deploy -d -c own.yml app > /dev/null; docker node ls -q | wc -l`;
  const stack = 'version: "3"\nservices:\n  web:\n    image: app\n';
  fs.writeFileSync(path.join(cwd, 'own.yml'), stack);
  expect(await runFile(text)).toBe('1\n');
  fs.writeFileSync(path.join(cwd, 'own.yml'), `${stack}    deploy: {placement: {constraints: [node.role==worker]}}\n`);
  expect(await runFile(text)).toBe('3\n');
});

it('a stack that mounts files from its own folder gets one large node', async () => {
  const service = '{image: nginx, deploy: {resources: {reservations: {cpus: "5"}}}}';
  const stack = `version: "3"\nservices:\n  big: ${service}\n  web:\n    image: nginx\n    volumes:\n      - ./own.yml:/a\n`;
  fs.writeFileSync(path.join(cwd, 'own.yml'), stack);
  const text = `#!/bin/bash\ndocker stack deploy -d -c own.yml app > /dev/null; sleep 20; docker ps -q | wc -l`;
  expect(await runFile(text)).toBe('2\n');
});

it('a stack with local mounts gets one node if its constraint is on managers, and three if it is on labels', async () => {
  const stack = (constraint: string) =>
    `services:\n  db:\n    image: redis\n    deploy: {placement: {constraints: [${constraint}]}}\n  web:\n    image: nginx\n    volumes:\n      - ./own.yml:/a\n`;
  const text = '#!/bin/bash\ndocker stack deploy -d -c own.yml app > /dev/null; docker node ls -q | wc -l';
  fs.writeFileSync(path.join(cwd, 'own.yml'), stack('node.role == manager'));
  expect(await runFile(text)).toBe('1\n');
  fs.writeFileSync(path.join(cwd, 'own.yml'), stack('node.labels.disk == ssd'));
  expect(await runFile(text)).toBe('3\n');
});

it("Python's version check, /usr/bin/time and json_pp print the same as the real tools", async () => {
  const { out } = await run(`
    python3 -c 'import sys; print(sys.version[:6]); raise SystemExit(sys.version_info < (3, 10))'; echo $?
    /usr/bin/time -f '%e s, status %x' sleep 1.5 2>&1; echo '{"b":[],"a":["x\\": y"]}' | json_pp`);
  expect(out).toBe('3.12.3\n0\n1.50 s, status 0\n{\n   "a" : [\n      "x\\": y"\n   ],\n   "b" : []\n}\n');
});

it('curl to the address 0 reaches the local machine', async () => {
  expect((await run('docker run -qd -p 8080:80 httpd > /dev/null; curl -s 0:8080')).out).toContain('It works!');
});

it('a long script runs up to its syntax error, and the message has the right line number', async () => {
  fs.writeFileSync(
    path.join(cwd, 'long.sh'),
    `#!/bin/bash\n${'if true; then\n((n++))\nfi\n'.repeat(700)}echo $n\nfi\n`,
  );
  const { out, err } = await runShell(cwd, ['long.sh']);
  expect(out).toBe('700\n');
  expect(err).toContain('line 2103: syntax error');
});

it('telnet on a machine prints the messages of GNU telnet', async () => {
  const { out, err } = await run('telnet swarm-1 2377 < /dev/null; telnet swarm-1 81');
  expect(out).toContain("Trying 192.168.99.101...\nConnected to swarm-1.\nEscape character is '^]'.\n");
  expect(err).toContain('telnet: Unable to connect to remote host: Connection refused');
});

it('systemctl remembers per machine that a unit is stopped and disabled', async () => {
  const { out, err } = await run(`systemctl stop firewalld; systemctl disable firewalld; getenforce
    systemctl is-active firewalld; systemctl is-enabled firewalld; firewall-cmd --state
    systemctl enable --now firewalld; systemctl is-active firewalld; ssh swarm-2 systemctl is-enabled firewalld`);
  expect(out).toBe('Disabled\ninactive\ndisabled\nactive\nenabled\n');
  expect(err).toContain('not running');
});

it('a tutorial waits until the managers mark a stopped docker:dind node as down', async () => {
  const out =
    await runFile(`for n in m1 w1; do docker run -d --privileged --name $n -h $n docker:dind; done > /dev/null; sleep 9
    join=$(docker exec m1 docker swarm init | grep -o 'docker swarm join --token.*'); docker exec w1 $join > /dev/null
    docker stop w1; docker exec m1 docker node ls --format '{{.Status}}'`);
  expect(out).toBe('w1\nReady\nDown\n');
});

it('commands from older tutorials work: gpasswd -a and docker run swarm -v', async () => {
  const { out } = await run('sudo gpasswd -a root docker; id -nG root; docker run -q --rm swarm -v');
  expect(out).toMatch(/^Adding user root to group docker\n.*docker\nswarm version 1\.2\.9 .*\n$/);
});

it("a tutorial that recreates its swarm has machines to join, and waits for a killed task's replacement", async () => {
  const out = await runFile(`docker swarm leave --force
    docker swarm init > /dev/null
    docker swarm join --token SWMTKN-1-xxx 10.0.0.1:2377
    docker service create -q --name web --mode global nginx > /dev/null; docker kill $(docker ps -q) > /dev/null
    docker service ls --format '{{.Replicas}}'; /usr/sbin/sestatus`);
  expect(out).toMatch(
    /^Node left the swarm.\nThis node joined a swarm as a worker.\n2\/2\nSELinux status: +disabled\n$/,
  );
});

it("nsenter works in a container that mounts the host's network namespaces", async () => {
  const out = await runFile(`docker service create -q -p 80:80 nginx > /dev/null
    docker run -it --rm -v /var/run/docker/netns:/netns --privileged=true nicolaka/netshoot nsenter --net=/netns/ingress_sbox sh
    ipvsadm
    exit
    ipvsadm`);
  expect(out.match(/^(?:IP|FWM)/gm)).toEqual(['IP', 'FWM', 'IP']);
});

it('a node that a tutorial promotes starts as a worker, even if its name ends in 01', async () => {
  expect(await runFile('docker node promote core-01')).toBe('Node core-01 promoted to a manager in the swarm.\n');
});

it('swarm leave on the manager runs on the worker that joined from this shell, and a second one is refused', async () => {
  const { out, err } = await run(
    `docker swarm init > /dev/null; docker swarm join --token SWMTKN-1-xxx 10.0.0.1:2377
    docker swarm leave; ssh swarm-2 docker info -f '{{.Swarm.LocalNodeState}}'; docker swarm leave || history`,
    '--no-init',
  );
  expect(out).toBe('This node joined a swarm as a worker.\nNode left the swarm.\ninactive\n');
  expect(err).toMatch(/swarm-2, which joined in this shell, leaves instead\n.*attempting to leave the swarm.*\n$/);
});

it('docker-machine refuses an unknown flag, and the Datadog agent refuses to start without a key', async () => {
  const { out } = await run('exec 2>&1; docker-machine create -generic box; docker run -q datadog/agent');
  expect(out).toMatch(/^flag provided but not defined: -generic\n.*You must set an DD_API_KEY/s);
});

it("the author's IDs and generated names map to the only service or the only kind of container", async () => {
  const page = `docker service create -q nginx > /dev/null
    docker service scale -d gentle_hopper=2 | cut -d' ' -f2-
    docker service ps -q z4cyg2w4ecyr | wc -l
    docker kill 24a8edba5624 > /dev/null; docker inspect -f {{.State.Status}} 24a8edba5624
    docker service ps shop_web 2>&1; docker stack rm shop 2> /dev/null
    id=$(docker service create -d --name db redis); docker service rm db; docker service ps $id 2>&1 | cut -d: -f1
    docker run -qd alpine sleep 1d > /dev/null; docker stop 3c76bd8ce695 2>&1`;
  expect((await runFile(page, '--nodes', '1')).split('\n')).toEqual([
    'scaled to 2',
    '2',
    'exited',
    'no such service: shop_web',
    'db',
    'no such service',
    'Error response from daemon: No such container: 3c76bd8ce695',
    '',
  ]);
});

it('vagrant ssh to a new name logs in to a worker once the tutorial has created services', async () => {
  const page = `docker service create -d nginx > /dev/null
    vagrant ssh node2
    docker info -f '{{.Name}} {{.Swarm.ControlAvailable}}'
    exit`;
  expect(await runFile(page)).toBe('node2 false\n');
});

it('a tutorial starts without a swarm if a make target that it runs creates one', async () => {
  fs.writeFileSync(path.join(cwd, 'Makefile'), 'up: swarm\n\t@echo up\n\nswarm:\n\t@docker swarm init > /dev/null\n');
  expect(await runFile('make up')).toBe('up\n');
});

it.each(['make', 'cd . && make TAG=1 images serve'])(
  "%s gets a swarm of one node when the Makefile's scripts build a local image",
  async (line) => {
    fs.writeFileSync(path.join(cwd, 'images.sh'), 'echo FROM nginx | docker build -qt app - > /dev/null\n');
    const serve = 'serve:\n\t@docker service create -d app > /dev/null; docker node ls -q | wc -l\n';
    fs.writeFileSync(path.join(cwd, 'Makefile'), `all: images serve\r\nimages:\r\n\t@bash images.sh\n${serve}`);
    expect(await runFile(line)).toBe('1\n');
  },
);

it('an unknown image with "broken" in its tag fails, and docker exec can\'t run a container ID as a program', async () => {
  const page = `docker run -q acme/app:1.6-broken > /dev/null 2>&1; echo $?
    docker exec $(docker run -qd acme/app) $(docker run -qd acme/app) ls > /dev/null 2>&1; echo $?`;
  expect(await runFile(page)).toBe('1\n127\n');
});

it("iptables, ip link, brctl and sysctl show a machine's filter rules, veth pairs and settings", async () => {
  const page = `docker service create -q -p 8080:80 nginx > /dev/null; iptables -I DOCKER-USER -s 10.9.0.0/16 -j DROP
    iptables -S | grep -E 'INGRESS|USER'; iptables -nL | grep -c 'spt:8080 ctstate RELATED,ESTABLISHED'
    ip -o link show type veth | grep -c 'master docker_gwbridge'; brctl show docker0 | wc -l
    cat /proc/sys/fs/inotify/max_user_watches; sysctl -qw vm.swappiness=1; sysctl -n vm.swappiness`;
  expect(await runFile(page, '--nodes', '1')).toBe(`-N DOCKER-INGRESS
-N DOCKER-USER
-A FORWARD -j DOCKER-USER
-A DOCKER-FORWARD -j DOCKER-INGRESS
-A DOCKER-INGRESS -p tcp -m tcp --dport 8080 -j ACCEPT
-A DOCKER-INGRESS -p tcp -m tcp --sport 8080 -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
-A DOCKER-INGRESS -j RETURN
-A DOCKER-USER -s 10.9.0.0/16 -j DROP
1\n2\n2\n65536\n1\n`);
});

it("the author's container ID maps to the newest service on any node, and a node ID to the down node", async () => {
  const page = `docker service create -qd --mode global nginx > /dev/null
    docker service create -q --constraint node.hostname==swarm-3 --hostname far redis > /dev/null
    docker exec 9f7a hostname; ssh node1 docker node ls -q | wc -l
    ssh swarm-3 docker swarm leave > /dev/null; docker node inspect -f {{.Description.Hostname}} kucsdpktbmgrki9qgcmj8q1zt`;
  expect(await runFile(page)).toBe('far\n3\nswarm-3\n');
});

it("the lines after a tutorial's vi or nano command are written to the edited file", async () => {
  const page = `vi edited.yml
services:
  web:
    image: 'nginx'

# Deploy it
docker stack config -c edited.yml | grep image
nano edited.yml
    deploy: {}
cat edited.yml | wc -l
sudo vim /etc/hosts
10.1.1.1 db
vi edited.sh
#!/bin/sh
echo it runs
:wq
vi /lib/systemd/system/docker.service
ExecStart=/usr/bin/dockerd -D
sh edited.sh; tail -1 /etc/hosts; grep ExecStart /lib/systemd/system/docker.service; echo $LINENO`;
  expect(await runFile(page)).toBe('    image: nginx\n3\nit runs\n10.1.1.1 db\nExecStart=/usr/bin/dockerd -D\n19\n');
});

it('a CentOS tutorial finds its SELinux config and network units, and a registry serves HTTPS', async () => {
  const page = `sed -i s/enforcing/disabled/ /etc/selinux/config && systemctl restart network && systemctl stop NetworkManager; echo $?
    docker run -qd -p 5000:5000 -e REGISTRY_HTTP_TLS_CERTIFICATE=/etc/passwd registry:2 > /dev/null; curl -sk https://localhost:5000/v2/`;
  expect(await runFile(page)).toBe('0\n{}');
});

it("a tutorial's swarm unlock uses the key that the swarm printed last", async () => {
  const page = `docker swarm update --autolock > /dev/null; docker swarm unlock-key --rotate > /dev/null
    systemctl restart docker; echo SWMKEY-1-wrong | docker swarm unlock 2> /dev/null; echo $?
    sudo docker swarm unlock
    SWMKEY-1-CV7rwABakaYjrkD5YVerNw67M6LREOAiw5/QyctLdmB
    docker info -f {{.Swarm.LocalNodeState}}; echo $LINENO`;
  expect(await runFile(page)).toBe('1\nEnter unlock key: \nactive\n5\n');
});

it('docker0 is down until a container is attached to it', async () => {
  const page = 'ip -br l show docker0; docker run -qd nginx > /dev/null; ip -br l show docker0';
  expect(await runFile(page)).toMatch(/^docker0 +DOWN .*<NO-CARRIER,.*\ndocker0 +UP /);
});

it.each(['worker2', 'ip-10-0-0-7.ec2.internal', '68mxwuy546azf64m39uso06h2'])(
  'swarm leave on the manager runs on the worker that the tutorial removes next: %s',
  async (name) => {
    const out = await runFile(`docker swarm leave
      docker node rm ${name} > /dev/null
      docker node ls -q | wc -l`);
    expect(out).toBe('Node left the swarm.\n2\n');
  },
);

it('pulling the nonexistent nginx versions 0.2 and 9.9 fails', async () => {
  const out = await runFile('for tag in 0.2 9.9 1.31; do docker pull -q nginx:$tag; done');
  expect(out).toBe('docker.io/library/nginx:1.31\n');
});

it('docker history lists CMD and EXPOSE with 0B, and docker search lists the exact match first', async () => {
  const text = `docker pull -q redis > /dev/null; docker history redis --format '{{.CreatedBy}} {{.Size}}' | grep -E '^(CMD|EXPOSE)'
    docker build -qt mine - <<< 'FROM alpine' > /dev/null; docker history mine --format '{{.CreatedBy}}' | tail -n 1
    docker search --limit 1 --format '{{.Name}}: {{.Description}}' nginx`;
  expect(await runFile(text)).toBe(
    'CMD ["redis-server"] 0B\nEXPOSE map[6379/tcp:{}] 0B\nADD rootfs.tar.gz / # buildkit\nnginx: The web server and proxy nginx\n',
  );
});

it("apk add on a machine prints apk's usual output, and /var/lib/docker has the engine's folders", async () => {
  expect(await runFile('apk add curl; ls /var/lib/docker')).toMatch(/^OK: .* packages\nbuildkit\ncontainers\nimage\n/);
});

it("MariaDB's greeting, PostgreSQL's log and Redis's AUTH errors match the real ones", async () => {
  const page = `docker run -qd --name maria -e MARIADB_ROOT_PASSWORD=x mariadb; docker run -qd --name pg -e POSTGRES_PASSWORD=x postgres
docker run -qd --name open redis; docker run -qd --name closed -e REDIS_PASSWORD=x bitnami/redis
docker exec -it maria mariadb -px mysql
exit
docker logs pg 2>&1 | grep -c 'ready to accept'
docker exec open redis-cli auth x | head -n 1; docker exec closed redis-cli auth x`;
  const out = await runFile(page, '--tty');
  expect(out).toMatch(/Server version: .*MariaDB[\s\S]*MariaDB \[mysql\]> /);
  expect(out).toMatch(/\n2\nERR AUTH <password> called without.*\nOK\n$/);
});

it("docker port doesn't treat a port as a container ID, Ubuntu has top, and CentOS has its own prompt", async () => {
  const page = `docker run -qd --name cache -p 6379 redis > /dev/null; docker port cache 6379
docker run -q --rm ubuntu which top
docker run -q -it --hostname box centos
cd /var/log
exit`;
  expect(await runFile(page, '--tty')).toMatch(/^0\.0\.0\.0:32768\n[\s\S]*\/top\n[\s\S]*\[root@box log\]# exit/);
});

it("ip accepts abbreviated commands, and ssh -t with docker exec -it opens the container's prompt", async () => {
  const out = await runFile(`ip a s eth0 | grep -c 'inet '; ip l sh lo | grep -c loopback
ssh swarm-2 docker run -qd --name box --hostname box alpine sleep 1d > /dev/null
ssh -t swarm-2 docker exec -it box sh
echo "it's $(hostname)"
exit
hostname`);
  expect(out).toMatch(/^1\n1\n.*\nit's box\n.*swarm-1\n$/s);
});

it("asking for a manager token doesn't affect the role of a join in the tutorial's next swarm", async () => {
  const out = await runFile(`docker swarm init > /dev/null; docker swarm join-token manager > /dev/null
docker swarm leave --force; docker swarm init > /dev/null
docker swarm join --token SWMTKN-1-${'a'.repeat(50)}-${'b'.repeat(25)} 10.1.1.1:2377`);
  expect(out).toContain('as a worker');
});
