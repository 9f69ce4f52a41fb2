// Forecasts changes to a simulated swarm as if it were real, then applies them to compare the outcome.

import { afterEach, expect, it } from 'vitest';
import type { NodeSpec, ServiceSpec } from '../../api';
import { withForceUpdate } from '../../api/spec-edits';
import type { EngineClient } from '../../client/engine-client';
import { prepareDeployment } from '../../deploy/writes/deployment';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { deployStack, removeStack } from '../../stack';
import { readStack } from '../../stack/deploy/read';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { planAndCheck } from '../../trials/analysis/testing/loaded';
import { lowestCapacity, RolloutRecorder } from '../../trials/copy/rollout';
import type { TrialOptions } from '../../trials/copy/trial-cluster';
import { TrialCluster } from '../../trials/copy/trial-cluster';
import { judge } from '../../trials/judge/judge';
import { forecastRequests } from '../../trials/report/testing/planned';
import { doubt } from '../../trials/report/testing/plans';
import { changesOf, deploymentChanges } from '../../trials/run/prepared/changes';
import type { Write } from '../../trials/run/prepared/prepare';
import { prepareChange, preparedRequests } from '../../trials/run/prepared/prepare';
import { withReplicaCount } from '../../views/model/forms/spec';
import { forecastText, isDangerous } from './forecast-text';

// Only the original swarm gets this image catalogue. The forecast's copy must infer from the tasks that the image
// fails.
const images = 'images: [{name: acme/broken, command: [serve], behaviour: {runsFor: 1s, exitCode: 3}}]';
let swarm: TrialCluster;
afterEach(() => swarm.close());

async function open(specs: readonly ServiceSpec[], options: Partial<TrialOptions> = {}) {
  swarm = await TrialCluster.open({ host: nodeTimers, images, ...options });
  await make(specs.map((spec) => (client) => client.services.create(spec)));
}

/**
 * Applies changes to the original swarm, and returns each service's lowest number of running tasks during the rollout.
 */
async function make(writes: readonly Write[]): Promise<Record<string, number>> {
  const recorder = new RolloutRecorder(swarm);
  recorder.begin();
  for (const write of writes) await write(swarm.client);
  await swarm.pass(90_000);
  return Object.fromEntries(recorder.rollouts.map((rollout) => [rollout.service, lowestCapacity(rollout)]));
}

async function dialog(write: Write): Promise<string> {
  const cluster = await readCluster(swarm.client);
  const change = await prepareChange(swarm.client, write);
  const forecast = await forecastRequests({ cluster, requests: preparedRequests(change), host: nodeTimers });
  return forecastText({ swarm: 'prod', changes: changesOf(change.steps, cluster), forecast });
}

const service = (Name: string, Replicas: number, container: object = {}, ...Constraints: string[]): ServiceSpec => ({
  Name,
  Mode: { Replicated: { Replicas } },
  TaskTemplate: { ContainerSpec: { Image: 'nginx', ...container }, Placement: { Constraints } },
});
const volume = { Mounts: [{ Type: 'volume', Source: 'pgdata', Target: '/data' }] };
const update =
  (name: string, change: (spec: ServiceSpec) => ServiceSpec, options = {}): Write =>
  async ({ services }) => {
    const { ID, Version, Spec } = await services.inspect(name);
    await services.update(ID, Version.Index, change(Spec), options);
  };
const contain = (fields: object) => (spec: ServiceSpec) => ({
  ...spec,
  TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { ...spec.TaskTemplate.ContainerSpec!, ...fields } },
});
const node =
  (name: string, change: Partial<NodeSpec>): Write =>
  async ({ nodes }) => {
    const { ID, Version, Spec } = await nodes.inspect(name);
    await nodes.update(ID, Version.Index, { ...Spec, ...change });
  };
async function nodeOf(name: string): Promise<string> {
  const [task] = await swarm.client.tasks.list({ service: [name], 'desired-state': ['running'] });
  return (await swarm.client.nodes.inspect(task!.NodeID!)).Description.Hostname!;
}
const idOf = async ({ services }: EngineClient, name: string) => (await services.inspect(name)).ID;

it('the forecast warns that promoting the node of a database limited to workers leaves its data behind', async () => {
  await open([service('db', 1, volume, 'node.role == worker')]);
  const home = await nodeOf('db');
  const other = await dialog(node(home === 'swarm-2' ? 'swarm-3' : 'swarm-2', { Role: 'manager' }));
  expect(other).toMatch(/No service goes down\..*No data stays behind/s);
  const text = await dialog(node(home, { Role: 'manager' }));
  expect(text).toContain(`${home} role: worker → manager`);
  expect(text).toContain('db is down for about');
  expect(text).toContain(`✗ Data stays behind: volume pgdata on ${home}\n`);
  expect(text).toContain('managers: 1 → 2. The swarm loses its quorum if one manager fails.');
  expect(await nodeOf('db')).toBe(home);
  expect(await make([node(home, { Role: 'manager' })])).toEqual({ db: 0 });
  expect(await nodeOf('db')).not.toBe(home);
});

it('the forecast of a drain counts a task that is still starting, but not one that keeps crashing', async () => {
  const slow = { Healthcheck: { Test: ['CMD', 'true'], Interval: 120e9 } };
  const crashing = service('mail', 1, { Image: 'acme/broken' }, 'node.hostname != swarm-2');
  await open([service('db', 1, slow, 'node.hostname == swarm-2'), crashing]);

  expect(await dialog(node('swarm-2', { Availability: 'drain' }))).toMatch(/✗ .*\bdb\b/);
  for (const other of ['swarm-1', 'swarm-3'])
    expect(await dialog(node(other, { Availability: 'drain' }))).toContain('No service goes down');
});

it('the forecast shows an outage for rolling back a completed update, but not a half-done one', async () => {
  await open([
    { ...service('web', 2), UpdateConfig: { Parallelism: 1, Delay: 10e9 }, RollbackConfig: { Parallelism: 0 } },
  ]);
  const rollback = update('web', (spec) => spec, { rollback: 'previous' });
  await make([update('web', contain({ Image: 'acme/broken' }))]);
  expect((await swarm.client.services.inspect('web')).UpdateStatus?.State).toBe('paused');
  expect(await dialog(rollback)).toMatch(
    /^On the real swarm prod: web image: acme\/broken:latest → nginx:latest\n\n✓ No service goes down.*from 1 to 2\./s,
  );
  expect(await make([rollback])).toEqual({ web: 1 });
  await make([update('web', contain({ Env: ['MODE=fast'] }))]);
  expect(await dialog(rollback)).toContain('web is down for about');
  expect(await make([rollback])).toEqual({ web: 0 });
});

it('the forecast describes scaling to 0, scaling down and a new password, and hides the password', async () => {
  await open([service('web', 3, { ...volume, Env: ['DB_PASSWORD=hunter22'] })]);
  expect(await dialog(update('web', (spec) => withReplicaCount(spec, 0)))).toMatch(
    /web replicas: 3 → 0\n\n✗ web goes down: its 3 tasks stop\..*volume pgdata on swarm-1, swarm-2, swarm-3/s,
  );
  expect(await dialog(update('web', (spec) => withReplicaCount(spec, 2)))).toMatch(
    /volume pgdata on swarm-\d\n\n✓ No service goes down\.\n\n• web: the number of running tasks changes from 3 to 2/,
  );
  const text = await dialog(update('web', contain({ Env: ['DB_PASSWORD=hunter33'] })));
  expect(text).toMatch(/new value for environment\.DB_PASSWORD \(hidden\).*No data stays.*at least 2 of 3 running/s);
  expect(text).not.toContain('hunter');
});

it("a restart's forecast warns of lost data for an unpinned volume, and of downtime without start-first", async () => {
  const first = { ...service('first', 1), UpdateConfig: { Parallelism: 1, Order: 'start-first' } } as const;
  await open([service('free', 1, volume), service('pinned', 1, volume, 'node.hostname == swarm-2'), first]);
  expect(await dialog(update('free', withForceUpdate))).toMatch(
    /Data stays behind: volume pgdata on swarm-\d, if free starts on another.*free is down/s,
  );
  expect(await dialog(update('pinned', withForceUpdate))).toMatch(/pinned is down.*No data stays behind/s);
  expect(await dialog(update('first', withForceUpdate))).toContain('No service goes down.');
});

it('the forecast runs an update with long delays to its end, and reports an update that no node can run', async () => {
  await open([{ ...service('web', 2), UpdateConfig: { Parallelism: 1, Delay: 90e9, Monitor: 300e9 } }]);
  expect(await dialog(update('web', withForceUpdate))).toMatch(/No service goes down.*web gets new tasks/s);
  const nowhere = update('web', (spec) => ({
    ...spec,
    TaskTemplate: service('web', 2, {}, 'node.labels.a == b').TaskTemplate,
  }));
  expect(await dialog(nowhere)).toMatch(/no node meets.*web: the number of running tasks changes from 2 to 1/s);
});

it("the forecast shows downtime for draining, unlabelling or removing a service's only node, not for pausing", async () => {
  await open([
    service('web', 3),
    service('db', 1, volume, 'node.labels.disk == ssd'),
    service('bad', 1, { Image: 'acme/broken' }, 'node.role == manager'),
  ]);
  expect(await dialog(node('swarm-2', { Labels: { disk: 'ssd' } }))).toContain(
    'db: the number of running tasks changes from 0 to 1.',
  );
  await make([node('swarm-2', { Labels: { disk: 'ssd' } })]);
  const remove: Write = async ({ nodes }) => nodes.remove((await nodes.inspect('swarm-2')).ID, true);
  for (const write of [node('swarm-2', { Labels: {} }), node('swarm-2', { Availability: 'drain' }), remove]) {
    const text = await dialog(write);
    expect(text).toMatch(/db goes down, and doesn’t come back\..*volume pgdata on swarm-2/s);
    expect(text).not.toMatch(/web (is|goes) down|bad/);
  }
  expect(await dialog(node('swarm-2', { Availability: 'pause' }))).toContain('No service goes down.');
});

it('the forecast warns that a stopped service leaves its data behind only if it starts on another node', async () => {
  await open([service('db', 1, volume, 'node.labels.disk == ssd')]);
  await make([node('swarm-2', { Labels: { disk: 'ssd' } })]);
  await make([node('swarm-2', { Availability: 'drain' })]);
  expect(await dialog(node('swarm-3', { Labels: { disk: 'ssd' } }))).toMatch(/volume pgdata on swarm-2.*from 0 to 1/s);
  expect(await dialog(node('swarm-2', { Availability: 'active' }))).toMatch(/No data stays behind.*from 0 to 1/s);
});

it('the forecast for demoting a manager counts the remaining ones, and shows a refusal for the last one', async () => {
  await open([service('web', 1)], { nodes: 4, managers: 4 });
  expect(await dialog(node('swarm-2', { Role: 'worker' }))).toMatch(
    /managers: 4 → 3\. The swarm keeps its quorum.*\n\n✓ No service/,
  );
  expect(await dialog(node('swarm-1', { Role: 'worker' }))).toContain('The editor is connected through this node');
  await swarm.client.lab.power('swarm-4', 'off');
  await make([]);
  expect(await dialog(node('swarm-2', { Role: 'worker' }))).toContain('loses its quorum if one manager fails');
  await swarm.close();
  await open([]);
  expect(await dialog(node('swarm-1', { Role: 'worker' }))).toMatch(
    /refuse the change: attempting to demote the last manager/,
  );
});

it("a forecast's requests can use objects that earlier ones create, and can remove a whole stack", async () => {
  await open([]);
  const Labels = { 'com.docker.stack.namespace': 'shop' };
  const create: Write = async ({ networks, secrets, services }) => {
    const { Id } = await networks.create({ Name: 'shop_back', Driver: 'overlay', Labels });
    const { ID } = await secrets.create({ Name: 'shop_key', Data: btoa('k'), Labels });
    const Secrets = [{ SecretID: ID, SecretName: 'shop_key', File: { Name: 'key', UID: '0', GID: '0', Mode: 0o444 } }];
    const { TaskTemplate, ...spec } = service('shop_web', 2, { Secrets });
    await services.create({ ...spec, Labels, TaskTemplate: { ...TaskTemplate, Networks: [{ Target: Id }] } });
  };
  expect(await dialog(create)).toMatch(
    /shop_back is created.*shop_web: the number of running tasks changes from 0 to 2\./s,
  );
  expect(await swarm.client.services.list()).toEqual([]);
  await make([create]);
  expect(await dialog(async ({ networks }) => networks.remove((await networks.inspect('shop_back')).Id))).toMatch(
    /refuse the change: .*network shop_back is in use by service shop_web/,
  );
  const text = await dialog((client) => removeStack(client, 'shop', { out() {}, err() {} }));
  expect(text).toMatch(/shop_key is removed.*shop_web goes down: its 2 tasks stop\./s);
  expect(text).not.toContain('refuse');
});

it('the forecast reports a broken connection for a removed or detached server, but not for a restarted one', async () => {
  await open([]);
  const { Id } = await swarm.client.networks.create({ Name: 'back', Driver: 'overlay' });
  const on =
    (...ids: string[]) =>
    (spec: ServiceSpec) => ({
      ...spec,
      TaskTemplate: { ...spec.TaskTemplate, Networks: ids.map((Target) => ({ Target })) },
    });
  const specs = [service('api', 1), service('web', 1, { Env: ['API_URL=http://api:80'] })];
  await make(specs.map((spec) => (client) => client.services.create(on(Id)(spec))));
  const broken = /✗ web → api:80 \(API_URL\)/;
  expect(await dialog(update('api', on()))).toMatch(broken);
  expect(await dialog(async (client) => client.services.remove(await idOf(client, 'api')))).toMatch(broken);
  expect(await dialog(update('api', withForceUpdate))).not.toContain('api:80');
});

it("a deployment's forecast shows the outage, lost data and broken connection of a pruned service", async () => {
  await open([]);
  const web = 'web: {image: nginx, environment: {API_URL: "http://api:80"}}';
  const read = async () => new Uint8Array();
  const load = (services: string) =>
    readStack(['shop.yml'], {
      folder: '/',
      env: {},
      read: async () => new TextEncoder().encode(`services: {${services}}\nvolumes: {data: {}}`),
    });
  const { config } = await load(`${web}, api: {image: nginx, volumes: ["data:/data"]}`);
  await make([(client) => deployStack(client, config, { stack: 'shop' }, { read, out() {}, err() {} })]);
  const [cluster, loaded] = [await readCluster(swarm.client), await load(web)];
  const text = async (prune: boolean) => {
    const files = { stack: 'shop', prune, read };
    const { steps } = await prepareDeployment(swarm.client, {
      ...files,
      config: loaded.config,
      running: cluster.services,
    });
    return forecastText({
      swarm: 'prod',
      changes: deploymentChanges(steps, cluster, loaded.config, 'shop'),
      forecast: await planAndCheck({ ...files, cluster, loaded, host: nodeTimers }),
    });
  };
  expect(await text(true)).toMatch(
    /shop_api is removed(?!.*shop_api goes down).*shop_web → api:80.*volume shop_data on/s,
  );
  expect(await text(false)).toMatch(/no setting changes.*No service goes down\. No data stays behind/s);
});

it('the forecast says "Not checked" if a program fails only in the simulated copy, but reports real failures', async () => {
  await open([service('web', 1), service('bad', 1, { Image: 'acme/broken' })]);
  const Healthcheck = { Test: ['CMD-SHELL', 'grep -q :0050 /proc/net/tcp'] };
  const text = await dialog(update('web', contain({ Healthcheck })));
  expect(text).toMatch(/Not checked: .*health check/);
  expect(text).not.toContain('doesn’t come back');
  expect(await dialog(update('bad', (spec) => withReplicaCount(spec, 2)))).toMatch(/bad .*exit/);
  expect(await dialog(async (client) => client.services.remove(await idOf(client, 'web')))).toContain('its task stops');
});

it("the forecast says that it can't check a bind-mounted folder on the task's new node", async () => {
  const Mounts = [{ Type: 'bind', Source: '/srv/site', Target: '/site' }];
  await open([service('web', 1, { Mounts })], { nodes: [{ folders: ['/srv/site'] }] });
  await swarm.client.lab.addNode({});
  await make([]);
  expect(await dialog(node('swarm-1', { Availability: 'drain' }))).toMatch(
    /folder \/srv\/site on swarm-1.*web is down for.*Swarmscope doesn’t know whether web can start on swarm-2 with the path \/srv\/site/s,
  );
});

it("a large swarm's forecast includes the affected services, and shortens long lists", async () => {
  const many = Array.from({ length: 110 }, (_, index) =>
    service(`s${index}`, index < 10 ? 1 : 0, {}, 'node.hostname == swarm-2'),
  );
  await open(many);
  expect(await dialog(node('swarm-2', { Availability: 'drain' }))).toContain(
    'doesn’t come back. There are more like it for s1, s2, s3, s4, s5, s6, s7, s8, s9',
  );
});

it('the dialog promises nothing about a service outside its copy, and Enter does not send that change', async () => {
  await open([service('web', 1)]);
  const change = await prepareChange(
    swarm.client,
    update('web', (spec) => withReplicaCount(spec, 2)),
  );
  const cluster = await readCluster(swarm.client);
  const forecast = await forecastRequests({ cluster, requests: preparedRequests(change), host: nodeTimers });

  const whole = { swarm: 'prod', changes: [], forecast };
  expect(forecastText(whole)).toContain('No service goes down.');
  expect(isDangerous(whole)).toBe(false);

  const partial = {
    ...whole,
    forecast: { ...forecast, judgements: judge([doubt('uncopied', 'what happens to web')]) },
  };
  expect(forecastText(partial)).not.toMatch(/No service goes down|No data stays behind/);
  expect(isDangerous(partial)).toBe(true);
});
