import { describe, expect, it } from 'vitest';
import { Lab } from '../testing/lab';

describe('a container without a network', () => {
  it("DISC-1: without a network, dig, nslookup and drill report the machine's DNS server as unreachable", async () => {
    const lab = await Lab.create({ profile: '20.10', registry: 'any' });
    await lab.askFor(30, 'POST', '/images/create?fromImage=alpine&tag=latest');
    const body = { Image: 'alpine', Cmd: ['sleep', '1000000'], HostConfig: { NetworkMode: 'none' } };
    await lab.must('POST', '/containers/create?name=lone', body);
    await lab.askFor(2, 'POST', '/containers/lone/start');
    const { containers } = lab.live.cluster.engines[0]!.daemon;
    containers.get('lone').extraTools = new Set(['dig', 'drill']);
    const lone = await lab.container('lone');
    const server = '192.168.99.1';
    expect(await lab.exec(lone, ['dig', '+tries=1', 'x'], 9)).toEqual({
      output: `;; UDP setup with ${server}#53(${server}) for x failed: network unreachable.\n;; no servers could be reached\n`,
      exitCode: 9,
    });
    // The recorded BusyBox used glibc, which prints "is unreachable". Alpine uses musl, which omits the "is".
    expect((await lab.exec(lone, ['nslookup', 'x'], 9)).output).toBe(
      `nslookup: can't connect to remote host (${server}): Network unreachable\n`,
    );
    expect((await lab.exec(lone, ['drill', 'x'], 9)).output).toBe(
      'Error: error sending query: Error creating socket\n',
    );
  });
});
