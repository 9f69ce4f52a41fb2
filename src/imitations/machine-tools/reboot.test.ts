import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const { run } = scriptFolder();

it('a script keeps running while a machine that it rebooted is down', async () => {
  const { out } = await run(`sleep 600; id() { ssh swarm-2 cat /proc/sys/kernel/random/boot_id; }; before=$(id)
    ssh swarm-2 sudo reboot; echo $? $SECONDS; ssh swarm-2 true; echo $?
    until docker node ls | grep -q Down; do sleep 1; done
    ssh -o ConnectTimeout=1 swarm-2 true; echo $?; ssh swarm-2 'uptime -p; cut -d. -f1 /proc/uptime'; uptime -p
    [ $before = $(id) ] || echo new; sleep 5; docker node ls | grep -c Ready`);
  expect(out).toBe('0 600\n255\n255\nup 0 minutes\n0\nup 10 minutes\nnew\n3\n');
});

it('an engine loses its objects if /var/lib/docker is removed, but not if it is moved and linked', async () => {
  const { out } = await run(`again() { systemctl stop docker.socket docker; eval "$1"; systemctl start docker
      echo $(docker ps -aq | wc -l) $(docker images -q | wc -l) $(docker volume ls -q) $(docker network ls -qf name=n1 | wc -l); }
    fill() { docker network create n1; docker run -d --restart always --network n1 -v v1:/d nginx; } > /dev/null
    for how in 'rm -rf /var/lib/docker' 'mv /var/lib/docker /d; ln -s /d /var/lib/docker'; do
      ssh swarm-2 "$(declare -f again fill); fill; again '$how'"; done`);
  expect(out).toBe('0 0 0\n1 1 v1 1\n');
});

it('after a reboot a disabled engine starts only through its socket, and a masked one never starts', async () => {
  const { out, err } =
    await run(`on() { ssh swarm-2 "$1; reboot"; sleep 30; ssh swarm-2 'systemctl is-active docker; docker ps -q; echo $?'; }
    on 'systemctl disable docker'; on 'systemctl disable docker.socket'; on 'apt-get install -y docker-ce > /dev/null'
    systemctl mask --now docker; systemctl start docker; systemctl is-enabled docker; systemctl unmask docker; systemctl start docker; echo $?`);
  expect(out).toBe('inactive\n0\ninactive\n1\nactive\n0\nmasked\n0\n');
  expect(err).toContain('Failed to start docker.service: Unit docker.service is masked.');
});

it('ssh logins run as the right user, and ssh -f goes into the background', async () => {
  const { out, err } = await run(`ssh -f swarm-2 sleep 300; echo $SECONDS $(ssh -f swarm-2 hostname)
    ssh root@swarm-2 useradd -m deploy; ssh deploy@swarm-2 id -nG
    mkdir app; touch app/a; for turn in 1 2; do scp -r app swarm-2:app; ssh swarm-2 ls app | xargs; done
    for driver in amazonec2 generic 'generic --generic-ssh-user me'; do
      docker-machine create -d $driver m$((++n)) > /dev/null; docker-machine ssh m$n whoami; done
    multipass set local.m1.cpus=4`);
  expect(out).toBe('1 swarm-2\ndeploy\na\na app\nubuntu\nroot\nme\n');
  expect(err).toContain('keeps its size');
});

it('systemctl reload docker passes new engine labels on to the swarm', async () => {
  const { out } =
    await run(`docker node update --availability drain swarm-3; docker node ps $(docker node ls -q) > /dev/null
    ssh swarm-2 'echo {\\"labels\\":[\\"zone=b\\"]} > /etc/docker/daemon.json; systemctl reload docker'; sleep 21
    docker node ls -f label=zone=b --format {{.Hostname}}`);
  expect(out).toBe('swarm-3\nswarm-2\n');
});

it("docker swarm join fails with an earlier swarm's token, or if iptables blocks port 2377", async () => {
  const { out } = await run(`ssh swarm-2 docker swarm leave > /dev/null; old=$(docker swarm join-token -q worker)
    { docker swarm leave -f; docker swarm init; } > /dev/null; new=$(docker swarm join-token -q worker)
    try() { ssh swarm-2 "nc -z -w 2 swarm-1 2377 2> /dev/null; echo \\$?; docker swarm join --token $1 swarm-1" 2>&1; echo $SECONDS; }
    try $old; iptables -A INPUT -p tcp --dport 2377 -j DROP; try $new; iptables -I INPUT -p tcp --dport 2377 -j REJECT; try $new`);
  expect(out).toMatch(/^0\n.*not match fingerprint.*\n\d\n1\n.*Timeout was reached.*\n2\d\n1\n.*refused"\n2\d\n$/);
});

it('a manager that was down during an unlock key rotation still needs the old key', async () => {
  const { out } = await run(
    `docker swarm update --autolock > /dev/null; old=$(docker swarm unlock-key -q)
    ssh swarm-3 systemctl stop docker; new=$(docker swarm unlock-key --rotate -q)
    for key in $new $old $new; do ssh swarm-3 'systemctl restart docker; docker swarm unlock' <<< $key > /dev/null; echo $?; done`,
    '--managers=3',
  );
  expect(out).toBe('1\n0\n0\n');
});

it("ssh can reboot machines that don't exist until a loop generates their addresses", async () => {
  const { out } = await run('for n in 1 2; do ssh 10.0.0.$n reboot; echo $?; done');
  expect(out).toBe('0\n0\n');
});

it('an engine has its volumes again after /var/lib/docker is moved away and back', async () => {
  const { out } = await run(`ssh swarm-2 'docker volume create v1 > /dev/null; cd /var/lib
    away() { systemctl stop docker.socket docker; rm -rf $2; mv $1 $2; systemctl start docker; }
    away docker docker.old; away docker.old docker; docker volume ls -q'`);
  expect(out).toBe('v1\n');
});
