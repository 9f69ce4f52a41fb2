// The doctor decides by what the swarm shows now.
import { describe, expect, it } from 'vitest';
import type { Task } from '../../api';
import { addressPlaces } from '../../api';
import { diagnose } from '../../diagnosis';
import { planProbe, probe } from '../../diagnosis/probe/probe';
import { judgeProbe } from '../../diagnosis/probe/problems';
import type { ServiceOptions, TestSwarm } from '../../diagnosis/testing/swarm';
import { testSwarm, troubles } from '../../diagnosis/testing/swarm';
import '../../imitations/guests/install';
import { ownAddressesOf } from '../../observation/known';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import { fullReport, readForReport } from './examine';
import { asJudged } from './testing/problems';

const examine = async ({ client }: TestSwarm) =>
  troubles(asJudged(await fullReport({ swarm: await readForReport(client), host })).problems).join('\n');

describe('a proxy that sees only the containers of its own node', () => {
  const socket = (Target: string) => [{ Type: 'bind', Source: '/var/run/docker.sock', Target } as const];
  const traefik = (...flags: string[]) => ({
    Image: 'traefik:v3.6.2',
    Args: ['--providers.docker.exposedByDefault=false', '--entrypoints.web.address=:80', ...flags],
    Mounts: socket('/var/run/docker.sock'),
  });
  const nginxProxy = { Image: 'nginxproxy/nginx-proxy:1.7', Mounts: socket('/tmp/docker.sock') };
  const Labels = {
    'traefik.enable': 'true',
    'traefik.http.routers.site.rule': 'Host(`site.test`)',
    'traefik.http.services.site.loadbalancer.server.port': '80',
  };
  const everywhere = { on: undefined, Mode: { Global: {} } };
  const port = (PublishMode: 'host' | 'ingress') => ({
    EndpointSpec: { Ports: [{ PublishedPort: 80, TargetPort: 80, PublishMode }] },
  });
  const apart = /Route .* fails.*It runs on swarm-1, but site runs on swarm-2/;

  it.each<[string, ServiceOptions, ServiceOptions, RegExp]>([
    ['Traefik, elsewhere', { container: traefik() }, {}, apart],
    ['Traefik, beside it', { container: traefik() }, { on: 'swarm-1' }, /^$/],
    [
      'Traefik, with the labels for its swarm provider too',
      { container: traefik('--providers.swarm.exposedByDefault=false') },
      { Labels },
      /^$/,
    ],
    [
      'Traefik, with an engine at an address',
      { container: traefik('--providers.docker.endpoint=tcp://192.168.99.102:2375') },
      {},
      /^$/,
    ],
    ['nginx-proxy, elsewhere', { container: nginxProxy }, {}, apart],
    ['nginx-proxy, with a site on each node', { container: nginxProxy }, everywhere, /^$/],
    [
      'nginx-proxy on each node, behind the mesh',
      { container: nginxProxy, ...everywhere },
      {},
      /runs on swarm-1, swarm-3, but/,
    ],
    ['nginx-proxy on each node, with host ports', { container: nginxProxy, ...everywhere, ...port('host') }, {}, /^$/],
  ])('%s', async (_, proxy, site, expected) => {
    const swarm = await testSwarm({ managers: 3 });
    const container = proxy.container === nginxProxy ? { Env: ['VIRTUAL_HOST=site.test'] } : { Labels };
    await swarm.network('web');
    await swarm.create('door', { network: 'web', on: 'swarm-1', ...port('ingress'), ...proxy });
    await swarm.create('site', { network: 'web', on: 'swarm-2', container, ...site });
    await swarm.pass(40);

    expect(await examine(swarm)).toMatch(expected);
  });
});

it('a pending task whose node is back gets a forced update, and no new node', async () => {
  const swarm = await testSwarm();
  const diagnosed = async () => troubles(diagnose(await readForReport(swarm.client)).problems).join('\n');
  await swarm.create('archive', { on: 'swarm-2' });
  await swarm.pass(30);
  await swarm.client.lab.addFault({ kind: 'node down', node: 'swarm-2' });
  await swarm.pass(60);
  await swarm.update('archive', { on: 'swarm-2', Labels: { build: '8' } });
  await swarm.changeNode('swarm-1', { Labels: { rack: 'a' } });
  await swarm.pass(30);
  expect(await diagnosed()).not.toContain('--force');

  await swarm.client.lab.power('swarm-2', 'on');
  await swarm.pass(120);
  expect(await diagnosed()).toMatch(/swarm-2 fits now.*\$ docker service update --force archive$/);
});

it('a refused pull names the stored login, if the error or an earlier pull shows one', async () => {
  const swarm = await testSwarm({ nodes: 1 });
  await swarm.create('app', { container: { Command: ['missing'] } });
  await swarm.pass(30);
  const observed = await readForReport(swarm.client);

  function namesLogin(Err: string, hasRun: boolean): boolean {
    const tasks = observed.tasks
      ?.toSorted((a, b) => a.CreatedAt.localeCompare(b.CreatedAt))
      .map(
        (task, at): Task => ({
          ...task,
          Spec: { ...task.Spec, ContainerSpec: { Image: `registry.test/app:1@sha256:${'a'.repeat(64)}` } },
          Status:
            at === 0 && hasRun
              ? {
                  ...task.Status,
                  State: 'shutdown',
                  Err: undefined,
                  ContainerStatus: { ContainerID: 'c', PID: 0, ExitCode: 0 },
                }
              : { ...task.Status, State: 'rejected', Err, ContainerStatus: undefined },
        }),
      );
    const text = troubles(diagnose({ ...observed, tasks }).problems).join();
    expect(text).toContain('image-missing');
    return /login that app stored.*update --with-registry-auth app/.test(text);
  }

  expect(namesLogin('unauthorized: incorrect username or password', false)).toBe(true);
  expect(namesLogin('error from registry: denied', true)).toBe(true);
  expect(namesLogin('error from registry: denied', false)).toBe(false);
  expect(namesLogin('Head "https://registry.test/v2/app": no basic auth credentials', true)).toBe(false);
});

describe('an advertised address', () => {
  it.each(addressPlaces.map((place, at) => [place, `swarm-${at + 1}`] as const))(
    'in the place %s is the cause of the packets that %s loses',
    async (place, node) => {
      const swarm = await testSwarm();
      const { id } = await swarm.client.lab.addFault({ kind: 'wrong address', node, place });
      await swarm.pass(40);
      const { NodeAddr } = (await swarm.clientOf(node).system.info()).Swarm ?? {};
      const run = async () => {
        const plan = planProbe(await readForReport(swarm.client));
        return troubles((await probe(swarm.client, plan, { pause: (time) => swarm.pass(time / 1_000) })).problems);
      };

      expect(NodeAddr).not.toMatch(/^192\./);
      expect(await run()).toEqual([expect.stringMatching(`^failure advertised-address ${node}: .*${NodeAddr}`)]);

      await swarm.client.lab.removeFault(id);
      await swarm.pass(10);
      expect(await run()).toEqual([]);
    },
  );

  it('is no cause if the addresses are of one kind, or if different kinds work elsewhere', async () => {
    const plan = planProbe(await readForReport((await testSwarm()).client));
    const cells = [
      ['ok', 'ok', 'small'],
      ['ok', 'ok', 'small'],
      ['small', 'small', 'ok'],
    ] as const;
    const codesWith = (...addresses: string[]) => {
      const advertised = new Map(plan.nodes.map(({ ID }, at) => [ID, addresses[at] ?? '']));
      const matrix = { network: 'n', nodes: [], cells, virtualIP: [] };
      return judgeProbe({ ...plan, advertised }, matrix, () => false).map(({ code }) => code);
    };

    expect(codesWith('172.31.0.4', '172.31.0.5', '172.17.0.1')).toEqual(['advertised-address']);
    expect(codesWith('172.17.0.3', '172.17.0.2', '172.17.0.1')).toEqual(['data-port-closed']);
    expect(codesWith('10.1.0.4', '10.2.0.5', '10.3.0.6')).toEqual(['data-port-closed']);
    expect(codesWith('10.1.0.4', '192.168.1.5', '203.0.113.6')).toEqual(['data-port-closed']);
  });
});

it('the address from which the routing mesh relays a request is the swarm’s own, and no visitor’s', async () => {
  const swarm = await testSwarm();
  await swarm.pass(10);
  const own = ownAddressesOf(await readForReport(swarm.client));

  expect(['10.0.0.2', '10.0.0.4', '10.0.1.2'].map((address) => own.has(address))).toEqual([true, true, false]);
});
