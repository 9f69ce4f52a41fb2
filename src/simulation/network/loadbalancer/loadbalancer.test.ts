import { describe, expect, it } from 'vitest';
import type { NetworkController } from '../libnetwork';
import { overlay, Testbed } from '../testing/testbed';

const ports = [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8080, PublishMode: 'ingress' }] as const;

function addressesBy(route: () => ReturnType<NetworkController['routePort']>, count: number): (string | undefined)[] {
  return Array.from({ length: count }, () => route()?.containerAddress);
}

/** Creates three `web` tasks on three nodes, published through ingress, with a client on each node. */
function cluster() {
  const bed = new Testbed();
  const [net, ingress] = [overlay('net'), overlay('ingress', { ingress: true })];
  bed.join(ingress, ...bed.nodes);
  const clients = bed.nodes.map((node) => bed.task(node, { name: 'cli', vip: '10.0.9.9' }, net));
  const web = bed.nodes.map((node) => {
    bed.settle();
    return bed.task(node, { name: 'web', vip: '10.0.1.2', ports }, net, ingress);
  });
  bed.settle();
  const on = (index: number, network: { id: string }) =>
    web[index]!.endpoints.find((endpoint) => endpoint.networkID === network.id)!.address.split('/')[0]!;
  return { bed, net, ingress, clients, web, on };
}

describe('load balancing of connections to services', () => {
  it('DISC-70, DISC-72: each node balances round robin, from the newest backend to the oldest', () => {
    const { bed, net, clients, on } = cluster();
    const [a, b, c] = [2, 1, 0].map((index) => on(index, net));
    const route = (index: number) => bed.nodes[index]!.routeAddress(clients[index]!.id, '10.0.1.2');
    expect(addressesBy(() => route(0), 4)).toEqual([a, b, c, a]);
    expect(addressesBy(() => route(1), 2)).toEqual([a, b]);
    expect(addressesBy(() => route(0), 2)).toEqual([b, c]);
  });

  it('DISC-61, DISC-70: the load balancer skips disabled backends, and refuses connections if all are', () => {
    const { bed, net, clients, web, on } = cluster();
    const route = () => bed.nodes[0]!.routeAddress(clients[0]!.id, '10.0.1.2');
    expect(route()?.containerAddress).toBe(on(2, net));
    web[1]!.deactivate();
    bed.settle();
    expect(addressesBy(route, 3)).toEqual([on(0, net), on(2, net), on(0, net)]);
    web[0]!.deactivate();
    web[2]!.deactivate();
    bed.settle();
    expect([route(), route()]).toMatchObject([{ refusedAfter: 0 }, { refusedAfter: 1_000_000 }]);
    expect(clients[0]!.resolve('web', 'A').reply.answers).toHaveLength(1);
  });

  it('DISC-71, ALLOC-58: every node, even without a task, routes a published port to all healthy backends', () => {
    const { bed, ingress, on } = cluster();
    const bare = bed.fabric.addNode('swarm-4', '192.168.99.104');
    bare.joinOverlay(ingress, '10.7.7.7/16');
    bed.settle();
    const expected = [0, 1, 2].map((index) => on(index, ingress)).sort();
    for (const node of [...bed.nodes, bare]) {
      expect(addressesBy(() => node.routePort('tcp', 8080), 3).sort()).toEqual(expected);
      expect(node.routePort('udp', 8080)).toBeUndefined();
      expect(node.routePort('tcp', 80)).toBeUndefined();
    }
    const { hops, targetPort } = bare.routePort('tcp', 8080)!;
    expect(targetPort).toBe(80);
    expect(hops[0]).toEqual({ text: 'swarm-4 port 8080/tcp', node: 'swarm-4', port: '8080/tcp' });
    expect(JSON.stringify(hops)).toMatch(/ingress-sbox[\s\S]*IPVS on swarm-4[\s\S]*VXLAN[\s\S]*on swarm-/);
  });

  it('DISC-73: connections to a dnsrr service go directly to its tasks, without IPVS', () => {
    const { bed, net, clients } = cluster();
    const rr = bed.task(bed.nodes[1]!, { name: 'rr' }, net);
    bed.settle();
    const address = rr.endpoints[0]!.address.split('/')[0]!;
    const route = bed.nodes[0]!.routeAddress(clients[0]!.id, address)!;
    expect(route.containerAddress).toBe(address);
    expect(JSON.stringify(route.hops)).not.toContain('IPVS');
    expect(bed.nodes[0]!.routeAddress(clients[0]!.id, '10.0.77.77')).toBeUndefined();
  });

  it('the load balancer still picks a backend whose data plane is cut, and the connection gets no answer', () => {
    const { bed, net, clients, on } = cluster();
    bed.fabric.cut('swarm-2', 'data');
    const routes = [0, 1, 2].map(() => bed.nodes[0]!.routeAddress(clients[0]!.id, '10.0.1.2')!);
    expect(routes.map((route) => route.reached)).toEqual([true, false, true]);
    expect(routes[1]!.containerAddress).toBe(on(1, net));
    expect(routes[1]!.hops.at(-1)).toEqual({
      text: 'no answer: swarm-2 is not reachable from swarm-1',
      node: 'swarm-2',
    });
  });

  it('API-36: a verbose network inspect lists services with their tasks, hosts and firewall marks from 256', () => {
    const { bed, net, ingress, web, on } = cluster();
    const services = bed.nodes[0]!.overlayDetails(net.id, true).Services!;
    expect(Object.keys(services)).toEqual(['cli', 'web']);
    expect(services.cli!.LocalLBIndex).toBe(256);
    expect(services.web).toMatchObject({ VIP: '10.0.1.2', Ports: [], LocalLBIndex: 258 });
    expect(services.web!.Tasks).toContainEqual({
      Name: web[1]!.endpoints[0]!.dnsNames[0] ?? web[1]!.endpoints[1]!.dnsNames[0],
      EndpointID: web[1]!.endpoints.find((endpoint) => endpoint.networkID === net.id)!.id,
      EndpointIP: on(1, net),
      Info: { 'Host IP': '192.168.99.102' },
    });
    const mesh = bed.nodes[0]!.overlayDetails(ingress.id, true).Services!;
    expect(mesh.web).toMatchObject({ Ports: ['Target: 80, Publish: 8080'], LocalLBIndex: 257 });
    expect(Object.keys(mesh)).toEqual(['web']);
    expect(bed.nodes[0]!.overlayDetails(net.id, false)).not.toHaveProperty('Services');
  });

  it('API-36: a service that disappears and returns gets a new firewall mark, whether or not it was inspected', () => {
    const marks = (looks: boolean) => {
      const bed = new Testbed({ nodes: 1 });
      const net = overlay('net');
      const details = () => bed.nodes[0]!.overlayDetails(net.id, true).Services!.web?.LocalLBIndex;
      bed.task(bed.nodes[0]!, { name: 'cli', vip: '10.0.9.9' }, net);
      const first = bed.task(bed.nodes[0]!, { name: 'web', vip: '10.0.1.2' }, net);
      if (looks) expect(details()).toBe(257);
      first.close();
      bed.settle();
      bed.task(bed.nodes[0]!, { name: 'web', vip: '10.0.1.2' }, net);
      return details();
    };
    expect(marks(true)).toBe(258);
    expect(marks(false)).toBe(258);
  });
});
