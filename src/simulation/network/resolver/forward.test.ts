import { describe, expect, it } from 'vitest';
import type { DnsHop, ProfileName } from '../../../api';
import { second } from '../../runtime';
import { Testbed } from '../testing/testbed';
import { maxOutstanding, PendingQueries } from './pending-queries';
import { Upstream } from './upstream';

const bridge = {
  driver: 'bridge',
  subnets: [],
  internal: false,
  attachable: false,
  ipv6: false,
  options: {},
  labels: {},
};

/** Creates a container on a bridge with these DNS servers, and an upstream at two addresses. */
function place(profile: ProfileName, dns: readonly string[] = ['192.168.99.1']) {
  const upstream = new Upstream(['192.168.99.1', '10.9.9.9']);
  const bed = new Testbed({ profile, nodes: 1, fabric: { upstream } });
  const network = bed.nodes[0]!.create({ ...bridge, name: 'br' });
  const sandbox = bed.container(bed.nodes[0]!, { dns });
  sandbox.connect({ networkID: network.id });
  sandbox.activate();
  const ask = (name: string, type = 'A') => sandbox.resolve(name, type);
  return { bed, upstream, sandbox, ask };
}

function forwardHop(trace: readonly DnsHop[]) {
  const hop = trace.find((one) => one.hop === 'forward');
  if (hop?.hop !== 'forward') throw new Error('nothing was forwarded');
  return hop;
}

describe('timeouts of forwarded DNS queries', () => {
  it('DISC-25: a forwarded query waits four seconds for each silent server, and not at all for one that is off', () => {
    const { ask, upstream } = place('28', ['1.1.1.1', '192.168.99.1']);
    const { trace } = ask('www.example.test');
    expect(forwardHop(trace)).toMatchObject({ outcome: 'NOERROR', tookMilliseconds: 4_000 });
    expect(forwardHop(trace).attempts?.map((one) => one.outcome)).toEqual(['silent', 'NOERROR']);
    upstream.mode = 'off';
    expect(forwardHop(ask('www.example.test').trace)).toMatchObject({ outcome: 'silence', tookMilliseconds: 0 });
    upstream.mode = 'silent';
    expect(forwardHop(ask('www.example.test').trace)).toMatchObject({ outcome: 'silence', tookMilliseconds: 8_000 });
  });

  it('DISC-25: a forwarded query gets SERVFAIL if the upstream takes more than four seconds', () => {
    const { ask, upstream } = place('28');
    upstream.latency = 3 * second;
    expect(ask('www.example.test').reply.rcode).toBe('NOERROR');
    upstream.latency = 5 * second;
    expect(ask('www.example.test').reply.rcode).toBe('SERVFAIL');
  });
});

describe('DNS forwarding to several upstream servers', () => {
  it("DISC-27: Docker 20.10 returns the last upstream's result, even silence; 28 returns the first NXDOMAIN", () => {
    const servers = ['192.168.99.1', '1.1.1.1'];
    expect(place('20.10', servers).ask('nosuch.corp.test').reply.silent).toBe(true);
    expect(place('20.10', servers).ask('www.example.test').reply.rcode).toBe('NOERROR');
    expect(place('28', servers).ask('nosuch.corp.test').reply).toMatchObject({ silent: false, rcode: 'NXDOMAIN' });
    expect(place('20.10', servers.toReversed()).ask('nosuch.corp.test').reply.rcode).toBe('NXDOMAIN');
  });
});

describe('the limit on pending forwarded DNS queries', () => {
  /** Fills all forwarding slots with queries that take four seconds. */
  const crowded = (profile: ProfileName, dns?: readonly string[]) => {
    const all = place(profile, dns);
    for (let count = 0; count < maxOutstanding; count++) all.ask('slow.example.test');
    return all;
  };

  it('DISC-26: with 1024 DNS queries pending, Docker 28 waits up to four seconds for a free slot', () => {
    const { ask, bed } = crowded('28');
    bed.settle(second);
    const { reply, trace } = ask('www.example.test');
    expect([reply.rcode, forwardHop(trace).tookMilliseconds]).toEqual(['NOERROR', 3_000]);
    bed.settle(3 * second);
    expect(forwardHop(ask('www.example.test').trace).tookMilliseconds).toBe(0);
  });

  it('DISC-26: Docker 28 answers REFUSED if no forwarding slot becomes free within four seconds', () => {
    const { ask, bed } = crowded('28', ['1.1.1.1', '192.168.99.1']);
    // Each pending query waits for two servers in turn, so no slot becomes free within four seconds.
    expect(ask('slow.example.test').reply.rcode).toBe('REFUSED');
    expect(ask('www.example.test').reply.rcode).toBe('REFUSED');
    bed.settle(5 * second);
    expect(ask('www.example.test').reply.rcode).toBe('NOERROR');
  });

  it('DISC-26: with all forwarding slots taken, Docker 20.10 skips each server and sends no reply', () => {
    const { ask, bed } = crowded('20.10', ['192.168.99.1', '10.9.9.9']);
    const { reply, trace } = ask('www.example.test');
    expect(reply.silent).toBe(true);
    expect(forwardHop(trace).attempts?.map((one) => one.outcome)).toEqual(['skipped', 'skipped']);
    bed.settle(9 * second);
    expect(ask('www.example.test').reply.rcode).toBe('NOERROR');
  });

  it("DISC-26: a container's full forwarding slots don't affect local names or other containers", () => {
    const { sandbox, ask } = crowded('28', ['1.1.1.1', '2.2.2.2', '192.168.99.1']);
    expect(ask(sandbox.containerID.slice(0, 12)).reply.rcode).toBe('NOERROR');
    expect(ask('nosuch').reply.rcode).toBe('REFUSED');
    expect(place('28').ask('nosuch').reply.rcode).toBe('NXDOMAIN');
    // `lookup` has its own forwarding slots, so that it doesn't affect the simulation.
    expect(sandbox.lookup('www.example.test.', 'A').rcode).toBe('NOERROR');
  });

  it('DISC-26: forwarding slots become free in the order that queries end, not the order that they start', () => {
    const places = new PendingQueries();
    for (let count = 0; count < maxOutstanding; count++) places.add(2_000 - count);
    expect(places.roomAt(0)).toBe(2_000 - maxOutstanding + 1);
    expect(places.count(1_500)).toBe(500);
    expect(places.roomAt(1_500)).toBe(1_500);
  });
});

describe("the upstream DNS server's zone", () => {
  const zone = () => {
    const all = place('20.10', ['192.168.99.1', '10.9.9.9']);
    all.upstream.setNames(
      new Map([
        ['alias.test.', [{ type: 'CNAME', ttl: 60, data: 'real.deep.test.' }]],
        ['real.deep.test.', [{ type: 'A', ttl: 30, data: '203.0.113.7' }]],
        ['loop.test.', [{ type: 'CNAME', ttl: 60, data: 'loop.test.' }]],
      ]),
    );
    return all;
  };

  it('DISC-21: the upstream returns records for its names, an empty answer for their parents, else NXDOMAIN', () => {
    const { ask } = zone();
    expect(ask('REAL.deep.test').reply.answers).toEqual([
      { name: 'REAL.deep.test.', type: 'A', ttl: 30, data: '203.0.113.7' },
    ]);
    expect(ask('deep.test').reply).toMatchObject({ rcode: 'NOERROR', answers: [] });
    expect(ask('www.example.test').reply.rcode).toBe('NXDOMAIN');
    expect(ask('real.deep.test', 'ANY').reply.answers).toHaveLength(1);
  });

  it('the upstream DNS server follows CNAME records, and stops at a loop', () => {
    const { ask } = zone();
    expect(ask('alias.test').reply.answers.map((one) => one.type)).toEqual(['CNAME', 'A']);
    expect(ask('alias.test', 'CNAME').reply.answers).toHaveLength(1);
    expect(ask('loop.test').reply.rcode).toBe('NOERROR');
  });

  it('DISC-27: Docker 20.10 tries no further upstream after an authoritative NXDOMAIN', () => {
    const { ask, upstream } = zone();
    expect(forwardHop(ask('nosuch').trace).attempts).toHaveLength(2);
    upstream.authoritative = true;
    expect(forwardHop(ask('nosuch').trace).attempts).toHaveLength(1);
  });
});

describe('the trace of a DNS query', () => {
  it('DISC-38, DISC-25: a DNS trace explains the order of networks and lists the first three forwarders', () => {
    const { ask, sandbox } = place('28', ['1.1.1.1', '2.2.2.2', '3.3.3.3', '4.4.4.4']);
    const resolver = ask(sandbox.containerID.slice(0, 12)).trace.find((hop) => hop.hop === 'resolver');
    expect(resolver).toMatchObject({
      places: ["this node's own network, after overlays; then by name"],
      forwarders: ['1.1.1.1', '2.2.2.2', '3.3.3.3'],
    });
  });
});
