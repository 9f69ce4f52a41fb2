import { afterEach, expect, it } from 'vitest';
import { Lab } from '../testing/lab';

let lab: Lab;
afterEach(() => lab.live.close());

async function engine(profile: '20.10' | '28') {
  lab = await Lab.create({ profile, nodes: 1 });
  await lab.askFor(60, 'POST', '/images/create?fromImage=alpine&tag=latest');
}

async function started(HostConfig: object) {
  const { Id } = await lab.must('POST', '/containers/create', { Image: 'alpine', Cmd: ['sleep', '9'], HostConfig });
  return lab.askFor(2, 'POST', `/containers/${Id}/start`);
}

it('ALLOC-51: a container fails to start if it binds a port to an address that the machine lacks', async () => {
  const ports = (HostIp: string) => ({ PortBindings: { '80/tcp': [{ HostIp, HostPort: '8099' }] } });
  await engine('20.10');
  const endpoint = String.raw`driver failed programming external connectivity on endpoint \w+ \([\da-f]{64}\): `;
  expect((await started(ports('1.2.3.4'))).json.message).toMatch(
    new RegExp(
      `^${endpoint}Error starting userland proxy: listen tcp4 1.2.3.4:8099: bind: cannot assign requested address$`,
    ),
  );
  await engine('28');
  for (const address of ['127.0.0.1', '172.17.0.1']) expect((await started(ports(address))).status).toBe(204);
  expect((await started(ports('1.2.3.4'))).json.message).toMatch(
    new RegExp(
      `^failed to set up container networking: ${endpoint}failed to bind host port for 1.2.3.4:8099:172.17.0.4:80/tcp: cannot assign requested address$`,
    ),
  );
});

it('ALLOC-51: a host port can be bound once per address, or once for all addresses', async () => {
  const open = async (HostIp: string, HostPort: string) => {
    const { status, json } = await started({ PortBindings: { '80/tcp': [{ HostIp, HostPort }] } });
    return status === 204 ? 'open' : json.message.replace(/^.*\): /, '');
  };
  const ask = async () => [
    await open('127.0.0.1', '8080'),
    await open('172.17.0.1', '8080'),
    await open('127.0.0.1', '8080'),
    await open('', '8080'),
    await open('', '8081'),
    await open('127.0.0.1', '8081'),
    await open('', '8081'),
  ];
  const taken = (place: string) => `Bind for ${place} failed: port is already allocated`;
  const inUse = (place: string) => `Error starting userland proxy: listen tcp4 ${place}: bind: address already in use`;
  await engine('20.10');
  const own = [taken('127.0.0.1:8080'), inUse('0.0.0.0:8080'), 'open', inUse('127.0.0.1:8081'), taken('0.0.0.0:8081')];
  expect(await ask()).toEqual(['open', 'open', ...own]);
  await engine('28');
  const all = [taken('127.0.0.1:8080'), taken('127.0.0.1:8080'), 'open', taken('0.0.0.0:8081'), taken('0.0.0.0:8081')];
  expect(await ask()).toEqual(['open', 'open', ...all]);
});

it('API-41: 20.10 ignores volume subpaths, checks IpcMode only at start, and has no prune filter "all"', async () => {
  await engine('20.10');
  const part = { Type: 'volume', Source: 'data', Target: '/v', VolumeOptions: { Subpath: 'nosuch' } };
  expect((await started({ Mounts: [part] })).status).toBe(204);
  expect((await started({ IpcMode: 'bogus' })).json.message).toBe('Invalid IPC mode: bogus');
  expect(await lab.ask('POST', '/volumes/prune?filters={"all":["1"]}')).toEqual({
    status: 400,
    json: { message: "Invalid filter 'all'" },
  });
});

it("TALK-3: a container's first process gets the environment variables of its links", async () => {
  await engine('28');
  const run = async (name: string, body: object) => {
    const { Id } = await lab.must('POST', `/containers/create?name=${name}`, { Image: 'alpine', ...body });
    await lab.askFor(2, 'POST', `/containers/${Id}/start`);
  };
  await run('db', { Cmd: ['sleep', '99'], ExposedPorts: { '90/tcp': {} } });
  await run('web', { Cmd: ['env'], HostConfig: { Links: ['db:store'] } });
  const { daemon } = lab.live.cluster.machine('swarm-1');
  const lines = daemon.containers.get('web').logs.read({ stdout: true, stderr: true });
  expect(lines.map(({ text }) => text)).toContain('STORE_PORT=tcp://172.17.0.2:90');
});

it('ALLOC-47: ip -6 route in a container prints the same routes as a real kernel (recorded)', async () => {
  await engine('28');
  const IPAM = { Config: [{ Subnet: '2001:db8::/64' }] };
  await lab.must('POST', '/networks/create', { Name: 'v6', EnableIPv6: true, IPAM });
  const HostConfig = { NetworkMode: 'v6' };
  const { Id } = await lab.must('POST', '/containers/create?name=six', {
    ...{
      Image: 'alpine',
      Cmd: ['sh', '-c', 'ip -6 route; ip -6 addr show eth0 | grep -c "inet6 fe80::.*/64 scope link"'],
    },
    HostConfig,
  });
  await lab.askFor(2, 'POST', `/containers/${Id}/start`);
  const { daemon } = lab.live.cluster.machine('swarm-1');
  const lines = daemon.containers.get('six').logs.read({ stdout: true, stderr: true });
  expect(lines.map(({ text }) => text)).toEqual([
    '2001:db8::/64 dev eth0  metric 256 ',
    'fe80::/64 dev eth0  metric 256 ',
    'default via 2001:db8::1 dev eth0  metric 1024 ',
    'multicast ff00::/8 dev eth0  metric 256 ',
    '1',
  ]);
});
