import { describe, expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import type { EngineClient } from '../../client/engine-client';
import { withoutCredentials } from '../../formats/credentials';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { queryRegistries } from '../../stack/change/registry';
import type { ClusterView } from '../../stack/checks';
import { loadStack } from '../../stack/compose/load';
import { deployStack } from '../../stack/deploy/deploy';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { planText } from '../report/plan-text';
import { planMarkdown } from '../report/testing/drawn';
import type { PlanOptions } from '../report/testing/planned';
import { planStack } from '../report/testing/planned';
import { outagesOf } from './outages';
import { hasChanges, planSucceeds } from './verdict';

const read = async () => new TextEncoder().encode('contents');
const load = (stack: object) =>
  loadStack({ files: [{ name: 'shop.yml', text: JSON.stringify(stack) }], folder: '/shop', env: {} });
const web = (service: object = {}, more: object = {}) => ({
  services: { web: { image: 'acme/web:1', ...service } },
  ...more,
});
const plan = (stack: object, cluster: ClusterView, more: Partial<PlanOptions> = {}) =>
  planStack({ stack: 'shop', loaded: load(stack), cluster, host: nodeTimers, read, ...more });
const changed = { environment: { A: '2' } };

/**
 * Returns a one-node swarm after these deployments. The image acme/bad crashes in this swarm, but copies of it lack
 * that image's description.
 */
async function swarmAfter(...stacks: object[]) {
  const images = 'images: [{name: acme/bad, command: [serve], behaviour: {runsFor: 1s, exitCode: 3}}]';
  const trial = await openSimulation({ paused: true, config: { nodes: 1, images } });
  for (const stack of stacks) {
    await deployStack(
      trial.client,
      load(stack).config,
      { stack: 'shop', createsFolders: true },
      { read, out() {}, err() {} },
    );
    await trial.pass(60_000);
  }
  return readCluster(trial.client).finally(() => trial.close());
}

describe('the verdict of a plan', () => {
  const update_config = { order: 'start-first' };
  const hostPort = { ports: [{ target: 80, published: 80, mode: 'host' }] };

  it.each([
    ['a host port', { ...hostPort, deploy: { update_config } }, {}],
    ['a limit of one replica per node', { deploy: { update_config, placement: { max_replicas_per_node: 1 } } }, {}],
    ['no memory left', { deploy: { update_config, resources: { reservations: { memory: '5G' } } } }, {}],
    [
      'a full subnet',
      { deploy: { update_config, replicas: 3 } },
      { networks: { default: { ipam: { config: [{ subnet: '10.9.0.0/29' }] } } } },
    ],
  ])('plan reports that a start-first update gets stuck with %s', async (_, service, more) => {
    const found = await plan(web({ ...service, ...changed }, more), await swarmAfter(web(service, more)));
    expect([planSucceeds(found), found.failures![0]!.code]).toEqual([false, 'update-stuck']);
  });

  it('plan fails an update that is rolled back, and passes an update that takes hours', async () => {
    const cluster = await swarmAfter(web({ deploy: { replicas: 3 } }));
    const back = await plan(
      web({ command: 'false', deploy: { replicas: 3, update_config: { failure_action: 'rollback' } } }),
      cluster,
    );
    expect([planSucceeds(back), back.failures![0]!.code]).toEqual([false, 'rolled-back']);
    expect(
      planSucceeds(await plan(web({ ...changed, deploy: { replicas: 3, update_config: { delay: '1h' } } }), cluster)),
    ).toBe(true);
  });

  it('plan fails a spec that already crashes in the swarm, also if a snapshot has no ended tasks', async () => {
    const deploy = { replicas: 2, update_config: { delay: '10s' } };
    const [good, bad] = [web({ deploy }), web({ deploy, image: 'acme/bad' })];
    const cluster = await swarmAfter(good, bad);
    const tasks = cluster.tasks.filter(({ DesiredState }) => DesiredState === 'running');
    expect(outagesOf(await plan(bad, cluster))).toEqual([{ service: 'shop_web' }]);
    const cured = await plan(good, cluster);
    expect([planSucceeds(cured), outagesOf(cured)]).toEqual([true, []]);

    const snapshot = { ...cluster, tasks, time: undefined, lacksHistory: true };
    const again = await plan(bad, snapshot);
    expect(again.notChecked.map(({ code }) => code)).toContain('history');
    expect(planSucceeds(again)).toBe(false);
    for (const other of [good, web({ deploy, environment: { A: '1' } })])
      expect(planSucceeds(await plan(other, snapshot))).toBe(true);
  });

  it('DISC-110: plan notes that open connections survive into an outage if the old task stops slowly', async () => {
    const slow = { image: 'alpine', command: ['sleep', '9d'], stop_grace_period: '30s' };
    const textOf = async (before: object) =>
      planText(await plan(web({ ...before, environment: { A: '1' } }), await swarmAfter(web(before))));
    expect(await textOf(slow)).toMatch(/is down for about 3\d.*Connections that are already open keep working/);
    expect(await textOf({ image: 'nginx' })).toMatch(
      /is down for about \d to \d seconds, plus the time that the application needs to start\.\n/,
    );
  });

  it('plan prints the verdict first, then outages, unchecked items and changes, within a size limit', async () => {
    const deploy = { resources: { limits: { memory: '512M' } } };
    const stack = web({ deploy, stop_grace_period: '1m', networks: ['back'] }, { networks: { back: {} } });
    const found = await plan(stack, await swarmAfter(web()));
    for (const text of [planText(found), planMarkdown(found).split('<details>')[0]!]) {
      expect(text).toMatch(
        /^[^\n]*would work.*is down for about [1-9] to.*Not checked.*acme\/web:1.*tasks are replaced/s,
      );
      for (const value of [/memory: 512M/, /period: 1m\b/, /joins the network back/]) expect(text).toMatch(value);
    }
    const services = Array.from({ length: 3_000 }, () => found.services![0]!);
    const long = planMarkdown({ ...found, services });
    expect(long.length).toBeLessThan(65_536);
    expect(long).toContain(found.doubts.at(-1));
  });

  it('plan predicts that a job runs again, and that tasks are replaced if their limits were set by hand', async () => {
    const job = web({ command: 'true', deploy: { mode: 'replicated-job' } });
    const again = await plan(job, await swarmAfter(job));
    const failed = web({ command: 'false', deploy: { mode: 'replicated-job' } });
    expect(planSucceeds(await plan(job, await swarmAfter(failed)))).toBe(true);
    expect([planSucceeds(again), again.services![0]!.change]).toEqual([true, 'replace']);
    const limited = web({ volumes: ['/srv/a:/a'], deploy: { resources: { limits: { memory: '200M' } } } });
    const cluster = await swarmAfter(limited);
    expect(hasChanges(await plan(limited, cluster))).toBe(false);
    const byHand = JSON.parse(JSON.stringify(cluster).replaceAll('"Limits":', '"Reservations":{},"Limits":'));
    expect((await plan(limited, byHand)).services![0]!.change).toBe('replace');
  });

  it('plan keeps a task whose node meets the new constraints, and doubts a spec that was rolled back', async () => {
    const on = (constraint: string) => web({ deploy: { placement: { constraints: [constraint] } } });
    const moved = await plan(on('node.role==manager'), await swarmAfter(web(), on('node.platform.os==linux')));
    expect(moved).toMatchObject({ services: [{ change: 'update' }], rollouts: [] });
    const bad = web({ image: 'acme/bad', deploy: { update_config: { failure_action: 'rollback' } } });
    const cluster = await swarmAfter(web(), bad);
    const doubts = async (stack: typeof bad) =>
      (await plan(stack, cluster)).judgements.some(
        ({ code, level }) => code === 'earlier-failure' && level === 'doubt',
      );
    expect([await doubts(bad), await doubts(web())]).toEqual([true, false]);
  });

  it('plan follows a running update to its end when the same file is deployed again', async () => {
    const deploy = { replicas: 3, update_config: { delay: '2m' } };
    const found = await plan(
      web({ deploy, ...changed }),
      await swarmAfter(web({ deploy }), web({ deploy, ...changed })),
    );
    expect(found.services![0]!.change).toBe('replace');
    expect(found.settledAt).toBeGreaterThan(120_000);
  });

  it('plan keeps the old task running while an unmet constraint blocks the current update', async () => {
    const stuck = web({ deploy: { update_config, placement: { constraints: ['node.labels.ssd==true'] } } });
    const found = await plan(web({ ...changed, deploy: { update_config } }), await swarmAfter(web(), stuck));
    expect(found.rollouts[0]).toMatchObject({ before: 1, lowest: 1 });
  });

  it('plan queries the registry with the login, and handles a moved tag, a missing tag and an error', async () => {
    const cluster = await swarmAfter(web());
    const answered = async (status: number, body: object, stack = web()) => {
      const request = async ({ headers }: { headers?: object }) => (headers ? { status, body } : { status: 401 });
      const client = { transport: { request }, images: { inspect: () => Promise.reject() } } as unknown as EngineClient;
      const registry = await queryRegistries(client, load(stack).config, cluster, async () => ({
        registry: 'r',
        auth: 'a',
      }));
      return plan(stack, cluster, { registry, withRegistryAuth: true });
    };
    const moved = await answered(200, { Descriptor: { digest: `sha256:${'b'.repeat(64)}` } });
    expect([planSucceeds(moved), moved.services![0]!.change]).toEqual([true, 'replace']);
    expect(
      (await answered(404, { message: 'manifest unknown' }, web({ image: 'acme/web:2' }))).failures![0]!.evidence,
    ).toEqual(['No such image: acme/web:2']);
    const silent = await answered(500, { message: 'no route' });
    expect([hasChanges(silent), silent.doubts]).toEqual([false, [expect.stringMatching(/acme\/web:1.*no route/)]]);
  });

  it('plan fails if a container on the manager holds a host port, and lists unknown ports as unchecked', async () => {
    const cluster = await swarmAfter(web());
    const manager = { ...cluster.manager!, ports: [{ container: 'held', port: 80, protocol: 'tcp' }] };
    expect(planSucceeds(await plan(web(hostPort), { ...cluster, manager }))).toBe(false);
    expect((await plan(web(hostPort), { ...cluster, manager: undefined })).doubts.join()).toContain('host port 80');
  });

  it('plan lists secrets and volume-reading health checks as unchecked, and warns of edits Docker ignores', async () => {
    const service = { image: 'alpine', command: 'sleep 1d', volumes: ['data:/data'], secrets: ['key'] };
    const secrets = { key: { file: 'key.txt' } };
    const edits = {
      secrets,
      volumes: { data: { driver_opts: { type: 'tmpfs', device: 'tmpfs' } } },
      networks: { default: { internal: true } },
    };
    const cluster = await swarmAfter(web(service, { secrets, volumes: { data: {} } }));
    const found = await plan(web({ ...service, healthcheck: { test: 'test -f /data/ready' } }, edits), cluster);
    expect(planSucceeds(found)).toBe(true);
    expect(found.doubts.join()).toMatch(/reads \/data, which is mounted from shop_data.*secret shop_key/);
    expect(found.warnings!.map(({ code }) => code)).toEqual(['ignored-network-edit', 'ignored-volume-edit']);
  });

  it("plan warns of a registry login that the nodes won't get, and of a proxy with a stale task list", async () => {
    const stack = (more: object, labels = {}) => ({
      services: {
        proxy: { image: 'traefik:v3.3' },
        ...web({ ...more, deploy: { labels: { 'traefik.enable': 'true', ...labels } } }).services,
      },
    });
    const [cluster, logins] = [await swarmAfter(stack({})), new Map([['acme/web:1', 'docker.io']])];
    expect((await plan(stack(changed), cluster, { logins })).warnings!.map(({ code }) => code)).toEqual([
      'registry-auth',
      'stale-proxy',
    ]);
    const mended = stack(changed, { 'traefik.swarm.lbswarm': 'true' });
    expect((await plan(mended, cluster, { logins, withRegistryAuth: true })).warnings).toMatchObject([
      { code: 'update-outage' },
    ]);
  });

  it('plan reports a changed credential without showing it, even if a program prints it', async () => {
    const stack = (word: string, more = {}) =>
      web({ environment: { LICENCE: `${word}a` }, command: `serve --password ${word}b`, ...more });
    const cluster = await swarmAfter(stack('Zq7-old'));
    const found = await plan(stack('Zq7-new'), cluster);
    expect(planText(found)).toContain('gets a new value for environment.LICENCE (hidden)');
    const printed = await plan(stack('Zq7-new', { command: ['sh', '-c', 'echo bad $$LICENCE; exit 1'] }), cluster);
    expect(printed.pending[0]!.message).toContain('bad (hidden)');
    expect(JSON.stringify([found, printed])).not.toContain('Zq7');
    expect(planText(await plan(stack('Zq7-new'), cluster, { showValues: true }))).toContain('Zq7-olda → Zq7-newa');
    const saved = await plan(stack('Zq7-old'), withoutCredentials(cluster));
    expect([hasChanges(saved), saved.doubts.at(-1)]).toEqual([
      true,
      expect.stringContaining('command, LICENCE (shop_web)'),
    ]);
  });
});
