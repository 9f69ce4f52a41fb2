// Tests swarm networks with drivers other than overlay, and overlays whose subnet a node already uses. All cases were
// checked on a real Engine 20.10.
import { beforeEach, describe, expect, it } from 'vitest';
import { Lab } from '../src/simulation/engine/testing/lab';

let lab: Lab;
beforeEach(async () => {
  lab = await Lab.create({ profile: '20.10' });
});

const make = (request: object, node?: string) => lab.must('POST', '/networks/create', request, node);
const errors = async (service: string) => [
  ...new Set((await lab.tasks(service)).map(({ Status }) => Status.Err ?? '')),
];

describe('a swarm network with a driver other than overlay', () => {
  it("ALLOC-12, ALLOC-31: each node has its own copy of a swarm bridge network, where service names don't resolve", async () => {
    const { Id } = await make({ Name: 'own', Driver: 'bridge', Scope: 'swarm' });
    expect((await lab.get('/networks/own')).IPAM).toEqual({ Driver: '', Options: null, Config: [] });
    const Ports = [{ TargetPort: 80, PublishedPort: 8080 }];
    const alpine = { Image: 'alpine', Command: ['sleep', '1000000'] };
    await lab.service('web', alpine, { replicas: 3, networks: ['own'], spec: { EndpointSpec: { Ports } } });
    await lab.run(20);
    expect(await lab.states('web')).toEqual(['running', 'running', 'running']);
    const { VirtualIPs } = (await lab.get('/services/web')).Endpoint;
    expect(VirtualIPs[1]).toEqual({ NetworkID: Id });
    const own = await lab.get('/networks/own');
    expect(own).toMatchObject({ Id, Scope: 'swarm', Driver: 'bridge', IPAM: { Driver: 'default' } });
    expect(own.IPAM.Config[0].Subnet).toMatch(/^172\./);
    const [here, there] = (await lab.containers()).filter(({ name }) => name.startsWith('web.'));
    expect(here!.node).not.toBe(there!.node);
    const { output } = await lab.exec(here!, ['ip', '-o', '-4', 'addr']);
    expect(output).toContain(`inet ${own.IPAM.Config[0].Gateway.replace(/1$/, '2')}/16`);
    // Networks with external connectivity get their interfaces first, regardless of their names (DISC-38).
    expect(output).toMatch(/eth0 +inet 172\./);
    const known = async (name: string) => (await lab.get(`/lab/dns?from=${here!.id}&name=${name}`)).answers.length;
    expect([await known('web'), await known('tasks.web'), await known(here!.name), await known(there!.name)]).toEqual([
      0, 0, 1, 0,
    ]);
    await lab.must('DELETE', '/services/web');
    await lab.run(20);
    expect((await lab.get('/networks/own')).IPAM.Config).toEqual([]);
    await lab.must('DELETE', '/networks/own');
    expect((await lab.get('/networks', 'swarm-2')).map(({ Name }: { Name: string }) => Name)).not.toContain('own');
  });

  it("ALLOC-12: a macvlan swarm network uses the node's config-only network, and tasks fail on a node without it", async () => {
    const IPAM = { Config: [{ Subnet: '192.168.7.0/24', Gateway: '192.168.7.1' }] };
    await make({ Name: 'settings', ConfigOnly: true, IPAM });
    await make({ Name: 'lan', Driver: 'macvlan', Scope: 'swarm', ConfigFrom: { Network: 'settings' } });
    const at = (node: string) => ({
      networks: ['lan'],
      task: { Networks: [{ Target: 'lan' }], Placement: { Constraints: [`node.hostname==${node}`] } },
    });
    await lab.service('one', {}, at('swarm-1'));
    await lab.service('two', {}, at('swarm-2'));
    await lab.run(4);
    expect(await lab.states('one')).toEqual(['running']);
    expect((await lab.get('/networks/lan')).IPAM.Config).toMatchObject([{ Subnet: '192.168.7.0/24' }]);
    expect(await errors('two')).toContain('configuration network "settings" does not exist');
  });

  it('ALLOC-12: a second host network rejects its tasks, and a swarm network with the null driver is refused', async () => {
    await make({ Name: 'other', Driver: 'host', Scope: 'swarm' });
    await lab.service('web', {}, { networks: ['other'] });
    await lab.run(2);
    expect(await errors('web')).toContain('only one instance of "host" network is allowed');
    expect(await lab.ask('POST', '/networks/create', { Name: 'nil', Driver: 'null', Scope: 'swarm' })).toMatchObject({
      status: 400,
      json: { message: 'rpc error: code = InvalidArgument desc = error during lookup of plugin null' },
    });
  });
});

describe('an overlay network', () => {
  it('ALLOC-15: a node rejects tasks whose overlay network overlaps one of its local subnets', async () => {
    const on = (subnet: string) => ({ IPAM: { Config: [{ Subnet: subnet }] } });
    await make({ Name: 'mine', ...on('10.101.0.0/24') }, 'swarm-2');
    await make({ Name: 'net', Driver: 'overlay', Attachable: true, ...on('10.101.0.0/16') });
    await lab.service('web', {}, { replicas: 3, networks: ['net'] });
    await lab.run(20);
    const tasks = await lab.tasks('web');
    expect(tasks.filter(({ Status }) => Status.State === 'running').length).toBeGreaterThan(0);
    expect(await errors('web')).toContain('Pool overlaps with other one on this address space');
    await make({ Name: 'docker0', Driver: 'overlay', ...on('172.17.9.0/24') });
    await lab.service('lost', {}, { networks: ['docker0'] });
    await lab.run(10);
    expect(await lab.states('lost')).not.toContain('running');
    // In the opposite order, the node refuses the local network.
    expect(await lab.ask('POST', '/networks/create', { Name: 'late', ...on('10.101.7.0/24') })).toMatchObject({
      status: 403,
      json: { message: 'Pool overlaps with other one on this address space' },
    });
  });

  it('ALLOC-10: an overlay network keeps the IPAM options that it was created with', async () => {
    await make({ Name: 'told', Driver: 'overlay', IPAM: { Options: { a: 'b' } } });
    expect((await lab.get('/networks/told')).IPAM.Options).toEqual({
      a: 'b',
      'com.docker.network.ipam.serial': 'true',
    });
  });

  it('CTRL-60: creating a network with scope global fails with "This node is not a swarm manager"', async () => {
    const { status, json } = await lab.ask('POST', '/networks/create', { Name: 'x', Scope: 'global' });
    expect([status, json.message]).toEqual([500, expect.stringMatching(/^This node is not a swarm manager\. Use /)]);
  });
});
