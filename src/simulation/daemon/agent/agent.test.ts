import { describe, expect, it } from 'vitest';
import { millisecond, second } from '../../runtime';
import type { StoredTask } from '../../swarm/objects';
import type { DaemonOptions } from '../daemon';
import { Registry } from '../images/registry';
import { FakeDispatcher, makeTask, nodeOnFront, nodeWith } from '../testing/fake-dispatcher';
import { actions, exec, testNode } from '../testing/node';

function joined(options: Partial<DaemonOptions> = {}) {
  const node = testNode(options);
  const managers = new FakeDispatcher();
  node.daemon.joinSwarm({ dispatcher: managers, nodeID: 'node1' });
  return { ...node, managers, containerOf: (taskID: string) => node.daemon.agent.tasks.get(taskID)!.container! };
}

const desired = (task: StoredTask, DesiredState: StoredTask['DesiredState']): StoredTask => ({ ...task, DesiredState });

describe('the swarm agent of a node', () => {
  it("ORCH-110, ORCH-124: a task goes from accepted to running within two seconds, with ORCH-14's messages", () => {
    const { sim, managers, containerOf } = joined();
    managers.give([makeTask('t1')]);
    sim.runFor(2 * second);
    const told = managers.heard
      .filter(({ taskID }) => taskID === 't1')
      .map(({ status }) => [status.State, status.Message]);
    expect(told).toEqual([
      ['accepted', 'accepted'],
      ['preparing', 'preparing'],
      ['ready', 'prepared'],
      ['starting', 'starting'],
      ['running', 'started'],
    ]);
    const { ContainerStatus, PortStatus } = managers.last('t1')!;
    expect(ContainerStatus).toEqual({ ContainerID: containerOf('t1').id, PID: containerOf('t1').pid, ExitCode: 0 });
    expect(PortStatus).toEqual({});
  });

  it.each([
    [
      { Type: 'volume', Source: '/abs', Target: '/x' },
      'invalid volume mount source, must not be an absolute path: /abs',
    ],
    [{ Type: 'bind', Source: 'rel', Target: '/x' }, 'invalid bind mount source, must be an absolute path: rel'],
    [{ Type: 'tmpfs', Source: 'x', Target: '/x' }, 'invalid tmpfs source, source must be empty'],
    [{ Type: 'volume', Source: 'a', Target: 'rel' }, 'invalid mount target, must be an absolute path: rel'],
  ] as const)('ORCH-115: a task with the mount %j is rejected', (mount, text) => {
    const { sim, managers } = joined();
    managers.give([makeTask('t1', { Spec: { ContainerSpec: { Image: 'nginx', Mounts: [mount] } } })]);
    sim.runFor(2 * second);
    expect(managers.last('t1')).toMatchObject({ State: 'rejected', Err: text });
  });

  it('ORCH-110: a task with the desired state READY waits at READY until it is told to run', () => {
    const { sim, managers } = joined();
    const parked = makeTask('t1', { DesiredState: 'ready' });
    managers.give([parked]);
    sim.runFor(20 * second);
    expect(managers.last('t1')?.State).toBe('ready');
    managers.give([desired(parked, 'running')]);
    sim.runFor(second);
    expect(managers.last('t1')?.State).toBe('running');
  });

  it("ORCH-121: a task's container gets swarm labels, the task's name, and expanded hostname and variables", () => {
    const { daemon, sim, managers, containerOf } = joined();
    const spec = {
      Hostname: '{{.Service.Name}}-{{.Task.Slot}}.{{.Node.Hostname}}',
      Env: [
        'L={{.Service.Labels.tier}}',
        'I={{.Task.ID}}',
        'P={{.Node.Platform.OS}}',
        'N={{.Task.Name}}',
        'X={{index .Service.Labels "tier"}}',
        'F={{if eq .Task.Slot "9"}}nine{{else}}{{join "-" .Service.Name .Task.Slot | printf "%q"}}{{end}}',
      ],
      Labels: { mine: '1', 'com.docker.swarm.task.id': 'lie' },
    };
    managers.give([makeTask('t1', {}, spec), makeTask('t2', { Slot: 2 })]);
    sim.runFor(2 * second);
    const container = containerOf('t1');
    expect(container.name).toBe('web.1.t1');
    expect(container.hostname).toBe('web-1.node-1');
    expect(containerOf('t2').hostname).toBe(containerOf('t2').id.slice(0, 12));
    expect(container.config.Labels).toEqual({
      maintainer: expect.stringContaining('NGINX'),
      mine: '1',
      'com.docker.swarm.node.id': 'node1',
      'com.docker.swarm.service.id': 'svc1',
      'com.docker.swarm.service.name': 'web',
      'com.docker.swarm.task': '',
      'com.docker.swarm.task.id': 't1',
      'com.docker.swarm.task.name': 'web.1.t1',
    });
    expect(exec(daemon, container, ['sh', '-c', 'echo $L $I $P $N $X $F']).out).toBe(
      'gold t1 linux web.1.t1 gold "web-1"\n',
    );
  });

  it("ORCH-121: a task is rejected if one of its templates can't be expanded", () => {
    const { sim, managers } = joined();
    managers.give([makeTask('t1', {}, { Hostname: '{{.Nope}}' })]);
    sim.runFor(2 * second);
    expect(managers.last('t1')).toMatchObject({
      State: 'rejected',
      Message: 'preparing',
      Err: expect.stringContaining("can't evaluate field Nope"),
    });
  });

  it('ORCH-112, ORCH-113: a task ends as complete, failed or rejected, depending on its exit code or error', () => {
    const { sim, managers } = joined({ registry: new Registry({ mode: 'strict' }) });
    managers.give([
      makeTask('ok', {}, { Image: 'alpine', Command: ['true'] }),
      makeTask('bad', {}, { Image: 'alpine', Command: ['sh', '-c', 'exit 3'] }),
      makeTask('nosuch', {}, { Image: 'nosuch/image:1' }),
      makeTask('nocommand', {}, { Image: 'alpine', Command: ['nosuch'] }),
      makeTask('bind', {}, { Mounts: [{ Type: 'bind', Source: '/nosuch', Target: '/x' }] }),
    ]);
    sim.runFor(5 * second);
    expect(managers.states('ok').slice(-2)).toEqual(['running', 'complete']);
    expect(managers.last('ok')).toMatchObject({ Message: 'finished' });
    expect(managers.last('bad')).toMatchObject({
      State: 'failed',
      Err: 'task: non-zero exit (3)',
      ContainerStatus: { ExitCode: 3 },
    });
    expect(managers.last('nosuch')).toMatchObject({ State: 'rejected', Err: 'No such image: nosuch/image:1' });
    expect(managers.last('nocommand')).toMatchObject({
      State: 'failed',
      Err: expect.stringMatching(/^starting container failed: .*exec: "nosuch": executable file not found in \$PATH$/),
    });
    expect(managers.last('bind')).toMatchObject({
      State: 'rejected',
      Err: 'invalid mount config for type "bind": bind source path does not exist: /nosuch',
    });
  });

  it('ORCH-114: a task runs despite a failed pull if its node already has the image', () => {
    const registry = new Registry();
    registry.down = 'no such host';
    const { sim, managers } = joined({ registry });
    managers.give([makeTask('here'), makeTask('absent', {}, { Image: 'mongo' })]);
    sim.runFor(3 * second);
    expect(managers.last('here')?.State).toBe('running');
    expect(managers.last('absent')).toMatchObject({ State: 'rejected', Err: 'No such image: mongo:latest' });
  });

  it('ORCH-114: the agent pulls a missing image before it starts the task', () => {
    const { sim, managers, daemon } = joined();
    managers.give([makeTask('t1', {}, { Image: 'mongo' })]);
    sim.runFor(3 * second);
    expect(managers.last('t1')?.State).toBe('preparing');
    sim.runFor(40 * second);
    expect(managers.last('t1')?.State).toBe('running');
    expect(actions(daemon, 'image')).toEqual(['pull']);
  });

  it("ALLOC-44, ORCH-114: a task waits for its node's load balancer address, and is rejected after 30 s", () => {
    const { sim, managers, networks } = joined();
    managers.give([makeTask('t1', {}, {}, true), makeTask('t2', { Slot: 2 }, {}, true)]);
    sim.runFor(10 * second);
    expect(managers.last('t1')?.State).toBe('preparing');
    managers.agent!.nodeChanged(nodeOnFront);
    sim.runFor(2 * second);
    expect(managers.last('t1')?.State).toBe('running');
    // The node joins the network once for both tasks.
    expect(networks.log.filter((line) => line.startsWith('join'))).toEqual(['join front 10.0.1.5/24']);
    const { sim: other, managers: patient } = joined();
    patient.give([makeTask('t1', {}, {}, true)]);
    other.runFor(31 * second);
    expect(patient.last('t1')).toMatchObject({
      State: 'rejected',
      Err: 'node is missing network attachments, ip addresses may be exhausted',
    });
  });

  it('ORCH-120, DISC-60, DISC-61: a task leaves the load balancer 1 s into shutdown, and is stopped 2 s later', () => {
    const { sim, managers, networks, containerOf } = joined();
    managers.agent!.nodeChanged(nodeOnFront);
    const task = makeTask('t1', {}, {}, true);
    managers.give([task]);
    sim.runFor(2 * second);
    expect(networks.log.at(-1)).toBe('activate web.1.t1');
    expect(containerOf('t1').sandbox?.endpoints[0]).toMatchObject({ networkID: 'net1', address: '10.0.1.3/24' });
    managers.give([desired(task, 'shutdown')]);
    sim.runFor(900 * millisecond);
    expect(networks.log.at(-1)).toBe('activate web.1.t1');
    sim.runFor(100 * millisecond);
    expect(networks.log.at(-1)).toBe('deactivate web.1.t1');
    sim.runFor(1_900 * millisecond);
    expect(containerOf('t1').status).toBe('running');
    sim.runFor(second);
    expect(containerOf('t1').status).toBe('exited');
    expect(networks.log.slice(-2)).toEqual(['close web.1.t1', 'leave front']);
    expect(managers.last('t1')).toMatchObject({ State: 'shutdown', Message: 'shutdown' });
  });

  it('ORCH-120: a task that is only on the default bridge shuts down without the two-second pause', () => {
    const { sim, managers } = joined();
    const task = makeTask('t1');
    managers.give([task]);
    sim.runFor(2 * second);
    managers.give([desired(task, 'shutdown')]);
    sim.runFor(1.5 * second);
    expect(managers.last('t1')?.State).toBe('shutdown');
  });

  it("ORCH-120: a task stops with its service's signal and grace period, and is SHUTDOWN even if killed", () => {
    const stopped = (spec: object): [number, number | undefined] => {
      const { sim, managers, containerOf } = joined();
      const Command = ['sh', '-c', 'trap "" TERM; trap "exit 7" USR1; while :; do sleep 0.1; done'];
      const task = makeTask('t1', {}, { Image: 'alpine', Command, ...spec });
      managers.give([task]);
      sim.runFor(2 * second);
      managers.give([desired(task, 'shutdown')]);
      const from = sim.now;
      while (managers.last('t1')?.State !== 'shutdown') sim.runFor(100 * millisecond);
      return [Math.round((sim.now - from) / second), containerOf('t1').exitCode];
    };
    expect(stopped({})).toEqual([11, 137]);
    expect(stopped({ StopGracePeriod: 3e9 })).toEqual([4, 137]);
    expect(stopped({ StopSignal: 'SIGUSR1' })).toEqual([1, 7]);
  });

  it('ORCH-111: a failed task stays failed when its desired state becomes shutdown', () => {
    const { sim, managers } = joined();
    const task = makeTask('t1', {}, { Image: 'alpine', Command: ['false'] });
    managers.give([task]);
    sim.runFor(2 * second);
    managers.give([desired(task, 'shutdown')]);
    sim.runFor(5 * second);
    expect(managers.last('t1')).toMatchObject({ State: 'failed', Err: 'task: non-zero exit (1)' });
  });

  it('ORCH-111: a task that is shut down during its image pull never gets a container', () => {
    const { sim, managers, daemon } = joined();
    const task = makeTask('t1', {}, { Image: 'mongo' });
    managers.give([task]);
    sim.runFor(second);
    managers.give([desired(task, 'shutdown')]);
    sim.runFor(second);
    expect(managers.last('t1')?.State).toBe('shutdown');
    sim.runFor(60 * second);
    expect(managers.last('t1')?.State).toBe('shutdown');
    expect(daemon.containers.size).toBe(0);
  });

  it('ORCH-117: a task with a health check stays STARTING until healthy, then joins the load balancer', () => {
    const { sim, managers, networks, daemon, containerOf } = joined();
    managers.agent!.nodeChanged(nodeOnFront);
    const Healthcheck = { Test: ['CMD', 'test', '-f', '/tmp/ok'], Interval: 1e9, Retries: 30 };
    managers.give([makeTask('t1', {}, { Healthcheck }, true)]);
    sim.runFor(5 * second);
    expect(managers.last('t1')?.State).toBe('starting');
    expect(networks.log.some((line) => line.startsWith('activate'))).toBe(false);
    exec(daemon, containerOf('t1'), ['touch', '/tmp/ok']);
    sim.runFor(1.5 * second);
    expect(managers.last('t1')?.State).toBe('running');
    expect(networks.log.at(-1)).toBe('activate web.1.t1');
  });

  it('ORCH-116: a health check of an unknown type never runs, so its task stays STARTING', () => {
    const { sim, managers, containerOf } = joined();
    managers.give([makeTask('t1', {}, { Healthcheck: { Test: ['curl', 'localhost'], Interval: 1e9 } })]);
    sim.runFor(60 * second);
    expect(managers.last('t1')?.State).toBe('starting');
    expect(containerOf('t1').health).toBeUndefined();
  });

  it('ORCH-117, ORCH-118: an unhealthy task is stopped, and its exit code decides between failed and complete', () => {
    const { sim, managers, daemon, containerOf } = joined();
    const sick = { Test: ['CMD-SHELL', 'exit 1'], Interval: 1e9, Retries: 1 };
    const fades = { Test: ['CMD-SHELL', 'test ! -f /tmp/bad'], Interval: 1e9, Retries: 1 };
    managers.give([
      makeTask('sick', {}, { Image: 'alpine', Command: ['sleep', '1000'], Healthcheck: sick, StopGracePeriod: 1e9 }),
      makeTask('mild', {}, { Healthcheck: sick }),
      makeTask('fades', {}, { Image: 'alpine', Command: ['sleep', '1000'], Healthcheck: fades, StopGracePeriod: 1e9 }),
    ]);
    sim.runFor(6 * second);
    expect(managers.last('sick')).toMatchObject({
      State: 'failed',
      Err: 'task: non-zero exit (137): dockerexec: unhealthy container',
    });
    expect(managers.states('sick')).not.toContain('running');
    expect(managers.states('mild').slice(-2)).toEqual(['running', 'complete']);
    expect(managers.last('fades')?.State).toBe('running');
    exec(daemon, containerOf('fades'), ['touch', '/tmp/bad']);
    sim.runFor(5 * second);
    expect(managers.last('fades')).toMatchObject({
      State: 'failed',
      Err: 'task: non-zero exit (137): dockerexec: unhealthy container',
    });
  });

  it("ORCH-122, ALLOC-46: removing a network's last task removes its container, volumes and the network", () => {
    const { sim, managers, networks, daemon } = joined();
    managers.agent!.nodeChanged(nodeOnFront);
    managers.give([makeTask('t1', {}, { Image: 'redis' }, true)]);
    sim.runFor(2 * second);
    expect(daemon.volumes.list()).toHaveLength(1);
    managers.give([], { remove: ['t1'] });
    sim.runFor(5 * second);
    expect([daemon.containers.size, daemon.volumes.list().length, daemon.agent.tasks.size]).toEqual([0, 0, 0]);
    expect(networks.log.at(-1)).toBe('leave front');
    expect(actions(daemon)).toEqual(['create', 'start', 'kill', 'stop', 'die', 'destroy']);
    expect(actions(daemon, 'network')).toEqual(['create', 'connect', 'disconnect', 'destroy']);
  });

  it('ORCH-122: a stopped container on an overlay network is removed two seconds after its task', () => {
    const { sim, managers, daemon } = joined();
    managers.agent!.nodeChanged(nodeOnFront);
    const tasks = [makeTask('t1', {}, {}, true), makeTask('t2', { Slot: 2 })];
    managers.give(tasks);
    sim.runFor(2 * second);
    managers.give(tasks.map((task) => ({ ...task, DesiredState: 'shutdown' })));
    sim.runFor(20 * second);
    managers.give([], { remove: ['t1', 't2'] });
    const counts = [1.5, 1].map((seconds) => {
      sim.runFor(seconds * second);
      return daemon.containers.size;
    });
    expect(counts).toEqual([1, 0]);
  });

  it('ORCH-123: a task fails if a user kills or removes its container, and completes if the user stops it', () => {
    const { sim, managers, daemon, containerOf } = joined();
    managers.give(
      [makeTask('t1'), makeTask('t2'), makeTask('t3')].map((task, index) => ({ ...task, Slot: index + 1 })),
    );
    sim.runFor(2 * second);
    daemon.containers.kill(containerOf('t1'), 'SIGKILL');
    daemon.containers.remove(containerOf('t2'), { force: true, volumes: false }, () => {});
    daemon.containers.stop(containerOf('t3'), undefined, () => {});
    sim.runFor(second);
    expect(managers.last('t1')).toMatchObject({ State: 'failed', Err: 'task: non-zero exit (137)' });
    expect(managers.last('t2')?.State).toBe('failed');
    expect(managers.last('t3')?.State).toBe('complete');
  });

  it('ORCH-106, CTRL-32: the agent registers again, sends queued statuses, and drops tasks no longer assigned', () => {
    const { sim, managers, daemon } = joined();
    managers.give([makeTask('t1')]);
    sim.runFor(2 * second);
    managers.refuse = true;
    managers.agent!.sessionEnded('node down');
    const before = managers.heard.length;
    managers.agent!.assign({
      type: 'incremental',
      update: [makeTask('t2', { Slot: 2 })],
      remove: [],
      secrets: [],
      configs: [],
    });
    sim.runFor(30 * second);
    expect(managers.heard.length).toBe(before);
    expect(managers.registrations).toBeGreaterThan(5);
    managers.refuse = false;
    sim.runFor(9 * second);
    expect(managers.heard.slice(before).map(({ taskID, status }) => [taskID, status.State])).toEqual([
      ['t2', 'running'],
      ['t1', 'running'],
    ]);
    managers.agent!.assign({ type: 'complete', update: [], remove: [], secrets: [], configs: [] });
    sim.runFor(5 * second);
    expect([daemon.agent.tasks.size, daemon.containers.size]).toEqual([0, 0]);
  });

  it('after a power cut and a reboot, the agent reports running tasks as failed with exit code 255', () => {
    const { sim, managers, daemon } = joined();
    managers.give([makeTask('t1'), makeTask('parked', { DesiredState: 'ready', Slot: 2 })]);
    sim.runFor(2 * second);
    const before = managers.heard.length;
    daemon.powerOff();
    sim.runFor(60 * second);
    expect(managers.heard.length).toBe(before);
    daemon.powerOn();
    sim.runFor(5 * second);
    expect(managers.last('t1')).toMatchObject({ State: 'failed', Err: 'task: non-zero exit (255)' });
    expect(managers.last('parked')?.State).toBe('ready');
  });

  it('ORCH-7: secrets and configs appear as read-only files in the container', () => {
    const { sim, managers, daemon, containerOf } = joined();
    const meta = { Version: { Index: 1 }, CreatedAt: '', UpdatedAt: '' };
    const file = (Name: string) => ({ Name, UID: '0', GID: '0', Mode: 0o444 });
    const spec = {
      Secrets: [{ File: file('pw'), SecretID: 's', SecretName: 'pw' }],
      // A templated config may refer to a config that is listed after it.
      Configs: [
        { File: file('/etc/app.conf'), ConfigID: 'c', ConfigName: 'app' },
        { File: file('late'), ConfigID: 'l', ConfigName: 'late' },
      ],
    };
    managers.give([makeTask('t1', {}, spec)], {
      secrets: [{ ...meta, ID: 's', Spec: { Name: 'pw', Data: btoa('geheim') } }],
      configs: [
        {
          ...meta,
          ID: 'c',
          Spec: { Name: 'app', Data: btoa('name={{.Service.Name}}{{config "late"}}'), Templating: { Name: 'golang' } },
        },
        { ...meta, ID: 'l', Spec: { Name: 'late', Data: btoa('+') } },
      ],
    });
    sim.runFor(2 * second);
    expect(exec(daemon, containerOf('t1'), ['sh', '-c', 'cat /run/secrets/pw /etc/app.conf']).out).toBe(
      'geheimname=web+',
    );
    expect(exec(daemon, containerOf('t1'), ['sh', '-c', 'echo x > /run/secrets/pw']).code).not.toBe(0);
  });

  it("ORCH-7: a secret's file has the owner, mode and absolute path that the service specifies", () => {
    const { sim, managers, daemon, containerOf } = joined();
    const File = { Name: '/srv/key', UID: '33', GID: '34', Mode: 0o400 };
    managers.give([makeTask('t1', {}, { Secrets: [{ File, SecretID: 's', SecretName: 'pw' }] })], {
      secrets: [
        { Version: { Index: 1 }, CreatedAt: '', UpdatedAt: '', ID: 's', Spec: { Name: 'pw', Data: btoa('geheim') } },
      ],
      configs: [],
    });
    sim.runFor(2 * second);
    expect(exec(daemon, containerOf('t1'), ['stat', '-c', '%u %g %a', '/srv/key']).out).toBe('33 34 400\n');
  });

  it('ORCH-7: a task fails to start if its secret was removed, even on a node that had the secret before', () => {
    const { sim, managers } = joined();
    const spec = { Secrets: [{ File: { Name: 'pw', Mode: 0o444 }, SecretID: 's', SecretName: 'pw' }] };
    const secret = { Version: { Index: 1 }, CreatedAt: '', UpdatedAt: '', ID: 's', Spec: { Name: 'pw', Data: 'eA==' } };
    managers.give([makeTask('t1', {}, spec)], { secrets: [secret], configs: [] });
    sim.runFor(2 * second);
    managers.give([makeTask('t2', {}, spec)]);
    sim.runFor(2 * second);
    expect(managers.last('t2')).toMatchObject({
      State: 'failed',
      Err: 'starting container failed: unable to get secret from secret store: secret s not found',
    });
  });

  it('ORCH-7: a secret mounted twice gets the last mode, and an unknown template driver fails the task', () => {
    const { sim, managers, daemon, containerOf } = joined();
    const meta = { Version: { Index: 1 }, CreatedAt: '', UpdatedAt: '' };
    const secret = (Name: string, Mode: number) => ({ File: { Name, Mode }, SecretID: 's', SecretName: 'pw' });
    const config = { File: { Name: '/c', Mode: 0o444 }, ConfigID: 'c', ConfigName: 'c' };
    const tasks = [
      makeTask('t1', {}, { Secrets: [secret('one', 0o444), secret('two', 0o400)] }),
      makeTask('t2', {}, { Configs: [config] }),
    ];
    managers.give(tasks, {
      secrets: [{ ...meta, ID: 's', Spec: { Name: 'pw', Data: btoa('geheim') } }],
      configs: [{ ...meta, ID: 'c', Spec: { Name: 'c', Data: btoa('x'), Templating: { Name: 'odd' } } }],
    });
    sim.runFor(2 * second);
    const modes = exec(daemon, containerOf('t1'), ['stat', '-c', '%a', '/run/secrets/one', '/run/secrets/two']).out;
    expect(modes).toBe('400\n400\n');
    expect(managers.last('t2')?.Err).toContain('failed to expand templated config c: unrecognized template type');
  });

  it("ALLOC-51: a task's port status lists each host-mode port twice", () => {
    const { sim, managers } = joined();
    const Ports = [{ Protocol: 'tcp' as const, TargetPort: 80, PublishedPort: 0, PublishMode: 'host' as const }];
    managers.give([makeTask('t1', { Endpoint: { Ports } })]);
    sim.runFor(2 * second);
    const port = { Protocol: 'tcp', TargetPort: 80, PublishedPort: 32_768, PublishMode: 'host' };
    expect(managers.last('t1')?.PortStatus).toEqual({ Ports: [port, port] });
  });

  it('CTRL-24: a node that leaves the swarm removes its task containers and swarm networks', () => {
    const { sim, managers, daemon, networks } = joined();
    managers.agent!.nodeChanged(nodeOnFront);
    managers.give([makeTask('t1', {}, {}, true)]);
    sim.runFor(2 * second);
    daemon.leaveSwarm();
    sim.runFor(second);
    expect(daemon.containers.size).toBe(0);
    expect(networks.find('net1')).toBeUndefined();
    managers.agent!.nodeChanged(nodeWith());
  });

  it('CTRL-24: leaving the swarm removes a network in use even if the node has lost its address on it', () => {
    const { sim, managers, daemon, networks } = joined();
    managers.agent!.nodeChanged(nodeOnFront);
    managers.give([makeTask('t1', {}, {}, true)]);
    sim.runFor(2 * second);
    managers.agent!.nodeChanged(nodeWith());
    expect(networks.find('net1')).toBeDefined();
    daemon.leaveSwarm();
    sim.runFor(second);
    expect(networks.find('net1')).toBeUndefined();
  });

  describe('a network that a second task has prepared', () => {
    function afterShutdown(more: Partial<StoredTask>) {
      const node = joined();
      const old = makeTask('t1', {}, {}, true);
      const next = makeTask('t2', more, {}, true);
      node.managers.agent!.nodeChanged(nodeOnFront);
      node.managers.give([old, next]);
      node.sim.runFor(2 * second);
      node.managers.give([desired(old, 'shutdown')]);
      node.sim.runFor(5 * second);
      return { ...node, next };
    }

    it('ORCH-125: goes with the last running task, and comes back when the second one starts', () => {
      const { sim, managers, networks, next } = afterShutdown({ DesiredState: 'ready' });
      expect(networks.findNetwork('net1')).toBeUndefined();

      managers.give([desired(next, 'running')]);
      sim.runFor(second);
      expect(managers.last('t2')?.State).toBe('running');
      expect(networks.findNetwork('net1')).toBeDefined();
    });

    it('ORCH-125: stays for a task that runs, so that the next one needn’t join it again', () => {
      const { sim, managers, networks } = afterShutdown({});
      const joins = () => networks.log.filter((line) => line.startsWith('join front')).length;
      const before = joins();

      managers.give([makeTask('t3', {}, {}, true)]);
      sim.runFor(2 * second);
      expect(managers.last('t3')?.State).toBe('running');
      expect([before, joins()]).toEqual([1, 1]);
    });

    it('ORCH-125: stays for a standalone container that is about to connect', () => {
      const { networks } = afterShutdown({ Spec: { NetworkAttachmentSpec: { ContainerID: 'solo' } }, Slot: 0 });
      expect(networks.findNetwork('net1')).toBeDefined();
    });
  });

  it('ALLOC-45: a standalone container on an overlay network gets its address from an attachment task', () => {
    const { sim, managers, daemon, networks } = joined();
    const taken: string[] = [];
    daemon.attacher = {
      attach: ({ target, containerID }) => {
        const task = makeTask(
          'att',
          { Spec: { NetworkAttachmentSpec: { ContainerID: containerID } }, Slot: 0 },
          {},
          true,
        );
        expect(target).toBe('front');
        sim.after(100 * millisecond, () => {
          managers.agent!.nodeChanged(nodeOnFront);
          managers.give([task]);
        });
        return { taskID: 'att', networkID: 'net1' };
      },
      detach: (taskID) => taken.push(taskID),
    };
    const container = daemon.containers.create({
      name: 'solo',
      config: { Image: 'nginx' },
      hostConfig: { NetworkMode: 'front' },
    });
    let outcome: unknown = 'waits';
    daemon.containers.start(container, (error) => {
      outcome = error;
    });
    sim.runFor(2 * second);
    expect(outcome).toBeUndefined();
    expect(container.sandbox?.endpoints[0]).toMatchObject({ networkID: 'net1', address: '10.0.1.3/24' });
    expect(networks.log.at(-1)).toBe('activate solo');
    daemon.containers.stop(container, undefined, () => {});
    sim.runFor(second);
    expect(taken).toEqual(['att']);
  });
});
