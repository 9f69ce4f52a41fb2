import { describe, expect, it } from 'vitest';
import type { ProfileName } from '../../../api';
import { millisecond, second } from '../../runtime';
import type { Sandbox } from '../libnetwork';
import { addressesOf, overlay, Testbed } from '../testing/testbed';

function addressOf(sandbox: Sandbox): string {
  return sandbox.endpoints[0]!.address.split('/')[0]!;
}

function reverseOf(address: string): string {
  return `${address.split('.').reverse().join('.')}.in-addr.arpa`;
}

/** Creates two nodes on one overlay, with a client on each. */
function cluster(profile?: ProfileName) {
  const bed = new Testbed({ nodes: 2, ...(profile && { profile }) });
  const net = overlay('net');
  const [one, two] = [bed.nodes[0]!, bed.nodes[1]!];
  const clients = [one, two].map((node) => bed.task(node, { name: 'cli', vip: '10.0.9.9' }, net));
  bed.settle();
  return { bed, net, one, two, near: clients[0]!, far: clients[1]! };
}

describe('the DNS names of containers and services', () => {
  it('DISC-50: a container resolves by name, alias, short ID and hostname, but not by full ID or `web.1`', () => {
    const { bed, net, one, near, far } = cluster();
    const solo = bed.container(one, { containerName: 'solo', hostname: 'solohost' });
    solo.connect({ networkID: net.id, address: bed.address(net), aliases: ['SoloAlias'] });
    solo.activate();
    bed.settle();
    for (const name of ['solo', 'solohost', 'soloalias', solo.containerID.slice(0, 12), 'SOLO', 'solo.net']) {
      expect(addressesOf(near, name)).toEqual([addressOf(solo)]);
      expect(addressesOf(far, name)).toEqual([addressOf(solo)]);
    }
    expect(addressesOf(far, solo.containerID)).toEqual([]);
    expect(solo.endpoints[0]!.dnsNames).toEqual(['solo', 'SoloAlias', solo.containerID.slice(0, 12), 'solohost']);
    const web = bed.task(one, { name: 'web', vip: '10.0.1.2' }, net);
    expect(addressesOf(near, web.endpoints[0]!.dnsNames[0]!)).toEqual([addressOf(web)]);
    expect(addressesOf(near, 'web.1')).toEqual([]);
  });

  it('DISC-51, DISC-52: tasks.<service> and tasks.<alias> resolve to the tasks in vip and dnsrr mode', () => {
    const { bed, net, one, two, far } = cluster();
    const tasks = [one, two].map((node) =>
      bed.task(node, { name: 'al1', vip: '10.0.1.9', aliases: ['shared', 'only1'] }, net),
    );
    const rr = bed.task(one, { name: 'al2', aliases: ['shared'] }, net);
    bed.settle();
    const all = tasks.map(addressOf).sort();
    expect(addressesOf(far, 'tasks.al1')).toEqual(all);
    expect(addressesOf(far, 'TASKS.only1')).toEqual(all);
    expect(addressesOf(far, 'tasks.al2')).toEqual([addressOf(rr)]);
    expect(addressesOf(far, 'tasks.shared')).toEqual([...all, addressOf(rr)].sort());
    expect(addressesOf(far, 'only1')).toEqual(['10.0.1.9']);
  });

  it("DISC-53: a service's name resolves to its VIP in vip mode, and to its tasks in dnsrr mode", () => {
    const { bed, net, one, two, near } = cluster();
    for (const node of [one, two]) bed.task(node, { name: 'web', vip: '10.0.1.2' }, net);
    const rr = [one, two].map((node) => bed.task(node, { name: 'rr' }, net));
    bed.settle();
    expect(addressesOf(near, 'web')).toEqual(['10.0.1.2']);
    expect(addressesOf(near, 'rr')).toEqual(rr.map(addressOf).sort());
  });

  it("DISC-53: a node resolves a service's name to its VIP only while it knows at least one backend", () => {
    const { bed, net, one, two, near, far } = cluster();
    const first = bed.task(one, { name: 'web', vip: '10.0.1.2' }, net);
    expect(addressesOf(near, 'web')).toEqual(['10.0.1.2']);
    expect(addressesOf(far, 'web')).toEqual([]);
    const second_ = bed.task(two, { name: 'web', vip: '10.0.1.2' }, net);
    bed.settle();
    first.close();
    bed.settle();
    expect(addressesOf(near, 'web')).toEqual(['10.0.1.2']);
    second_.close();
    bed.settle();
    expect(addressesOf(near, 'web')).toEqual([]);
  });

  it('DISC-54: an alias added to a running service resolves to the VIP only on nodes that join afterwards', () => {
    const { bed, net, one, near } = cluster();
    const old = bed.task(one, { name: 'web', vip: '10.0.1.2' }, net);
    bed.task(one, { name: 'web', vip: '10.0.1.2', aliases: ['added'] }, net);
    old.close();
    bed.settle();
    expect(addressesOf(near, 'added')).toEqual([]);
    expect(addressesOf(near, 'tasks.added')).toHaveLength(1);
    const late = bed.fabric.addNode('swarm-9', '192.168.99.109');
    const fresh = bed.task(late, { name: 'cli', vip: '10.0.9.9' }, net);
    bed.settle();
    expect(addressesOf(fresh, 'added')).toEqual(['10.0.1.2']);
  });

  it("DISC-54: as in Docker, an alias removed by an update still resolves to the VIP, but tasks.<alias> doesn't", () => {
    const { bed, net, one, two, near, far } = cluster();
    const old = bed.task(one, { name: 'blue', vip: '10.0.1.2', aliases: ['live'] }, net);
    bed.task(two, { name: 'blue', vip: '10.0.1.2', aliases: ['old'] }, net);
    bed.settle();
    old.close();
    bed.settle();
    for (const client of [near, far]) {
      expect(addressesOf(client, 'live')).toEqual(['10.0.1.2']);
      expect(addressesOf(client, 'tasks.live')).toEqual([]);
      expect(addressesOf(client, 'old')).toEqual([]);
      expect(addressesOf(client, 'tasks.old')).toHaveLength(1);
    }
  });

  it('DISC-54: in Docker 29, an alias resolves to the VIP exactly while a backend has that alias', () => {
    const { bed, net, one, two, near, far } = cluster('29');
    const old = bed.task(one, { name: 'blue', vip: '10.0.1.2', aliases: ['live'] }, net);
    const last = bed.task(two, { name: 'blue', vip: '10.0.1.2', aliases: ['next'] }, net);
    bed.settle();
    const answers = (client: Sandbox) => ['blue', 'live', 'next'].map((name) => addressesOf(client, name));
    for (const client of [near, far]) expect(answers(client)).toEqual([['10.0.1.2'], ['10.0.1.2'], ['10.0.1.2']]);
    old.close();
    bed.settle();
    for (const client of [near, far]) expect(answers(client)).toEqual([['10.0.1.2'], [], ['10.0.1.2']]);
    last.close();
    bed.settle();
    for (const client of [near, far]) expect(answers(client)).toEqual([[], [], []]);
  });

  it('DISC-54: a new alias resolves to the VIP if all old backends were gone before it was added', () => {
    const { bed, net, one, near } = cluster();
    bed.task(one, { name: 'web', vip: '10.0.1.2' }, net).close();
    bed.settle();
    bed.task(one, { name: 'web', vip: '10.0.1.2', aliases: ['added'] }, net);
    expect(addressesOf(near, 'added')).toEqual(['10.0.1.2']);
  });

  it("DISC-53: as in Docker, a node still resolves a service's old VIP after a change to dnsrr and its removal", () => {
    const { bed, net, one, two, near, far } = cluster();
    const old = bed.task(one, { name: 'web', vip: '10.0.1.2', aliases: ['live'] }, net);
    const rr = bed.task(two, { name: 'web', aliases: ['live'] }, net);
    old.close();
    bed.settle();
    const late = bed.task(bed.fabric.addNode('swarm-9', '192.168.99.109'), { name: 'cli', vip: '10.0.9.9' }, net);
    bed.settle();
    for (const name of ['web', 'live']) {
      for (const client of [near, far]) expect(addressesOf(client, name)).toEqual(['10.0.1.2', addressOf(rr)].sort());
      expect(addressesOf(late, name)).toEqual([addressOf(rr)]);
    }
    expect(one.routeAddress(near.id, '10.0.1.2')?.containerAddress).toBe(addressOf(rr));
    rr.close();
    bed.settle();
    for (const client of [near, far]) expect(addressesOf(client, 'live')).toEqual(['10.0.1.2']);
    expect(addressesOf(late, 'live')).toEqual([]);
    expect(one.routeAddress(near.id, '10.0.1.2')).toBeUndefined();
    const again = bed.task(one, { name: 'web', vip: '10.0.1.7', aliases: ['live'] }, net);
    bed.settle();
    expect(addressesOf(far, 'web')).toEqual(['10.0.1.2', '10.0.1.7']);
    again.close();
    bed.settle();
    expect(addressesOf(far, 'web')).toEqual(['10.0.1.2']);
  });

  it('DISC-53: a node that joined while a service had a VIP still resolves it after a change to dnsrr', () => {
    const { bed, net, one, two } = cluster();
    const old = bed.task(one, { name: 'web', vip: '10.0.1.2' }, net);
    bed.settle();
    const late = bed.task(bed.fabric.addNode('swarm-9', '192.168.99.109'), { name: 'cli', vip: '10.0.9.9' }, net);
    bed.settle();
    const rr = bed.task(two, { name: 'web' }, net);
    old.close();
    bed.settle();
    expect(addressesOf(late, 'web')).toEqual(['10.0.1.2', addressOf(rr)].sort());
  });

  it("DISC-54: as in Docker, a service's first alias outlives the service unless its last backend has that alias", () => {
    const { bed, net, one, near } = cluster();
    const task = (...aliases: string[]) => bed.task(one, { name: 'blue', vip: '10.0.1.2', aliases }, net);
    const first = task('one');
    const second_ = task('two');
    first.close();
    second_.close();
    bed.settle();
    expect(['blue', 'one', 'two'].map((name) => addressesOf(near, name))).toEqual([[], ['10.0.1.2'], []]);
    bed.task(one, { name: 'other', vip: '10.0.1.2', aliases: ['one'] }, net).close();
    bed.settle();
    expect(addressesOf(near, 'one')).toEqual(['10.0.1.2']);
    task('one').close();
    bed.settle();
    expect(addressesOf(near, 'one')).toEqual([]);
  });

  it("DISC-55: a service without backends is NXDOMAIN; with only disabled ones, its VIP resolves but tasks.x doesn't", () => {
    const { bed, net, one, far } = cluster();
    expect(far.resolve('web', 'A').reply.rcode).toBe('NXDOMAIN');
    const web = bed.task(one, { name: 'web', vip: '10.0.1.2' }, net);
    bed.settle();
    web.deactivate();
    bed.settle();
    expect(addressesOf(far, 'web')).toEqual(['10.0.1.2']);
    expect(far.resolve('tasks.web', 'A').reply.rcode).toBe('NXDOMAIN');
    web.close();
    bed.settle();
    expect(far.resolve('web', 'A').reply.rcode).toBe('NXDOMAIN');
  });

  it("DISC-56: a reverse lookup returns the container's name for a task's address, and NXDOMAIN for a VIP", () => {
    const { bed, net, one, far } = cluster();
    const web = bed.task(one, { name: 'web', vip: '10.0.1.2' }, net);
    bed.settle();
    const name = web.endpoints[0]!.dnsNames[0]!;
    expect(addressesOf(far, reverseOf(addressOf(web)), 'PTR')).toEqual([`${name}.net.`]);
    expect(far.resolve(reverseOf('10.0.1.2'), 'PTR').reply.rcode).toBe('NXDOMAIN');
    web.deactivate();
    bed.settle();
    expect(addressesOf(far, reverseOf(addressOf(web)), 'PTR')).toEqual([]);
  });

  it('DISC-57: a name shared by two services, or by a service and a container, resolves to both addresses', () => {
    const { bed, net, one, near } = cluster();
    bed.task(one, { name: 'al1', vip: '10.0.1.9', aliases: ['Shared'] }, net);
    bed.task(one, { name: 'al2', vip: '10.0.1.12', aliases: ['shared'] }, net);
    expect(addressesOf(near, 'SHARED')).toEqual(['10.0.1.12', '10.0.1.9']);
    const same = bed.container(one, { containerName: 'al1' });
    same.connect({ networkID: net.id, address: bed.address(net) });
    same.activate();
    expect(addressesOf(near, 'al1')).toEqual([addressOf(same), '10.0.1.9'].sort());
    const kinds = near.resolve('al1', 'A').trace.flatMap((hop) => (hop.hop === 'record' ? hop.kind : []));
    expect(kinds).toEqual(['service VIP', 'container']);
  });

  it("DISC-58: a standalone container's names resolve while it runs and is connected to the network", () => {
    const { bed, net, one, near } = cluster();
    const solo = bed.container(one, { containerName: 'solo' });
    solo.connect({ networkID: net.id, address: bed.address(net) });
    expect(addressesOf(near, 'solo')).toEqual([]);
    solo.activate();
    expect(addressesOf(near, 'solo')).toHaveLength(1);
    solo.disconnect(net.id);
    expect(addressesOf(near, 'solo')).toEqual([]);
    solo.connect({ networkID: net.id, address: bed.address(net), aliases: ['again'] });
    expect(addressesOf(near, 'again')).toHaveLength(1);
    solo.deactivate();
    expect(addressesOf(near, 'again')).toEqual([]);
    solo.close();
  });

  it('DISC-58: renaming a container on an overlay fails, and then neither of its names resolves', () => {
    const { bed, net, one, near } = cluster();
    const solo = bed.container(one, { containerName: 'c2' });
    solo.connect({ networkID: net.id, address: bed.address(net) });
    solo.activate();
    expect(addressesOf(near, 'c2')).toHaveLength(1);
    expect(() => solo.rename('c2new')).toThrow('could not add service state for endpoint c2new');
    expect(addressesOf(near, 'c2')).toEqual([]);
    expect(addressesOf(near, 'c2new')).toEqual([]);
    expect(Object.values(one.endpoints(net.id)).map((endpoint) => endpoint.Name)).toContain('c2');
  });

  it("DISC-59: if two services share a name and a VIP, removing one keeps the other's DNS record", () => {
    const { bed, net, one, near } = cluster();
    const older = bed.task(one, { name: 'web', id: 'older', vip: '10.0.1.2' }, net);
    bed.task(one, { name: 'web', id: 'newer', vip: '10.0.1.2' }, net);
    older.close();
    bed.settle();
    expect(addressesOf(near, 'web')).toEqual(['10.0.1.2']);
    const owners = near
      .resolve('web', 'A')
      .trace.flatMap((hop) => (hop.hop === 'record' ? hop.records.map((record) => record.owner) : []));
    expect(owners).toEqual(['newer']);
  });
});

describe("a backend's life cycle in DNS", () => {
  it('DISC-60: an activated backend resolves on its own node immediately, and has a full NetworkDB entry', () => {
    const { bed, net, one, near } = cluster();
    const web = bed.task(one, { name: 'web', vip: '10.0.1.2', aliases: ['w'], active: false }, net);
    expect(addressesOf(near, 'web')).toEqual([]);
    web.activate();
    expect(addressesOf(near, 'web')).toEqual(['10.0.1.2']);
    const row = bed.fabric.networkdb('swarm-1').find((one_) => one_.key === web.endpoints[0]!.id);
    expect(row).toMatchObject({
      owner: 'swarm-1',
      since: bed.sim.now,
      record: {
        serviceName: 'web',
        serviceID: 'id-of-web',
        virtualIP: '10.0.1.2',
        endpointIP: addressOf(web),
        aliases: ['w'],
        taskAliases: [web.containerID.slice(0, 12)],
        ingressPorts: [],
        serviceDisabled: false,
      },
    });
  });

  it("DISC-61: a graceful stop removes the task's name and dnsrr address from other nodes' DNS", () => {
    const { bed, net, one, far } = cluster();
    const rr = [bed.task(one, { name: 'rr' }, net), bed.task(one, { name: 'rr' }, net)];
    bed.settle();
    rr[0]!.deactivate();
    expect(addressesOf(far, 'rr')).toHaveLength(2);
    bed.settle();
    expect(addressesOf(far, 'rr')).toEqual([addressOf(rr[1]!)]);
    expect(addressesOf(far, rr[0]!.endpoints[0]!.dnsNames[0]!)).toEqual([]);
  });

  it('DISC-62, DISC-63: a container that leaves a network has its entry deleted on all nodes', () => {
    const { bed, net, one, far } = cluster();
    const web = bed.task(one, { name: 'web', vip: '10.0.1.2' }, net);
    bed.settle();
    const key = web.endpoints[0]!.id;
    web.close();
    bed.sim.runFor(500 * millisecond);
    expect(addressesOf(far, 'web')).toEqual([]);
    expect(bed.fabric.networkdb('swarm-2').find((row) => row.key === key)?.record).toBeUndefined();
    expect(Object.keys(one.endpoints(net.id))).not.toContain(web.containerID);
  });

  it('DISC-64: a node that gets a disabled entry by bulk sync treats it as enabled until it is deleted', () => {
    const { bed, net, one, far } = cluster();
    const web = bed.task(one, { name: 'web', vip: '10.0.1.2' }, net);
    bed.settle();
    web.deactivate();
    bed.sim.runFor(second);
    const late = bed.fabric.addNode('swarm-9', '192.168.99.109');
    const client = bed.task(late, { name: 'cli', vip: '10.0.9.9' }, net);
    bed.sim.runFor(second);
    expect(addressesOf(far, 'tasks.web')).toEqual([]);
    expect(addressesOf(client, 'tasks.web')).toEqual([addressOf(web)]);
    web.close();
    bed.settle();
    expect(addressesOf(client, 'tasks.web')).toEqual([]);
  });
});
