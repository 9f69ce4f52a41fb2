import { describe, expect, it } from 'vitest';
import { profiles } from '../../../api';
import { second } from '../../runtime';
import { httpRequest } from '../../unix';
import { actions, exec, run, testNode } from '../testing/node';
import type { Container } from './container';
import { statusText } from './views';

describe('the containers of a daemon', () => {
  it.each([
    ['python:3.11-alpine', ['python', '--version'], 'Python 3.11.12'],
    ['golang', ['go', 'version'], 'go version go1.24.3 linux/amd64'],
    ['hashicorp/terraform', ['version'], 'Terraform v1.12.0'],
  ])('a container of %s prints the version of its program', (image, command, version) => {
    const { daemon, sim } = testNode({ preload: [image] });
    const container = run(daemon, image, command);
    sim.runFor(second);
    expect(container.status).toBe('exited');
    expect(container.logs.read({ stdout: true, stderr: true })[0]!.text).toBe(version);
  });

  it('API-72: a container emits lifecycle events with its image, name and labels', () => {
    const { daemon, sim } = testNode();
    const container = run(daemon, 'nginx', [], { Labels: { a: 'b' } }, {}, 'web');
    daemon.containers.stop(container, undefined, () => {});
    sim.runFor(second);
    expect(container.logs.read({ stdout: true, stderr: true }).at(-1)!.text).toMatch(/^2026.* 1#1: exit$/);
    daemon.containers.remove(container, { force: false, volumes: false }, () => {});
    expect(actions(daemon)).toEqual(['create', 'start', 'kill', 'stop', 'die', 'destroy']);
    const die = daemon.events.list().find((event) => event.Action === 'die')!;
    expect(die.Actor.Attributes).toEqual({
      a: 'b',
      maintainer: expect.stringContaining('NGINX'),
      execDuration: '0',
      exitCode: '0',
      image: 'nginx',
      name: 'web',
    });
    expect(die).toMatchObject({ status: 'die', id: container.id, from: 'nginx', scope: 'local' });
    expect(actions(daemon, 'network')).toEqual(['connect', 'disconnect']);
  });

  it('ORCH-120: a PID 1 that ignores SIGTERM is killed after the grace period and exits with 137', () => {
    const { daemon, sim } = testNode();
    const container = run(daemon, 'alpine', ['sleep', '1000']);
    let stopped = false;
    daemon.containers.stop(container, undefined, () => {
      stopped = true;
    });
    sim.runFor(9 * second);
    expect(container.status).toBe('running');
    sim.runFor(2 * second);
    expect([container.status, container.exitCode, stopped]).toEqual(['exited', 137, true]);
  });

  it("API-42: docker stop unpauses a paused container, and docker kill doesn't", () => {
    const { daemon, sim } = testNode();
    const container = run(daemon, 'alpine', ['sleep', '1000']);
    const since = (act: () => void) => {
      const before = actions(daemon).length;
      daemon.containers.pause(container);
      act();
      sim.runFor(3 * second);
      return actions(daemon).slice(before + 1);
    };
    expect(since(() => daemon.containers.stop(container, second, () => {}))).toEqual([
      'kill',
      'unpause',
      'kill',
      'stop',
      'die',
    ]);
    daemon.containers.startNow(container);
    expect(since(() => daemon.containers.stop(container, 0, () => {}))).toEqual([
      'kill',
      'kill',
      'unpause',
      'stop',
      'die',
    ]);
    daemon.containers.startNow(container);
    expect(since(() => daemon.containers.kill(container, 'KILL'))).toEqual(['kill', 'die']);
  });

  it('API-42: create refuses an invalid stop signal, and a working directory that is a file', () => {
    const make = (name: '20.10' | '28', config: object) => () => {
      testNode({ profile: profiles[name] }).daemon.containers.create({ config: { Image: 'alpine', ...config } });
    };
    expect(make('20.10', { StopSignal: 'BOGUS' })).toThrow('Invalid signal: BOGUS');
    expect(make('28', { StopSignal: 'BOGUS' })).toThrow('invalid signal: BOGUS');
    expect(make('28', { StopSignal: 'SIGQUIT' })).not.toThrow();
    expect(make('28', { WorkingDir: '/etc/passwd' })).toThrow('Cannot mkdir: /etc/passwd is not a directory');
    expect(make('28', { WorkingDir: '/new/folder' })).not.toThrow();
  });

  it('API-40: a container with AutoRemove is removed when it fails to start', () => {
    const { daemon, sim } = testNode();
    const container = daemon.containers.create({
      config: { Image: 'alpine', Cmd: ['nosuch'] },
      hostConfig: { AutoRemove: true },
    });
    let error: string | undefined;
    let removed = false;
    container.onceRemoved(() => {
      removed = true;
    });
    daemon.containers.start(container, (thrown) => {
      error = thrown?.message;
    });
    sim.runFor(second);
    expect(error).toContain('executable file not found');
    expect([removed, daemon.containers.list()]).toEqual([true, []]);
  });

  it('python -c runs its code and exits, while python -m app keeps running', () => {
    const { daemon, sim } = testNode({ preload: ['python', 'traefik'] });
    const version = run(daemon, 'traefik', ['version']);
    const line = run(daemon, 'python', ['python', '-c', 'print(1 + 1)']);
    const simple = `import sys, time; print("a;b", 'it\\'s', 2, flush=True); time.sleep(30); print('over', file=sys.stderr)`;
    const waits = run(daemon, 'python', ['python3', '-c', simple]);
    const file = run(daemon, 'python', ['python', '-m', 'app']);
    sim.runFor(second);
    expect([version.status, line.status, file.status]).toEqual(['exited', 'exited', 'running']);
    expect(line.logs.read({ stdout: true, stderr: true }).map(({ text }) => text)).toEqual(['2']);
    const said = () => waits.logs.read({ stdout: true, stderr: true }).map(({ stream, text }) => `${stream}: ${text}`);
    expect([waits.status, ...said()]).toEqual(['running', "stdout: a;b it's 2"]);
    sim.runFor(30 * second);
    expect([waits.exitCode, ...said()]).toEqual([0, "stdout: a;b it's 2", 'stderr: over']);
  });

  it("ORCH-120: a server that a shell starts with exec receives SIGTERM, and a child of the shell doesn't", () => {
    const { daemon, sim } = testNode();
    const server = "nginx -g 'daemon off;'";
    const inPlace = run(daemon, 'nginx', ['sh', '-c', `[ a != b ] || exit 1; exec ${server}`]);
    const below = run(daemon, 'nginx', ['sh', '-c', `${server}; echo over`]);
    const beside = run(daemon, 'nginx', ['sleep', '1000']);
    sim.runFor(second);
    expect([inPlace.status, below.status]).toEqual(['running', 'running']);
    const ask = (container: Container) => daemon.containers.http(container, 'localhost', 80, httpRequest('/')).kind;
    expect([ask(inPlace), ask(below), ask(beside)]).toEqual(['answer', 'answer', 'refused']);
    daemon.containers.stop(inPlace, undefined, () => {});
    daemon.containers.stop(below, undefined, () => {});
    sim.runFor(5 * second);
    expect([inPlace.status, inPlace.exitCode, below.status]).toEqual(['exited', 0, 'running']);
    sim.runFor(6 * second);
    expect(below.exitCode).toBe(137);
  });

  it("a container that shares another container's network reaches its servers on localhost", () => {
    const { daemon, sim } = testNode();
    const web = run(daemon, 'nginx');
    const beside = run(daemon, 'alpine', ['sleep', '1000'], {}, { NetworkMode: `container:${web.id}` });
    const apart = run(daemon, 'alpine', ['sleep', '1000']);
    sim.runFor(second);
    const ask = (container: Container) => daemon.containers.http(container, 'localhost', 80, httpRequest('/')).kind;
    expect([ask(beside), ask(apart)]).toEqual(['answer', 'refused']);
  });

  it('ORCH-120: with --init, SIGTERM is forwarded to the command, which exits with 143', () => {
    const { daemon, sim } = testNode();
    const container = run(daemon, 'alpine', ['sleep', '1000'], {}, { Init: true });
    daemon.containers.stop(container, undefined, () => {});
    sim.runFor(second);
    expect(container.exitCode).toBe(143);
  });

  it('ORCH-113: a container exits with the exit code of its command', () => {
    const { daemon, sim } = testNode();
    const cases: [string[], number][] = [
      [['true'], 0],
      [['false'], 1],
      [['sh', '-c', 'exit 3'], 3],
      [['sh', '-c', 'false || exit 4'], 4],
      [['sh', '-c', 'true && sleep 2; nosuch'], 127],
    ];
    const containers = cases.map(([cmd]) => run(daemon, 'alpine', cmd));
    sim.runFor(second);
    expect(containers.at(-1)?.status).toBe('running');
    sim.runFor(2 * second);
    expect(containers.map(({ exitCode, status }) => [status, exitCode])).toEqual(
      cases.map(([, code]) => ['exited', code]),
    );
  });

  it("a container whose command is missing fails to start, with exit code 127 and the runtime's error", () => {
    const { daemon } = testNode();
    const container = daemon.containers.create({ config: { Image: 'alpine', Cmd: ['drill'] } });
    expect(() => daemon.containers.startNow(container)).toThrow('exec: "drill": executable file not found in $PATH');
    expect([container.status, container.exitCode]).toEqual(['created', 127]);
    expect(daemon.networks.list()).toHaveLength(3);
  });

  it("API-41: errors for a missing container, image or bind source and a bad name match the real engine's", () => {
    const { daemon } = testNode();
    run(daemon, 'nginx', [], {}, {}, 'web');
    expect(() => daemon.containers.get('nosuch')).toThrow('No such container: nosuch');
    expect(() => daemon.containers.create({ config: { Image: 'nosuch' } })).toThrow('No such image: nosuch:latest');
    expect(() => daemon.containers.create({ name: 'x', config: { Image: 'nginx' } })).toThrow(
      'Invalid container name (x), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed',
    );
    expect(() => daemon.containers.create({ name: 'web', config: { Image: 'nginx' } })).toThrow(
      /^Conflict\. The container name "\/web" is already in use/,
    );
    expect(() =>
      daemon.containers.create({
        config: { Image: 'nginx' },
        hostConfig: { Mounts: [{ Type: 'bind', Source: '/nosuch', Target: '/x' }] },
      }),
    ).toThrow('invalid mount config for type "bind": bind source path does not exist: /nosuch');
  });

  it('a server is OOM-killed if its memory limit is lower than it needs', () => {
    const { daemon, sim } = testNode();
    daemon.images.preload('mongo');
    const container = run(daemon, 'mongo', [], {}, { Memory: 7_000_000 });
    sim.runFor(second);
    expect([container.exitCode, container.oomKilled]).toEqual([137, true]);
    expect(actions(daemon)).toContain('oom');
  });

  it('on-failure restarts a container up to its limit, and always restarts it unless it was stopped', () => {
    const { daemon, sim } = testNode();
    const failing = run(
      daemon,
      'alpine',
      ['false'],
      {},
      { RestartPolicy: { Name: 'on-failure', MaximumRetryCount: 2 } },
    );
    const done = run(daemon, 'alpine', ['true'], {}, { RestartPolicy: { Name: 'on-failure', MaximumRetryCount: 2 } });
    const always = run(daemon, 'nginx', [], {}, { RestartPolicy: { Name: 'always' } });
    sim.runFor(10 * second);
    expect([failing.restartCount, failing.status, done.restartCount]).toEqual([2, 'exited', 0]);
    daemon.crash(always.id, 1);
    sim.runFor(second);
    expect([always.status, always.restartCount]).toEqual(['running', 1]);
    daemon.containers.stop(always, undefined, () => {});
    sim.runFor(20 * second);
    expect(always.status).toBe('exited');
  });

  it("API-40: a container's status text shows its uptime, a pause, or its exit code", () => {
    const { daemon, sim } = testNode();
    const container = run(daemon, 'nginx');
    sim.runFor(5 * second);
    expect(statusText(container, sim.now)).toBe('Up 5 seconds');
    daemon.containers.pause(container);
    expect(statusText(container, sim.now)).toBe('Up 5 seconds (Paused)');
    daemon.containers.unpause(container);
    daemon.containers.kill(container, 'KILL');
    sim.runFor(180 * second);
    expect(statusText(container, sim.now)).toBe('Exited (137) 2 minutes ago');
  });

  it('after a power cut, containers have exit code 255, and those with restart policy always start again', () => {
    const { daemon, sim } = testNode();
    const container = run(daemon, 'alpine', ['sleep', '5']);
    const policy = run(daemon, 'nginx', [], {}, { RestartPolicy: { Name: 'always' } });
    daemon.powerOff();
    sim.runFor(60 * second);
    expect(container.status).toBe('running');
    daemon.powerOn();
    expect([container.status, container.exitCode]).toEqual(['exited', 255]);
    sim.runFor(second);
    expect(policy.status).toBe('running');
  });

  it('ALLOC-51: only one container can bind a host port, and ephemeral ports start at 32768', () => {
    const { daemon } = testNode();
    const bound = (port: string) => ({ PortBindings: { '80/tcp': [{ HostPort: port }] } });
    const first = run(daemon, 'nginx', [], {}, bound('8080'));
    expect(() => run(daemon, 'nginx', [], {}, bound('8080'))).toThrow(
      'Bind for 0.0.0.0:8080 failed: port is already allocated',
    );
    const free = run(daemon, 'nginx', [], {}, bound(''));
    expect([first.ports?.[0]?.published, free.ports?.[0]?.published]).toEqual([8080, 32_768]);
    expect(daemon.published('tcp', 8080)?.container).toBe(first);
  });

  it('TALK-20: removing a container with its volumes removes anonymous volumes and keeps named ones', () => {
    const { daemon } = testNode();
    const anonymous = run(daemon, 'redis');
    const named = run(daemon, 'redis', [], {}, { Binds: ['data:/data'] });
    expect(daemon.volumes.list()).toHaveLength(2);
    expect(exec(daemon, named, ['sh', '-c', 'echo hi > /data/x']).code).toBe(0);
    for (const one of [anonymous, named]) daemon.containers.remove(one, { force: true, volumes: true }, () => {});
    daemon.sim.runFor(second);
    expect(daemon.volumes.list().map(({ name }) => name)).toEqual(['data']);
    const again = run(
      daemon,
      'alpine',
      ['cat', '/d/x'],
      {},
      { Mounts: [{ Type: 'volume', Source: 'data', Target: '/d' }] },
    );
    expect(again.logs.read({ stdout: true, stderr: true }).map(({ text }) => text)).toEqual(['hi']);
  });

  it('a volume mount with Subpath shows only that directory, and refuses a path outside the volume', () => {
    const { daemon } = testNode();
    run(daemon, 'alpine', ['sh', '-c', 'mkdir /d/sub; echo hi > /d/sub/x'], {}, { Binds: ['data:/d'] });
    const mount = (Subpath: string) => ({
      Mounts: [{ Type: 'volume' as const, Source: 'data', Target: '/d', VolumeOptions: { Subpath } }],
    });
    const seen = run(daemon, 'alpine', ['ls', '/d'], {}, mount('sub'));
    expect(seen.logs.read({ stdout: true, stderr: true }).map(({ text }) => text)).toEqual(['x']);
    expect(() => run(daemon, 'alpine', ['ls'], {}, mount('sub/../..'))).toThrow(
      'invalid mount config for type "volume": subpath must be a relative path within the volume',
    );
  });

  it('the same seed produces the same container events', () => {
    const life = () => {
      const { daemon, sim } = testNode();
      const container = daemon.containers.create({ config: { Image: 'nginx' } });
      daemon.containers.start(container, () => {});
      sim.runFor(2 * second);
      return JSON.stringify(daemon.events.list());
    };
    expect(life()).toBe(life());
  });
});
