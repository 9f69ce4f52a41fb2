import { afterEach, describe, expect, it } from 'vitest';
import { materializeBytes } from '../../../formats/lazy-bytes';
import { readTar } from '../../unix/archive/tar';
import { Lab } from '../testing/lab';

let lab: Lab;
afterEach(() => lab.live.close());

describe('behaviour that the test suites of other Docker clients expect', () => {
  it('a container gets the IP and MAC address that it requested, on a network with a custom subnet', async () => {
    lab = await Lab.create({ profile: '20.10', registry: 'offline' });
    const own = { IPAM: { Config: [{ Subnet: '172.28.0.0/16' }] } };
    await lab.must('POST', '/networks/create', { Name: 'own', ...own });
    await lab.must('POST', '/networks/create', { Name: 'pool' });
    const start = async (network: string) => {
      const settings = { IPAMConfig: { IPv4Address: '172.28.5.24' }, MacAddress: '02:42:ac:11:00:0a' };
      const { Id } = await lab.must('POST', '/containers/create', {
        Image: 'alpine',
        HostConfig: { NetworkMode: network },
        NetworkingConfig: { EndpointsConfig: { [network]: settings } },
      });
      const { status } = await lab.askFor(2, 'POST', `/containers/${Id}/start`);
      return { status, networks: (await lab.get(`/containers/${Id}/json`)).NetworkSettings.Networks };
    };
    const { status, networks } = await start('own');
    expect([status, networks.own.IPAddress, networks.own.MacAddress]).toEqual([
      204,
      '172.28.5.24',
      '02:42:ac:11:00:0a',
    ]);
    expect((await start('pool')).status).toBe(400);
    // A later connect can't set the MAC address, but inspect shows it until the container starts.
    const { Id } = await lab.must('POST', '/containers/create', { Image: 'alpine', Cmd: ['sleep', '9'] });
    const MacAddress = '02:42:ac:11:00:0b';
    await lab.must('POST', '/networks/own/connect', { Container: Id, EndpointConfig: { MacAddress } });
    const shown = async () => (await lab.get(`/containers/${Id}/json`)).NetworkSettings.Networks.own.MacAddress;
    expect(await shown()).toBe(MacAddress);
    await lab.askFor(2, 'POST', `/containers/${Id}/start`);
    expect(await shown()).not.toBe(MacAddress);
  });

  it('volume prune keeps volumes with driver options, and swarm inspect shows the default address pool', async () => {
    lab = await Lab.create({ profile: '20.10', registry: 'offline' });
    await lab.must('POST', '/volumes/create', { Name: 'plain' });
    await lab.must('POST', '/volumes/create', { Name: 'ram', DriverOpts: { type: 'tmpfs', device: 'tmpfs' } });
    expect((await lab.must('POST', '/volumes/prune')).VolumesDeleted).toEqual(['plain']);
    await lab.must('POST', '/swarm/leave?force=1', undefined, 'swarm-3');
    const wish = { ListenAddr: '0.0.0.0:2377', AdvertiseAddr: '192.168.99.103' };
    await lab.must('POST', '/swarm/init', wish, 'swarm-3');
    // A request right after init already sees the node's name (aiodocker).
    const [node] = await lab.get('/nodes', 'swarm-3');
    expect([node.Description.Hostname, node.Status.State]).toEqual(['swarm-3', 'ready']);
    expect((await lab.get('/swarm', 'swarm-3')).DefaultAddrPool).toEqual(['10.0.0.0/8']);
  });

  it("a container's hosts, hostname and resolv.conf are empty before it starts, and remain after it exits", async () => {
    lab = await Lab.create({ profile: '20.10', registry: 'offline' });
    await lab.must('POST', '/networks/create', { Name: 'own' });
    const texts = async (id: string) => {
      const read = async (name: string) => {
        const path = `/containers/${id}/archive?path=/etc/${name}`;
        const { status, bytes } = await lab.live.request('swarm-1', { method: 'GET', path, headers: {} });
        expect(status).toBe(200);
        return new TextDecoder().decode(readTar(materializeBytes(bytes!))[0]?.data);
      };
      return { hosts: await read('hosts'), hostname: await read('hostname'), conf: await read('resolv.conf') };
    };
    for (const [network, line, server] of [
      ['bridge', /^172\.17\.0\.2\t/m, '192.168.99.1'],
      ['own', undefined, '127.0.0.11'],
    ] as const) {
      const { Id } = await lab.must('POST', '/containers/create', {
        Image: 'alpine',
        Cmd: ['true'],
        HostConfig: { NetworkMode: network },
      });
      expect(await texts(Id)).toEqual({ hosts: '', hostname: '', conf: '' });
      expect((await lab.askFor(5, 'POST', `/containers/${Id}/start`)).status).toBe(204);
      expect((await lab.get(`/containers/${Id}/json`)).State.Status).toBe('exited');
      const { hosts, hostname, conf } = await texts(Id);
      expect(hostname).toBe(`${Id.slice(0, 12)}\n`);
      expect(conf).toContain(`nameserver ${server}\n`);
      expect(hosts).toContain('127.0.0.1\tlocalhost\n');
      // The container has its own line in /etc/hosts only if it is on a network with DNS names (recorded).
      if (line) expect(hosts).toMatch(line);
      else expect(hosts).not.toContain(Id.slice(0, 12));
    }
  });

  it('plugin routes return 404 for a missing plugin, and Docker Hub refuses a too short password', async () => {
    lab = await Lab.create();
    const missing = { status: 404, json: { message: 'plugin "a/b" not found' } };
    for (const path of ['a/b/enable?timeout=30', 'a/b/disable', 'a/b/set'])
      expect(await lab.ask('POST', `/plugins/${path}`)).toMatchObject(missing);
    expect(await lab.ask('DELETE', '/plugins/a/b')).toMatchObject(missing);
    const logIn = (password: string, serveraddress?: string) =>
      lab.ask('POST', '/auth', { username: 'me', password, ...(serveraddress && { serveraddress }) });
    expect(await logIn('short')).toMatchObject({
      status: 401,
      json: { message: expect.stringMatching(/incorrect username or password$/) },
    });
    expect((await logIn('short', 'https://index.docker.io/v1/')).status).toBe(401);
    expect((await logIn('long enough')).status).toBe(200);
    expect((await logIn('short', 'localhost:5000')).status).toBe(200);
  });

  it('API-61, API-62: each write of a program reaches an attached client as one frame', async () => {
    lab = await Lab.create({ profile: '20.10', registry: 'offline' });
    const Cmd = ['sh', '-c', 'sleep 1; printf "one\\ntwo\\n"; echo three'];
    const { Id } = await lab.must('POST', '/containers/create', { Image: 'alpine', Cmd });
    const path = `/containers/${Id}/attach?stream=1&stdout=1&stderr=1`;
    const attached = await lab.live.request('swarm-1', { method: 'POST', path, headers: {} });
    const frames: string[] = [];
    attached.stream!({
      write: (chunk) => frames.push(Buffer.from(chunk).subarray(8).toString()),
      end: () => frames.push('(end)'),
      onClose: () => {},
    });
    await lab.askFor(5, 'POST', `/containers/${Id}/start`);
    expect(frames).toEqual(['one\ntwo\n', 'three\n', '(end)']);
  });

  it('an image pulled by digest is found by name, and each API version shows its own image fields', async () => {
    lab = await Lab.create();
    const digest = `sha256:${'ab'.repeat(32)}`;
    expect((await lab.askFor(60, 'POST', `/images/create?fromImage=some/thing&tag=${digest}`)).status).toBe(200);
    const filters = (name: string) => `filters=${encodeURIComponent(JSON.stringify({ reference: [name] }))}`;
    const named = { RepoDigests: [`some/thing@${digest}`] };
    expect(await lab.get(`/images/json?${filters('some/thing')}`)).toEqual([
      expect.objectContaining({ ...named, RepoTags: [] }),
    ]);
    const [old] = await lab.get(`/v1.41/images/json?${filters('some/*')}`);
    expect(old).toMatchObject({ ...named, RepoTags: null, VirtualSize: 42_000_000 });
    expect(await lab.get(`/v1.40/images/json?filter=some/thing`)).toHaveLength(1);
    expect(await lab.get(`/images/json?${filters('some/thing:latest')}`)).toEqual([]);
    const shown = async (version: string) => {
      const image = await lab.get(`/${version}/images/some/thing@${digest}/json`);
      return ['VirtualSize', 'ContainerConfig']
        .filter((name) => name in image)
        .concat('Tty' in image.Config ? 'Tty' : []);
    };
    expect(await shown('v1.50')).toEqual([]);
    expect(await shown('v1.49')).toEqual(['Tty']);
    expect(await shown('v1.44')).toEqual(['ContainerConfig', 'Tty']);
    expect(await shown('v1.43')).toEqual(['VirtualSize', 'ContainerConfig', 'Tty']);
  });

  it('a container can be recreated from its inspect output, including its links and MAC address', async () => {
    lab = await Lab.create({ profile: '20.10', registry: 'offline' });
    await lab.must('POST', '/containers/create?name=db', { Image: 'alpine', Cmd: ['sleep', '100'] });
    await lab.askFor(2, 'POST', '/containers/db/start');
    const wish = { Image: 'alpine', Cmd: ['sleep', '100'], MacAddress: '92:d0:c6:0a:29:33' };
    await lab.must('POST', '/containers/create?name=web', { ...wish, HostConfig: { Links: ['db:store'] } });
    const { Config, HostConfig } = await lab.get('/containers/web/json');
    expect([Config.MacAddress, HostConfig.Links]).toEqual([wish.MacAddress, ['/db:/web/store']]);
    await lab.must('DELETE', '/containers/web');
    await lab.must('POST', '/containers/create?name=web', { ...Config, HostConfig });
    expect((await lab.get('/containers/web/json')).HostConfig.Links).toEqual(HostConfig.Links);
    expect((await lab.askFor(2, 'POST', '/containers/web/start')).status).toBe(204);
    const { Id } = await lab.must('POST', '/commit?container=web', {});
    const image = await lab.get(`/images/${Id}/json`);
    expect(image.Container).toBe((await lab.get('/containers/web/json')).Id);
    expect(image.ContainerConfig.Cmd).toEqual(wish.Cmd);
  });

  it('container inspect shows each mount with the requested mode and propagation', async () => {
    lab = await Lab.create({ profile: '20.10', registry: 'offline' });
    await lab.must('POST', '/containers/create?name=web', {
      Image: 'alpine',
      HostConfig: { Binds: ['/a:/a', '/b:/b:rw,rshared', 'data:/c', 'data2:/d:ro'] },
    });
    const { Mounts } = await lab.get('/containers/web/json');
    type Shown = { Mode: string; RW: boolean; Propagation: string };
    expect(Mounts.map(({ Mode, RW, Propagation }: Shown) => [Mode, RW, Propagation])).toEqual([
      ['', true, 'rprivate'],
      ['rw,rshared', true, 'rshared'],
      ['z', true, ''],
      ['ro', false, ''],
    ]);
  });
});
