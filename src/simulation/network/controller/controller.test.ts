import { describe, expect, it } from 'vitest';
import type { LocalNetwork } from '../libnetwork';
import { NetworkError } from '../libnetwork';
import { overlay, Testbed } from '../testing/testbed';

const base = {
  driver: 'bridge',
  subnets: [],
  internal: false,
  attachable: false,
  ipv6: false,
  options: {},
  labels: {},
};

const localLines =
  '127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\nfe00::\tip6-localnet\n' +
  'ff00::\tip6-mcastprefix\nff02::1\tip6-allnodes\nff02::2\tip6-allrouters\n';

function refusal(run: () => unknown): { reason: string; message: string } {
  try {
    run();
  } catch (error) {
    if (error instanceof NetworkError) return { reason: error.reason, message: error.message };
    throw error;
  }
  throw new Error('it was not refused');
}

describe("a node's network controller", () => {
  it('API-35: a node starts with bridge, host and none, and adds docker_gwbridge soon after ingress', () => {
    const bed = new Testbed({ nodes: 1 });
    const node = bed.nodes[0]!;
    expect(node.list().map((network) => [network.name, network.driver])).toEqual([
      ['bridge', 'bridge'],
      ['host', 'host'],
      ['none', 'null'],
    ]);
    expect(node.find('bridge')!.subnets[0]).toMatchObject({ subnet: '172.17.0.0/16', gateway: '172.17.0.1' });
    bed.join(overlay('ingress', { ingress: true }), node);
    expect(node.find('docker_gwbridge')).toBeUndefined();
    bed.settle();
    expect(node.list().map((network) => network.name)).toEqual([
      'bridge',
      'docker_gwbridge',
      'host',
      'ingress',
      'none',
    ]);
    expect(node.find('docker_gwbridge')!.subnets[0]!.gateway).toBe('172.18.0.1');
    expect(node.find('docker_gwbridge')!.id).toMatch(/^[0-9a-f]{64}$/);
  });

  it('API-35: a node finds a network by ID, name or unique ID prefix', () => {
    const node = new Testbed({ nodes: 1 }).nodes[0]!;
    const network = node.create({ ...base, name: 'br' });
    expect(node.find(network.id)).toBe(network);
    expect(node.find('br')).toBe(network);
    expect(node.find(network.id.slice(0, 12))).toBe(network);
    expect(node.find('')).toBeUndefined();
    expect(node.find('b')?.name ?? 'none').not.toBe('br');
  });

  it('API-37: a refused request to create or remove a network changes nothing', () => {
    const node = new Testbed({ nodes: 1 }).nodes[0]!;
    const br = node.create({ ...base, name: 'br' });
    expect(refusal(() => node.create({ ...base, name: 'br' }))).toEqual({
      reason: 'conflict',
      message: 'network with name br already exists',
    });
    expect(refusal(() => node.create({ ...base, name: 'host' })).reason).toBe('forbidden');
    expect(
      refusal(() => node.create({ ...base, name: 'x', subnets: [{ subnet: br.subnets[0]!.subnet }] })).message,
    ).toBe('invalid pool request: Pool overlaps with other one on this address space');
    expect(refusal(() => node.remove(node.find('bridge')!.id)).message).toBe(
      'bridge is a pre-defined network and cannot be removed',
    );
    expect(refusal(() => node.remove('nosuch')).message).toBe('network nosuch not found');
    expect(node.list().map((network) => network.name)).toEqual(['br', 'bridge', 'host', 'none']);
    node.remove(br.id);
    expect(node.find('br')).toBeUndefined();
  });

  it('API-37: a network with endpoints cannot be removed', () => {
    const bed = new Testbed({ nodes: 1 });
    const br = bed.nodes[0]!.create({ ...base, name: 'br' });
    const sandbox = bed.container(bed.nodes[0]!, { containerName: 'c1' });
    const { id } = sandbox.connect({ networkID: br.id });
    expect(refusal(() => bed.nodes[0]!.remove(br.id))).toEqual({
      reason: 'forbidden',
      message: `error while removing network: network br has active endpoints (name:"c1" id:"${id.slice(0, 12)}")`,
    });
    sandbox.close();
    bed.nodes[0]!.remove(br.id);
  });

  it("ALLOC-46: a node can't leave an overlay network until its last endpoint there is closed", () => {
    const bed = new Testbed({ nodes: 1 });
    const net = overlay('net');
    const sandbox = bed.task(bed.nodes[0]!, { name: 'web', vip: '10.0.1.2' }, net);
    bed.nodes[0]!.leaveOverlay(net.id);
    expect(bed.nodes[0]!.find('net')).toBeDefined();
    sandbox.close();
    bed.nodes[0]!.leaveOverlay(net.id);
    expect(bed.nodes[0]!.find('net')).toBeUndefined();
    expect(bed.nodes[0]!.endpoints(net.id)).toEqual({});
  });

  it("an overlay's subnet may overlap a config-only network, but not a bridge network", () => {
    const node = new Testbed({ nodes: 1 }).nodes[0]!;
    const net: LocalNetwork = { ...overlay('net'), subnets: [{ subnet: '10.7.0.0/24', gateway: '10.7.0.1' }] };
    const subnets = [{ subnet: '10.7.0.0/16' }];
    const plan = node.create({ ...base, name: 'plan', subnets, configOnly: true });
    node.joinOverlay(net, '10.7.0.5/24');
    node.leaveOverlay(net.id);
    node.remove(plan.id);
    node.create({ ...base, name: 'taken', subnets });
    expect(refusal(() => node.joinOverlay(net, '10.7.0.5/24')).message).toContain('overlap');
    expect(node.find('net')).toBeUndefined();
  });

  it('ALLOC-42, API-36: a node lists its load balancer as an endpoint, and updates its address', () => {
    const bed = new Testbed({ nodes: 2 });
    const net = overlay('collabnet');
    const node = bed.nodes[0]!;
    node.joinOverlay(net, '10.0.1.5/24');
    bed.nodes[1]!.joinOverlay(net, '10.0.1.6/24');
    const task = bed.task(node, { name: 'web', vip: '10.0.1.2' }, net);
    bed.task(bed.nodes[1]!, { name: 'web', vip: '10.0.1.2' }, net);
    const listed = node.endpoints(net.id);
    expect(Object.keys(listed)).toEqual([task.containerID, 'lb-collabnet']);
    expect(listed['lb-collabnet']).toMatchObject({
      Name: 'collabnet-endpoint',
      MacAddress: '02:42:0a:00:01:05',
      IPv4Address: '10.0.1.5/24',
      IPv6Address: '',
    });
    node.joinOverlay(net, '10.0.1.99/24');
    expect(node.endpoints(net.id)['lb-collabnet']!.IPv4Address).toBe('10.0.1.99/24');
  });

  it('API-36: the ingress sandbox has endpoints on ingress and docker_gwbridge until the node leaves', () => {
    const bed = new Testbed({ nodes: 1 });
    const ingress = overlay('ingress', { ingress: true });
    bed.nodes[0]!.joinOverlay(ingress, '10.0.0.2/24');
    expect(bed.nodes[0]!.endpoints(ingress.id)['ingress-sbox']).toMatchObject({ Name: 'ingress-endpoint' });
    bed.settle();
    const bridge = bed.nodes[0]!.find('docker_gwbridge')!;
    expect(bed.nodes[0]!.endpoints(bridge.id)['ingress-sbox']).toMatchObject({
      Name: 'gateway_ingress-sbox',
      MacAddress: '02:42:ac:12:00:02',
      IPv4Address: '172.18.0.2/16',
    });
    bed.nodes[0]!.leaveOverlay(ingress.id);
    expect(bed.nodes[0]!.endpoints(bridge.id)).toEqual({});
    bed.nodes[0]!.joinOverlay(ingress, '10.0.0.2/24');
    bed.nodes[0]!.leaveOverlay(ingress.id);
    bed.settle();
    expect(bed.nodes[0]!.endpoints(bridge.id)).toEqual({});
  });
});

describe("a container's network sandbox", () => {
  it.each([
    ['20.10', 'by network name, docker_gwbridge last', ['collabnet eth0', 'ingress eth1', 'other eth2'], 'eth3'],
    ['28', 'in joining order, docker_gwbridge second', ['collabnet eth3', 'ingress eth0', 'other eth2'], 'eth1'],
  ] as const)("ALLOC-47: Docker %s numbers a container's interfaces %s", (profile, _, named, gateway) => {
    const bed = new Testbed({ nodes: 1, profile });
    const [ingress, other, collab] = [overlay('ingress', { ingress: true }), overlay('other'), overlay('collabnet')];
    const task = bed.task(bed.nodes[0]!, { name: 'pub', vip: '10.0.1.2' }, ingress, other, collab);
    const names = task.endpoints.map((endpoint) => `${endpoint.networkName} ${endpoint.interfaceName}`);
    expect(names).toEqual(named);
    expect(task.gatewayEndpoint).toMatchObject({
      interfaceName: gateway,
      gateway: '172.18.0.1',
      networkName: 'docker_gwbridge',
    });
    expect(task.defaultRoute).toEqual(task.gatewayEndpoint);
    const bridge = bed.nodes[0]!.find('docker_gwbridge')!;
    expect(bed.nodes[0]!.endpoints(bridge.id)[task.containerID]!.Name).toBe(`gateway_${task.id.slice(0, 12)}`);
  });

  it.each([
    ['20.10', 'eth2'],
    ['28', 'eth0'],
  ] as const)(
    'a network connected later gets the next interface name; only Docker 28 reuses a freed name (%s)',
    (profile, again) => {
      const bed = new Testbed({ nodes: 1, profile });
      const node = bed.nodes[0]!;
      const [br2, br] = [node.create({ ...base, name: 'br2' }), node.create({ ...base, name: 'br' })];
      const c4 = bed.container(node, { containerName: 'c4' });
      c4.connect({ networkID: br2.id });
      c4.activate();
      expect(c4.connect({ networkID: br.id }).interfaceName).toBe('eth1');
      expect(c4.defaultRoute).toMatchObject({ networkName: 'br', interfaceName: 'eth1' });
      c4.disconnect(br2.id);
      expect(c4.connect({ networkID: br2.id }).interfaceName).toBe(again);
      expect(refusal(() => c4.connect({ networkID: br.id })).message).toBe(
        'endpoint with name c4 already exists in network br',
      );
      c4.disconnect(br.id);
      expect(refusal(() => c4.disconnect(br.id)).message).toBe(
        `container ${c4.containerID} is not connected to network br`,
      );
      expect(refusal(() => c4.connect({ networkID: 'nosuch' })).message).toBe('network nosuch not found');
    },
  );

  it('DISC-6: disconnecting removes /etc/hosts lines by name in Docker 20.10, and by address in 28', () => {
    const left = (profile: '20.10' | '28', hostname: string) => {
      const bed = new Testbed({ nodes: 1, profile });
      const node = bed.nodes[0]!;
      const [one, two] = [node.create({ ...base, name: 'one' }), node.create({ ...base, name: 'two' })];
      const other = bed.container(node, { containerName: 'other' });
      other.connect({ networkID: two.id });
      other.activate();
      const extraHosts = [
        { ip: '1.1.1.1', names: ['other'] },
        { ip: '2.2.2.2', names: ['box'] },
        { ip: '3.3.3.3', names: ['Other'] },
      ];
      const box = bed.container(node, { containerName: 'box', hostname, extraHosts });
      for (const network of [one, two]) box.connect({ networkID: network.id });
      box.activate();
      const lines = () => box.hosts().trim().split('\n').slice(6);
      box.disconnect(two.id);
      const before = lines();
      box.connect({ networkID: two.id });
      return [before, lines().slice(before.length)];
    };
    const [own, again] = ['172.18.0.2', '172.19.0.3'];
    expect(left('20.10', 'h')).toEqual([['2.2.2.2\tbox', '3.3.3.3\tOther'], [`${again}\th`]]);
    // With a dotted hostname, the container's lines end in its first label. The network doesn't know that name, so they
    // stay.
    expect(left('20.10', 'h.x')[0]).toEqual(['2.2.2.2\tbox', '3.3.3.3\tOther', `${own}\th.x h`, `${again}\th.x h`]);
    const given = ['1.1.1.1\tother', '2.2.2.2\tbox', '3.3.3.3\tOther'];
    expect(left('28', 'h')).toEqual([[...given, `${own}\th`], [`${again}\th`]]);
  });

  it.each(['20.10', '28'] as const)(
    "in Docker %s, a new interface doesn't take the name of the docker_gwbridge interface it replaces",
    (profile) => {
      const bed = new Testbed({ nodes: 1, profile });
      const node = bed.nodes[0]!;
      const [one, inside] = [overlay('one'), overlay('inside', { internal: true })];
      for (const [index, network] of [one, inside].entries()) node.joinOverlay(network, `10.0.${index + 1}.9/24`);
      const bridge = node.create({ ...base, name: 'bridged' });
      const box = bed.container(node);
      box.connect({ networkID: one.id, address: '10.0.1.3/24' });
      box.activate();
      expect(box.gatewayEndpoint?.interfaceName).toBe('eth1');
      expect(box.connect({ networkID: inside.id, address: '10.0.2.3/24' }).interfaceName).toBe('eth2');
      expect(box.connect({ networkID: bridge.id }).interfaceName).toBe('eth3');
      expect(box.gatewayEndpoint).toBeUndefined();
    },
  );

  it("network options set an interface's name prefix and MTU, and each prefix is numbered separately", () => {
    const bed = new Testbed({ nodes: 1 });
    const node = bed.nodes[0]!;
    const prefix = 'com.docker.network.container_iface_prefix';
    const mtu = 'com.docker.network.driver.mtu';
    const all: Record<string, string>[] = [{}, { [prefix]: 'foo' }, { [mtu]: '1300' }];
    const [one, two, three] = all.map((options, index) => node.create({ ...base, name: `n${index}`, options }));
    const box = bed.container(node);
    for (const network of [one!, two!]) box.connect({ networkID: network.id });
    box.activate();
    box.connect({ networkID: three!.id });
    const shown = box.endpoints.map(({ interfaceName, mtu: size }) => `${interfaceName} ${size}`);
    expect(shown).toEqual(['eth0 1500', 'foo0 1500', 'eth1 1300']);
  });

  it('DISC-1: as in Docker, a container that leaves its last network keeps 127.0.0.11, but gets no replies', () => {
    const bed = new Testbed({ nodes: 1, profile: '20.10' });
    const node = bed.nodes[0]!;
    const br = node.create({ ...base, name: 'br' });
    const box = bed.container(node);
    box.connect({ networkID: br.id });
    box.activate();
    box.disconnect(br.id);
    expect(box.resolvConf()).toBe('nameserver 127.0.0.11\noptions ndots:0\n');
    expect(box.resolve('nosuch', 'A').reply.silent).toBe(true);
  });

  it('a bridge network assigns the lowest free address, reuses freed ones, and derives the MAC from it', () => {
    const bed = new Testbed({ nodes: 1 });
    const node = bed.nodes[0]!;
    const br = node.create({ ...base, name: 'br' });
    const boxes = [0, 1, 2].map(() => {
      const sandbox = bed.container(node);
      sandbox.connect({ networkID: br.id });
      return sandbox;
    });
    const own = () => boxes.map((box) => box.endpoints[0]?.address);
    expect(own()).toEqual(['172.18.0.2/16', '172.18.0.3/16', '172.18.0.4/16']);
    expect(boxes[2]!.endpoints[0]).toMatchObject({ macAddress: '02:42:ac:12:00:04', gateway: '172.18.0.1' });
    boxes[1]!.close();
    const again = bed.container(node);
    expect(again.connect({ networkID: br.id }).address).toBe('172.18.0.3/16');
    expect(refusal(() => bed.container(node).connect({ networkID: br.id, address: '172.18.0.2' })).reason).toBe(
      'forbidden',
    );
  });

  it('DISC-6: /etc/hosts lists localhost, extra hosts, then the hostname on each network except ingress', () => {
    const bed = new Testbed({ nodes: 1 });
    const node = bed.nodes[0]!;
    const br = node.create({ ...base, name: 'br' });
    const c6 = bed.container(node, {
      hostname: '2426ff91861f',
      extraHosts: [
        { ip: '1.2.3.4', names: ['foo.local'] },
        { ip: '172.17.0.1', names: ['bar'] },
      ],
    });
    c6.connect({ networkID: br.id });
    expect(c6.hosts()).toBe(`${localLines}1.2.3.4\tfoo.local\n172.17.0.1\tbar\n172.18.0.2\t2426ff91861f\n`);
    const c3 = bed.container(node, { hostname: 'h3.example.com', domainname: 'dom.test' });
    c3.connect({ networkID: br.id });
    expect(c3.hosts()).toBe(`${localLines}172.18.0.3\th3.example.com.dom.test h3\n`);
    const task = bed.task(node, { name: 'pub' }, overlay('ingress', { ingress: true }), overlay('zz'), overlay('aa'));
    const lines = task.hosts().slice(localLines.length).trimEnd().split('\n');
    const names = lines.map(
      (line) => task.endpoints.find((one) => one.address.startsWith(`${line.split('\t')[0]}/`))?.networkName,
    );
    expect(names).toEqual(['zz', 'aa']);
  });

  it('a power cut removes sandboxes and overlays, and keeps local networks with all addresses free', () => {
    const bed = new Testbed({ nodes: 2 });
    const node = bed.nodes[0]!;
    const br = node.create({ ...base, name: 'br' });
    const [net, ingress] = [overlay('net'), overlay('ingress', { ingress: true })];
    bed.join(ingress, node);
    bed.settle();
    const plain = bed.container(node);
    plain.connect({ networkID: br.id });
    bed.task(node, { name: 'web', vip: '10.0.1.2' }, net);
    bed.fabric.kill('swarm-1');
    bed.fabric.revive('swarm-1');
    expect(node.list().map((network) => network.name)).toEqual(['br', 'bridge', 'docker_gwbridge', 'host', 'none']);
    expect(node.sandbox(plain.containerID)).toBeUndefined();
    expect(node.endpoints(br.id)).toEqual({});
    const again = bed.container(node);
    expect(again.connect({ networkID: br.id }).address.endsWith('.2/16')).toBe(true);
    bed.join(ingress, node);
    bed.settle();
    expect(node.endpoints(node.find('docker_gwbridge')!.id)['ingress-sbox']!.IPv4Address).toMatch(/\.2\/16$/);
  });

  it('the same seed produces the same sandbox IDs, network IDs and addresses', () => {
    const build = () => {
      const bed = new Testbed({ seed: 3 });
      const task = bed.task(bed.nodes[1]!, { name: 'web', vip: '10.0.1.2' }, overlay('net'));
      return [task.id, task.endpoints, bed.nodes.map((node) => node.list())];
    };
    expect(build()).toEqual(build());
  });
});
