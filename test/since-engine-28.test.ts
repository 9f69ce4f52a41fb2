import { beforeAll, describe, expect, it } from 'vitest';
import { Lab } from '../src/simulation/engine/testing/lab';

let lab: Lab;
beforeAll(async () => {
  lab = await Lab.create();
  // Waits until the new cluster has created docker_gwbridge.
  await lab.run(2);
  await lab.askFor(60, 'POST', '/images/create?fromImage=alpine&tag=latest');
});

async function started(name: string, body: object = {}): Promise<void> {
  await lab.must('POST', `/containers/create?name=${name}`, { Image: 'alpine', Cmd: ['sleep', '1000'], ...body });
  expect((await lab.askFor(1, 'POST', `/containers/${name}/start`)).status).toBe(204);
}

it('API-36: network inspect lists user-specified subnets first, without an automatically assigned gateway', async () => {
  const Config = [{ Subnet: 'fd00:9::/64' }];
  await lab.must('POST', '/networks/create', { Name: 'mixed', EnableIPv6: true, IPAM: { Config } });
  const shown = (await lab.get('/networks/mixed')).IPAM.Config;
  expect(shown).toEqual([{ Subnet: 'fd00:9::/64' }, { Subnet: expect.any(String), Gateway: expect.any(String) }]);
});

it("API-42: a container can have a static address outside its network's IP range", async () => {
  const Config = [{ Subnet: '172.40.0.0/24', IPRange: '172.40.0.64/26' }];
  await lab.must('POST', '/networks/create', { Name: 'ranged', IPAM: { Config } });
  const EndpointsConfig = { ranged: { IPAMConfig: { IPv4Address: '172.40.0.200' } } };
  await started('beyond', { HostConfig: { NetworkMode: 'ranged' }, NetworkingConfig: { EndpointsConfig } });
  const { Networks } = (await lab.get('/containers/beyond/json')).NetworkSettings;
  expect(Networks.ranged.IPAddress).toBe('172.40.0.200');
});

describe('a container that is starting', () => {
  it.each([
    ['POST', 'stop?t=0', 204, 'exited'],
    ['POST', 'kill', 204, 'exited'],
    ['POST', 'pause', 204, 'paused'],
    ['POST', 'start', 304, 'running'],
    ['GET', 'top', 200, 'running'],
  ])('API-42: %s %s on a starting container waits until it has started', async (method, what, status, state) => {
    const name = `slow-${what.replace(/\W.*/, '')}`;
    await lab.must('POST', `/containers/create?name=${name}`, { Image: 'alpine', Cmd: ['sleep', '1000'] });
    const start = lab.ask('POST', `/containers/${name}/start`);
    const next = lab.ask(method, `/containers/${name}/${what}`);
    await lab.run(0);
    await lab.run(2);
    expect([(await start).status, (await next).status]).toEqual([204, status]);
    expect((await lab.get(`/containers/${name}/json`)).State.Status).toBe(state);
  });
});

describe('node-local networks', () => {
  it('API-37: network create reports all subnet errors in one message', async () => {
    const Config = [{ Subnet: '10.9.1.0/16', Gateway: '10.8.0.1' }, { Subnet: 'x' }];
    expect(await lab.ask('POST', '/networks/create', { Name: 'wrong', IPAM: { Config } })).toMatchObject({
      status: 400,
      json: {
        message: [
          'invalid network config:',
          '* invalid subnet 10.9.1.0/16: it should be 10.9.0.0/16',
          "* invalid gateway 10.8.0.1: parent subnet 10.9.0.0/16 doesn't contain this address",
          '* invalid subnet x: invalid CIDR block notation',
        ].join('\n'),
      },
    });
  });

  it('API-37: a network with IPv6 gets an IPv6 subnet, and its containers get IPv4 and IPv6 addresses', async () => {
    await lab.must('POST', '/networks/create', { Name: 'six', EnableIPv6: true });
    const { Config } = (await lab.get('/networks/six')).IPAM;
    expect(Config.map(({ Subnet }: { Subnet: string }) => Subnet)).toEqual([
      expect.stringMatching(/^172\.\d+\.0\.0\/16$/),
      expect.stringMatching(/^fd[\da-f:]+::\/64$/),
    ]);
    await started('both', { HostConfig: { NetworkMode: 'six' } });
    const { GlobalIPv6Address, IPAddress } = (await lab.get('/containers/both/json')).NetworkSettings.Networks.six;
    const { output } = await lab.exec(await lab.container('both'), ['ip', '-o', 'addr', 'show', 'eth0']);
    expect(output).toContain(`inet ${IPAddress}/16`);
    expect(output).toContain(`inet6 ${GlobalIPv6Address}/64`);
  });

  it("API-42: container create refuses endpoint settings that the network doesn't support", async () => {
    const EndpointsConfig = { bridge: { IPAMConfig: { IPv4Address: '172.17.0.300' }, Aliases: ['a'] } };
    const body = { Image: 'alpine', NetworkingConfig: { EndpointsConfig } };
    const { status, json } = await lab.ask('POST', '/containers/create', body);
    expect([status, json.message.split('\n')]).toEqual([
      400,
      [
        'invalid config for network bridge: invalid endpoint settings:',
        '* user specified IP address is supported on user defined networks only',
        '* network-scoped alias is supported only for containers in user defined networks',
        '* invalid IPv4 address: 172.17.0.300',
        '* user specified IP address is supported only when connecting to networks with user configured subnets',
      ],
    ]);
  });
});

it('API-41: a container published on a range of host ports gets the first free port', async () => {
  const PortBindings = { '80/tcp': [{ HostPort: '8080-8081' }] };
  const ports: string[] = [];
  for (const name of ['first', 'second']) {
    await started(name, { HostConfig: { PortBindings } });
    ports.push((await lab.get(`/containers/${name}/json`)).NetworkSettings.Ports['80/tcp'][0].HostPort);
  }
  expect(ports).toEqual(['8080', '8081']);
  await lab.must('POST', '/containers/create?name=third', { Image: 'alpine', HostConfig: { PortBindings } });
  expect((await lab.askFor(1, 'POST', '/containers/third/start')).status).toBe(500);
});

it('API-80: `/info` returns only the fields of the requested API version', async () => {
  const fields = async (version: string) => Object.keys(await lab.get(`/v${version}/info`));
  expect(await fields('1.49')).toContain('FirewallBackend');
  expect(await fields('1.48')).not.toContain('FirewallBackend');
});

it('API-41: `docker top` shows the columns that its `ps` options select', async () => {
  await started('box');
  const top = (words: string) => lab.get(`/containers/box/top?ps_args=${encodeURIComponent(words)}`);
  expect(await top('-eo pid,cmd=WHAT')).toMatchObject({
    Titles: ['PID', 'WHAT'],
    Processes: [[expect.any(String), 'sleep 1000']],
  });
  expect((await top('ax')).Titles).toEqual(['PID', 'TTY', 'STAT', 'TIME', 'COMMAND']);
  expect((await top('-e')).Titles).toEqual(['PID', 'TTY', 'TIME', 'CMD']);
});

it('programs in a container detect whether their output is a terminal', async () => {
  const { output } = await lab.exec(await lab.container('box'), [
    'sh',
    '-c',
    'ls -d /etc /usr; ls -d /etc /usr | cat; test -t 1 && echo yes; [ -t 1 ] | cat || echo no',
  ]);
  expect(output).toBe('/etc  /usr\n/etc\n/usr\nyes\n');
});

it('CTRL-43: a manager reports its advertised address, and another node joins through it', async () => {
  const own = await Lab.create({ init: false });
  await own.must('POST', '/swarm/init', { ListenAddr: '0.0.0.0:2377', AdvertiseAddr: '10.0.0.1' });
  const { Swarm } = await own.get('/info');
  expect([Swarm.NodeAddr, Swarm.RemoteManagers[0].Addr]).toEqual(['10.0.0.1', '10.0.0.1:2377']);
  const JoinToken = (await own.get('/swarm')).JoinTokens.Worker;
  const join = own.ask(
    'POST',
    '/swarm/join',
    { ListenAddr: '0.0.0.0:2377', RemoteAddrs: ['10.0.0.1:2377'], JoinToken },
    'swarm-2',
  );
  await own.run(0);
  await own.run(2);
  expect(await join).toMatchObject({ status: 200 });
  expect(await own.get('/nodes')).toHaveLength(2);
});

describe("containers that can't start", () => {
  it.each([
    [
      { Devices: [{ PathOnHost: '/nosuch' }] },
      /^error gathering device information while adding custom device "\/nosuch": /,
    ],
    [
      { DeviceRequests: [{ Count: -1, Capabilities: [['gpu']] }] },
      /^could not select device driver "" with capabilities: \[\[gpu\]\]$/,
    ],
    [{ Links: ['alone:db'] }, /^container [\da-f]{64} not attached to default bridge network$/],
  ])("API-42: container start fails with the engine's error for the host config %j", async (HostConfig, why) => {
    if ('Links' in HostConfig) await started('alone', { HostConfig: { NetworkMode: 'none' } });
    const { Id } = await lab.must('POST', '/containers/create', { Image: 'alpine', HostConfig });
    expect(await lab.askFor(1, 'POST', `/containers/${Id}/start`)).toMatchObject({
      status: 500,
      json: { message: expect.stringMatching(why) },
    });
  });

  it('a container whose command is a directory fails to start', async () => {
    const { Id } = await lab.must('POST', '/containers/create', { Image: 'alpine', Cmd: ['/etc'] });
    const { json } = await lab.askFor(1, 'POST', `/containers/${Id}/start`);
    expect(json.message).toMatch(/exec: "\/etc": is a directory: permission denied/);
  });
});

it('an image committed from a container keeps its exposed ports, stop signal and volumes', async () => {
  const config = { Image: 'alpine', ExposedPorts: { '80/tcp': {} }, StopSignal: 'SIGINT', Volumes: { '/v': {} } };
  await lab.must('POST', '/containers/create?name=model', config);
  await lab.must('POST', '/commit?container=model&repo=copy');
  expect((await lab.get('/images/copy/json')).Config).toMatchObject({
    ExposedPorts: { '80/tcp': {} },
    StopSignal: 'SIGINT',
    Volumes: { '/v': {} },
  });
});

it('API-70: a volume with tmpfs driver options is mounted as a tmpfs', async () => {
  const DriverOpts = { type: 'tmpfs', device: 'tmpfs', o: 'size=1m' };
  await lab.must('POST', '/volumes/create', { Name: 'quick', DriverOpts });
  await started('mounted', { HostConfig: { Binds: ['quick:/t'] } });
  const { output } = await lab.exec(await lab.container('mounted'), ['sh', '-c', 'mount; cat /proc/mounts; df /t']);
  expect(output.split('\n').filter((line) => / \/t( |$)/.test(line))).toEqual([
    'tmpfs on /t type tmpfs (rw,relatime,size=1024k)',
    'tmpfs /t tmpfs rw,relatime,size=1024k 0 0',
    'tmpfs                     1024         0      1024   0% /t',
  ]);
});

it('API-60: a container of an image with only one program (tianon/true) runs and exits with code 0', async () => {
  await lab.askFor(60, 'POST', '/images/create?fromImage=tianon/true&tag=latest');
  await lab.must('POST', '/containers/create?name=tiny', { Image: 'tianon/true', Cmd: ['/true'] });
  await lab.askFor(2, 'POST', '/containers/tiny/start');
  expect((await lab.get('/containers/tiny/json')).State).toMatchObject({ Status: 'exited', ExitCode: 0 });
});

it('API-60: a container whose command is a non-executable file fails to start', async () => {
  const { Id } = await lab.must('POST', '/containers/create', { Image: 'alpine', Cmd: ['/etc/passwd'] });
  const { json } = await lab.askFor(1, 'POST', `/containers/${Id}/start`);
  expect(json.message).toMatch(/exec: "\/etc\/passwd": permission denied/);
});

it('removing an image deletes its unshared layers, but only untags it while a container runs it', async () => {
  await lab.askFor(60, 'POST', '/images/create?fromImage=redis&tag=7');
  await lab.must('POST', '/containers/create?name=user', { Image: 'redis:7' });
  await lab.askFor(1, 'POST', '/containers/user/start');
  expect(await lab.must('DELETE', '/images/redis:7?force=1')).toEqual([
    { Untagged: 'redis:7' },
    { Untagged: expect.stringMatching(/^redis@sha256:/) },
  ]);
  await lab.askFor(60, 'POST', '/images/create?fromImage=redis&tag=7');
  await lab.askFor(1, 'DELETE', '/containers/user?force=1');
  const steps = await lab.must('DELETE', '/images/redis:7');
  expect(steps.map((step: object) => Object.keys(step)[0])).toEqual(['Untagged', 'Untagged', 'Deleted', 'Deleted']);
});

it('API-42: a container sees its ulimits and its memory, CPU, shm and tmpfs limits', async () => {
  const Ulimits = [{ Name: 'nofile', Soft: 100, Hard: 200 }];
  const Tmpfs = { '/t': 'size=1m,mode=700' };
  const HostConfig = { Memory: 64 * 1024 ** 2, NanoCpus: 5e8, ShmSize: 1024 ** 2, Ulimits, Tmpfs };
  await started('limited', { HostConfig });
  const asked =
    'ulimit -n; ulimit -Hn; mount | grep "on /t "; cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/cpu.max; df /dev/shm | tail -1; ip -6 -o addr show lo';
  const { output } = await lab.exec(await lab.container('limited'), ['sh', '-c', asked]);
  expect(output.split('\n').map((line) => line.replace(/ +/g, ' '))).toEqual([
    '100',
    '200',
    'tmpfs on /t type tmpfs (rw,nosuid,nodev,noexec,relatime,size=1024k,mode=700)',
    '67108864',
    '50000 100000',
    expect.stringMatching(/^shm 1024 /),
    expect.stringContaining('inet6 ::1/128 scope host'),
    '',
  ]);
});

it('API-42: container stop sends the signal that the request names', async () => {
  await started('killed', { Cmd: ['sh', '-c', 'trap "exit 3" TERM; while :; do sleep 1; done'] });
  await lab.askFor(2, 'POST', '/v1.51/containers/killed/stop?signal=KILL');
  expect((await lab.get('/containers/killed/json')).State.ExitCode).toBe(137);
});
