// Tests that a simulated machine has its own system files, whatever is installed on the user's machine.
import { beforeEach, expect, it, vi } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';
import { FileSystem } from '../../../simulation/unix/files/file-system';
import { disk } from './disk';

// Mocks the user's machine as one that runs Fedora and a real engine.
beforeEach(() => {
  const system = new FileSystem();
  for (const file of ['os-release', 'fedora-release', 'docker/daemon.json', 'systemd/system/real.service', 'mine'])
    system.write(`/etc/${file}`, 'ID=fedora\n');
  for (const file of ['/var/run/netns/real', '/var/lib/docker/volumes/real/_data/a', '/sys/class/net/wlan0/mtu'])
    system.write(file, '');
  for (const file of ['/opt/shop/run', '/data/mine']) system.write(file, '');
  for (const file of ['/var/lib/postgresql/15/PG_VERSION', '/etc/postgresql/15/main.conf']) system.write(file, '');
  system.write('/etc/passwd', 'real:x:70:70::/:/bin/sh\n');
  for (const name of ['read', 'stat', 'readLink', 'isFolder', 'exists', 'list'] as const) {
    const real = disk[name];
    vi.spyOn(disk as Record<typeof name, (path: string, link?: boolean) => unknown>, name).mockImplementation(
      (path, link) =>
        /^\/(?:data|etc|opt|proc|sys|var\/(?:run|lib))\b/.test(path) ? system[name](path, link) : real(path, link),
    );
  }
  return () => vi.restoreAllMocks();
});

const { run } = scriptFolder();

it.each([
  ['bash -c', 'mine\nos-release\nID=fedora'],
  ['ssh swarm-2', 'os-release'],
])("a simulated machine doesn't show the real machine's system or Docker files: %s", async (way, settings) => {
  const { out } = await run(`${way} '. /etc/os-release; echo $ID; ls /etc | grep -e release -e mine; cat /etc/mine
    ls -A /etc/docker /etc/systemd/system /var/lib/docker/volumes /var/run/netns | grep -e real -e json; echo $(ls /sys/class/net)'`);
  expect(out).toBe(`debian\n${settings}\ndocker0 eth0 lo\n`);
});

it('a simulated machine lacks the folders of packages that are installed on the real machine', async () => {
  expect((await run('mkdir /var/lib/postgresql /etc/postgresql && ls -A /etc/postgresql && echo new')).out).toBe(
    'new\n',
  );
});

it("other simulated machines see the user's working folder, but not the real /opt or /data", async () => {
  const { out } = await run(`echo here > file; ls /opt /data | xargs
    ssh swarm-2 "cat $PWD/file; ls /opt; test -e /data || test -e /opt/shop || echo none; test -f /etc/hostname && echo named"`);
  expect(out).toBe('/data: mine /opt: shop\nhere\nnone\nnamed\n');
});

it.each(['bash -c', 'ssh swarm-2'])(
  "a simulated machine has Debian's accounts, and none from the real machine: %s",
  async (way) => {
    const { out } = await run(`${way} 'id -u www-data; sudo useradd real && echo made'`);
    expect(out).toBe('33\nmade\n');
  },
);

it("a simulated machine's first user is in the groups sudo and docker", async () => {
  expect((await run('ssh ada@swarm-2 id')).out).toBe(
    'uid=1000(ada) gid=1000(ada) groups=1000(ada),27(sudo),998(docker)\n',
  );
});

it("the user's files belong to uid 1000 on a simulated machine, whatever the real uid is", async () => {
  const real = disk.stat;
  vi.spyOn(process, 'getuid').mockReturnValue(501);
  const mocked = vi.mocked(real).getMockImplementation()!;
  vi.mocked(real).mockImplementation((path, link) => {
    const facts = mocked(path, link);
    return facts && path.endsWith('/owned') ? { ...facts, uid: 501, gid: 20 } : facts;
  });
  expect((await run('touch owned; stat -c %u:%g owned')).out).toBe('1000:1000\n');
});

it('update-ca-certificates counts the new certificates', async () => {
  const { out } = await run(`ssh swarm-2 'touch /usr/local/share/ca-certificates/{own.crt,own.key}
    for turn in 1 2; do update-ca-certificates | grep added; done'`);
  expect(out).toBe('1 added, 0 removed; done.\n0 added, 0 removed; done.\n');
});

it("/proc shows the simulated machine's uptime, kernel version, CPUs and sysctl values", async () => {
  const { out } = await run(`sleep 90; cut -d. -f1 /proc/uptime; grep -c "$(uname -r)" /proc/version
    [ -f /proc/cpuinfo ] && grep -c ^processor /proc/cpuinfo; sort -u /proc/sys/kernel/random/uuid{,} | wc -lc | xargs
    sysctl -qw vm.swappiness=1; cat /proc/sys/vm/swappiness; ssh swarm-2 cat /proc/sys/vm/swappiness`);
  // A script starts one second after its machines boot.
  expect(out).toBe('91\n1\n2\n2 74\n1\n60\n');
});

it("programs read a node's certificate, and its key is encrypted under autolock", async () => {
  const { out } = await run(`cd /var/lib/docker/swarm/certificates
    sudo cat swarm-node.crt | openssl x509 -noout -subject | grep -o 'OU = [a-z-]*'; head -3 swarm-node.key | cut -c1-12
    docker swarm update --autolock > /dev/null; head -1 swarm-node.key; ssh swarm-2 head -1 $PWD/swarm-node.key`);
  expect(out).toBe(
    'OU = swarm-manager\n-----BEGIN P\nkek-version:\nraft-dek: Ei\n-----BEGIN ENCRYPTED PRIVATE KEY-----\n-----BEGIN PRIVATE KEY-----\n',
  );
});

it("a machine's redis-cli reaches a published port", async () => {
  const { out } = await run(`docker service create -q --name cache -p 6379:6379 redis > /dev/null
    redis-cli set a 1; ssh swarm-2 redis-cli -h swarm-3 incr a; redis-cli --cluster check localhost:6379 2> /dev/null || echo refused`);
  expect(out).toBe('OK\n2\nrefused\n');
});

it("/proc/PID exists while a process runs, and apt-cache lists the engine's version", async () => {
  const { out } = await run(`sleep 5 & [ -d /proc/$! ] && echo runs; wait; [ -e /proc/$! ] || echo ended
    apt-cache madison docker-ce | awk '{print $3}' | grep -c "^5:$(docker version -f '{{.Server.Version}}')-1"`);
  expect(out).toBe('runs\nended\n1\n');
});

it("rsync refuses an unsupported --filter when the target is the user's real files", async () => {
  const { out } = await run(`mkdir from to; touch to/kept; rsync -a --delete --filter='P kept' from/ to/; echo $?; ls to
    rsync -a --filter='P kept' to/ swarm-2:/srv/; ssh swarm-2 ls /srv | grep kept`);
  expect(out).toBe('1\nkept\nkept\n');
});

it("rsync refuses an empty path, and rsync and scp don't recurse into their own copy", async () => {
  const { out } =
    await run(`mkdir -p inner/new; cd inner; touch kept; rsync -a --delete new/ "$UNSET"; echo $?; rsync -a "$UNSET" new/; echo $?
    rsync -a ./ new/; scp -r . swarm-1:other; find . -type f | sort | xargs`);
  expect(out).toBe('1\n1\n./kept ./new/kept ./other/kept ./other/new/kept\n');
});

it("a machine's /proc shows the environment and files of a container's process", async () => {
  const { out } = await run(`echo kept | docker secret create word - > /dev/null
    docker service create -q --name web -e LEAK=yes --secret word --constraint node.role==manager traefik/whoami > /dev/null
    P=$(docker inspect -f '{{.State.Pid}}' $(docker ps -q))
    sudo cat /proc/$P/environ | tr '\\0' '\\n' | grep LEAK; R=/proc/$P/root; sudo cat $R/run/secrets/word; ls $R/run/secrets
    cat /proc/99999/environ || echo none`);
  expect(out).toBe('LEAK=yes\nkept\nword\nnone\n');
});

it('a node has a raft folder only while it is a manager', async () => {
  const { out } = await run(`look() { sleep 10; ssh swarm-2 ls /var/lib/docker/swarm | grep -c raft; }
    look; docker node promote swarm-2 > /dev/null; look; docker node demote swarm-2 > /dev/null; look`);
  expect(out).toBe('0\n1\n0\n');
});
