import { describe, expect, it } from 'vitest';
import type { LabFaultRequest, ServiceSpec } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { english } from '../../formats/message';
import { probeLabel } from '../../observation/probed';
import { diagnose } from '../diagnose';
import { readObservation } from '../read';
import type { TestSwarm } from '../testing/swarm';
import { intercepted, testSwarm, troubles, withEngines } from '../testing/swarm';
import { planProbe, probe } from './probe';
import { judgeProbe } from './problems';

const timeOf = (swarm: TestSwarm) => ({ pause: (milliseconds: number) => swarm.pass(milliseconds / 1_000) });
const probed = async (
  swarm: TestSwarm,
  choice?: Parameters<typeof planProbe>[1],
  client = swarm.client,
  signal?: AbortSignal,
) => probe(client, planProbe(await readObservation(client), choice), { ...timeOf(swarm), signal });
const objectsOf = async ({ services, networks }: EngineClient) =>
  [
    ...(await services.list()).map(({ Spec }) => Spec.Name),
    ...(await networks.list({ scope: ['swarm'] })).map(({ Name }) => Name),
  ].sort();

describe('the network probe', () => {
  it.each<[string, LabFaultRequest, RegExp]>([
    ['name', { kind: 'cut', node: 'swarm-3', plane: 'gossip' }, /^failure gossip-port-closed swarm-3.*7946/],
    ['small', { kind: 'cut', node: 'swarm-3', plane: 'data' }, /^failure data-port-closed swarm-3(?!.*checksum).*4789/],
    ['small', { kind: 'checksum offload', node: 'swarm-3' }, /^failure checksum-offload swarm-3.*ethtool/],
    [
      'large',
      { kind: 'large packets', node: 'swarm-3', largest: 1280 },
      /^failure large-packets swarm-3.*passed the probe is 1[012]\d0\./,
    ],
  ])('the network probe names the node on which its step "%s" fails', async (step, fault, pattern) => {
    const swarm = await testSwarm();
    await swarm.client.lab.addFault(fault);
    await swarm.pass(30);
    const { matrix, problems } = await probed(swarm);
    expect(matrix.cells.map(String)).toEqual([`ok,ok,${step}`, `ok,ok,${step}`, `${step},${step},ok`]);
    expect(troubles(problems)).toEqual([expect.stringMatching(pattern)]);
    expect(await objectsOf(swarm.client)).toEqual(['ingress']);
  });

  it('names both causes of lost requests if the swarm refuses the service that pings', async () => {
    const swarm = await testSwarm();
    await swarm.client.lab.addFault({ kind: 'checksum offload', node: 'swarm-3' });
    const client = intercepted(swarm.client, ({ body }) => {
      if (JSON.stringify(body ?? '').includes('NET_RAW')) throw new Error('forbidden');
    });

    expect(troubles((await probed(swarm, {}, client)).problems)).toEqual([expect.stringMatching(/4789.*checksums/)]);
    expect(await objectsOf(swarm.client)).toEqual(['ingress']);
  });

  it.each([
    ['swarm-2', ['swarm-2'], false],
    ['swarm-3', ['swarm-2'], true],
    ['swarm-2', ['swarm-2', 'swarm-3'], true],
  ])(
    'the probe suggests restarting %s only if the quorum holds, after promoting %j',
    async (node, promoted, isSafe) => {
      const swarm = await testSwarm();
      for (const name of promoted) await swarm.changeNode(name, { Role: 'manager' });
      await swarm.client.lab.addFault({ kind: 'no ipvs', node });
      await swarm.pass(30);

      const { problems } = await probed(swarm);
      expect(problems.map(({ code, command }) => [code, command !== undefined])).toEqual([['no-ipvs', isSafe]]);
    },
  );

  it('DISC-114: the probe finds a node without IPVS, and tests the routing mesh only if given a port', async () => {
    const swarm = await testSwarm();
    const healthy = await probed(swarm, { published: 18_080 });
    expect([healthy.matrix.virtualIP.join(), healthy.matrix.mesh?.nodes.join()]).toEqual(['ok,ok,ok', 'ok,ok,ok']);
    expect(healthy.problems).toEqual([]);
    await swarm.client.lab.addFault({ kind: 'no ipvs', node: 'swarm-2' });
    const sick = await probed(swarm, { published: 18_080 });
    expect([sick.matrix.virtualIP.join(), sick.matrix.mesh?.nodes.join()]).toEqual(['ok,refused,ok', 'ok,refused,ok']);
    expect(troubles(sick.problems)).toEqual([expect.stringMatching(/^failure no-ipvs swarm-2.*dnsrr.*modprobe/)]);
    const created: ServiceSpec[] = [];
    const client = intercepted(swarm.client, ({ body }) => body && created.push(body as ServiceSpec));
    const { matrix, unchecked } = await probed(swarm, {}, client);
    expect([matrix.mesh, created.at(-1)!.EndpointSpec?.Ports]).toEqual([undefined, []]);
    expect(unchecked.map(english).join()).toContain('published no port');
  });

  it.each([
    ['esp', 'esp-blocked', 'ok,ok,ok'],
    ['data', 'data-port-closed', 'partly,partly,partly'],
  ] as const)(
    'on an encrypted network, the probe identifies blocked "%s" traffic as the cause',
    async (plane, code, mesh) => {
      const swarm = await testSwarm();
      await swarm.network('safe', undefined, { Options: { encrypted: '' } });
      await swarm.client.lab.addFault({ kind: 'cut', node: 'swarm-3', plane });
      const { matrix, problems } = await probed(swarm, { network: 'safe', published: 18_080 });
      expect(problems.map(({ code, subject }) => [code, subject.name])).toEqual([[code, 'swarm-3']]);
      expect(matrix.mesh?.nodes.join()).toBe(mesh);
      expect(await objectsOf(swarm.client)).toEqual(['ingress', 'safe']);
    },
  );

  it('the probe blames the engine versions, not the firewall, if their encryption is incompatible', async () => {
    const swarm = await testSwarm();
    await swarm.network('safe', undefined, { Options: { encrypted: '' } });
    await swarm.client.lab.addFault({ kind: 'cut', node: 'swarm-3', plane: 'esp' });
    const plan = planProbe(await readObservation(swarm.client), { network: 'safe' });
    const nodes = withEngines(plan.nodes, { 'swarm-3': '29.1.3' });
    const { problems } = await probe(swarm.client, { ...plan, nodes }, timeOf(swarm));
    expect(problems.map(({ code }) => code)).toEqual(['engine-fault']);
  });

  it('the probe reports a failing routing mesh or virtual IP although all paths between nodes work', async () => {
    const plan = planProbe(await readObservation((await testSwarm()).client));
    const cells = plan.nodes.map(() => plan.nodes.map(() => 'ok' as const));
    const mesh = { port: 80, nodes: ['silent', 'partly', 'ok'] } as const;
    const matrix = { network: '', nodes: [], cells, virtualIP: ['silent', 'ok', 'ok'], mesh } as const;
    const problems = judgeProbe(plan, matrix, () => false);
    expect(problems.map(({ code, subject }) => `${code} ${subject.name}`)).toEqual([
      'vip-failed swarm-1',
      'mesh-failed swarm-2',
    ]);
  });

  it('the probe runs unprivileged, names the nodes that it skips, and removes only its own objects', async () => {
    const swarm = await testSwarm();
    await swarm.network('front');
    await swarm.create('swarmscope-probe-other', { Labels: { [probeLabel]: 'swarmscope-probe-other' } });
    await swarm.changeNode('swarm-2', { Availability: 'pause' });
    await swarm.pass(5);
    const created: ServiceSpec[] = [];
    const client = intercepted(swarm.client, ({ body }) => body && created.push(body as ServiceSpec));
    const { matrix, problems, unchecked } = await probed(swarm, { network: 'front' }, client);
    expect([matrix.nodes, matrix.cells.join(), problems]).toEqual([['swarm-1', 'swarm-3'], 'ok,ok,ok,ok', []]);
    expect(english(unchecked[0]!)).toContain('swarm-2');
    expect(created).toMatchObject([
      { TaskTemplate: { ContainerSpec: { User: '65534:65534', CapabilityDrop: ['ALL'] } } },
    ]);
    expect(await objectsOf(swarm.client)).toEqual(['front', 'ingress', 'swarmscope-probe-other']);
  });

  it.each(['/networks/create', '/services/create', '/logs'])(
    'the probe removes its objects when it is cancelled during the request %s',
    async (part) => {
      const swarm = await testSwarm();
      const stop = new AbortController();
      const client = intercepted(swarm.client, ({ path }) => path.includes(part) && stop.abort());
      await expect(probed(swarm, {}, client, stop.signal)).rejects.toThrow('aborted');
      expect(await objectsOf(swarm.client)).toEqual(['ingress']);
    },
  );

  it("if the probe can't clean up, its tasks exit by themselves and the diagnosis reports the leftovers", async () => {
    const swarm = await testSwarm({ nodes: 1 });
    const client = intercepted(swarm.client, ({ method }) => method === 'DELETE' && Promise.reject(new Error('gone')));
    await expect(probed(swarm, {}, client)).rejects.toThrow(/docker service rm .*; docker network rm/);
    await swarm.pass(200);
    expect((await client.tasks.list()).map(({ Status }) => Status.State)).toEqual(['complete']);
    expect(troubles(diagnose(await readObservation(client)).problems)).toEqual([
      expect.stringMatching(/^warning probe-leftovers/),
    ]);
  });

  it('the probe refuses a missing image, an unknown network and a network with too few addresses', async () => {
    const swarm = await testSwarm();
    await swarm.network('tiny', '10.9.0.0/29');
    await swarm.client.lab.addFault({ kind: 'failing pull', image: 'box:1' });
    await expect(probed(swarm, { image: 'box:1' })).rejects.toThrow(/no node could run box:1: No such image/);
    await expect(probed(swarm, { network: 'ingress' })).rejects.toThrow('These are: tiny');
    await expect(probed(swarm, { network: 'tiny' })).rejects.toThrow('needs 7 addresses, and tiny has 5');
    expect(await objectsOf(swarm.client)).toEqual(['ingress', 'tiny']);
  });
});
