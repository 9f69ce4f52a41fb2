import { describe, expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import type { EngineClient } from '../../client/engine-client';
import { checkStacks } from '../../rules/check/check';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { queryRegistries } from '../../stack/change/registry';
import type { ClusterView } from '../../stack/checks';
import { readCluster as readSnapshot } from '../../stack/checks';
import { loadStack } from '../../stack/compose/load';
import { deployStack } from '../../stack/deploy/deploy';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { compareWithSwarm } from '../analysis/earlier';
import { judge } from '../judge/judge';
import { side } from '../judge/testing/problems';
import { planText } from '../report/plan-text';
import { headlineOf, planMarkdown } from '../report/testing/drawn';
import type { ListedPlan, PlanOptions } from '../report/testing/planned';
import { objectionsTo, planStack, withLists } from '../report/testing/planned';
import { hasChanges, joinPlan, planSucceeds } from './verdict';

const isCertain = (plan: ListedPlan) => objectionsTo(plan).length === 0;
const read = async () => new TextEncoder().encode('server { location / { proxy_pass http://legacy; } }');
const load = (stack: object) =>
  loadStack({ files: [{ name: 'shop.yml', text: JSON.stringify(stack) }], folder: '/shop', env: {} });
const web = (service: object = {}, more: object = {}) => ({
  services: { web: { image: 'acme/web:1', ...service } },
  ...more,
});
const on = (node: string) => ({ deploy: { placement: { constraints: [`node.hostname==${node}`] } } });
const changed = { environment: { A: '2' } };
const specificOf = ({ notChecked = [] }: ListedPlan) =>
  notChecked.flatMap(({ kind, message }) => (kind === 'specific' ? message : []));

async function plan(stack: object, cluster: ClusterView, more: Partial<PlanOptions> = {}) {
  const loaded = load(stack);
  const tried = await planStack({ stack: 'shop', loaded, cluster, host: nodeTimers, read, ...more });
  const fileProblems = checkStacks([{ stack: loaded, name: 'shop' }], { cluster });
  const shown = tried.judgements.map(({ problem }) => problem);
  const earlier = {
    ...compareWithSwarm({ written: loaded, problems: fileProblems }, { stack: 'shop', loaded }, cluster),
  };
  const added = [...shown, ...(earlier.added ?? fileProblems)];
  return withLists(joinPlan(tried, judge([...shown, ...fileProblems], { plan: tried, earlier: side('swarm', added) })));
}

/**
 * Returns a two-node swarm that runs a stack. The image acme/bad crashes in this swarm, but copies of it lack that
 * image's description.
 */
async function swarmWith(stack: object): Promise<ClusterView> {
  const images = 'images: [{name: acme/bad, command: [serve], behaviour: {runsFor: 1s, exitCode: 3}}]';
  const trial = await openSimulation({ paused: true, config: { nodes: 2, images } });
  await deployStack(trial.client, load(stack).config, { stack: 'shop' }, { read, out() {}, err() {} });
  await trial.pass(60_000);
  return readCluster(trial.client).finally(() => trial.close());
}

/** Edits a swarm so that its tasks appear to run with a setting that the simulation rejects. */
const withSetting = (cluster: ClusterView, from: string, to: string): ClusterView =>
  JSON.parse(JSON.stringify(cluster).replaceAll(from, to));

describe('how plan judges the settings of a service', () => {
  it.each([
    [{ ulimits: { nofile: { soft: 65_536, hard: 4_096 } } }, 'rlimit type 7: invalid argument'],
    [{ sysctls: { 'net.core.rmem_max': 1 } }, 'permission denied'],
    [{ hostname: '{{.Node.Hostname}}-{{.Task.Name}}-{{.Task.ID}}' }, 'sethostname: invalid argument'],
    [{ logging: { driver: 'local', options: { 'max-size': 'ten' } } }, 'invalid value for max-size'],
  ])("plan fails a service with %j, and prints the engine's error once", async (service, error) => {
    const found = await plan(web(service), await swarmWith(web()));
    expect([planSucceeds(found), found.failures!.length]).toEqual([false, 1]);
    expect(planText(found).split(error)).toHaveLength(2);
    expect(planText(found)).not.toMatch(/Errors in the stack files|Correct the cause|fix its cause/);
  });

  it('plan names a DNS server that is no address as a harm, although Docker leaves it out', async () => {
    const found = await plan(web({ dns: ['dns.internal'] }), await swarmWith(web()));
    expect(found.failures).toEqual([]);
    expect(planText(found)).toContain('[harm: bad-name-server');
  });

  it('plan lists a new sysctl as unchecked for the nodes on which no task runs with it yet', async () => {
    const sysctls = { 'net.core.somaxconn': 1_024 };
    const stack = (api: object) => ({
      services: { ...web({ sysctls, ...on('swarm-1') }).services, api: { image: 'acme/api:1', ...api } },
    });
    const cluster = await swarmWith(stack({}));
    expect(specificOf(await plan(stack({ sysctls }), cluster))).toEqual([
      'Swarmscope doesn’t know whether shop_api can start on swarm-2 with sysctls: net.core.somaxconn=1024.',
    ]);
    expect(isCertain(await plan(stack({ sysctls, ...on('swarm-1'), ...changed }), cluster))).toBe(true);
  });

  it('plan lists only its general caveats for unchanged settings, and a specific one for a new user', async () => {
    const service = { user: 'app', command: 'serve', ulimits: { nofile: 4_096 } };
    const stack = (more: object) => ({
      services: Object.fromEntries(
        ['a', 'b', 'c'].map((name) => [name, { image: `acme/${name}:1`, ...service, ...more }]),
      ),
    });
    const cluster = await swarmWith(stack({}));
    const found = await plan(stack(changed), cluster);
    expect(found.notChecked!.map(({ kind, code }) => `${kind} ${code}`)).toEqual([
      'standing moved-tags',
      'standing programs',
    ]);
    const other = await plan(stack({ user: '1000' }), cluster);
    expect([other.doubts[0], isCertain(other)]).toEqual([
      'Swarmscope doesn’t know whether shop_a (image acme/a:1) works with user: 1000.',
      false,
    ]);
  });

  it('plan trusts a log driver that a running task uses, and still reports another certain failure', async () => {
    const logging = (driver: string) => ({ logging: { driver } });
    const stack = (first: object, api: object) => ({
      services: { ...web({ ...first, deploy: { mode: 'global' } }).services, api: { image: 'acme/api:1', ...api } },
    });
    const cluster = withSetting(
      await swarmWith(stack(logging('journald'), {})),
      '"LogDriver":{"Name":"journald"',
      '"LogDriver":{"Name":"fluentd"',
    );
    const proven = await plan(stack(logging('fluentd'), logging('fluentd')), cluster);
    expect([planSucceeds(proven), isCertain(proven), proven.warnings]).toEqual([true, true, []]);
    const guessed = await plan(web(logging('fluentd')), await swarmWith(web()));
    expect([planSucceeds(guessed), isCertain(guessed)]).toEqual([true, false]);
    expect(guessed.warnings![0]!.message).toMatch(/127\.0\.0\.1:24224.*assumes/);
    const wrong = await plan(stack({ ...logging('fluentd'), ulimits: { nofile: -1 } }, {}), cluster);
    expect(wrong.failures![0]!.evidence[0]).toContain('rlimit');
  });
});

describe("plan's verdict agrees with its details", () => {
  const checked = (image: string, test: string, more = {}) =>
    web({ image, healthcheck: { test, interval: '2s' }, ...more });

  it.each([
    [checked('nginx', "grep -q ':0050 ' /proc/net/tcp"), true],
    [checked('redis:7', 'redis-cli --tls ping', { command: 'redis-server --port 0 --tls-port 6379' }), true],
    [web({ image: 'alpine', command: "sh -c 'cat /data/x && sleep 1d'", volumes: ['/srv/x:/data'] }), true],
    [web({ image: 'alpine', command: "sh -c 'wget -q http://api.corp.example && sleep 1d'" }), true],
    [checked('nginx:alpine', 'wget -q --spider 127.0.0.1:81'), false],
    [checked('redis:7', 'curl localhost'), false],
    [checked('nginx', 'false'), false],
    [web({ image: 'alpine', command: "sh -c 'cat /x && sleep 1d'" }), false],
  ])('plan decides whether the failure of %j is only a limit of the simulation: %s', async (stack, isGap) => {
    const found = await plan(stack, await swarmWith(web()));
    expect(planSucceeds(found)).toBe(isGap);
    if (isGap) expect(specificOf(found)[0]).toMatch(/shop_web.*(simulation|api\.corp\.example)/);
  });

  it('plan guesses that an unknown host is a standalone container, but only on an attachable network', async () => {
    const proxy = { image: 'nginx', configs: [{ source: 'site', target: '/etc/nginx/conf.d/default.conf' }] };
    for (const attachable of [true, false]) {
      const networks = { default: { attachable } };
      const found = await plan(
        web(proxy, { networks, configs: { site: { file: 'site.conf' } } }),
        await swarmWith(web({}, { networks })),
      );
      expect([planSucceeds(found), /legacy.*assumes that it is a standalone/.test(planText(found))]).toEqual([
        attachable,
        attachable,
      ]);
    }
  });

  it('plan fails if an error in the file stops a task, and says that tasks would start despite other errors', async () => {
    const cluster = await swarmWith(web());
    const stopped = await plan(
      web({ healthcheck: { test: ['CMD', 'cat /data/ready'] }, volumes: ['/srv/x:/data'] }),
      cluster,
    );
    expect([planSucceeds(stopped), stopped.failures![0]!.code]).toEqual([false, 'bad-health-check']);
    const apart = {
      services: { ...web({ environment: { DB_HOST: 'db' } }).services, db: { image: 'redis', networks: ['b'] } },
      networks: { b: {} },
    };
    const unlinked = await plan(apart, cluster);
    expect(headlineOf(unlinked)).toMatch(/^the tasks would start, .*but a connection would fail$/);
    const flaws = unlinked.judgements.flatMap((one) => (one.problem.kind === 'file' ? { ...one, isListed: true } : []));
    expect(headlineOf({ ...unlinked, judgements: flaws })).toMatch(/but two services share no network$/);
    const guess = await plan(web({ environment: { DB_URL: 'postgres://legacy:5432/x' } }), cluster);
    expect(planText(guess)).toMatch(/would work.*Warnings:\n.*"legacy".*\[unknown-name\]/s);
    const deploy = { mode: 'global', update_config: { order: 'start-first' } };
    const later = {
      services: { edge: { image: 'nginx', ports: [{ target: 80, published: 80, mode: 'host' }], deploy } },
    };
    expect(planText(await plan(later, cluster))).toMatch(
      /the tasks would start.*Updates of "edge" never finish.*the trial doesn’t fail for it/s,
    );
  });

  it('plan passes a job with more replicas than fit at once, since its tasks run in turn', async () => {
    const deploy = { mode: 'replicated-job', replicas: 5, placement: { max_replicas_per_node: 1 } };
    const found = await plan(
      { services: { job: { image: 'alpine', command: 'true', deploy } } },
      await swarmWith(web()),
    );
    expect([planSucceeds(found), found.flaws]).toEqual([true, []]);
  });

  it("plan cites the real swarm's tasks for a known crash, and not the log of the simulated image", async () => {
    const bad = web({ image: 'acme/bad' });
    const found = await plan(bad, await swarmWith(bad));
    expect(found.failures).toMatchObject([
      { evidence: ['exits with 3, as its tasks do in the swarm', expect.stringContaining('already failing')] },
    ]);
    for (const text of [planText(found), planMarkdown(found)])
      expect(text).not.toMatch(/isn't simulated|would not run/);
  });
});

describe("plan's warnings about data that is left behind", () => {
  const stack = (service: object, data = {}) =>
    web({ volumes: ['data:/data'], ...service }, { volumes: { data, other: {} } });
  const nfs = { driver_opts: { type: 'nfs', o: 'addr=10.1.1.1', device: ':/x' } };

  it('plan warns of data left behind when a task changes its node or its volume', async () => {
    const cluster = await swarmWith(stack(on('swarm-1')));
    const moved = await plan(stack(on('swarm-2')), cluster);
    expect(planText(moved)).toMatch(
      /but data stays behind\n.*moves away from swarm-1, but its volume shop_data stays behind.*Goes down/s,
    );
    expect([planSucceeds(moved), isCertain(moved)]).toEqual([true, false]);
    const left = async (next: object) =>
      (await plan(next, cluster, { prune: true })).leftData!.map(({ volume, isCertain }) => [volume, isCertain]);
    expect(await left(stack({ ...on('swarm-1'), volumes: ['other:/data'] }))).toEqual([['shop_data', true]]);
    expect(await left(stack({ ...on('swarm-1'), volumes: [] }))).toEqual([['shop_data', true]]);
    expect(await left({ services: { renamed: stack(on('swarm-2')).services.web }, volumes: { data: {} } })).toEqual([
      ['shop_data', true],
    ]);
    expect(await left(stack(changed))).toEqual([['shop_data', false]]);
    expect(await left(stack({ ...on('swarm-1'), ...changed }))).toEqual([]);
  });

  it("plan doesn't warn of left-behind data for a shared volume or a global service", async () => {
    const shared = await plan(stack(on('swarm-2'), nfs), await swarmWith(stack(on('swarm-1'), nfs)));
    const deploy = { mode: 'global' };
    const global = await plan(stack({ deploy, ...changed }), await swarmWith(stack({ deploy })));
    for (const found of [shared, global]) expect([found.services![0]!.change, found.leftData]).toEqual(['replace', []]);
  });
});

describe('deployments that plan expects the engine to refuse', () => {
  const ports = (a: string[], b: string[]) => ({
    services: { a: { image: 'nginx', ports: a }, b: { image: 'nginx', ports: b } },
  });

  it('plan refuses a published port without an ingress network, and warns of a partial deployment', async () => {
    const cluster = await swarmWith(web());
    const networks = cluster.networks!.filter(({ Ingress }) => !Ingress);
    const saved = readSnapshot(JSON.stringify({ snapshot: 1, ...cluster, networks }));
    expect(planText(await plan(web({ ports: ['80:80'] }), saved))).toMatch(
      /no ingress network is present\n.*a part of the stack may already be deployed/,
    );
    expect(planSucceeds(await plan(web(changed), saved))).toBe(true);
  });

  it('plan warns that moving a port to another service may be refused, and that swapping ports always is', async () => {
    const cluster = await swarmWith(ports(['80:80'], ['81:80']));
    const moved = await plan(ports([], ['80:80']), cluster);
    expect(planText(moved)).toMatch(
      /by chance\n\n.*\n.*port '80' is already in use.*\n.*first remove the port from shop_a/,
    );
    expect(headlineOf(await plan(ports(['81:80'], ['80:80']), cluster))).toBe('the deployment would be refused');
    expect(planSucceeds(await plan(ports(['82:80'], ['81:80']), cluster))).toBe(true);
  });
});

describe("plan's queries to an image registry", () => {
  /** Plans a stack against a fake registry that returns `answer` to authenticated requests, and 401 to others. */
  async function planned(cluster: ClusterView, stack: object, answer: object, withRegistryAuth: boolean) {
    const request = async ({ headers }: { headers?: object }) =>
      headers ? answer : { status: 401, body: { message: 'unauthorized' } };
    const client = { transport: { request }, images: { inspect: () => Promise.reject() } } as unknown as EngineClient;
    const login = async () => ({ registry: 'r', auth: 'a' });
    const registry = await queryRegistries(client, load(stack).config, cluster, withRegistryAuth ? login : undefined);
    return plan(stack, cluster, { registry, withRegistryAuth, logins: new Map([['acme/web:1', 'r']]) });
  }

  it('plan predicts that a private image loses its digest without --with-registry-auth', async () => {
    const cluster = await swarmWith(web());
    const digest = cluster.services![0]!.Spec.TaskTemplate.ContainerSpec!.Image!.split('@')[1];
    const answer = { status: 200, body: { Descriptor: { digest } } };
    const dropped = await planned(cluster, web(), answer, false);
    expect(dropped.services).toMatchObject([
      { change: 'replace', reason: expect.stringContaining('--with-registry-auth') },
    ]);
    expect(specificOf(dropped)).toEqual([
      'Swarmscope doesn’t know whether the nodes have a login to pull acme/web:1 for shop_web.',
    ]);
    expect((await planned(cluster, web(), answer, true)).services![0]!.change).toBe('none');
  });

  it('plan distinguishes a registry\'s "not found" with status 500 from other errors with that status', async () => {
    const cluster = await swarmWith(web());
    const answered = (message: string) =>
      planned(cluster, web({ image: 'acme/web:2' }), { status: 500, body: { message } }, true);
    expect(planSucceeds(await answered('unknown: artifact acme/web:2 not found'))).toBe(false);
    const silent = await answered('proxy: host not found');
    expect([planSucceeds(silent), hasChanges(silent), isCertain(silent)]).toEqual([true, true, false]);
  });
});
