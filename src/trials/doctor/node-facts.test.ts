import { describe, expect, it } from 'vitest';
import type { Mount } from '../../api';
import { EngineClient } from '../../client/engine-client';
import { ReadOnlyTransport } from '../../client/read-only-transport';
import { withoutPrivateData } from '../../diagnosis/passed-on';
import { planProbe } from '../../diagnosis/probe/probe';
import type { ServiceOptions, TestSwarm } from '../../diagnosis/testing/swarm';
import { testSwarm, troubles } from '../../diagnosis/testing/swarm';
import { english } from '../../formats/message';
import { LogReader } from '../../observation/logs';
import type { ExaminedSwarm } from '../../rules/in-swarm';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import { loadStack } from '../../stack/compose/load';
import { deployStack } from '../../stack/deploy/deploy';
import { readSnapshot } from '../../stack/snapshot/read-swarm';
import { readClusterForTrial } from '../connections/manager/read';
import { planStack } from '../report/testing/planned';
import { fullReport, readForReport } from './examine';
import { probeCopy } from './probe-copy';
import type { Examination } from './report';
import { listOpenQuestions, listOpenServers, reportOf, withListeners } from './report';

/** Lets the client read each node, and returns the names of those that it has asked since. */
function reachForReads(swarm: TestSwarm): Set<string> {
  const asked = new Set<string>();
  swarm.reachNodes((node, { transport }) => {
    asked.add(node);
    return new EngineClient(new ReadOnlyTransport(transport));
  });
  return asked;
}

const report = async ({ client }: TestSwarm) => reportOf(await readForReport(client, { measuresMemory: true }));
const examine = ({ client }: TestSwarm, swarm: ExaminedSwarm) =>
  fullReport({ swarm, host, readLogs: new LogReader(client).readAll });
const textOf = ({ problems }: Examination) => troubles(problems).join('\n');
const unseenIn = ({ unchecked }: Pick<Examination, 'unchecked'>) =>
  unchecked.map(english).filter((line) => line.startsWith("Swarmscope didn't see"));

const limited = { Resources: { Limits: { MemoryBytes: 64 * 1024 ** 2 } } };
const checked = (command: string) => ({ Healthcheck: { Test: ['CMD-SHELL', command], Interval: 2e9, Retries: 2 } });

describe('a task on a worker', () => {
  it.each<[string, ServiceOptions, RegExp, RegExp]>([
    [
      'fails its check',
      { container: checked('cat /ready') },
      /Read the health check's output/,
      /Output of the health check: cat: .*ready/,
    ],
    [
      'exceeds its limit',
      { script: 'tail /dev/zero', task: limited },
      /probably at its memory limit/,
      /kernel killed the process for lack of memory/,
    ],
    [
      'is killed for another reason',
      { script: 'sleep 1; exit 137', task: limited },
      /probably at its memory limit/,
      /swarm-2 reports no lack of memory/,
    ],
    ['finishes by itself', { script: 'sleep 1' }, /either its command finishes, or/, /because its command finishes/],
  ])('that %s gets a fact in place of a guess', async (_, options, guess, fact) => {
    const swarm = await testSwarm();
    await swarm.create('app', { ...options, on: 'swarm-2' });
    await swarm.create('sound', { on: 'swarm-3' });
    await swarm.pass(90);

    const blind = await report(swarm);
    expect(textOf(blind)).toMatch(guess);
    expect(unseenIn(blind)).toEqual([expect.stringMatching(/see swarm-2, so the report lacks .* app/)]);

    const asked = reachForReads(swarm);
    const seeing = await report(swarm);
    expect(textOf(seeing)).toMatch(fact);
    expect(textOf(seeing)).not.toMatch(guess);
    expect(unseenIn(seeing)).toEqual([]);
    expect([...asked]).toEqual(['swarm-2']);
  });

  it('has a check whose output is as private as a log line', async () => {
    const swarm = await testSwarm();
    const secret = btoa('error: Ada Quince ada@corp.test from 203.0.113.9');
    await swarm.create('app', { on: 'swarm-2', container: checked(`echo ${secret} | base64 -d; exit 1`) });
    await swarm.pass(60);
    reachForReads(swarm);

    const read = await readForReport(swarm.client);
    const shown = reportOf(read);
    expect(textOf(shown)).toContain('Ada Quince');
    expect(textOf(shown)).not.toMatch(/ada@|203\.0/);
    expect(JSON.stringify([withoutPrivateData(shown, read), await readSnapshot(swarm.client, true)])).not.toContain(
      'Quince',
    );
  });

  it.each([
    [{ usage: 62, stats: { inactive_file: 2, active_file: 1 } }, 'uses 92% of its memory limit of 64M'],
    [{ usage: 64, stats: { inactive_file: 2, active_file: 30 } }, undefined],
    [{ usage: 64, stats: { active_file: 0, total_active_file: 30 } }, undefined],
    [{}, undefined],
  ])('with the memory %j in MiB gives the warning %j', async (memory, warning) => {
    const swarm = await testSwarm();
    await swarm.create('app', { on: 'swarm-2', task: limited });
    await swarm.pass(30);

    const blind = await readForReport(swarm.client, { measuresMemory: true });
    expect(unseenIn(reportOf(blind))).toEqual([expect.stringContaining('the memory use of app')]);
    expect(unseenIn({ unchecked: listOpenQuestions(blind, undefined, { tried: [] }) })).toEqual([]);

    const memory_stats = JSON.parse(JSON.stringify(memory), (_, value) => (value > 0 ? value * 1024 ** 2 : value));
    swarm.reachNodes((_, engine) => {
      engine.transport.request = async () => ({ status: 200, headers: {}, body: { memory_stats } });
      return engine;
    });
    expect(troubles((await report(swarm)).problems)).toEqual(warning ? [expect.stringContaining(warning)] : []);
  });
});

it('a proxy’s mounted settings are read on its worker, and stay out of a snapshot', async () => {
  const swarm = await testSwarm();
  await swarm.network('edge');
  const Mounts: Mount[] = [{ Type: 'volume', Source: 'routes', Target: '/etc/nginx/conf.d' }];
  const settings = 'server { listen 80; location / { proxy_set_header X-Note quince; proxy_pass http://web:81; } }';
  await swarm.create('web', { network: 'edge' });
  await swarm.create('writer', {
    on: 'swarm-2',
    container: { Mounts },
    script: `echo '${settings}' > /etc/nginx/conf.d/a.conf; sleep 999`,
  });
  await swarm.pass(30);
  await swarm.client.services.remove('writer');
  await swarm.create('gate', { on: 'swarm-2', network: 'edge', container: { Mounts } });
  await swarm.pass(90);

  const blind = await examine(swarm, await readForReport(swarm.client));
  expect(textOf(blind)).not.toContain('port 81');
  expect(unseenIn(blind)).toEqual([
    expect.stringContaining('see swarm-2, so the report lacks the mounted files of gate.'),
  ]);

  reachForReads(swarm);
  const seeing = await examine(swarm, await readForReport(swarm.client));
  expect(textOf(seeing)).toContain('web refuses connections on port 81');
  expect(JSON.stringify([seeing, await readSnapshot(swarm.client, true)])).not.toContain('quince');
});

it('a probe finds the ports on which servers listen', async () => {
  const swarm = await testSwarm();
  await swarm.network('inner');
  const servers = { right: '8080', other: '3000', local: '8081' };
  for (const [name, port] of Object.entries(servers)) {
    const script = `httpd -f -p $(echo ${btoa(port)} | base64 -d)`;
    await swarm.create(name, { on: 'swarm-2', network: 'inner', script, container: { Image: 'busybox' } });
  }
  const Env = Object.keys(servers).map((name) => `${name.toUpperCase()}_URL=http://${name}:8080`);
  await swarm.create('client', { network: 'inner', container: { Env } });
  await swarm.pass(90);

  const read = await readForReport(swarm.client);
  const plan = planProbe(read, { servers: Object.keys(servers) });
  const probed = await probeCopy({ plan, host, state: await swarm.client.lab.state() });
  expect(
    [...(probed.listeners?.values() ?? [])]
      .flat()
      .map(({ port }) => port)
      .sort(),
  ).toEqual([3000, 8080, 8081]);

  // The simulation's netstat shows no loopback address.
  const { ID } = await swarm.client.services.inspect('local');
  const listeners = new Map(probed.listeners).set(ID, [{ port: 8080, isLoopback: true, isUdp: false }]);

  // The copy knows nothing about the program of a private image.
  const unknown: ExaminedSwarm = JSON.parse(
    JSON.stringify({ services: read.services, tasks: read.tasks }),
    (key, value) =>
      value?.Image?.startsWith('busybox') && key === 'ContainerSpec' ? { Image: 'acme/server:1' } : value,
  );
  const before = await examine(swarm, { ...read, ...unknown });
  expect(textOf(before)).toBe('');
  expect(listOpenServers(before).sort()).toEqual(['local', 'other', 'right']);

  const after = textOf(await examine(swarm, withListeners({ ...read, ...unknown }, { ...probed, listeners })));
  expect(after).toContain('other refuses connections on port 8080. It listens on 3000.');
  expect(after).toContain('local listens on port 8080 only at its loopback address');
  expect(after).not.toContain('right');
});

describe('the volumes of the nodes', () => {
  const nfs = { type: 'nfs', o: 'addr=192.0.2.9', device: ':/data' };
  const load = (deploy: object, data = {}) => {
    const db = {
      image: 'postgres:17',
      environment: { POSTGRES_PASSWORD: 'x' },
      volumes: ['data:/var/lib/postgresql/data'],
      deploy,
    };
    const text = JSON.stringify({ services: { db }, volumes: { data } });
    return loadStack({ files: [{ name: 's.yml', text }], folder: '/s', env: {} });
  };
  const on = (node: string) => ({ placement: { constraints: [`node.hostname==${node}`] } });
  const createVolume = (swarm: TestSwarm, node: string, DriverOpts: object) =>
    swarm
      .clientOf(node)
      .transport.request({ method: 'POST', path: '/volumes/create', body: { Name: 'data', DriverOpts } });

  async function deploy(swarm: TestSwarm, loaded: ReturnType<typeof load>) {
    await deployStack(swarm.client, loaded.config, { stack: 's' }, { read, out() {}, err() {} });
    await swarm.pass(60);
  }
  const read = async () => new Uint8Array();
  async function leftBy({ client }: TestSwarm, loaded: ReturnType<typeof load>) {
    const { leftData } = await planStack({
      stack: 's',
      loaded,
      cluster: await readClusterForTrial(client, ['s']),
      host,
      read,
    });
    return leftData.map(({ level, message, fix = '' }) => `${level}: ${message} ${fix}`);
  }

  it('show a plan where the data of a service without tasks is', async () => {
    const swarm = await testSwarm();
    await deploy(swarm, load(on('swarm-2')));
    const asked = reachForReads(swarm);
    await readClusterForTrial(swarm.client, ['s']);
    await deploy(swarm, load({ replicas: 0 }));
    await readClusterForTrial(swarm.client, []);
    expect([...asked]).toEqual([]);

    expect(await leftBy(swarm, load(on('swarm-2')))).toEqual([]);
    expect(await leftBy(swarm, load(on('swarm-3')))).toEqual([
      expect.stringMatching(/^harm: .* moves away from swarm-2, but/),
    ]);

    swarm.client.engines = undefined;
    expect(await leftBy(swarm, load(on('swarm-2')))).toEqual([
      expect.stringMatching(/^doubt: .*didn't see the volumes of swarm-2, swarm-3/),
    ]);
  });

  it('show a plan the data that a removed stack has left', async () => {
    const swarm = await testSwarm();
    reachForReads(swarm);
    expect(await leftBy(swarm, load(on('swarm-3')))).toEqual([]);

    await deploy(swarm, load(on('swarm-2')));
    await swarm.client.services.remove('s_db');
    await swarm.pass(30);
    expect(await leftBy(swarm, load(on('swarm-2')))).toEqual([]);
    expect(await leftBy(swarm, load(on('swarm-3')))).toEqual([expect.stringMatching(/^harm: .* from swarm-2, but/)]);
    expect(await leftBy(swarm, load({}))).toEqual([expect.stringMatching(/^harm: .* stays behind on swarm-2/)]);
  });

  it('show a plan and a report which nodes share an external volume', async () => {
    const swarm = await testSwarm();
    const external = { external: true };
    for (const node of ['swarm-1', 'swarm-2']) await createVolume(swarm, node, nfs);
    await deploy(swarm, load(on('swarm-2'), external));
    expect(textOf(await report(swarm))).toContain('Unless you did that on swarm-2 too');
    expect(await leftBy(swarm, load(on('swarm-3'), external))).toEqual([]);

    reachForReads(swarm);
    expect(textOf(await report(swarm))).toBe('');
    expect(await leftBy(swarm, load(on('swarm-1'), external))).toEqual([]);
    expect(await leftBy(swarm, load(on('swarm-3'), external))).toEqual([
      expect.stringMatching(/^harm: s_db may start on swarm-3 without its data/),
    ]);

    await deploy(swarm, load(on('swarm-3'), external));
    const moved = textOf(await report(swarm));
    expect(moved).toContain(
      's_db uses a local volume on swarm-3, although the volume data is on a file server on swarm-1, swarm-2.',
    );
    expect(moved).toContain('has moved from swarm-2 to swarm-3');
  });
});
