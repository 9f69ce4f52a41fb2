import { describe, expect, it } from 'vitest';
import type { HostConfig } from '../../../api';
import { second } from '../../runtime';
import { exec, run, testNode } from '../testing/node';
import { changesOf } from './files/changes';
import { containerInspect } from './views';

describe('processes and files inside containers', () => {
  it('a process that exceeds the memory limit is killed, and its container reports 137 and OOMKilled', () => {
    const { daemon, sim } = testNode();
    const tail = run(daemon, 'alpine', ['tail', '/dev/zero'], {}, { Memory: 20_000_000 });
    const grows = run(daemon, 'alpine', ['sh', '-c', 'x=a; while true; do x=$x$x; done'], {}, { Memory: 20_000_000 });
    const below = run(daemon, 'alpine', ['sh', '-c', 'tail /dev/zero; exit $?'], {}, { Memory: 20_000_000 });
    sim.runFor(5 * second);
    for (const one of [tail, grows, below]) expect([one.exitCode, one.oomKilled]).toEqual([137, true]);
  });

  it.each([
    ['head -c 9m /dev/zero | tail > /dev/null', 137],
    ['head -c 9m /dev/zero | tail -c 9', 0],
    ['dd if=/dev/zero of=/dev/null bs=9M count=1', 137],
    ['dd if=/dev/zero of=/dev/null bs=1M count=9', 0],
    ['dd if=/dev/zero of=/dev/shm/fill bs=1M count=9', 137],
  ])('%s exits with %d under a memory limit of 8 MB', (line, status) => {
    const { daemon, sim } = testNode();
    const container = run(daemon, 'alpine', ['sh', '-c', line], {}, { Memory: 8_000_000 });
    sim.runFor(5 * second);
    expect([container.exitCode, container.oomKilled]).toEqual([status, status > 0]);
  });

  it('a health check sees a file that docker exec created', () => {
    const { daemon, sim } = testNode();
    const Healthcheck = { Test: ['CMD-SHELL', 'test -f /tmp/ok'], Interval: 1e9, Retries: 1 };
    const container = run(daemon, 'alpine', ['sleep', '1000'], { Healthcheck });
    sim.runFor(3 * second);
    expect(container.health?.status).toBe('unhealthy');
    exec(daemon, container, ['touch', '/tmp/ok']);
    sim.runFor(3 * second);
    expect(container.health?.status).toBe('healthy');
  });

  it("kill -9 inside a container doesn't kill PID 1, and inspect doesn't list finished execs", () => {
    const { daemon } = testNode();
    const container = run(daemon, 'nginx');
    const inspected = (one: typeof container) =>
      containerInspect(one, { shortIdAlias: false, isPlain: false, profile: daemon.profile });
    expect(exec(daemon, container, ['sh', '-c', 'kill -9 1']).code).toBe(0);
    expect(container.status).toBe('running');
    expect(inspected(container).ExecIDs).toBeNull();
    daemon.execs.create(container, { Cmd: ['true'] });
    expect(inspected(container).ExecIDs).toHaveLength(1);
    exec(daemon, container, ['sh', '-c', 'kill 1']);
    daemon.sim.runFor(second);
    expect(container.status).toBe('exited');
  });

  it('a paused or stopped container is unhealthy, and keeps the log of its earlier health checks', () => {
    const { daemon, sim } = testNode();
    const Healthcheck = { Test: ['CMD-SHELL', 'test -f /etc/passwd'], Interval: 1e9 };
    const container = run(daemon, 'alpine', ['sleep', '1000'], { Healthcheck });
    const health = () => [container.health?.status, container.health?.view().Log.length];
    sim.runFor(2.5 * second);
    expect(health()).toEqual(['healthy', 2]);
    daemon.containers.pause(container);
    sim.runFor(5 * second);
    expect(health()).toEqual(['unhealthy', 2]);
    daemon.containers.unpause(container);
    sim.runFor(1.5 * second);
    expect(health()).toEqual(['healthy', 3]);
    daemon.containers.stop(container, 0, () => {});
    sim.runFor(second);
    expect(health()).toEqual(['unhealthy', 3]);
    daemon.containers.startNow(container);
    expect(health()).toEqual(['starting', 3]);
  });

  it('a health check that times out reports its timeout', () => {
    const { daemon, sim } = testNode();
    const Healthcheck = { Test: ['CMD-SHELL', 'sleep 9'], Interval: 1e9, Timeout: 5e8 };
    const container = run(daemon, 'alpine', ['sleep', '1000'], { Healthcheck });
    sim.runFor(2 * second);
    expect(container.health?.view().Log[0]?.Output).toBe('Health check exceeded timeout (500ms)');
  });

  it('the runtime refuses to run a directory, and a shell prefixes errors with the name it was called by', () => {
    const { daemon } = testNode();
    expect(() => run(daemon, 'nginx', ['/tmp'])).toThrow('exec: "/tmp": is a directory: permission denied');
    const container = run(daemon, 'alpine', ['sleep', '1000']);
    expect(exec(daemon, container, ['/bin/sh', '-c', 'nosuch']).err).toBe('/bin/sh: nosuch: not found\n');
    expect(exec(daemon, container, ['sh', '-c', "sh -c 'echo $0 $SHLVL'"]).out).toBe('sh 2\n');
  });

  it('a container has the standard devices in /dev', () => {
    const { daemon } = testNode();
    const container = run(daemon, 'alpine', ['sleep', '1000']);
    const sh = (line: string) => exec(daemon, container, ['sh', '-c', line]);
    expect(sh("ls -l /dev | sed -E 's/ +[A-Z][a-z]+ +[0-9]+ [0-9:]+ / /'").out).toBe(`total 0
lrwxrwxrwx    1 root     root            13 fd -> /proc/self/fd
crw-rw-rw-    1 root     root        1,   7 full
drwxrwxrwt    2 root     root            40 mqueue
crw-rw-rw-    1 root     root        1,   3 null
lrwxrwxrwx    1 root     root             8 ptmx -> pts/ptmx
drwxr-xr-x    2 root     root             0 pts
crw-rw-rw-    1 root     root        1,   8 random
drwxrwxrwt    2 root     root            40 shm
lrwxrwxrwx    1 root     root            15 stderr -> /proc/self/fd/2
lrwxrwxrwx    1 root     root            15 stdin -> /proc/self/fd/0
lrwxrwxrwx    1 root     root            15 stdout -> /proc/self/fd/1
crw-rw-rw-    1 root     root        5,   0 tty
crw-rw-rw-    1 root     root        1,   9 urandom
crw-rw-rw-    1 root     root        1,   5 zero
`);
    expect(sh('[ -c /dev/null ] && [ -e /dev/stdout ] && [ -L /dev/stdin ] && [ ! -e /dev/sda ]').code).toBe(0);
    expect(sh('cp /etc/passwd /dev/null; cp /etc/hostname /dev/stdout; wc -c < /dev/null').out).toBe(
      `${container.hostname}\n0\n`,
    );
    expect(sh('echo x > /dev/shm/x; ls /dev/shm; find /dev -type c | wc -l').out).toBe('x\n7\n');
    expect(changesOf(daemon.containers.filesOf(container))).not.toContainEqual({ Path: '/dev/null', Kind: 1 });
  });

  it("a container's processes have the same capabilities as on a real engine (recorded)", () => {
    const { daemon } = testNode();
    const may = (hostConfig: HostConfig, User = '') => {
      const container = run(daemon, 'alpine', ['sleep', '1000'], { User }, hostConfig);
      const { out } = exec(daemon, container, ['cat', '/proc/self/status']);
      return ['Prm', 'Bnd'].map((name) => new RegExp(`Cap${name}:\\t0*(.+)`).exec(out)?.[1]);
    };
    expect(may({})).toEqual(['a80425fb', 'a80425fb']);
    expect(may({ CapAdd: ['NET_ADMIN'] })).toEqual(['a80435fb', 'a80435fb']);
    expect(may({ CapDrop: ['ALL'], CapAdd: ['CHOWN'] })).toEqual(['1', '1']);
    expect(may({ CapDrop: ['CHOWN'] })).toEqual(['a80425fa', 'a80425fa']);
    expect(may({}, '5')).toEqual(['0', 'a80425fb']);
    expect(may({ Privileged: true })).toEqual(['1ffffffffff', '1ffffffffff']);
  });

  it('a mount of type image shows the files of another image, read-only', () => {
    const { daemon } = testNode();
    const Mounts = [
      { Type: 'image' as const, Source: 'nginx', Target: '/web' },
      { Type: 'image' as const, Source: 'nginx', Target: '/etc/web', ImageOptions: { Subpath: 'etc/nginx' } },
    ];
    const container = run(daemon, 'alpine', ['sleep', '1000'], {}, { Mounts });
    const { out, err } = exec(daemon, container, [
      'sh',
      '-c',
      'ls /etc/web | grep conf$; echo x > /web/x; ls /web/usr',
    ]);
    expect(out).toMatch(/^nginx.conf\n/);
    expect(out).toMatch(/^share$/m);
    expect(err).toBe("sh: can't create /web/x: Read-only file system\n");
    const missing = { Type: 'image' as const, Source: 'nginx', Target: '/web', ImageOptions: { Subpath: 'nosuch' } };
    expect(() => run(daemon, 'alpine', ['true'], {}, { Mounts: [missing] })).toThrow(
      /^cannot access path .*nosuch: lstat/,
    );
  });

  it('--device, --sysctl, --uts and PATH take effect inside a container', () => {
    const { daemon } = testNode();
    const settings = {
      Devices: [{ PathOnHost: '/dev/null', PathInContainer: '/dev/own', CgroupPermissions: 'rwm' }],
      Sysctls: { 'net.core.somaxconn': '77' },
      UTSMode: 'host',
    };
    const container = run(daemon, 'alpine', ['sleep', '1000'], {}, settings);
    const script = 'ls /dev/own; cat /proc/sys/net/core/somaxconn; hostname';
    expect(exec(daemon, container, ['sh', '-c', script]).out).toBe('/dev/own\n77\nnode-1\n');
    expect(() => run(daemon, 'alpine', ['env'], { Env: ['PATH=/x'] })).toThrow('executable file not found in $PATH');
  });

  it('ephemeral host ports are allocated separately for TCP and UDP', () => {
    const { daemon } = testNode();
    const ExposedPorts = { '80/tcp': {}, '81/udp': {} };
    const ports = () => run(daemon, 'nginx', [], { ExposedPorts }, { PublishAllPorts: true }).ports;
    for (const published of [32_768, 32_769])
      expect(ports()).toMatchObject([
        { protocol: 'tcp', published },
        { protocol: 'udp', published },
      ]);
  });

  it('a non-root user can write only where permitted, and a read-only root file system refuses writes', () => {
    const { daemon } = testNode();
    const user = run(daemon, 'alpine', ['sleep', '1000'], { User: '1000:1000' });
    const script = 'echo x > /a; mkdir /c; rm -f /etc/passwd; echo q > /tmp/f; cat /tmp/f';
    expect(exec(daemon, user, ['sh', '-c', script])).toMatchObject({
      out: 'q\n',
      err: "sh: can't create /a: Permission denied\nmkdir: can't create directory '/c': Permission denied\nrm: can't remove '/etc/passwd': Permission denied\n",
    });
    const fixed = run(daemon, 'alpine', ['sleep', '1000'], {}, { ReadonlyRootfs: true });
    expect(exec(daemon, fixed, ['sh', '-c', 'echo x > /a']).err).toBe("sh: can't create /a: Read-only file system\n");
  });

  it("/proc shows a container's processes, and /etc holds the engine's hostname and hosts files", () => {
    const { daemon } = testNode();
    const container = run(daemon, 'alpine', ['sleep', '1000']);
    const sh = (line: string) => exec(daemon, container, ['sh', '-c', line]).out;
    expect(sh('cat /proc/1/comm /proc/1/cmdline')).toBe('sleep\nsleep\x001000\x00');
    expect(sh('find /etc -name hostname')).toBe('/etc/hostname\n');
    expect(sh('grep -c processor /proc/cpuinfo; rm /etc/hosts 2>&1')).toBe(
      "2\nrm: can't remove '/etc/hosts': Device or resource busy\n",
    );
    expect(sh('cd /tmp; ln -s /etc d; cat d/hostname')).toBe(`${container.hostname}\n`);
  });
});
