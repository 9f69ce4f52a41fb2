import { expect, it, onTestFinished, vi } from 'vitest';
import type { PortConfig, ServiceSpec } from '../../api';
import { secretProvider } from '../../api';
import { withTask } from '../../api/spec-edits';
import { bytesOf } from '../../formats/octets';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import { fittingCluster } from '../../trials/complete/fitting/fitting-cluster';
import type { TrialOptions } from '../../trials/copy/trial-cluster';
import { TrialCluster } from '../../trials/copy/trial-cluster';
import { planStack } from '../../trials/report/testing/planned';
import { loadStack } from '../compose/load';
import { readSnapshot } from '../snapshot/read-swarm';
import type { DeployOptions } from './deploy';
import { deployStack } from './deploy';

const read = async () => bytesOf('made-up');

function load(web: object, rest: object = {}) {
  const text = JSON.stringify({ services: { web: { image: 'acme/web:1', ...web } }, ...rest });
  return loadStack({ files: [{ name: 'shop.yml', text }], folder: '/', env: {} });
}

async function openSwarm(options: Partial<TrialOptions> = {}) {
  const swarm = await TrialCluster.open({ host, nodes: 1, ...options });
  onTestFinished(() => swarm.close());
  const { client } = swarm;

  /** Returns the service's spec and its running tasks after `change`. */
  async function after(change: Promise<unknown>) {
    await change;
    await swarm.pass(60_000);
    const running = (await client.tasks.list()).filter(({ Status }) => Status.State === 'running');
    expect(running).toHaveLength(1);
    return { spec: (await client.services.inspect('shop_web')).Spec, task: running[0]?.ID };
  }

  return {
    client,
    deploy: ({ config }: ReturnType<typeof load>, more: Partial<DeployOptions> = {}) =>
      after(deployStack(client, config, { stack: 'shop', ...more }, { read, out() {}, err() {} })),
    /** Creates the service again, as another client would have sent it. */
    async rewrite(edit: (spec: ServiceSpec) => ServiceSpec) {
      const { ID, Spec } = await client.services.inspect('shop_web');
      await client.services.remove(ID);
      await swarm.pass(60_000);
      return after(client.services.create(edit(Spec)));
    },
  };
}

const portsOf = ({ EndpointSpec }: ServiceSpec) =>
  EndpointSpec?.Ports?.map(
    ({ PublishedPort = 0, TargetPort, Protocol }) => `${PublishedPort}:${TargetPort}/${Protocol}`,
  );

it('API-102: ports that share a published number keep the tasks, in whichever order a client has stored them', async () => {
  const { deploy, rewrite } = await openSwarm();
  const file = load({ ports: ['443:443/udp', '443:443/tcp', '90', '80'] });
  const first = await deploy(file);
  expect(portsOf(first.spec)).toEqual(['0:80/tcp', '0:90/tcp', '443:443/tcp', '443:443/udp']);

  const reorder = (order: number[]) => (spec: ServiceSpec) => {
    const Ports = order.map((at) => first.spec.EndpointSpec?.Ports?.[at] as PortConfig);
    return { ...spec, EndpointSpec: { ...spec.EndpointSpec, Ports } };
  };
  const ofDocker28 = await rewrite(reorder([1, 0, 3, 2]));
  expect(await deploy(file)).toEqual(ofDocker28);

  const changed = await deploy(load({ ports: ['443:8443/udp', '443:443/tcp', '90', '80'] }));
  expect(portsOf(changed.spec)).toEqual(['0:80/tcp', '0:90/tcp', '443:443/tcp', '443:8443/udp']);

  // No version of Docker sends this order.
  await rewrite(reorder([2, 3, 0, 1]));
  expect((await deploy(file)).spec).toEqual(first.spec);
});

it("API-102: a new login keeps the tasks, in whichever form a client has stored the image's platforms", async () => {
  const { client, deploy, rewrite } = await openSwarm();
  const { Descriptor } = await client.images.distribution('acme/web:1');
  const registryLists = (...names: string[]) => {
    const Platforms = names.map((name) => ({ os: name.split('/')[0], architecture: name.split('/')[1] }));
    vi.spyOn(client.images, 'distribution').mockResolvedValue({ Descriptor, Platforms });
  };
  const platformsOf = ({ spec }: { spec: ServiceSpec }) => spec.TaskTemplate.Placement?.Platforms;
  const amd64 = { OS: 'linux', Architecture: 'amd64' };

  registryLists('linux/amd64', 'unknown/unknown', 'linux/arm', 'linux/arm');
  expect(platformsOf(await deploy(load({})))).toEqual([amd64, { OS: 'linux' }]);

  const Platforms = [amd64, { OS: 'unknown', Architecture: 'unknown' }, { OS: 'linux' }, { OS: 'linux' }];
  const ofDocker28 = await rewrite((spec) => withTask(spec, { Placement: { Platforms } }));
  const registryAuth = () => btoa('{"username":"ci","password":"made-up"}');
  expect(await deploy(load({}), { registryAuth })).toEqual(ofDocker28);

  registryLists('linux/amd64', 'unknown/unknown');
  expect(platformsOf(await deploy(load({})))).toEqual([amd64]);
});

it("API-104: a name server that isn't an address is left out, and the others get their shortest form", async () => {
  const { deploy } = await openSwarm({ profile: '28' });
  const { spec } = await deploy(load({ dns: ['dns.example.com', '192.0.2.1', '192.0.2', '2001:DB8:0::0053'] }));
  expect(spec.TaskTemplate.ContainerSpec?.DNSConfig).toEqual({ Nameservers: ['192.0.2.1', '2001:db8::53'] });
});

const withDriver = (driver: string, name = 'key') => load({ secrets: [name] }, { secrets: { [name]: { driver } } });

it('API-29: a plan takes a secret from a driver if the secret exists, or if a manager has that plugin', async () => {
  const plugins = [{ Type: secretProvider, Name: 'vault:latest' }];
  const { client, deploy } = await openSwarm({ nodes: [{ name: 'one', plugins }] });
  await deploy(withDriver('vault'));

  const cluster = await readSnapshot(client, true);
  const refusalOf = async (loaded: ReturnType<typeof load>, view = cluster) =>
    (await planStack({ stack: 'shop', loaded, read, env: {}, host, cluster: view })).refusal;
  expect(await refusalOf(withDriver('vault', 'new'))).toBeUndefined();
  expect(await refusalOf(withDriver('other', 'new'))).toContain('plugin "other" not found');

  const nodes = cluster.nodes?.map((node) => ({ ...node, Description: { ...node.Description, Engine: {} } }));
  expect(await refusalOf(withDriver('vault'), { ...cluster, nodes })).toBeUndefined();
  expect(await refusalOf(withDriver('vault', 'new'), { ...cluster, nodes })).toContain('plugin "vault" not found');
});

it("without a swarm, a plan assumes the drivers of the stack's own secrets", () => {
  const pluginsFor = (key: object) => fittingCluster(load({}, { secrets: { key } }).config).plugins;
  expect(pluginsFor({ driver: 'vault' })).toEqual([{ Type: secretProvider, Name: 'vault' }]);
  expect(pluginsFor({ external: true })).toEqual([]);
});
