// Tests for servers that scripts install on a machine, and for systemd's behaviour.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runShell, scriptFolder } from '../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

it('nginx on a machine balances over the nodes, writes its access log and occupies its port', async () => {
  const { out, err } = await run(`
    docker service create -q --name web -p 8080:80 traefik/whoami > /dev/null
    apt-get install -qq -y nginx; curl -s localhost | grep -c '<h1>Welcome'; docker run -q -d -p 80:80 nginx 2>&1 | grep -c 'already in use'
    echo 'upstream all { server swarm-2:8080; server 10.5.0.11:8080; }
      server { listen 81; location / { proxy_pass http://all; include proxy_params; } }' > /etc/nginx/conf.d/lb.conf
    curl -s localhost:81 || echo not yet; systemctl reload nginx
    for n in 2 3; do ssh swarm-$n curl -s swarm-1:81 | grep X-Real; done; curl -s localhost:81 > /dev/null; grep -c ' 200 ' /var/log/nginx/access.log
    ssh swarm-2 command -v nginx || echo only here; service nginx stop; curl -s localhost || echo stopped
    echo wrong > /etc/nginx/conf.d/x.conf; systemctl start nginx 2> /dev/null || journalctl -u nginx | grep -c x.conf`);
  expect(out.replaceAll('\r', '')).toBe(
    '1\n1\nnot yet\nX-Real-Ip: 192.168.99.102\nX-Real-Ip: 192.168.99.103\n4\nonly here\nstopped\n1\n',
  );
  expect(err).toBe("# 10.5.0.11 isn't a machine of this simulation: 192.168.99.102 answers instead\n");
});

it('HAProxy on a machine starts only once its port is free, and returns 503 for a proxy loop', async () => {
  const { out } = await run(`
    apt-get install -qq -y haproxy; docker service create -q --name web -p 80:80 nginx > /dev/null
    printf 'listen a\\n bind :80\\n server n swarm-2:8080 check\\nlisten b\\n bind :82\\n server n swarm-1:82\\n' >> /etc/haproxy/haproxy.cfg
    haproxy -c -f /etc/haproxy/haproxy.cfg; systemctl restart haproxy 2> /dev/null || echo taken
    docker service update -q --publish-rm 80 --publish-add 8080:80 web > /dev/null; systemctl restart haproxy
    for port in 80 82; do curl -so /dev/null -w '%{http_code}\\n' swarm-1:$port; done`);
  expect(out).toBe('Configuration file is valid\ntaken\n200\n503\n');
});

it('a started GlusterFS volume shows the same files in all its mounts and replicas', async () => {
  const { out, err } = await run(`
    mkdir -p /srv/gv; mount -t glusterfs swarm-2:/old /srv/gv 2>&1 | grep -c "isn't mounted"; apt-get install -qq -y glusterfs-server; gluster volume create v swarm-2:/brick; gluster peer probe swarm-2
    gluster volume create v replica 2 swarm-{1,2}:/brick force; mount -t glusterfs localhost:/v /srv/gv; gluster volume start v
    for n in 1 3; do ssh swarm-$n "mkdir -p /srv/gv; mount -t glusterfs swarm-2:v /srv/gv"; done
    ssh swarm-3 docker run -q --rm -v /srv/gv:/d alpine touch /d/a; ls /srv/gv; ssh swarm-2 'ls /brick; mount | grep -c brick'
    gluster volume info | grep -E 'Type|Number'; ssh swarm-2 poweroff; gluster peer status | grep State`);
  expect(out).toBe(
    '1\npeer probe: success\nvolume create: v: success: please start the volume to access data\nvolume start: v: success\n' +
      'a\na\n0\nType: Replicate\nNumber of Bricks: 1 x 2 = 2\nState: Peer in Cluster (Disconnected)\n',
  );
  expect(err).toBe(
    "volume create: v: failed: Host swarm-2 is not in 'Peer in Cluster' state\nMounting glusterfs on /srv/gv failed.\n",
  );
});

it('docker.socket starts a stopped engine only for a command that targets that engine', async () => {
  const { out, err } = await run(`
    systemctl stop docker; docker -v > /dev/null; docker -H tcp://swarm-2:2375 ps -q
    env -u HOSTNAME DOCKER_HOST=tcp://swarm-2:2375 docker ps -q; systemctl is-active docker containerd
    docker info -f '{{.Name}}'; systemctl is-active docker`);
  expect(out).toBe('inactive\nactive\nswarm-1\nactive\n');
  expect(err).toBe('Warning: Stopping docker.service, but it can still be activated by:\n  docker.socket\n');
});

it('a tutorial pauses for its reader before a timeout command, but not inside a script that it calls', async () => {
  const show = 'docker service ls --format {{.Replicas}} -f name=b';
  fs.writeFileSync(path.join(cwd, 'own.sh'), `#!/bin/sh\ndocker service create -d --name b nginx > /dev/null; ${show}`);
  fs.writeFileSync(
    path.join(cwd, 'page'),
    `docker service create -d --name a alpine sh -c 'echo hi; sleep 99' > /dev/null\ntimeout 1 docker service logs --raw -f a\nsh own.sh\n${show}\n`,
  );
  expect((await runShell(cwd, ['page'])).out).toBe('hi\n0/1\n1/1\n');
});

it('newer node-exporter versions reject the old flags, and a multipass machine runs Ubuntu', async () => {
  const { out } = await run(`
    docker run -q prom/node-exporter -collector.procfs /proc 2>&1; docker run -q -d prom/node-exporter:v0.14.0 -collector.procfs /proc > /dev/null
    sleep 1; docker ps -q | wc -l; multipass launch -n a > /dev/null; multipass exec a -- lsb_release -cs`);
  expect(out).toBe("node_exporter: error: unknown short flag '-c', try --help\n1\nnoble\n");
});

it("ss shows the engine's configured ports, and an unsimulated package's service counts as running", async () => {
  const { out, err } = await run(`
    mkdir -p /etc/systemd/system/docker.service.d; echo '{"metrics-addr": "0.0.0.0:9323"}' > /etc/docker/daemon.json
    printf '[Service]\\nExecStart=\\nExecStart=/usr/bin/dockerd -H fd:// -H tcp://127.0.0.1:2375\\n' > /etc/systemd/system/docker.service.d/o.conf
    systemctl restart docker; ss -nlt | grep -oE '\\S+:(2375|9323)'; pgrep -a dockerd | grep -c 2375
    apt-get install -qq keepalived; echo > /etc/keepalived/keepalived.conf && systemctl enable --now keepalived && systemctl is-active keepalived`);
  expect(out).toBe('127.0.0.1:2375\n*:9323\n1\nactive\n');
  expect(err).toContain("# The simulation doesn't have keepalived, and takes the service as running\n");
});

it('a container can run a bind-mounted docker binary, and leaving a swarm keeps its empty folder', async () => {
  const { out } = await run(`
    ssh swarm-2 'docker run -q -v /var/run/docker.sock:/var/run/docker.sock -v $(which docker):/usr/bin/docker debian docker info -f {{.Name}}'
    docker service create -q --name a --mode global --mount type=bind,src=/usr/bin/docker,dst=/bin/docker nginx > /dev/null
    docker service ls --format {{.Replicas}}; docker swarm leave -f > /dev/null; ls -A /var/lib/docker/swarm && echo empty`);
  expect(out).toBe('swarm-2\n3/3\nempty\n');
});

it("containers get the engine's DNS servers, macvlan can use docker0, and dind needs --privileged", async () => {
  const { out } = await run(`
    echo '{"dns": ["8.8.8.8", 1]}' > /etc/docker/daemon.json; systemctl restart docker
    for dns in '' --dns=1.1.1.1; do docker run -q $dns alpine grep ^nameserver /etc/resolv.conf; done
    docker network create -d macvlan --subnet 172.16.86.0/24 -o parent=docker0 m | wc -c
    docker run -q docker:dind 2>&1 | tail -n 1; for tag in 1.13 1.18; do docker run -q nginx:$tag which curl; done`);
  expect(out).toBe(
    'nameserver 8.8.8.8\nnameserver 1.1.1.1\n65\nmount: permission denied (are you root?)\n/usr/bin/curl\n',
  );
});

it('a swarm inside dind serves its own tasks, and its errors lack the hint about the outer simulated swarm', async () => {
  const { out, err } = await run(`
    for name in one two; do
      docker run -dq --privileged --name $name -h $name -p 8080:8080 docker:dind > /dev/null; sleep 10
      docker exec $name docker swarm init > /dev/null
      docker exec $name docker service create -q --hostname $name -p 8080:80 traefik/whoami > /dev/null
      curl -s localhost:8080 | grep Hostname; docker exec $name docker swarm init; docker rm -f $name > /dev/null
    done; docker swarm join --token x swarm-2`);
  expect(out.replaceAll('\r', '')).toBe('Hostname: one\nHostname: two\n');
  expect(err).toMatch(/^(?:.*another one\.\n){3}# The simulated swarm is there already/);
});

it("ssh reaches nodes by a tutorial's host names, and the shell reports input lines that never ran", async () => {
  fs.writeFileSync(
    path.join(cwd, 'named'),
    `docker node update --label-add a=b node2\nssh node3 true\ndocker node ls --format {{.Hostname}}
docker run -q -it alpine bash\necho inside\nexit\ndocker pull -q mysql:v2 || echo none\n`,
  );
  const { out, err } = await runShell(cwd, ['named']);
  expect(out).toBe('node2\nnode2\nnode3\nswarm-1\nnone\n');
  expect(err).toContain("# The command gave no prompt, so the lines for it didn't run, from: echo inside\n");
});

it('nginx on a machine starts while the engine is stopped, and shows its certificate', async () => {
  const { out } = await run(`
    systemctl -q stop docker docker.socket; pacman -q --noconfirm -Syu nginx; systemctl is-active nginx
    openssl req -x509 -newkey ed25519 -nodes -keyout /etc/ssl/k -out /etc/ssl/c -subj /CN=swarm-1 2> /dev/null
    echo 'server { listen 443 ssl; ssl_certificate /etc/ssl/c; return 200 hi; }' > /etc/nginx/conf.d/a.conf; systemctl start nginx
    curl -s https://swarm-1 || echo $?; curl -s --cacert /etc/ssl/c https://swarm-1`);
  expect(out).toBe('inactive\n60\nhi');
});

it('a GlusterFS volume stores options, and can be deleted only after it is stopped', async () => {
  const { out, err } = await run(`
    zypper -q -n install glusterfs-server > /dev/null; gluster peer probe swarm-2 > /dev/null; gluster pool list | grep -c Connected
    { gluster volume create v swarm-{1,2}:/brick force; gluster volume start v; gluster volume set v auth.allow 10.0.0.1; } > /dev/null
    gluster volume info v | grep auth; gluster volume status v | grep -c ^Brick; g='gluster --mode=script volume'
    $g delete v || echo runs; $g stop v; $g delete v; gluster volume list
    echo '{"peers":[],"volumes":[["v",{}]]}' > /var/lib/glusterd/pool.json; gluster volume info`);
  expect(out).toBe('2\nauth.allow: 10.0.0.1\n2\nruns\nvolume stop: v: success\nvolume delete: v: success\n');
  expect(err).toContain('No volumes present in cluster');
  expect(err).toContain('pool.json on swarm-1 is damaged: remove it');
});

it("a systemd unit doesn't inherit the script's variables, and MySQL logs the database it creates", async () => {
  const { out } = await run(`
    printf '[Service]\\nType=oneshot\\nExecStart=/usr/bin/docker info -f {{.Name}}\\n' > /etc/systemd/system/a.service
    DOCKER_HOST=tcp://swarm-2:2375 systemctl start a; journalctl -u a | grep -o 'swarm-.$'
    docker run -qd --name db -e MYSQL_ROOT_PASSWORD=a -e MYSQL_DATABASE=shop mysql > /dev/null; sleep 40
    docker logs db 2>&1 | grep -o 'Creating database.*'; docker exec db mysql -uroot --version | grep -c Ver`);
  expect(out).toBe('swarm-1\nCreating database shop\n1\n');
});

it('the journal shows why the engine failed to start, until it starts successfully', async () => {
  const { out } = await run(`for settings in '{"live-restore": true}' {}; do
    echo "$settings" > /etc/docker/daemon.json; systemctl restart docker; journalctl -u docker | grep -c live-restore; done`);
  expect(out).toBe('1\n0\n');
});

it('a server started over ssh listens on that machine, and other machines can reach it', async () => {
  const { out } =
    await run(`ssh swarm-2 'mkdir w; cd w; echo token > t; nohup python3 -m http.server 8000 &> /dev/null &'; sleep 2
    ssh swarm-3 curl -s swarm-2:8000/t; ssh swarm-2 curl -s localhost:8000/t; curl -s localhost:8000/t; echo $?`);
  expect(out).toBe('token\ntoken\n7\n');
});

it('nproc and free show the CPUs and memory that a multipass machine was given', async () => {
  const { out } = await run(`multipass launch -n big -c 4 -m 2G > /dev/null
    multipass exec big -- sh -c 'nproc; free -m | grep Mem' | awk '{print $NF == $1 ? $1 : $2}'`);
  expect(out).toBe('4\n2048\n');
});

it('ssh finds a machine by its short host name, without the domain', async () => {
  const { out } = await run('ssh web1 hostname; docker node ls -q | wc -l', '--nodes', 'boss,web1.example.com');
  expect(out).toBe('web1.example.com\n2\n');
});
