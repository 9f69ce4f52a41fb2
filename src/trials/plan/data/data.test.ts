import { beforeAll, describe, expect, it } from 'vitest';
import { openSimulation } from '../../../../test/testing/simulation';
import { english } from '../../../formats/message';
import type { DataPlace } from '../../../observation/data/mounts';
import { checkStacks } from '../../../rules/check/check';
import { nodeTimers as host } from '../../../simulation/engine/listeners/host-timers';
import type { ClusterView } from '../../../stack/checks';
import { readCluster as describedCluster } from '../../../stack/checks';
import { loadStack } from '../../../stack/compose/load';
import { deployStack } from '../../../stack/deploy/deploy';
import { readCluster } from '../../../stack/snapshot/read-swarm';
import { reportOfSnapshot } from '../../doctor/report';
import { asJudged } from '../../doctor/testing/problems';
import { whatIf } from '../../doctor/what-if';
import type { ListedPlan } from '../../report/testing/planned';
import { forecastRequests, planStack } from '../../report/testing/planned';

type Services = Readonly<Record<string, object>>;

const bound = (device: string) => ({ driver_opts: { type: 'none', o: 'bind', device } });
const volumes = {
  data: {},
  other: {},
  outside: { external: true },
  slots: { name: 'data-{{.Task.Slot}}' },
  disk: bound('/srv/data'),
  ssd: bound('/mnt/ssd'),
  nfs: { driver_opts: { type: 'nfs', o: 'addr=192.0.2.9', device: ':/data' } },
  memory: { driver_opts: { type: 'tmpfs', device: 'tmpfs' } },
};
const folders = ['/srv/data', '/srv/prefs', '/mnt/ssd', '/mnt/nfs/data'];
const secrets = { one: { file: 'one' }, two: { file: 'two' } };
const read = async (path: string) => new TextEncoder().encode(path);

const load = (services: Services) =>
  loadStack({
    files: [{ name: 's.yml', text: JSON.stringify({ services, volumes, secrets }) }],
    folder: '/s',
    env: {},
  });
const plan = (services: Services, cluster: ClusterView) =>
  planStack({ stack: 's', loaded: load(services), cluster, host, read });

/** Deploys each version of a stack in turn, and returns the swarm after each. */
async function deployed(...versions: Services[]): Promise<ClusterView[]> {
  const nodes = [1, 2, 3].map((number) => ({ name: `swarm-${number}`, folders }));
  const trial = await openSimulation({ host, paused: true, config: { nodes } });
  const views: ClusterView[] = [];
  for (const services of versions) {
    await deployStack(trial.client, load(services).config, { stack: 's' }, { read, out() {}, err() {} });
    await trial.pass(60_000);
    views.push(await readCluster(trial.client));
  }
  return views;
}

const on = (node?: number, replicas = 1) => ({
  deploy: { replicas, placement: { constraints: node ? [`node.hostname==swarm-${node}`] : [] } },
});
const app = (mount: string) => ({ image: 'acme/app:1', volumes: [mount] });
const postgres = { image: 'postgres:17', environment: { POSTGRES_PASSWORD: 'first' } };
const database = { ...postgres, volumes: ['data:/var/lib/postgresql/data'] };
const levelsOf = ({ leftData = [] }: ListedPlan, name: string) =>
  leftData.filter(({ service }) => service === `s_${name}`).map(({ level }) => level);

describe('all tools agree on where a mount keeps its data', () => {
  const table: [name: string, place: DataPlace | 'unmounted', service: object][] = [
    ['volume', 'node', app('data:/data')],
    ['external-volume', 'node', app('outside:/data')],
    ['volume-per-slot', 'node', app('slots:/data')],
    ['bound-volume', 'node', app('disk:/data')],
    ['folder', 'node', app('/srv/data:/data')],
    ['folder-that-ends-in-efs', 'node', app('/srv/prefs:/data')],
    ['stock-redis', 'node', { image: 'redis:7', volumes: ['other:/data'] }],
    ['forgetful-redis', 'disposable', { image: 'redis:7', command: '--save ""', volumes: ['other:/data'] }],
    ['saving-redis', 'node', { image: 'redis:7', command: '--appendonly yes', volumes: ['other:/data'] }],
    ['database-without-volume', 'unmounted', postgres],
    ['mount-point', 'unknown', app('/mnt/ssd:/data')],
    ['volume-on-mount-point', 'unknown', app('ssd:/data')],
    ['nfs-volume', 'shared', app('nfs:/data')],
    ['nfs-folder', 'shared', app('/mnt/nfs/data:/data')],
    ['read-only', 'disposable', app('data:/data:ro')],
    ['cache', 'disposable', app('data:/var/cache/app')],
    ['logs', 'disposable', app('/srv/data:/app/logs')],
    ['memory', 'disposable', app('memory:/data')],
    ['socket', 'disposable', app('/var/run/docker.sock:/docker.sock')],
  ];
  const quiet = { check: [], plan: [], forecast: [], doctor: [], whatIf: [] };
  const expected = {
    node: {
      check: ['warning local-data'],
      plan: ['harm'],
      forecast: ['harm'],
      doctor: ['harm data-left-behind'],
      whatIf: ['stays'],
    },
    unmounted: {
      check: ['note no-volume'],
      plan: ['harm'],
      forecast: ['harm'],
      doctor: ['note no-volume'],
      whatIf: ['lost'],
    },
    unknown: {
      check: ['note local-data'],
      plan: ['doubt'],
      forecast: ['doubt'],
      doctor: ['note data-left-behind'],
      whatIf: ['mayBeShared'],
    },
    shared: quiet,
    disposable: quiet,
  };
  const stackOn = (node?: number) =>
    Object.fromEntries(table.map(([name, , service]) => [name, { ...service, ...on(node) }]));
  let answersFor: (name: string) => object;

  beforeAll(async () => {
    // The tasks start on swarm-2, stay there without their constraint, and then move to swarm-3.
    const [, cluster = {}, moved = {}] = await deployed(stackOn(2), stackOn(), stackOn(3));
    const { ID, Spec, Version } = cluster.nodes!.find(({ Description }) => Description.Hostname === 'swarm-2')!;
    const path = `/nodes/${ID}/update?version=${Version.Index}`;
    const drain = { method: 'POST', path, body: { ...Spec, Availability: 'drain' } } as const;

    const checked = checkStacks([{ stack: load(stackOn()), name: 's' }], { cluster });
    const planned = await plan(stackOn(3), cluster);
    const forecast = await forecastRequests({ cluster, requests: [drain], host });
    const { problems } = asJudged(reportOfSnapshot(moved));
    const { losses } = await whatIf({ cluster, host });

    const codeOf = ({ level, code }: { level: string; code: string }) => `${level} ${code}`;
    // The table's services use the same volumes only to keep it short.
    const isOwn = ({ code }: { code: string }) => code !== 'split-volume';
    answersFor = (name) => ({
      check: checked
        .filter(isOwn)
        .filter(({ entry }) => entry === name)
        .map(codeOf),
      plan: levelsOf(planned, name),
      forecast: levelsOf(forecast, name),
      doctor: problems
        .filter(isOwn)
        .filter(({ subject }) => subject.name === `s_${name}`)
        .map(codeOf),
      whatIf: losses
        .flatMap(({ dataLeft }) => dataLeft.filter(({ service }) => service === `s_${name}`))
        .map((entry) => ['lost', 'mayBeShared'].find((key) => key in entry) ?? 'stays'),
    });
  });

  it.each(table)('check, plan, the forecast, doctor and what-if judge "%s" as %s', (name, place) => {
    expect(answersFor(name)).toEqual(expected[place]);
  });

  it('check is quiet about local data if the cluster has one node', () => {
    const codesOn = (nodes: string) =>
      checkStacks([{ stack: load(stackOn()) }], { cluster: describedCluster(`nodes: ${nodes}`) }).map(
        ({ code }) => code,
      );

    expect(codesOn('[{name: one, role: manager}, {name: two, role: worker}]')).toContain('local-data');
    expect(codesOn('[{name: only, role: manager}]')).not.toContain('local-data');
  });
});

describe('changes of a service that has data', () => {
  const files = app('data:/data');
  const pinned = { ...database, ...on(2) };
  const withPassword = (image: string, variable: string, mount: string) =>
    ['first', 'second'].map((value) => ({
      image,
      environment: { MONGO_INITDB_ROOT_USERNAME: 'root', [variable]: value },
      volumes: [mount],
      ...on(3),
    })) as [object, object];
  const withSecret = (source: string) => ({
    ...pinned,
    environment: { POSTGRES_PASSWORD_FILE: '/run/secrets/password' },
    secrets: [{ source, target: 'password' }],
  });
  const misplaced = { ...pinned, volumes: ['outside:/var/lib/postgresql'] };
  const onNfs = { ...postgres, volumes: ['nfs:/var/lib/postgresql/data'] };
  const once = { image: 'alpine', command: 'true', volumes: ['data:/data'] };
  const onceOn = (node: number) => ({ deploy: { ...on(node).deploy, restart_policy: { condition: 'none' } } });
  const password = ['first-start-password'];
  const table: [name: string, objections: string[], before: object, after: object][] = [
    ['wakes-anywhere', ['harm'], { ...files, ...on(undefined, 0) }, files],
    ['wakes-at-home', [], { ...files, ...on(2, 0) }, { ...files, ...on(2) }],
    ['wakes-elsewhere', ['harm'], { ...files, ...on(2, 0) }, { ...files, ...on(3) }],
    ['wakes-on-a-chosen-node', ['doubt'], { ...files, ...on(undefined, 0) }, { ...files, ...on(3) }],
    ['wakes-twice', ['shared-data'], { ...files, ...on(2, 0) }, { ...files, ...on(2, 2) }],
    ['sleeps', [], files, { ...files, ...on(undefined, 0) }],
    [
      'gets-another-folder',
      ['harm'],
      { ...app('/srv/data:/data'), ...on(2) },
      { ...app('/srv/prefs:/data'), ...on(2) },
    ],
    ['gets-a-trailing-slash', [], { ...app('/srv/data:/data'), ...on(2) }, { ...app('/srv/data/:/data'), ...on(2) }],
    ['second-replica', [], files, { ...files, ...on(undefined, 2) }],
    ['second-database', ['harm'], database, { ...database, ...on(undefined, 2) }],
    ['volume-above-the-data', ['harm'], pinned, { ...pinned, volumes: ['data:/var/lib/postgresql'] }],
    ['volume-beside-the-data', ['harm'], pinned, { ...pinned, volumes: ['data:/var/lib/postgres/data'] }],
    ['volume-still-above-the-data', ['harm'], misplaced, { ...misplaced, hostname: 'new' }],
    ['two-databases-on-nfs', ['shared-data'], onNfs, { ...onNfs, ...on(undefined, 2) }],
    ['two-applications-on-nfs', [], app('nfs:/data'), { ...app('nfs:/data'), ...on(undefined, 2) }],
    ['finished-work-moves', [], { ...once, ...onceOn(2) }, { ...once, ...onceOn(3) }],
    ['unchanged-without-volume', [], postgres, postgres],
    ['same-password', [], pinned, { ...pinned, labels: { a: 'b' } }],
    ['postgres-password', password, ...withPassword('postgres:17', 'POSTGRES_PASSWORD', database.volumes[0]!)],
    ['mysql-password', password, ...withPassword('mysql:8', 'MYSQL_ROOT_PASSWORD', 'other:/var/lib/mysql')],
    ['mariadb-password', password, ...withPassword('mariadb:11', 'MARIADB_ROOT_PASSWORD', 'disk:/var/lib/mysql')],
    ['mongo-password', password, ...withPassword('mongo:7', 'MONGO_INITDB_ROOT_PASSWORD', 'ssd:/data/db')],
    ['client-password', [], ...withPassword('acme/app:1', 'POSTGRES_PASSWORD', 'data:/data')],
    ['rotated-secret', password, withSecret('one'), withSecret('two')],
  ];
  let planned: ListedPlan;

  beforeAll(async () => {
    const [cluster = {}] = await deployed(Object.fromEntries(table.map(([name, , before]) => [name, before])));
    planned = await plan(Object.fromEntries(table.map(([name, , , after]) => [name, after])), cluster);
  });

  it.each(table)('for the change "%s", plan finds %j', (name, objections) => {
    const doubts = planned.notChecked!.filter(({ services }) => services.includes(`s_${name}`)).map(({ code }) => code);
    const aboutData = doubts.filter((code) => ['shared-data', ...password].includes(code));
    expect([...levelsOf(planned, name), ...aboutData]).toEqual(objections);
  });
});

it('doctor warns of database replicas with separate data, unless their spec sets up replication', async () => {
  const two = on(undefined, 2);
  const [cluster = {}] = await deployed({
    split: { ...database, ...two },
    single: postgres,
    set: { image: 'mongo:7', command: '--replSet a', volumes: ['other:/data/db'], ...two },
    web: { ...app('data:/data'), ...two },
  });

  const found = reportOfSnapshot(cluster).problems.filter(({ code }) => code === 'split-data');
  expect(found.map(({ level, message }) => `${level} ${english(message)}`)).toEqual([
    expect.stringMatching(/^harm The service s_split .* swarm-\d, swarm-\d/),
  ]);
});

it('no data stays behind without a swarm', async () => {
  const { leftData } = await planStack({ stack: 's', loaded: load({ db: postgres }), host, read });
  expect(leftData).toEqual([]);
});

it('check and doctor report a volume once if its services run on different nodes', async () => {
  const services = {
    site: { ...app('data:/data'), ...on(2) },
    worker: { ...app('data:/data:ro'), ...on(3) },
    near: { ...app('other:/data'), ...on(2) },
    beside: { ...app('other:/data'), ...on(2) },
    agent: { ...app('other:/data'), deploy: { mode: 'global' } },
  };
  const [cluster = {}] = await deployed(services);

  const found = [
    ...checkStacks([{ stack: load(services), name: 's' }], { cluster }),
    ...asJudged(reportOfSnapshot(cluster)).problems,
  ];
  expect(
    found.filter(({ code }) => code === 'split-volume').map(({ level, message }) => `${level} ${english(message)}`),
  ).toEqual([
    expect.stringContaining('warning The services "site", "worker" mount "data"'),
    expect.stringContaining('warning The services s_site, s_worker mount the volume s_data'),
  ]);
});
