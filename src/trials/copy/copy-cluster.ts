import type { NetworkResource, ServiceSpec } from '../../api';
import { unknownContents } from '../../api';
import type { ClusterView } from '../../stack/checks';
import { isPredefined, networkOf } from '../../stack/compare/predefined';
import { withDescription } from '../../stack/deploy/describe';
import { copyTasks } from './copy-tasks';
import { copyNodeStates } from './machines';
import type { TrialCluster } from './trial-cluster';

/**
 * Recreates a described swarm in a trial, with the same nodes, networks, secrets, configs, services and tasks.
 * `descriptions` holds image descriptions by service name, which real engines don't store. `contents` holds known
 * base64 data, keyed by `secrets NAME` or `configs NAME`. Returns the engine's errors for objects that couldn't be
 * copied.
 */
export async function copyCluster(
  trial: TrialCluster,
  view: ClusterView,
  contents: ReadonlyMap<string, string> = new Map(),
  descriptions: ReadonlyMap<string, string> = new Map(),
): Promise<string[]> {
  if (trial.isExact) return removeUnlistedServices(trial, view);
  const { client } = trial;
  const failures: string[] = [];
  const make = async (what: string, act: () => Promise<unknown>): Promise<void> => {
    try {
      await act();
    } catch (error) {
      failures.push(`${what}: ${(error as Error).message}`);
    }
  };
  await copyNodeStates(trial, view);
  await copyGossipFaults(trial, view);
  const networks = (view.networks ?? []).filter(
    (network) => network.Scope === 'swarm' && !network.Ingress && !isPredefined(network.Name),
  );
  await make('network ingress', () => copyIngress(trial, view));
  for (const network of networks) {
    // A network for which no subnet could be allocated reports neither its driver nor its requested range. Requesting a
    // range that is in use reproduces that state.
    const taken = network.Driver === '' && (await client.networks.list()).find(({ Ingress }) => Ingress);
    const request = networkRequest(taken ? { ...network, Driver: 'overlay', IPAM: taken.IPAM } : network);
    await make(`network ${network.Name}`, () => client.networks.create({ ...request, Scope: 'swarm' }));
  }
  await copyBridges(trial, view);
  for (const { Spec } of view.secrets ?? []) {
    const Data = contents.get(`secrets ${Spec.Name}`) ?? unknownContents;
    // The secret exists, so its driver did too, even if a snapshot doesn't list that plugin.
    await make(`secret ${Spec.Name}`, () => client.secrets.create({ ...Spec, Driver: undefined, Data }));
  }
  for (const { Spec } of view.configs ?? []) {
    await make(`config ${Spec.Name}`, () =>
      client.configs.create({ ...Spec, Data: Spec.Data ?? contents.get(`configs ${Spec.Name}`) ?? unknownContents }),
    );
  }
  const ids = {
    secrets: new Map((await client.secrets.list()).map(({ ID, Spec }) => [Spec.Name, ID])),
    configs: new Map((await client.configs.list()).map(({ ID, Spec }) => [Spec.Name, ID])),
    networks: new Map((view.networks ?? []).map(({ Id, Name }) => [Id, Name])),
  };
  const { services = [], addressPool } = view;
  if (services.length === 0 && !addressPool) return failures;
  const { store } = trial.swarm;
  const network = (id: string | undefined) => store.named('network', networkOf(id, ids.networks) ?? '')?.ID;
  const spec = (given: ServiceSpec) => withDescription(withTrialIDs(given, ids, network), descriptions.get(given.Name));
  const release = trial.swarm.hold();
  if (addressPool) {
    const { ranges: DefaultAddrPool, size: SubnetSize } = addressPool;
    store.update((tx) => tx.update('cluster', { ...store.cluster!, DefaultAddrPool, SubnetSize }));
  }
  for (const { Spec } of services) await make(`service ${Spec.Name}`, () => client.services.create(spec(Spec)));
  await copyTasks(trial, view, { network, spec });
  release();
  return failures;
}

async function copyGossipFaults(trial: TrialCluster, { onManager }: ClusterView): Promise<void> {
  for (const node of onManager?.cutOffNodes ?? [])
    if (trial.swarm.store.get('node', node)) await trial.client.lab.addFault({ kind: 'cut', node, plane: 'gossip' });
}

/** Copies the ingress network's subnet, or removes that network if the swarm has none. */
async function copyIngress({ client }: TrialCluster, { networks, tasks }: ClusterView): Promise<void> {
  const subnetOf = (network?: NetworkResource) => network?.IPAM.Config?.[0]?.Subnet;
  const wanted = networks?.find(({ Ingress }) => Ingress);
  const own = (await client.networks.list()).find(({ Ingress }) => Ingress);
  // A hand-written description has no tasks and lists only some networks, so the copy keeps its ingress network.
  if (own && !wanted && networks && tasks) await client.networks.remove(own.Id);
  if (!wanted || !own || subnetOf(wanted) === undefined || subnetOf(wanted) === subnetOf(own)) return;
  await client.networks.remove(own.Id);
  await client.networks.create({ ...networkRequest(wanted), Ingress: true });
}

/** Copies the manager's bridge networks, because it rejects tasks whose overlay network overlaps them. */
async function copyBridges(trial: TrialCluster, { manager, networks = [] }: ClusterView): Promise<void> {
  const machine = manager && trial.swarm.store.get('node', manager.nodeID)?.Description?.Hostname;
  if (!machine) return;
  for (const network of networks) {
    if (network.Scope !== 'local' || network.Driver !== 'bridge' || /^(bridge|docker_gwbridge)$/.test(network.Name))
      continue;
    // If the engine refuses the range, another bridge of the copy already has that range, which has the same effect.
    await trial
      .clientOf(machine)
      .networks.create(networkRequest(network))
      .catch(() => {});
  }
}

/** In a trial that was restored from a saved state, removes the services that the cluster description doesn't list. */
async function removeUnlistedServices({ client }: TrialCluster, { services }: ClusterView): Promise<string[]> {
  const wanted = services && new Set(services.map(({ Spec }) => Spec.Name));
  for (const { ID, Spec } of await client.services.list())
    if (wanted && !wanted.has(Spec.Name)) await client.services.remove(ID);
  return [];
}

function networkRequest(network: NetworkResource) {
  const { Name, Driver, IPAM, Internal, Attachable, Options, Labels } = network;
  return {
    Name,
    Driver,
    Internal,
    Attachable,
    // Omit the VXLAN IDs, which the engine assigns itself.
    Options: Object.fromEntries(Object.entries(Options ?? {}).filter(([key]) => !key.endsWith('vxlanid_list'))),
    Labels,
    ...(IPAM.Config && IPAM.Config.length > 0 ? { IPAM: { Driver: IPAM.Driver, Config: IPAM.Config } } : {}),
  };
}

interface Ids {
  readonly secrets: ReadonlyMap<string, string>;
  readonly configs: ReadonlyMap<string, string>;
  readonly networks: ReadonlyMap<string, string>;
}

function withTrialIDs(
  Spec: ServiceSpec,
  { secrets, configs, networks }: Ids,
  network: (id?: string) => string | undefined,
): ServiceSpec {
  const { ContainerSpec, Networks } = Spec.TaskTemplate;
  const { Secrets, Configs, ...container } = ContainerSpec ?? {};
  return {
    ...Spec,
    TaskTemplate: {
      ...Spec.TaskTemplate,
      ContainerSpec: {
        // Use a placeholder image, because a cluster description may list only names and ports.
        Image: 'unknown',
        ...container,
        ...(Secrets && {
          Secrets: Secrets.map((secret) => ({
            ...secret,
            SecretID: secrets.get(secret.SecretName) ?? secret.SecretID,
          })),
        }),
        ...(Configs && {
          Configs: Configs.map((config) => ({
            ...config,
            ConfigID: configs.get(config.ConfigName) ?? config.ConfigID,
          })),
        }),
      },
      ...(Networks && {
        Networks: Networks.map((attachment) => ({
          ...attachment,
          Target: network(attachment.Target) ?? networkOf(attachment.Target, networks),
        })),
      }),
    },
  };
}
