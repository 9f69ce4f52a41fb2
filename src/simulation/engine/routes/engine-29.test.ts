import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Lab } from '../testing/lab';

describe('Docker Engine 29', () => {
  let lab: Lab;
  const ask = (line: string, body?: object) => {
    const [method = '', path = ''] = line.split(' ');
    return lab.ask(method, path, body && JSON.stringify(body));
  };
  beforeAll(async () => {
    lab = await Lab.create({ profile: '29', registry: 'offline', nodes: 1 });
    await ask('POST /networks/create', { Name: 'br' });
    await ask('POST /containers/create?name=plain', { Image: 'alpine' });
    await ask('POST /containers/create?name=other', { Image: 'nginx', HostConfig: { NetworkMode: 'br' } });
    await lab.askFor(2, 'POST', '/containers/plain/start');
    await lab.askFor(2, 'POST', '/containers/other/start');
  });
  afterAll(() => lab.live.close());

  it.each([
    ['1.40', 'plain', ['EndpointID', 'Gateway', 'IPAddress'], 'GraphDriver'],
    ['1.51', 'other', [], 'GraphDriver'],
    ['1.52', 'plain', [], 'Storage'],
  ])(
    "API-41: on engine 29, inspect with API %s shows that version's fields for the container %s",
    async (version, name, old, storage) => {
      const { json } = await ask(`GET /v${version}/containers/${name}/json`);
      expect(Object.keys(json.NetworkSettings)).toEqual(
        expect.arrayContaining(['SandboxID', 'SandboxKey', 'Ports', 'Networks', ...old]),
      );
      expect('IPAddress' in json.NetworkSettings).toBe(old.length > 0);
      expect('HairpinMode' in json.NetworkSettings).toBe(false);
      expect(json).toHaveProperty(storage);
      expect('ImageManifestDescriptor' in json).toBe(version !== '1.40');
    },
  );

  it("API-63: on engine 29, an image's ID is its repo digest, and its listed size includes unpacked data", async () => {
    const [{ Id, Size, RepoDigests, Containers }] = (await ask('GET /images/json?filters={"reference":["alpine"]}'))
      .json;
    expect(RepoDigests).toEqual([`alpine@${Id}`]);
    expect(Containers).toBe(1);
    const { json } = await ask(`GET /images/alpine@${Id}/json`);
    expect(json.Size).toBeLessThan(Size);
    expect(json).not.toHaveProperty('Author');
    expect((await ask('GET /v1.51/images/alpine/json')).json).toMatchObject({ Author: '', Config: { Labels: null } });
  });

  it('API-63: engine 29 removes an extra tag, but not the last tag of an image that a container uses', async () => {
    expect((await ask('POST /images/alpine/tag?repo=my&tag=1')).status).toBe(201);
    expect((await ask('DELETE /images/my:1')).json).toEqual([{ Untagged: 'my:1' }]);
    const { status, json } = await ask('DELETE /images/alpine');
    expect([status, json.message]).toEqual([
      409,
      expect.stringContaining('unable to delete alpine:latest (must be forced)'),
    ]);
  });

  it('system df on engine 29 counts shared image layers once', async () => {
    const { ImageUsage, Images, LayersSize } = (await ask('GET /system/df')).json;
    expect(ImageUsage).toMatchObject({ TotalCount: Images.length, TotalSize: LayersSize, ActiveCount: 2 });
    expect(LayersSize).toBeLessThan(2 * Images[0].Size);
    expect(await ask('GET /system/df?verbose=1')).not.toHaveProperty('json.Images');
    expect((await ask('GET /v1.51/system/df')).json).not.toHaveProperty('ImageUsage');
  });

  it('engine 29 refuses a route for API versions before the one that introduced it', async () => {
    expect((await ask('GET /images/alpine/attestations')).json).toEqual([]);
    expect((await ask('GET /v1.54/images/alpine/attestations')).json.message).toBe(
      'GET /images/{name:.*}/attestations requires minimum API version 1.55',
    );
  });

  it.each([
    ['networks', { Name: 'x', IPAM: { Config: [{ Subnet: 'web' }] } }, `netip.ParsePrefix("web"): no '/'`],
    ['containers', { Image: 'alpine', ExposedPorts: { 'a/tcp': {} } }, "invalid port 'a': invalid syntax"],
    ['containers', { Image: 'alpine', HostConfig: { Dns: ['web'] } }, 'ParseAddr("web"): unable to parse IP'],
    [
      'services',
      { Name: 'x', EndpointSpec: { Ports: [{ TargetPort: 'a' }] } },
      'json: cannot unmarshal string into Go struct field PortConfig.ServiceSpec.EndpointSpec.Ports.TargetPort of type uint32',
    ],
  ])(
    'API-10: engine 29 refuses a create request for %s with an invalid address or port as invalid JSON',
    async (kind, body, why) => {
      expect(await ask(`POST /v1.44/${kind}/create`, body)).toEqual({
        status: 400,
        json: { message: `invalid JSON: ${why}` },
      });
    },
  );

  it('API-41: engine 29 warns about deprecated container settings, and refuses removed ones', async () => {
    const create = (version: string, more: object) =>
      ask(`POST /v${version}/containers/create`, { Image: 'alpine', ...more });
    const warnings = async (version: string, more: object) => (await create(version, more)).json.Warnings;
    const MacAddress = '02:42:ac:11:00:98';
    expect(await warnings('1.51', { MacAddress })).toEqual([
      expect.stringContaining('MacAddress field is now deprecated'),
    ]);
    expect(await warnings('1.52', { MacAddress })).toEqual([]);
    expect(await warnings('1.52', { HostConfig: { PortBindings: { '80/tcp': [] } } })).toEqual([
      expect.stringContaining('80/tcp'),
    ]);
    expect(await warnings('1.52', { HostConfig: { Links: ['plain:p'] } })).toEqual([
      expect.stringContaining('Links on the default bridge network are deprecated'),
    ]);
    expect((await create('1.40', { HostConfig: { Capabilities: ['ALL'] } })).status).toBe(400);
    expect((await create('1.44', { HostConfig: { PortBindings: { '0/tcp': [] } } })).json.message).toBe(
      'invalid port specification: "0/tcp"',
    );
  });

  it('engine 29 explains an invalid query parameter, with status 400 except on restart', async () => {
    const bad = 'invalid timestamp "soon": invalid seconds "soon": invalid syntax';
    const refused = (message: string) => ({ status: 400, json: { message } });
    expect(await ask('GET /containers/plain/logs?stdout=1&since=soon')).toEqual(
      refused(`invalid value for "since": ${bad}`),
    );
    expect(await ask('GET /events?until=soon')).toEqual(refused(`invalid value for 'until': ${bad}`));
    expect(await ask('GET /containers/plain/logs')).toEqual(
      refused("must specify at least one of 'stdout' or 'stderr'"),
    );
    expect((await ask('POST /containers/plain/stop?t=soon')).status).toBe(400);
    expect((await ask('POST /containers/plain/restart?t=soon')).status).toBe(500);
  });

  it('API-72: on engine 29, the format of event and log streams follows the request and its API version', async () => {
    const stream = async (path: string, accept = '') => {
      const answer = await lab.live.request('swarm-1', { method: 'GET', path, headers: { accept } });
      let text = '';
      answer.stream?.({
        write: (chunk) => {
          text += chunk;
        },
        end: () => {},
        onClose: () => {},
      });
      await lab.run(1);
      return { type: Object.entries(answer.headers).find(([name]) => /^content-type$/i.test(name))?.[1], text };
    };
    const events = `/events?since=1&until=${Math.ceil(lab.now)}&filters=${encodeURIComponent('{"event":["start"]}')}`;
    const old = await stream(`/v1.51${events}`);
    expect([old.type, JSON.parse(old.text.split('\n')[0]!).status]).toEqual(['application/json', 'start']);
    const plain = await stream(events, 'text/html, application/json-seq;q=0.5');
    expect([plain.type, plain.text.startsWith('\x1e{"Type"'), plain.text.includes('"status"')]).toEqual([
      'application/json-seq',
      true,
      false,
    ]);
    const logs = await stream('/containers/plain/logs?stdout=1&format=json');
    expect([logs.type, JSON.parse(logs.text)]).toEqual([
      'application/x-ndjson',
      expect.objectContaining({ Source: 'stdout', Line: expect.stringContaining('serving on') }),
    ]);
  });

  it('ORCH-114: on engine 29, a task whose image cannot be pulled reports the registry error', async () => {
    await lab.service('lost', { Image: 'nosuch/image:1' });
    await lab.run(5);
    const [task] = await lab.tasks('lost');
    expect(task?.Status.Err).toMatch(
      /^failed to resolve reference "docker.io\/nosuch\/image:1": failed to do request: Head "https:\/\/registry-1.docker.io\/v2\/nosuch\/image\/manifests\/1": dial tcp: /,
    );
  });

  it('API-26: service swap needs a memory limit and API 1.52, and top-level Networks work only before 1.44', async () => {
    const network = await lab.network('back');
    const create = (version: string, Name: string, Resources: object) => {
      const TaskTemplate = { ContainerSpec: { Image: 'alpine' }, Resources };
      return ask(`POST /v${version}/services/create`, { Name, TaskTemplate, Networks: [{ Target: 'back' }] });
    };
    const Limits = { MemoryBytes: 64_000_000 };
    await create('1.52', 'new', { Limits, SwapBytes: 1_000 });
    await create('1.43', 'old', { Limits, SwapBytes: 1_000 });
    expect((await create('1.52', 'bad', { SwapBytes: 1_000 })).json.message).toBe(
      'memory swap provided, but no memory-limit was set',
    );
    const specOf = async (name: string) => (await lab.get(`/services/${name}`)).Spec.TaskTemplate;
    expect(await specOf('new')).toMatchObject({ Resources: { SwapBytes: 1_000 } });
    expect(await specOf('new')).not.toHaveProperty('Networks');
    expect(await specOf('old')).toMatchObject({ Resources: { Limits }, Networks: [{ Target: network }] });
    expect((await specOf('old')).Resources).not.toHaveProperty('SwapBytes');
  });

  it('API-36: on engine 29, network inspect reports address usage, and the list omits Containers', async () => {
    const { json } = await ask('GET /networks/br');
    const [subnet = ''] = Object.keys(json.Status.IPAM.Subnets);
    expect(json.IPAM.Config[0].Subnet).toBe(subnet);
    // The used addresses are the first, the last, the gateway's and one container's.
    expect(json.Status.IPAM.Subnets[subnet]).toEqual({ IPsInUse: 4, DynamicIPsAvailable: 65_532 });
    expect(await ask('GET /v1.51/networks/br')).not.toHaveProperty('json.Status');
    const filters = encodeURIComponent('{"name":["ngres"]}');
    const [ingress] = (await ask(`GET /networks?filters=${filters}`)).json;
    expect([ingress.Name, 'Containers' in ingress]).toEqual(['ingress', false]);
  });

  it('ALLOC-13: on engine 29, a subnet such as 0.0.0.0/24 requests a free subnet of that size', async () => {
    const subnetOf = async (Name: string, Driver: string, Subnet: string) => {
      await ask('POST /networks/create', { Name, Driver, IPAM: { Config: [{ Subnet }] } });
      await lab.run(1);
      return (await ask(`GET /networks/${Name}`)).json.IPAM.Config[0].Subnet;
    };
    expect(await subnetOf('small', 'bridge', '0.0.0.0/24')).toMatch(/^172\.\d+\.0\.0\/24$/);
    expect(await subnetOf('half', 'overlay', '0.0.0.0/25')).toMatch(/^10\.0\.\d+\.0\/25$/);
  });

  it('API-35: since API 1.52, an unallocated swarm network makes lookups of others by name fail, as in Docker', async () => {
    const id = await lab.network('seen');
    await lab.run(1);
    const { Subnet } = (await ask('GET /networks/seen')).json.IPAM.Config[0];
    await ask('POST /networks/create', { Name: 'lap', Driver: 'overlay', IPAM: { Config: [{ Subnet }] } });
    await lab.run(1);
    const statuses = [
      '/networks/seen',
      `/networks/${id}`,
      '/networks/seen?scope=swarm',
      '/v1.51/networks/seen',
      '/networks/br',
    ];
    expect(await Promise.all(statuses.map(async (path) => (await ask(`GET ${path}`)).status))).toEqual([
      404, 200, 200, 200, 200,
    ]);
    await ask('DELETE /networks/lap');
    expect((await ask('GET /networks/seen')).status).toBe(200);
  });

  it('API-36: managers count the used addresses of a whole network, and a node only its own', async () => {
    const id = await lab.network('shared');
    const TaskTemplate = { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target: 'shared' }] };
    const service = await ask('POST /services/create', { Name: 'sharing', TaskTemplate });
    await lab.run(10);
    const used = async (term: string) => {
      const { json } = await ask(`GET /networks/${term}`);
      return (Object.values(json.Status.IPAM.Subnets) as { IPsInUse: number }[]).map(({ IPsInUse }) => IPsInUse);
    };
    // Both count the first and last address, the gateway, a task and the load balancer; the managers also count the
    // virtual IP.
    expect([await used('shared'), await used(id)]).toEqual([[6], [5]]);
    const { Subnet } = (await ask('GET /networks/shared')).json.IPAM.Config[0];
    await ask('POST /networks/create', { Name: 'lap', Driver: 'overlay', IPAM: { Config: [{ Subnet }] } });
    await lab.run(1);
    expect([await used('shared'), await used('shared?scope=swarm')]).toEqual([[5], [6]]);
    await ask('DELETE /networks/lap');
    await ask(`DELETE /services/${service.json.ID}`);
  });

  it('API-42: on engine 29, a container can have a static address in an automatically chosen subnet', async () => {
    const { Subnet } = (await ask('GET /networks/br')).json.IPAM.Config[0];
    const address = (last: number) => Subnet.replace(/\d+\/.*/, String(last));
    const make = (name: string, IPv4Address: string) => {
      const EndpointsConfig = { br: { IPAMConfig: { IPv4Address } } };
      const body = { Image: 'nginx', HostConfig: { NetworkMode: 'br' }, NetworkingConfig: { EndpointsConfig } };
      return ask(`POST /containers/create?name=${name}`, body);
    };
    expect((await make('fixed', address(77))).status).toBe(201);
    expect((await make('outside', '10.1.1.1')).json.message).toContain(
      'no configured subnet contains IP address 10.1.1.1',
    );
  });

  it("API-42: engine 29 looks for GPUs through CDI, and fails the container's start if there is none", async () => {
    const DeviceRequests = [{ Count: -1, Capabilities: [['gpu']] }];
    await ask('POST /containers/create?name=card', { Image: 'nginx', HostConfig: { DeviceRequests } });
    const { json } = await lab.askFor(1, 'POST', '/containers/card/start');
    expect(json.message).toBe('failed to discover GPU vendor from CDI: no known GPU vendor found');
  });

  it("API-42: a container's per-device I/O limits can be updated since API 1.55", async () => {
    await ask('POST /containers/create?name=limited', { Image: 'nginx' });
    const limits = [{ Path: '/dev/sda', Rate: 1_048_576 }];
    const changed = async (version: string) => {
      await ask(`POST /${version}/containers/limited/update`, { BlkioDeviceReadBps: limits });
      return (await ask('GET /containers/limited/json')).json.HostConfig.BlkioDeviceReadBps;
    };
    expect(await changed('v1.54')).toBeNull();
    expect(await changed('v1.55')).toEqual(limits);
  });

  it('API-35: the count of free addresses in an IPv6 subnet fits an unsigned 64-bit integer', async () => {
    const Config = [{ Subnet: 'fd00:7::/64' }];
    await ask('POST /networks/create', { Name: 'six', Driver: 'bridge', EnableIPv6: true, IPAM: { Config } });
    const { Subnets } = (await ask('GET /networks/six')).json.Status.IPAM;
    expect(BigInt(JSON.stringify(Subnets['fd00:7::/64'].DynamicIPsAvailable))).toBeLessThan(2n ** 64n);
  });
});
