// Tests the machines that scripts create, log in to and modify.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { sh } from '../../program/sh';
import { runScript, scriptFolder } from '../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

it('remote machines keep the files that scp copies and ssh commands write there', async () => {
  const { out } = await run(`
    mkdir -p far/conf; cd far; echo one > conf/a; echo 'services: {web: {image: nginx}}' > stack.yml
    scp -r conf docker@swarm-2:/srv/; docker-machine scp stack.yml swarm-1:stack2.yml; docker-machine scp stack.yml swarm-3:~/s.yml
    sshpass -p x ssh me@swarm-2 'echo two > /srv/conf/b; echo made > new; rm stack.yml; cat ~/new; pwd'; ls; ls conf
    ssh swarm-2 docker run --rm -v /srv/conf:/x alpine cat /x/a /x/b 2> /dev/null; docker-machine ssh swarm-3 'cat s.yml; ls /srv/conf 2>&1 | wc -l'
    scp swarm-2:/srv/conf/b back; cat back; scp conf swarm-2: 2>&1; scp none swarm-2: 2>&1`);
  expect(out).toBe(
    'made\n/home/me\nconf\nstack.yml\nstack2.yml\na\none\ntwo\nservices: {web: {image: nginx}}\n1\ntwo\n' +
      'scp: conf: not a regular file\nscp: none: No such file or directory\n',
  );
});

it("a host-network container listens on the machine's own ports", async () => {
  const { out } = await run(`
    docker run -d -q --name web --network host nginx > /dev/null; sleep 2; docker ps --format '{{.Names}} [{{.Ports}}]'
    for place in localhost swarm-1 localhost:81; do curl -s -o /dev/null -w '%{http_code}\\n' $place; done
    netstat -tlnp | grep ':80 ' | grep -c /nginx`);
  expect(out).toBe('web []\n200\n200\n000\n1\n');
});

it('folders created over ssh on each machine can be bind-mounted by a global service', async () => {
  const { out } = await run(`
    mkdir here; for n in 1 2 3; do ssh swarm-$n sudo mkdir -p /data-of-test/a/b $PWD/here; done
    docker service create -d --name all --mode global --mount type=bind,source=/data-of-test/a/b,target=/x \\
      --mount type=bind,source=$PWD/here,target=/y alpine sleep 100 > /dev/null
    sleep 5; docker service ls --format '{{.Replicas}}'`);
  expect(out).toBe('3/3\n');
});

it('ssh in a script creates unknown machines, except for Git hosts and placeholders', async () => {
  const script = `
    manager=192.168.2.41; ssh root@$manager docker swarm init --advertise-addr $manager > /dev/null
    token=$(ssh root@$manager docker swarm join-token -q worker); ssh hand.local "hostname; docker swarm join --token $token $manager:2377"
    ssh $manager "docker node ls --format '{{.Hostname}} {{.Status}}'" | sort; ssh localhost hostname; ssh -T git@github.com; ssh -T YOUR_IP`;
  const { out, err } = await run(script, '--no-init');
  expect(out).toBe('hand\nThis node joined a swarm as a worker.\nhand Ready\nswarm-4 Ready\nswarm-1\n');
  expect(err).toBe(
    '# 192.168.2.41 is a new machine of the simulation, with Docker\n# hand.local is a new machine of the simulation, with Docker\n' +
      "ssh: Could not resolve hostname github.com: it isn't a machine of the simulated swarm\n" +
      "ssh: Could not resolve hostname YOUR_IP: it isn't a machine of the simulated swarm\n",
  );
  expect((await run("ssh 10.0.0.9 docker node ls --format '{{.ManagerStatus}}' | sort")).out).toBe(
    '\n\nLeader\nReachable\n',
  );
});

it('a simulated machine has its own writable /etc/hosts and /etc/docker', async () => {
  const { out } = await run(`
    grep swarm /etc/hosts; hostname -i; [ -f /.dockerenv ] && echo container; echo '10.9.9.9 db' | sudo tee -a /etc/hosts > /dev/null; getent hosts db
    echo '{}' > /etc/docker/daemon.json; ls /etc/docker; docker run --rm -q -v /etc/hosts:/h alpine tail -1 /h`);
  expect(out).toBe('192.168.99.101\tswarm-1\n192.168.99.101\n10.9.9.9        db\ndaemon.json\n10.9.9.9 db\n');
});

it('rsync copies folders locally and to other machines, with --exclude and --delete', async () => {
  const { out } = await run(`
    mkdir -p from/a; echo 1 > from/a/x; echo 2 > from/y; echo 3 > from/z.log; rsync -av --exclude '*.log' from/ to | sed 's/[0-9,.]* bytes.*//'
    touch to/old; rsync -a --delete from/ to/; rsync -a from to; find to -type f | sort; rsync from/y new; cat new
    rsync -az -e 'ssh -p 22' from/ root@swarm-2:/opt/app; ssh swarm-2 ls /opt/app; rsync none to; echo $?; rm -r from to new`);
  expect(out).toBe(
    'sending incremental file list\ncreated directory to\n./\ny\na/\na/x\n\nsent \ntotal size is 4  speedup is 0.01\n' +
      'to/a/x\nto/from/a/x\nto/from/y\nto/from/z.log\nto/y\nto/z.log\n2\na\ny\nz.log\n23\n',
  );
});

it('sudo, systemctl, ufw and curl ifconfig.me respond as on a real machine', async () => {
  const { out, err } = await run(`
    sudo -u root TAG=1 printenv TAG; sudo none || echo $?; sudo systemctl restart ssh; sudo systemctl enable --now shop || echo $?
    service none start || echo $?; systemctl show docker -p ActiveState | head -1; sudo ufw status; curl -s ifconfig.me; echo; open http://swarm-1
    /bin/sh -c '/usr/bin/docker node ls -q' | wc -l; which docker; mkdir d; htpasswd -cb d/users me x; cut -d: -f1 d/users; rm -r d`);
  expect(out).toBe('1\n1\n1\n1\nActiveState=active\nStatus: inactive\n192.168.99.101\n3\n/usr/bin/docker\nme\n');
  expect(err).toBe(
    'sudo: none: command not found\nFailed to enable unit: Unit file shop.service does not exist.\nnone: unrecognized service\n' +
      'Adding password for user me\n',
  );
});

it('a reboot stops the engine first, unless it is forced', async () => {
  const { out } = await run(`
    docker service create -q --name web --constraint node.hostname==swarm-2 nginx > /dev/null
    for how in '' -f; do multipass exec swarm-2 -- reboot $how; sleep 20; done; docker service ps --format {{.Error}} web`);
  expect(out).toMatch(/^\n"task: non-zero exit \(255\)"\n"No such container: web\.1\./);
});

it('docker info warns about a swarm with two managers', async () => {
  const { err } = await run('docker node promote swarm-2; sleep 10; docker info');
  expect(err).toContain('WARNING: Running Swarm in a two-manager configuration.');
});

it('ssh reaches a machine whose engine is stopped, but not one that is powered off', async () => {
  const { out, err } = await run(`
    ssh swarm-2 sudo systemctl stop docker docker.socket; ssh swarm-2 'docker ps; systemctl start docker; systemctl is-active docker'
    ssh swarm-2 sudo reboot; sleep 10; ssh swarm-2 hostname; ssh swarm-3 sudo shutdown -h now; ssh swarm-3 hostname || echo $?`);
  expect(out).toBe('active\nswarm-2\n255\n');
  expect(err).toBe(
    'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?\n' +
      'ssh: connect to host swarm-3 port 22: No route to host\n',
  );
});

it('ufw adds, lists and deletes rules, and curl to 0.0.0.0 reaches the local machine', async () => {
  const { out } = await run(`
    ufw allow 2377/tcp; ufw allow from 10.0.0.0/8 to any port 7946 proto udp; ufw --force enable; ufw allow 2377/tcp; ufw status | tr -s ' '
    ufw delete allow 2377/tcp; ufw disable; ufw status; ifconfig eth0 | awk '/inet /{print $2}'
    docker service create -d -p 80:80 nginx > /dev/null; sleep 8; curl -sI http://0.0.0.0 | head -1`);
  expect(out).toBe(
    'Rules updated\nRules updated (v6)\nRules updated\nFirewall is active and enabled on system startup\n' +
      'Skipping adding existing rule\nSkipping adding existing rule (v6)\nStatus: active\n\nTo Action From\n-- ------ ----\n' +
      '2377/tcp ALLOW Anywhere \n7946/udp ALLOW 10.0.0.0/8 \n2377/tcp (v6) ALLOW Anywhere (v6) \n\n' +
      'Rule deleted\nRule deleted (v6)\nFirewall stopped and disabled on system startup\nStatus: inactive\n' +
      '192.168.99.101\nHTTP/1.1 200 OK\r\n',
  );
});

it("ip and ifconfig accept any common interface name, and machines have Docker's folders", async () => {
  const { out } = await run(`
    ip -br -4 addr show ens33; ifconfig eth1 | awk '/inet /{print $2}'; ip route get 1 | awk '{print $7; exit}'; ip route show default
    ip route | awk '/dev eth0.*src/{print $9}'; ssh swarm-2 'echo "{}" | sudo tee /etc/docker/daemon.json; ls /var/lib/docker; mkdir -p /srv/a/b; stat -c %y /srv | cut -c1-4'`);
  expect(out).toBe(
    'ens33            UP             192.168.99.101/24 \n192.168.99.101\n192.168.99.101\ndefault via 192.168.99.1 dev eth0 \n' +
      '192.168.99.101\n{}\nbuildkit\ncontainers\nimage\nnetwork\noverlay2\nplugins\nruntimes\nswarm\ntmp\nvolumes\n2026\n',
  );
});

it('ssh consumes the input of a surrounding while-read loop, unless -n is given', async () => {
  const { out } = await run(`
    for option in '' -n; do printf '2\\n3\\n' | while read -r n; do ssh $option swarm-$n hostname; done; done`);
  expect(out).toBe('swarm-2\nswarm-2\nswarm-3\n');
});

it('a service that names its image by ID runs only on the machine that built the image', async () => {
  const { out } = await run(`
    id=$(printf 'FROM nginx\\nENV a=b\\n' | docker build -q - 2> /dev/null)
    docker service create -d --name one --mode global $id > /dev/null; sleep 8
    docker service ps one --format '{{.Node}} {{.Error}}' --no-trunc | sort -u | cut -c1-30`);
  expect(out).toBe('swarm-1 \nswarm-2 "No such image: sha256\nswarm-3 "No such image: sha256\n');
});

it("multipass launch --cloud-init writes the config's files and runs its commands", async () => {
  const { out, err } = await run(`multipass launch -n boss --cloud-init - <<'EOF'
write_files: [{ path: /opt/start, permissions: 0755, content: "docker swarm init; whoami > /opt/who" }]
runcmd: [[/opt/start], curl -so /opt/tool https://example.org/tool.sh]
EOF
    multipass exec boss -- sh -c 'cat /opt/who; docker node ls -q | wc -l'
    multipass launch -n other --cloud-init none.yml`);
  expect(out).toBe('Launched: boss\nroot\n1\n');
  expect(err).toMatch(/example\.org isn't in the simulated internet.*bad file: none\.yml/s);
});

it('multipass launches machines, runs commands on them, and deletes, recovers and purges them', async () => {
  const { out } = await run(`
    for name in boss hand; do multipass launch 24.04 --name $name --cpus 2; done
    multipass exec boss -- docker swarm init --advertise-addr $(multipass info boss | grep IPv4 | awk '{print $2}') > /dev/null
    multipass exec hand -- bash -c "$(multipass exec boss -- docker swarm join-token worker | grep token)"
    echo 'services: {web: {image: nginx}}' > s.yml; multipass transfer s.yml boss:; multipass exec boss -- docker stack deploy -c s.yml shop
    state() { multipass info hand | grep State; }; multipass delete hand; state; multipass start hand 2>&1; multipass recover hand; state
    multipass delete hand; multipass purge; multipass list --format json | jq -r '.list[].name' | grep -v swarm; multipass exec hand -- ls 2>&1`);
  expect(out).toBe(
    'Launched: boss\nLaunched: hand\nThis node joined a swarm as a worker.\nCreating network shop_default\nCreating service shop_web\n' +
      'State:          Deleted\nstart failed: instance "hand" is deleted\nState:          Stopped\nboss\n' +
      'exec failed: instance "hand" does not exist\n',
  );
});

it('docker-machine create accepts the name after driver options, and ls and inspect apply templates', async () => {
  const { out } = await run(`
    docker-machine create -d linode --linode-token=x --linode-create-private-ip far > /dev/null
    docker-machine ls --filter name=far --format '{{.Name}} {{.State}}'; docker-machine inspect -f '{{.Driver.PrivateIPAddress}}' far
    eval $(ssh-agent) > /dev/null; ssh-add; eval $(ssh-agent -k) | tr -d '0-9'`);
  expect(out).toBe('far Running\n192.168.99.100\nAgent pid  killed\n');
});

it("a script's writes to system folders go to the simulated machine, not to the real disk", async () => {
  const { out } = await run(`
    sudo mkdir -p /data-of-test/www; echo one | sudo tee /data-of-test/www/a > /dev/null; echo two >> /data-of-test/www/a
    docker run --rm -v /data-of-test/www:/www alpine cat /www/a 2> /dev/null; ls /data-of-test
    mv /data-of-test/www/a moved; cat moved; rm moved; ls /data-of-test/www | wc -l; echo 1 > /dev/null; cat /dev/null`);
  expect(out).toBe('one\ntwo\nwww\none\ntwo\n0\n');
  expect(fs.existsSync('/data-of-test')).toBe(false);
});

it('hostnamectl and hostname rename a machine, and the swarm shows the new name', async () => {
  const { out } = await run(
    `sudo hostnamectl set-hostname manager; hostname; bash -c 'echo $HOSTNAME'; docker swarm init > /dev/null
    J=$(docker swarm join-token worker | grep join); ssh 10.0.0.7 "sudo hostname worker; $J" > /dev/null
    ssh worker 'uname -n; cat /etc/hostname'; docker node ls --format '{{.Hostname}}'
    sudo hostname other; docker info -f {{.Name}}; sleep 20; docker node ls --format '{{.Hostname}}'`,
    '--no-init',
  );
  expect(out).toBe('manager\nmanager\nworker\nworker\nmanager\nworker\nother\nother\nworker\n');
});

it('a machine is reachable at the address that it advertises to its swarm', async () => {
  const { out } = await run(
    `docker swarm init --advertise-addr 192.168.1.10 > /dev/null; docker service create -qp 80:80 nginx > /dev/null
    curl -s 192.168.1.10 | grep -c title; ping -qc1 192.168.1.10 | grep -o '1 received'; ssh 192.168.1.10 hostname
    ssh 192.168.1.11 "$(docker swarm join-token worker | grep join); curl -s 192.168.1.10 | grep -c title"; docker -H tcp://192.168.1.10:2375 node ls -q | wc -l`,
    '--no-init',
  );
  expect(out).toBe('1\n1 received\nswarm-1\nThis node joined a swarm as a worker.\n1\n2\n');
});

it('restoring /var/lib/docker/swarm restores the swarm, and deleting it leaves the node inactive', async () => {
  const { out } = await run(
    `docker swarm init > /dev/null; docker service create -q --name web nginx > /dev/null; ssh other "$(docker swarm join-token worker | grep join)" > /dev/null
    sudo systemctl stop docker; sudo tar -czf state.tgz -C /var/lib/docker swarm; sudo rm -rf /var/lib/docker/swarm
    sudo tar -xzf state.tgz -C /var/lib/docker; rm state.tgz; sudo systemctl start docker; docker service ls --format '{{.Name}}'
    ssh other 'mkdir /srv/x; echo one > /srv/x/a; docker run --rm -v /srv/x:/x alpine sh -c "cat /x/a; echo two > /x/b" 2> /dev/null; cat /srv/x/b'
    ssh other 'systemctl stop docker; rm -r /var/lib/docker/swarm; systemctl start docker; docker info -f {{.Swarm.LocalNodeState}}'`,
    '--no-init',
  );
  expect(out).toBe('web\none\ntwo\ninactive\n');
});

it('systemctl stops and starts the engine of its machine', async () => {
  const { out } = await run(`
    docker run -d -q --restart always --name web nginx > /dev/null; sudo systemctl restart docker; sleep 2; docker ps --format '{{.Names}}'
    ssh swarm-2 -p 22 sudo systemctl stop docker; sleep 20; docker node ls --format '{{.Hostname}} {{.Status}}' | sort
    sudo service docker stop; systemctl is-active docker; systemctl stop docker.socket; docker ps 2>&1; docker version -f '{{.Server.Os}}' 2>&1 | cut -c1-14; sudo systemctl enable --now docker; docker ps -q | wc -l`);
  expect(out).toBe(
    'web\nswarm-1 Ready\nswarm-2 Down\nswarm-3 Ready\ninactive\n' +
      'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?\n\nCannot connect\n1\n',
  );
});

it('--nodes names the machines, and scripts create more through DOCKER_HOST and /etc/hosts', async () => {
  const script = `
    hostname; docker swarm init > /dev/null; token=$(docker swarm join-token -q worker)
    for n in 2 3; do DOCKER_HOST=tcp://node$n:2375 docker swarm join --token $token node1:2377; done
    echo 10.1.2.3 far far.example >> /etc/hosts; ssh far hostname -I
    docker node ls --format '{{.Hostname}}'; nc -z node1 2377 && nc -z node2 7946; nc -z node2 2377 || echo closed`;
  const { out, err } = await run(script, '--no-init', '--nodes', 'node1,node2');
  expect(out).toBe(
    'node1\nThis node joined a swarm as a worker.\nThis node joined a swarm as a worker.\n10.1.2.3 172.17.0.1 \nnode1\nnode2\nnode3\nclosed\n',
  );
  expect(err.match(/^# \w+/gm)).toEqual(['# node3', '# far']);
  await expect(run('true', '--nodes', 'a,a')).rejects.toThrow("a isn't a valid machine name, or appears twice");
});

it("sudo docker in a login uses that machine's engine, and a removed machine is no longer listed", async () => {
  const { out } = await run(`
    DOCKER_HOST=ssh://swarm-2 sudo docker info -f '{{.Name}}'; ssh swarm-2 sudo docker info -f '{{.Name}}'
    docker-machine create m1 > /dev/null; docker-machine ssh m1 'sudo sh -c "docker info -f {{.Name}}"'`);
  expect(out).toBe('swarm-1\nswarm-2\nm1\n');
  expect(
    (await run('docker-machine create m1; yes | docker-machine rm m1; docker-machine ls -q', '--no-init')).out,
  ).toMatch(/Successfully removed m1\n$/);
});

it('swarm init --advertise-addr accepts common interface names and refuses an unknown one', async () => {
  const { out } = await run(
    "for card in ens33:2377 eth1 card7; do docker swarm init --advertise-addr $card 2>&1 | sed -n '/join --token\\|Error/s/.* //p'; docker swarm leave -f > /dev/null 2>&1; done",
    '--no-init',
  );
  expect(out).toBe('192.168.99.101:2377\n192.168.99.101:2377\nnumber)\n');
});

it('a machine reaches a task and the ingress sandbox at their docker_gwbridge addresses', async () => {
  const { out } = await run(`
    docker service create -q --name web --publish 8080:80 traefik/whoami > /dev/null
    docker network inspect docker_gwbridge -f '{{range .Containers}}{{println .Name .IPv4Address}}{{end}}' | sort | tr / ' ' | while read name ip _; do
      case $name in *ingress*) ip=$ip:8080;; esac; curl -sS -m 2 $ip | grep ^Hostname | cut -c 1-8; done`);
  expect(out).toBe('Hostname\nHostname\n');
});

it('nodes are renamed to the names that a script uses, unless --nodes has named them', async () => {
  const script = `
    docker service create -q --name web --replicas 3 nginx > /dev/null; docker node update --availability drain worker1; sleep 5
    docker service ps web -f desired-state=running --format '{{.Node}}' | grep -c worker1; docker node update --label-add a=b master
    docker service create -q --name db --constraint 'node.hostname == node3' redis > /dev/null; docker service ps db --format '{{.Node}}'
    docker node update --label-add a=b vm-7; docker node inspect nosuch; docker node ls --format '{{.Hostname}} {{.Availability}} {{.ManagerStatus}}'`;
  const { out, err } = await run(script);
  expect(out).toBe(
    'worker1\n0\nmaster\nnode3\nvm-7\n[]\nmaster Active Leader\nnode3 Active \nvm-7 Active \nworker1 Drain \n',
  );
  expect(err).toContain('# swarm-2 is called worker1 from now on, as in this script\n');
  expect((await run('docker node inspect worker1', '--nodes', 'a,b')).err).toContain('node worker1 not found');
  expect((await run('docker node rm -f worker2; docker node ls -q | wc -l')).out).toBe('3\n');
  const failover = await run(`ssh worker1 poweroff; sleep 20; docker node ls --format '{{.Hostname}} {{.Status}}'`);
  expect(failover.out).toBe('swarm-1 Ready\nswarm-3 Ready\nworker1 Down\n');
});

it("the local machine answers a script's request to an unknown IP address, unless it is in a Docker subnet", async () => {
  const { out, err } = await run(`
    docker service create -q --name web --publish 80:80 nginx > /dev/null; curl -sI 192.168.56.17 | head -n 1
    docker network create --subnet 192.168.50.0/24 lan > /dev/null; docker run -d --net lan --ip 192.168.50.9 redis > /dev/null 2>&1
    curl -sS 192.168.50.9; wget -qO- 192.168.56.17 | grep -c title`);
  expect(out).toBe('HTTP/1.1 200 OK\r\n1\n');
  expect(err).toMatch(
    /^# 192\.168\.56\.17 isn't a machine of this simulation: swarm-1 answers instead\ncurl: \(7\).*\n$/,
  );
});

it("swarm nodes stand in for a script's unknown hosts, but not for virtual IPs or container addresses", async () => {
  const { out, err } = await run(`
    docker service create -q --name web --publish 8080:80 nginx > /dev/null
    for node in 10.10.10.60 172.31.45.44 198.51.100.57 worker1; do curl -sI $node:8080 | head -n 1; done
    ping -c 1 10.0.1.11 | grep -o '1 received'
    docker network create -d overlay inner > /dev/null; docker service create -q --name api --network inner nginx > /dev/null
    address=$(docker service inspect api -f '{{(index .Endpoint.VirtualIPs 0).Addr}}')
    curl -sS -m 2 \${address%/*}; curl -sS -m 2 172.17.0.9; curl -sS -m 2 169.254.0.1; curl -sS 198.51.100.57:9000`);
  expect(out).toBe(`${'HTTP/1.1 200 OK\r\n'.repeat(4)}1 received\n`);
  expect(err.match(/swarm-\d(?= answers instead)/g)).toEqual(['swarm-1', 'swarm-2', 'swarm-3', 'swarm-1']);
  expect(err.match(/curl: \((?:7|28)\)/g)).toHaveLength(4);
});

it('when a script runs swarm join on a manager, the next free machine or a new one joins instead', async () => {
  const script = `
    docker swarm init --advertise-addr 192.168.99.100 > /dev/null; docker swarm join --token SWMTKN-1-of-the-author 192.168.99.100:2377
    docker swarm join --token $(docker swarm join-token -q manager) 192.168.99.100:2377; docker swarm join --token x 192.168.99.100:2377
    sleep 2; docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'`;
  const { out, err } = await run(script, '--no-init');
  expect(out).toBe(
    'This node joined a swarm as a worker.\nThis node joined a swarm as a manager.\nThis node joined a swarm as a worker.\nswarm-1 Leader\nswarm-2 \nswarm-3 Reachable\nswarm-4 \n',
  );
  expect(err).toContain('swarm-2 joins it\n');
  expect(err).toContain('swarm-4 joins it\n');
  const remote = `
    docker swarm init > /dev/null; docker swarm join-token manager > /dev/null
    ssh vm2 docker swarm join --token SWMTKN-1-x 192.168.99.100:2377; ssh vm3 docker swarm join --token SWMTKN-1-x $(hostname -i):2377`;
  const joined = await run(remote, '--no-init');
  expect(joined.out).toBe('This node joined a swarm as a manager.\n');
  expect(joined.err).toMatch(/swarm-1 is the manager instead.*invalid join token/s);
  const joins = (...roles: string[]) =>
    run(
      `docker swarm init > /dev/null; for role in ${roles.join(' ')}; do docker swarm join-token $role; done > /dev/null
      docker swarm join --token SWMTKN-1-x 10.0.0.4:2377`,
      '--no-init',
    );
  expect((await joins('manager')).out).toBe('This node joined a swarm as a manager.\n');
  expect((await joins('worker', 'manager')).out).toBe('This node joined a swarm as a worker.\n');
});

it("a script's token from another swarm is replaced, and joined nodes get the names that the script uses", async () => {
  const token = `SWMTKN-1-${'a1'.repeat(25)}-${'b2'.repeat(12)}c`;
  const { out, err } = await run(
    `docker swarm init --advertise-addr 10.64.137.201 > /dev/null; docker swarm join --token ${token} 10.64.137.201:2377
    ssh worker1 hostname; ssh node3 docker swarm join --token ${token} 10.64.137.201:2377; docker node ls --format '{{.Hostname}}'`,
    '--no-init',
  );
  expect(out).toBe(
    'This node joined a swarm as a worker.\nworker1\nThis node joined a swarm as a worker.\nnode3\nswarm-1\nworker1\n',
  );
  expect(err).toContain('# swarm-2 is called worker1 from now on, as in this script\n');
  expect(err).toContain('# This token is of another swarm: the one of swarm-1 is taken instead\n');
});

it('a node takes an unknown name that a script uses for it, unless the name looks like a typo', async () => {
  const { out, err } = await run(`docker node ps box-c -q; docker node ps manager01 -q
    docker node ps manater01; docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'`);
  expect(out).toBe('box-c \nmanager01 Leader\nswarm-2 \n');
  expect(err).toContain('# swarm-3 is called box-c');
  expect(err).toContain('node manater01 not found');
  expect((await run('docker node ps ip-192-168-99-103')).err).toContain('# swarm-3 is called');
});

it('any number of machines can join with an abbreviated token, but none without a token', async () => {
  const join = 'docker swarm join --token SWMTKN-1-14...';
  const { out, err } = await run(
    `docker swarm init --advertise-addr 10.0.0.1 > /dev/null; ${join} 10.0.0.1:2377; ${join} --availability drain 10.0.0.1:2377
    ssh 10.0.0.9 docker swarm join 10.9.9.9:2377; ssh 10.0.0.9 ${join} 10.0.0.1:2377; docker node ls --format '{{.Hostname}} {{.Availability}}'`,
    ...['--no-init', '--nodes', '2'],
  );
  expect(out).toContain('swarm-1 Active\nswarm-2 Active\nswarm-3 Drain\nswarm-4 Active\n');
  expect(err).toContain('A valid join token is necessary');
});

it("docker exec maps the author's task name to the same service and slot, but not a removed task's name", async () => {
  const { out, err } = await run(`
    docker service create -q --name web --replicas 3 nginx > /dev/null
    for slot in 1 2 3 4; do docker exec web.$slot.7k2wfu4gr6yn1pj9h3bt52x46 hostname | wc -l; done
    own=$(docker ps --format '{{.Names}}'); docker rm -f $own > /dev/null; sleep 8; docker exec $own hostname; docker ps -q | wc -l`);
  expect(out).toBe('1\n1\n1\n0\n1\n');
  expect(err.match(/ on swarm-[123]$/gm)?.sort()).toEqual([' on swarm-1', ' on swarm-2', ' on swarm-3']);
  expect(err.match(/No such container: web\./g)).toHaveLength(2);
});

it('node inspect in a script accepts typical AWS and tutorial host names, but not arbitrary ones', async () => {
  const { out } = await run(`
    for name in swarm-manager ip-172-31-4-7; do docker node inspect -f '{{.Spec.Role}}' $name; done; docker node inspect nosuch 2>&1 | tail -1`);
  expect(out).toBe('manager\nworker\nError response from daemon: node nosuch not found\n');
});

it('docker-machine creates the machines that a script expects, until the script creates one itself', async () => {
  const script = `
    ip=$(docker-machine ip lead); docker-machine ssh lead docker swarm init --advertise-addr $ip > /dev/null
    token=$(docker-machine ssh lead docker swarm join-token -q worker); eval $(docker-machine env other)
    docker swarm join --token $token $ip; docker-machine ssh lead "docker node ls --format '{{.Hostname}}'"
    docker-machine status third; docker-machine create third > /dev/null; docker-machine ip fourth`;
  const { out, err } = await run(script, '--no-init');
  expect(out).toBe('This node joined a swarm as a worker.\nlead\nother\n');
  expect(err.replace(/ Use .*/g, '')).toBe(
    '# lead is a new machine of the simulation, with Docker\n# other is a new machine of the simulation, with Docker\n' +
      'Docker machine "third" does not exist.\nDocker machine "fourth" does not exist.\n',
  );
  expect((await run('eval $(docker-machine env worker1); docker info -f {{.Name}}')).out).toBe('worker1\n');
});

it('systemctl is-active --quiet reports only by exit code, also for services such as chrony', async () => {
  const { out } = await run(`
    systemctl is-active --quiet docker; echo $?; systemctl -q is-active chrony; echo $?; systemctl is-active -q none; echo $?
    sudo systemctl enable --now fail2ban && systemctl is-active fail2ban`);
  expect(out).toBe('0\n0\n3\nactive\n');
});

it('docker-machine assigns addresses from 192.168.99.100 upwards, as tutorials show', async () => {
  fs.writeFileSync(
    path.join(cwd, 'machines.sh'),
    `for name in one two; do docker-machine create $name > /dev/null; done; docker-machine ip one two
    docker-machine ssh one docker swarm init --advertise-addr 192.168.99.100 > /dev/null
    docker-machine ssh two docker swarm join --token $(docker-machine ssh one docker swarm join-token -q worker) 192.168.99.100:2377
    eval $(docker-machine env one); docker service create -q -p 80:80 nginx > /dev/null; curl -s 192.168.99.101 | grep -c '<h1>'`,
  );
  let out = '';
  const stdout = (bytes: Uint8Array) => {
    out += Buffer.from(bytes).toString();
  };
  await sh(['--no-init', 'machines.sh'], { cwd, stdout, stderr: () => {} });
  expect(out).toBe('192.168.99.100\n192.168.99.101\nThis node joined a swarm as a worker.\n1\n');
});

it('docker -H with an unknown IP address creates a machine, except in the container address range', async () => {
  const { out, err } = await run(
    `docker -H tcp://10.0.7.10:2375 swarm init | head -1 | cut -c1-17
    export DOCKER_HOST=10.0.7.11:2375; docker swarm join --token $(docker -H 10.0.7.10:2375 swarm join-token -q worker) 10.0.7.10:2377
    docker-machine create -d generic --generic-ip-address=10.0.7.12 more > /dev/null; docker-machine ip more
    docker -H tcp://172.17.0.9:2375 ps 2>&1 | grep -c "isn't a machine"`,
    '--no-init',
  );
  expect(out).toBe('Swarm initialized\nThis node joined a swarm as a worker.\n10.0.7.12\n1\n');
  expect(err).toBe('10.0.7.10 10.0.7.11 '.replace(/(\S+) /g, '# $1 is a new machine of the simulation, with Docker\n'));
});

it("in a project with a Vagrantfile, every machine has the project's folder at /vagrant", async () => {
  const { out } = await run(`
    mkdir -p boxes/scripts; touch boxes/Vagrantfile
    echo 'docker swarm join --token $(cat /vagrant/token) $1:2377' > boxes/scripts/join.sh`);
  const { out: joined } = await runScript(
    path.join(cwd, 'boxes'),
    `docker swarm init > /dev/null; docker swarm join-token -q worker > /vagrant/token
    ssh node2 "cd /vagrant/scripts && bash join.sh $(hostname -i | xargs)"; ls
    docker run --rm -v /vagrant/scripts:/x alpine ls /x 2> /dev/null`,
    '--no-init',
  );
  expect(out + joined).toBe('This node joined a swarm as a worker.\nVagrantfile\nscripts\ntoken\njoin.sh\n');
});

it("mount warns that NFS shares of servers outside the simulation aren't mounted", async () => {
  const { out, err } = await run(`
    mount -t tmpfs none /mnt; mount -t nfs files:/srv /mnt && echo on; echo 'boss:/srv/nfs /opt nfs defaults 0 0' >> /etc/fstab; mount -a`);
  expect(out).toBe('on\n');
  expect(err.match(/(?<=# )\S+(?= isn't mounted)/g)).toEqual(['files:/srv', 'boss:/srv/nfs']);
});

it('ssh provides home folders and host aliases, and docker-machine ssh prints a failed exit status', async () => {
  const { out } = await run(`
    mkdir -p homes/conf homes/.ssh; cd homes; echo one > a; ssh guest-of-test@swarm-1 cat /home/guest-of-test/a
    ssh swarm-2 'mkdir conf && echo made; mkdir conf 2> /dev/null || echo twice'
    printf 'Host other\\n  User none\\nHost second\\n  HostName swarm-2\\n  User me\\n' > .ssh/config
    HOME=$PWD ssh second 'hostname; whoami'; docker-machine ssh swarm-2 exit 3 2>&1; echo $?`);
  expect(out).toBe('one\nmade\ntwice\nswarm-2\nme\nexit status 3\n1\n');
});

it('the engine fails to restart with an invalid or conflicting daemon.json', async () => {
  const { out, err } = await run(`
    again() { echo "$1" > /etc/docker/daemon.json; systemctl restart docker; echo $? $(systemctl is-active docker); }
    again '{"live-restore": true}'; again '{} {}'; again '{"hosts": ["fd://"]}'
    sed -i 's/ -H fd:..//' /lib/systemd/system/docker.service /usr/lib/systemd/system/docker.service; again '{"hosts": ["fd://"]}'`);
  expect(out).toBe('1 failed\n1 failed\n1 failed\n0 active\n');
  expect(err).toContain('Job for docker.service failed');
});

const down = `down() { sleep 25; echo "down: $(docker node ls | awk '/Down/{print $2}' | xargs)"; }`;

it('killing dockerd stops its containers, and systemd starts the engine again', async () => {
  const { out } = await run(`${down}
    ssh swarm-2 'systemctl stop docker; pgrep dockerd'; down; docker-machine status swarm-2
    docker-machine ssh swarm-2 sudo /etc/init.d/docker start; down
    docker run -dq --name web nginx > /dev/null; kill -HUP $(pidof dockerd); docker ps -q | wc -l
    for end in 'pkill dockerd' 'killall -9 dockerd' 'kill $(pidof dockerd)' 'systemctl kill docker'; do
      docker start web > /dev/null; eval "$end"; docker inspect -f {{.State.Status}} web; done
    ssh swarm-3 systemctl stop docker; docker-machine stop swarm-3 > /dev/null; docker-machine status swarm-3`);
  expect(out).toBe(`down: swarm-2\nRunning\ndown: \n1\n${'exited\n'.repeat(4)}Stopped\n`);
});

it("a VirtualBox machine has NAT and host-only interfaces, and doesn't restart a killed dockerd", async () => {
  const { out } = await run(
    `exec 2>&1; for m in one two; do docker-machine create $m > /dev/null; done
    docker-machine ssh one 'ip -br a | grep eth; docker run -q --net host alpine ip route | head -1
      curl -s --unix-socket /var/run/docker.sock -d {\\"ListenAddr\\":\\"0.0.0.0\\"} -H "Content-Type: application/json" localhost/swarm/init | cut -c13-42'
    docker-machine ssh two $(docker-machine ssh one docker swarm init --advertise-addr eth0 | grep -e --token) 2>&1 | grep -o 'tcp.*'
    docker-machine ssh one 'sudo pkill dockerd; docker ps 2>&1 | cut -c1-14'`,
    '--no-init',
  );
  expect(out.replace(/ +/g, ' ')).toBe(
    'eth0 UP 10.0.2.15/24 \neth1 UP 192.168.99.100/24 \ndefault via 10.0.2.2 dev eth0 \ncould not choose an IP address\n' +
      'tcp 10.0.2.15:2377: connect: connection refused"\nCannot connect\n',
  );
});

it("ps on a machine lists its containers' processes, and kill and pkill reach them", async () => {
  const { out, err } = await run(`
    docker service create -q --name web --constraint node.hostname==swarm-2 nginx > /dev/null
    docker run -dq --name own --restart always alpine sh -c 'sleep 1000; echo next; sleep 2000' > /dev/null
    pidof nginx; pkill -nx sleep; docker logs own; pkill -STOP sleep
    kill -9 $(docker inspect -f {{.State.Pid}} own) 9; sleep 2; docker inspect -f '{{.RestartCount}} {{.State.Status}}' own
    ssh swarm-2 'ps -eo args | grep ^nginx:.m; killall -9 nginx'; sleep 10; docker service ps --format {{.Error}} web`);
  expect(out).toBe('next\n1 running\nnginx: master process nginx -g daemon off;\n\n"task: non-zero exit (137)"\n');
  expect(err).toMatch(/^pkill: .* use docker pause\n.*kill: \(9\) - No such process\n$/);
});

it('taking an interface down cuts the machine off until ifup or a reboot', async () => {
  const { out } = await run(`${down}
    ssh swarm-2 'ip link set dev eth0 down; ip -br l show eth0 | grep -o DOWN'; ssh swarm-3 ifconfig ens33 down; down
    ping -c 1 swarm-2 > /dev/null || nc -z -w 1 swarm-2 22 || echo silent
    ssh swarm-2 ifup eth0; ssh swarm-3 reboot; down
    ssh swarm-2 firewall-cmd --panic-on; ssh swarm-3 systemctl stop networking; down`);
  expect(out).toBe('DOWN\ndown: swarm-2 swarm-3\nsilent\ndown: \nsuccess\ndown: swarm-2 swarm-3\n');
});

it('iptables rules that drop swarm traffic cut a machine off from the swarm', async () => {
  const { out } = await run(`${down}
    iptables -A INPUT -s swarm-3 -j DROP; ssh swarm-2 iptables -A INPUT -p tcp --dport 2377 -j DROP; down; iptables -S INPUT
    iptables -D INPUT --source swarm-3 -j DROP; ssh swarm-2 'iptables -N out; iptables -A OUTPUT -j out; iptables -I out -p tcp --dport 2377 -j REJECT'; down
    ssh swarm-2 reboot; sleep 20; ssh swarm-2 iptables -S OUTPUT
    iptables -P INPUT DROP; iptables -A INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT; down
    docker service create -q -p 80:80 --constraint node.hostname==swarm-2 nginx > /dev/null
    iptables -I INPUT -s swarm-2 -p udp --dport 4789 -j DROP; for n in 1 3; do curl -m 1 -so /dev/null -w '%{http_code} ' swarm-$n; done`);
  expect(out).toBe(
    'down: swarm-3\n-P INPUT ACCEPT\n-A INPUT -s swarm-3 -j DROP\ndown: swarm-2\n-P OUTPUT ACCEPT\ndown: \n000 200 ',
  );
  const parted = await run(
    `${down}; ssh swarm-4 iptables -A INPUT -s swarm-1 -j DROP; down`,
    '--nodes=4',
    '--managers=3',
  );
  expect(parted.out).toBe('down: \n');
});

it("commands for machine changes that aren't simulated, such as date -s, print a notice", async () => {
  const commands = [
    ...['ip route add blackhole 192.168.99.102', 'ip addr del 192.168.99.101/24 dev eth0', 'ip link set docker0 down'],
    ...['ufw deny 2377', 'ufw enable', 'firewall-cmd --set-default-zone=drop', 'iptables -I DOCKER-USER -j DROP'],
    ...['systemctl suspend', 'echo b > /proc/sysrq-trigger', 'date -s 10:00', 'apt-get purge docker-ce'],
  ];
  const { err } = await run(`${commands.join('\n')}\nip addr add 10.1.1.1/24 dev eth0; ip link set eth0 up`);
  expect(err.match(/^.*simulat/gm)).toHaveLength(commands.length);
});

it('the long options of cat, uname, id and others match the short ones, and unknown ones are refused', async () => {
  const { out } = await run(`echo a | cat --number; uname --kernel-name; hostname --ip-address; id --groups --name
    seq 2 > --silent; cmp --silent -- --silent /dev/null; echo $?; rm -- --silent; echo a | nl --number-width=1
    hostname --bogus; echo $?; pkill --bogus; echo $?; pgrep -c nothing; pgrep -c -u 0 -i DOCKERD`);
  expect(out).toBe('     1\ta\nLinux\n192.168.99.101\nroot\n1\n1\ta\n1\n2\n0\n1\n');
});

it('ssh-keygen -F finds known hosts and -y prints the public key, and passwd and addgroup succeed', async () => {
  const { out } = await run(`ssh-keyscan -q one > hosts; ssh-keyscan -qH two >> hosts
    for host in one two three; do ssh-keygen -F $host -f hosts | grep -c . ; done
    HOME=$PWD ssh-keygen -q -t ed25519 -N '' -f .ssh/pair; ssh-keygen -y -f .ssh/pair | cmp - .ssh/pair.pub && rm -r .ssh hosts || exit
    printf 'a\na\n' | passwd root && addgroup --system docker && echo done`);
  expect(out).toBe('2\n2\n0\ndone\n');
});

it('service update waits for the automatic rollback, however often the first task fails', async () => {
  const { out, status } = await run(`docker service create -q --name app --replicas 2 --update-delay 2m acme/app:1
    docker service update -q --update-failure-action rollback --update-max-failure-ratio 0.6 --image acme/app:broken app
    docker service inspect -f {{.UpdateStatus.State}} app`);
  expect([out.split('\n').at(-2), status]).toEqual(['rollback_completed', 0]);
});

it("apt-get install adds Debian's programs to a container of an unknown image", async () => {
  const { out } = await run(`docker run -q acme/app sh -c 'apt-get update; apt-get install -y wget; wget --version'`);
  expect(out).toContain('GNU Wget');
});

it("docker info lists the CLI plugins, and Redis 3.0 logs its own version's startup message", async () => {
  const { out } =
    await run(`docker info | grep -A1 compose:; docker info -f '{{range .ClientInfo.Plugins}}{{.Name}} {{end}}'
    docker run -qd --name old redis:3.0.6 --port 7000 > /dev/null; sleep 1; docker logs --tail 1 old | cut -d'*' -f2`);
  expect(out).toBe(
    '  compose: Docker Compose (Docker Inc.)\n    Version:  v2.36.2\nbuildx compose \n The server is now ready to accept connections on port 7000\n',
  );
});
