import { describe, expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import type { Service } from '../../api';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { interpolateService } from '../../simulation/swarm/controlapi/service-defaults';
import type { ClusterView } from '../../stack/checks';
import { readCluster } from '../../stack/checks';
import { loadStack } from '../../stack/compose/load';
import { deployStack } from '../../stack/deploy/deploy';
import { readCluster as readSwarm } from '../../stack/snapshot/read-swarm';
import { planStack } from '../report/testing/planned';

const load = (text: string) => loadStack({ files: [{ name: 'shop.yml', text }], folder: '/shop', env: {} });
const read = () => Promise.reject(Object.assign(new Error('none'), { code: 'ENOENT' }));
const plan = (text: string, cluster?: ClusterView) =>
  planStack({ stack: 'shop', loaded: load(text), cluster, host: nodeTimers, read });

const shop = (image: string, more = '') => `
services:
  web:
    image: ${image}
    deploy: {replicas: 3, update_config: {delay: 2s}}
    networks: [front]
${more}
networks: {front: {}}
`;

/** Returns the inspected state of a cluster that runs this stack file. */
async function running(text: string): Promise<ClusterView> {
  const trial = await openSimulation({ paused: true });
  await deployStack(trial.client, load(text).config, { stack: 'shop' }, { read, out: () => {}, err: () => {} });
  await trial.pass(30_000);
  const { nodes, services, networks, secrets, configs } = trial.client;
  const view = {
    nodes: await nodes.list(),
    services: await services.list(),
    networks: await networks.list(),
    secrets: await secrets.list(),
    configs: await configs.list(),
  };
  return view;
}

describe("planning a stack's deployment", () => {
  it('plan accepts a secret of 400 kB, as a swarm does', async () => {
    const text = 'services: {web: {image: nginx, secrets: [key]}}\nsecrets: {key: {file: key.pem}}\n';
    const options = { stack: 'shop', loaded: load(text), host: nodeTimers, read: async () => new Uint8Array(400_000) };
    expect(await planStack(options)).toMatchObject({ pending: [], settledAt: expect.any(Number) });
  });

  it('plan lists the network, service and tasks that it would create on an empty cluster', async () => {
    const { objects, rollouts, pending, settledAt, refusal } = await plan(shop('nginx:1.27'));
    expect(refusal).toBeUndefined();
    expect(objects.map(({ change, kind, name }) => `${change} ${kind} ${name}`)).toEqual([
      'create network shop_front',
      'create service shop_web',
    ]);
    expect(rollouts[0]!.tasks.map(({ slot }) => slot)).toEqual([1, 2, 3]);
    expect(rollouts[0]!.capacity.at(-1)!.running).toBe(3);
    expect(pending).toEqual([]);
    expect(settledAt).toBeGreaterThan(0);
  });

  it('ORCH-86: plan shows an update slot by slot, with the lowest number of running tasks', async () => {
    const { objects, rollouts } = await plan(shop('nginx:1.28'), await running(shop('nginx:1.27')));
    expect(objects).toHaveLength(1);
    expect(objects[0]).toMatchObject({ change: 'update', name: 'shop_web' });
    const [web] = rollouts;
    expect(web).toMatchObject({ before: 3, lowest: 2 });
    expect(web!.tasks).toHaveLength(6);
    expect(web!.updates.map(({ state }) => state)).toEqual(['updating', 'completed']);
  });

  it("plan names the nodes of existing tasks, also when it starts from a simulation's exact state", async () => {
    const trial = await openSimulation({ paused: true });
    const loaded = load(shop('nginx:1.26'));
    await deployStack(trial.client, loaded.config, { stack: 'shop' }, { read, out: () => {}, err: () => {} });
    await trial.pass(30_000);
    const [state, cluster] = [await trial.client.lab.state(), await readSwarm(trial.client)];
    const names = cluster.nodes!.map(({ Description }) => Description.Hostname);
    const smaller = load(shop('nginx:1.26').replace('replicas: 3', 'replicas: 2'));
    const { rollouts } = await planStack({ stack: 'shop', loaded: smaller, cluster, state, host: nodeTimers, read });
    expect(rollouts[0]!.tasks).toHaveLength(3);
    for (const { node } of rollouts[0]!.tasks) expect(names).toContain(node);
  });

  it('plan finds no change when the same file is deployed again, even with digests and default values', async () => {
    const text = shop(
      'nginx:1.27',
      '  db: {image: redis, deploy: {restart_policy: {condition: any}}, networks: [front]}',
    );
    const exact = await running(text);
    const [web, db] = exact.services!;
    const digest = (service: Service): Service => {
      const { ContainerSpec, ...task } = service.Spec.TaskTemplate;
      const Image = `${ContainerSpec!.Image!.replace(/@.*/, '')}@sha256:${'b'.repeat(64)}`;
      const Placement = { Platforms: [{ Architecture: 'amd64', OS: 'linux' }] };
      return {
        ...service,
        Spec: { ...service.Spec, TaskTemplate: { ...task, Placement, ContainerSpec: { ...ContainerSpec, Image } } },
      };
    };
    const printed = (service: Service) => ({ ...service, Spec: interpolateService(service.Spec) });
    for (const services of [exact.services!, [digest(web!), digest(db!)], [printed(web!), digest(printed(db!))]]) {
      const { objects, services: plans, rollouts } = await plan(text, { ...exact, services });
      expect(objects).toEqual([]);
      expect(rollouts).toEqual([]);
      expect(plans!.map(({ change }) => change)).toEqual(['none', 'none']);
    }
  });

  it("plan lists each service's change, and names the changed fields as the stack file does", async () => {
    const old = '  old: {image: redis, networks: [front]}\n  db: {image: redis, networks: [front]}';
    const before = await running(shop('nginx:1.27', old));
    const text = shop(
      'nginx:1.28',
      '  db: {image: redis, networks: [front], deploy: {replicas: 2}}\n  new: {image: redis}',
    );
    const { services } = await plan(text, before);
    expect(services).toEqual([
      { service: 'shop_web', change: 'replace', fields: [{ path: ['image'], old: 'nginx:1.27', new: 'nginx:1.28' }] },
      { service: 'shop_db', change: 'update', fields: [{ path: ['deploy', 'replicas'], old: 1, new: 2 }] },
      { service: 'shop_new', change: 'create', fields: [] },
      { service: 'shop_old', change: 'leave', fields: [] },
    ]);
  });

  it('plan lists the tasks that would find no node, and suggests remedies', async () => {
    const text = shop('nginx').replace(
      'replicas: 3',
      'replicas: 3, placement: {constraints: [node.labels.disk == ssd]}',
    );
    const { pending, settledAt } = await plan(text, readCluster('nodes: [{name: a, role: manager}, {name: b}]'));
    expect(settledAt).toBeUndefined();
    expect(pending).toHaveLength(3);
    expect(pending[0]!.message).toContain('no suitable node (scheduling constraints not satisfied on 2 nodes)');
    expect(pending[0]!.remedies.length).toBeGreaterThan(0);
  });

  it("API-110: a plan never converges if a service's tasks keep exiting", async () => {
    for (const service of ['command: "false"', 'command: "true", deploy: {mode: global}']) {
      const { settledAt } = await plan(`services: {web: {image: alpine, ${service}}}`);
      expect(settledAt).toBeUndefined();
    }
  });

  it("plan reports a failing health check, even if the server then exits with 0 and isn't restarted", async () => {
    for (const mode of ['replicated', 'global']) {
      const check = '{test: "wget -q --spider localhost:81", interval: 2s}';
      const deploy = `{mode: ${mode}, restart_policy: {condition: on-failure}}`;
      const found = await plan(`services: {web: {image: "nginx:alpine", healthcheck: ${check}, deploy: ${deploy}}}`);
      expect(found.settledAt).toBeUndefined();
      expect(found.pending[0]).toMatchObject({ state: 'unhealthy', message: expect.stringContaining('refused') });
    }
  });

  it('after the engine refuses a service, plan lists only the services created before it', async () => {
    const { refusal, services } = await plan(
      'services: {a: {image: nginx, ports: ["80:80"]}, b: {image: nginx, ports: ["80:80"]}, c: {image: nginx}}',
    );
    expect(refusal).toContain("port '80' is already in use");
    expect(services!.map(({ service }) => service)).toEqual(['shop_a']);
  });

  it('plan stops early if every node rejects the tasks, as with an exhausted subnet', async () => {
    const subnet = 'networks: {default: {ipam: {config: [{subnet: 10.9.0.0/28}]}}}';
    const { pending, rollouts } = await plan(`services: {web: {image: nginx, deploy: {replicas: 20}}}\n${subnet}\n`);
    expect(pending[0]!.message).toContain('ip addresses may be exhausted');
    expect(rollouts[0]!.tasks.length).toBeLessThan(20 * 12);
  });

  it("plan reports the engine's refusal with the engine's own message", async () => {
    const { refusal } = await plan(
      shop('nginx', '    ports: ["80:80"]').replace('replicas: 3', 'replicas: 3, endpoint_mode: dnsrr'),
    );
    expect(refusal).toContain("EndpointSpec: port published with ingress mode can't be used with dnsrr mode");
  });
});
