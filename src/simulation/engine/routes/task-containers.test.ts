import { afterEach, describe, expect, it } from 'vitest';
import { Lab } from '../testing/lab';

let lab: Lab;
afterEach(() => lab.live.close());

const old = { profile: '20.10', registry: 'offline' } as const;

describe('containers of tasks, as an engine of 20.10 showed them', () => {
  it("ORCH-121: a task's container gets the service's capabilities, limits, hosts, log options and ports", async () => {
    lab = await Lab.create(old);
    const container = {
      Image: 'alpine',
      CapabilityAdd: ['CAP_NET_ADMIN'],
      CapabilityDrop: ['CAP_MKNOD'],
      Groups: ['7'],
      Ulimits: [{ Name: 'nofile', Soft: 1_000, Hard: 2_000 }],
      Sysctls: { 'net.core.somaxconn': '100' },
      Hosts: ['1.1.1.1 x y', 'nothing'],
      StopGracePeriod: 3_000_000_000,
    };
    const LogDriver = { Name: 'json-file', Options: { 'max-size': '1m' } };
    const Ports = [{ TargetPort: 81, PublishedPort: 8081, Protocol: 'udp', PublishMode: 'host' }];
    const task = { LogDriver, Resources: { Limits: { Pids: 20 } } };
    await lab.service('web', container, { task, spec: { EndpointSpec: { Ports } } });
    await lab.run(10);
    const { id, node } = await lab.container('web.1');
    const { HostConfig, Config } = await lab.get(`/containers/${id}/json`, node);
    expect(HostConfig).toMatchObject({
      CapAdd: ['CAP_NET_ADMIN'],
      CapDrop: ['CAP_MKNOD'],
      GroupAdd: ['7'],
      Ulimits: container.Ulimits,
      Sysctls: container.Sysctls,
      ExtraHosts: ['x:1.1.1.1'],
      LogConfig: { Type: 'json-file', Config: { 'max-size': '1m' } },
      PidsLimit: 20,
      PortBindings: { '81/udp': [{ HostIp: '', HostPort: '8081' }] },
    });
    expect(Config.ExposedPorts).toEqual({ '81/udp': {} });
    expect(Config.StopTimeout).toBeUndefined();
  });

  it("API-41: inspecting a task's stopped container still shows its networks and sandbox ID", async () => {
    lab = await Lab.create(old);
    const network = await lab.network('net');
    const none = { RestartPolicy: { Condition: 'none' } };
    await lab.service('once', { Image: 'alpine', Command: ['true'] }, { networks: ['net'], task: none });
    await lab.run(10);
    const { id, node } = await lab.container('once.1');
    const { State, NetworkSettings } = await lab.get(`/containers/${id}/json`, node);
    expect(State.Status).toBe('exited');
    expect(NetworkSettings.SandboxID).toMatch(/^[0-9a-f]{64}$/);
    expect(NetworkSettings.Networks.net).toMatchObject({
      NetworkID: network,
      EndpointID: '',
      IPAMConfig: { IPv4Address: expect.stringMatching(/^10\.0\.1\.\d+$/) },
    });
  });

  it('CTRL-23: the task containers on a forcibly removed node are stopped', async () => {
    lab = await Lab.create(old);
    await lab.service('all', { Image: 'alpine' }, { spec: { Mode: { Global: {} } } });
    await lab.run(10);
    const on = async () => (await lab.get('/containers/json', 'swarm-2')).length;
    expect(await on()).toBe(1);
    await lab.must('DELETE', '/nodes/swarm-2?force=1');
    await lab.run(4);
    expect(await on()).toBe(0);
  });
});

describe('checks by the container runtime', () => {
  it.each([
    [{ Sysctls: { a: 'b' } }, /runc create failed: sysctl "a" is not in a separate kernel namespace: unknown$/],
    [{ Sysctls: { 'net.core.rmem_max': '1' } }, /open sysctl net.core.rmem_max file: permission denied: unknown$/],
    [{ Sysctls: { 'net.core.somaxconn': 'lots' } }, /somaxconn = "lots": invalid argument: unknown$/],
    [{ Ulimits: [{ Name: 'core', Soft: -1, Hard: 5 }] }, /rlimit type 4: invalid argument: unknown$/],
    [{ Ulimits: [{ Name: 'nofile', Soft: -1, Hard: -1 }] }, /rlimit type 7: operation not permitted: unknown$/],
    [{ Ulimits: [{ Name: 'nofiles', Soft: 1, Hard: 1 }] }, /wrong rlimit value: RLIMIT_NOFILES: unknown$/],
    [{ Hostname: 'a'.repeat(65) }, /sethostname: invalid argument: unknown$/],
    [
      { Groups: ['nosuch'] },
      /^starting container failed: Unable to find group nosuch: no matching entries in group file$/,
    ],
    [{ Mounts: [{ Type: 'tmpfs', Target: '/' }] }, /invalid specification: destination can't be '\/'$/],
    [{ CapabilityAdd: ['BOGUS'] }, /^invalid CapAdd: unknown capability: "CAP_BOGUS"$/],
  ])('ORCH-113: the container spec %j fails its task with the message of Docker 20.10', async (container, message) => {
    lab = await Lab.create(old);
    const task = { RestartPolicy: { Condition: 'none' } };
    await lab.service('bad', { Image: 'alpine', ...container }, { task });
    await lab.run(10);
    const [only] = await lab.tasks('bad');
    expect(only!.Status.Err).toMatch(message);
  });

  it('a tmpfs mount has the requested size and mode', async () => {
    lab = await Lab.create(old);
    const TmpfsOptions = { SizeBytes: 1_048_576, Mode: 0o700 };
    await lab.service('web', { Image: 'alpine', Mounts: [{ Type: 'tmpfs', Target: '/t', TmpfsOptions }] });
    await lab.run(10);
    const command = 'df /t | tail -1; stat -c %a /t';
    const { output } = await lab.exec(await lab.container('web.1'), ['sh', '-c', command]);
    expect(output).toMatch(/^tmpfs +1024 +0 +1024 +0% \/t\n700\n$/);
  });
});

describe('execs that cannot start', () => {
  it.each([
    [{ WorkingDir: 'rel' }, 500, 'OCI runtime exec failed: exec failed: Cwd must be an absolute path: unknown'],
    [{ User: 'nosuch' }, 500, 'unable to find user nosuch: no matching entries in passwd file'],
    [{ Cmd: ['nosuch'] }, 400, expect.stringMatching(/exec: "nosuch": executable file not found in \$PATH: unknown$/)],
  ])(
    'API-60: starting a detached exec with %j fails, and the exec reports exit code 126',
    async (more, status, message) => {
      lab = await Lab.create(old);
      const { Id } = await lab.must('POST', '/containers/create', { Image: 'alpine' });
      await lab.askFor(2, 'POST', `/containers/${Id}/start`);
      const exec = await lab.must('POST', `/containers/${Id}/exec`, { Cmd: ['true'], ...more });
      const answer = lab.ask('POST', `/exec/${exec.Id}/start`, { Detach: true });
      await lab.run(0);
      await lab.run(1);
      expect(await answer).toEqual({ status, json: { message } });
      expect(await lab.get(`/exec/${exec.Id}/json`)).toMatchObject({ Running: false, ExitCode: 126, Pid: 0 });
    },
  );
});

describe('after a container ends', () => {
  const run = async (body: object, seconds = 2) => {
    const { Id } = await lab.must('POST', '/containers/create', { Image: 'alpine', ...body });
    await lab.askFor(seconds, 'POST', `/containers/${Id}/start`);
    return Id as string;
  };

  it("API-60: an exec's exit code can still be inspected after the exec has killed its container", async () => {
    lab = await Lab.create(old);
    const id = await run({});
    const exec = await lab.must('POST', `/containers/${id}/exec`, { Cmd: ['kill', '1'] });
    const started = lab.ask('POST', `/exec/${exec.Id}/start`, { Detach: true });
    await lab.run(0);
    await lab.run(1);
    expect((await started).status).toBe(200);
    expect((await lab.get(`/containers/${id}/json`)).State.Status).toBe('exited');
    expect(await lab.get(`/exec/${exec.Id}/json`)).toMatchObject({ Running: false, ExitCode: 0 });
  });

  it('ORCH-120: a container that exits at once on SIGTERM has exit code 0, even with a stop timeout of 0', async () => {
    lab = await Lab.create(old);
    const id = await run({});
    await lab.askFor(1, 'POST', `/containers/${id}/stop?t=0`);
    expect((await lab.get(`/containers/${id}/json`)).State.ExitCode).toBe(0);
  });

  it('API-63: a committed image has its comment, its author and the history of its base image', async () => {
    lab = await Lab.create(old);
    const id = await run({ Cmd: ['rm', '-r', '/root'] });
    expect(await lab.get(`/containers/${id}/changes`)).toEqual([{ Path: '/root', Kind: 2 }]);
    await lab.must('POST', `/commit?container=${id}&repo=mine&comment=msg&author=me`);
    expect(await lab.get('/images/mine/json')).toMatchObject({ Comment: 'msg', Author: 'me' });
    const history = await lab.get('/images/mine/history');
    expect(history.map(({ CreatedBy }: { CreatedBy: string }) => CreatedBy)).toEqual(['rm -r /root', '']);
  });

  it('TALK-20: removing a container with v=1 removes its anonymous volume, but not a named one', async () => {
    lab = await Lab.create(old);
    const id = await run({ Volumes: { '/a': {} }, HostConfig: { Binds: ['named:/n'] } });
    const other = await run({ HostConfig: { VolumesFrom: [`${id}:ro`] } });
    const { Mounts } = await lab.get(`/containers/${other}/json`);
    expect(Mounts.map(({ Destination, RW }: { Destination: string; RW: boolean }) => [Destination, RW])).toEqual([
      ['/n', false],
      ['/a', false],
    ]);
    for (const one of [other, id]) await lab.askFor(1, 'DELETE', `/containers/${one}?force=1&v=1`);
    expect((await lab.get('/volumes')).Volumes.map(({ Name }: { Name: string }) => Name)).toEqual(['named']);
  });
});
