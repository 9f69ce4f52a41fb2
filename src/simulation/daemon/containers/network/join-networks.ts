import type { Profile } from '../../../../api';
import { DaemonError } from '../../../../api/errors';
import { stripPrefixLength } from '../../../network/address';
import type { Container } from '../container';
import type { ContainerContext } from '../context';
import { setLinkVariables, variablesOfLink } from './link-variables';
import type { ExtraHost } from './networking';
import { networkLookupKey, networkMode, wantedNetworks } from './networking';

/**
 * Creates a container's sandbox and connects it to its networks. `addresses` holds its swarm attachments by network ID.
 * On failure it throws, and earlier connections stay until the sandbox is closed.
 */
export function joinNetworks(
  container: Container,
  addresses: ReadonlyMap<string, string>,
  context: ContainerContext,
  find: (reference: string) => Container | undefined,
): void {
  const { networking } = context;
  if (container.hostConfig.NetworkMode?.startsWith('container:')) {
    const name = container.hostConfig.NetworkMode.slice(10);
    const other = find(name);
    const { checksNetworks } = context.profile;
    if (!other && checksNetworks)
      throw new DaemonError('system', `joining network namespace of container: No such container: ${name}`);
    if (!other) throw new DaemonError('not found', `No such container: ${name}`);
    if (!other.sandbox) {
      const why = checksNetworks
        ? `cannot join network namespace of a non running container: container ${other.name} is ${other.status}`
        : `cannot join network of a non running container: ${other.id}`;
      throw new DaemonError('conflict', why);
    }
    container.sandbox = other.sandbox;
    container.joined = other;
    return;
  }
  const { task } = container;
  container.attached = addresses.size > 0 ? new Set(addresses.keys()) : undefined;
  const hosts: ExtraHost[] = [];
  for (const text of container.hostConfig.ExtraHosts ?? []) {
    const split = text.search(/[:=]/);
    const ip = text.slice(split + 1);
    hosts.push({ ip: ip === 'host-gateway' ? context.hostGateway() : ip, names: [text.slice(0, split)] });
  }
  const endpoints = task
    ? task.endpoints
    : wantedNetworks(container).map(([name, settings]) => {
        const network = networking.network(networkLookupKey([name, settings]));
        networking.check(network, settings);
        return networking.endpointOptions(container, network, settings, addresses.get(network.id));
      });
  if (container.hostConfig.Links?.length) hosts.push(...legacyLinks(container, find, context));
  const sandbox = networking.createSandbox(container, hosts);
  container.sandbox = sandbox;
  // Newer engines join the networks in random order, and number the interfaces in that order.
  const order = context.profile.interfacesAsJoined ? context.random.range(endpoints) : endpoints;
  for (const options of order) networking.connect(container, sandbox, options);
  // A task is added to DNS and load balancers only when its agent activates it (ORCH-116, ORCH-117).
  if (task) sandbox.start();
  else sandbox.activate();
}

/**
 * Throws if a container on the default bridge links to a container that isn't running, which blocks both start and
 * exec.
 */
export function checkLinks(
  container: Container,
  find: (name: string) => Container | undefined,
  profile: Profile,
): void {
  if (!['default', 'bridge'].includes(networkMode(container.hostConfig))) return;
  for (const link of container.hostConfig.Links ?? []) {
    const [name = '', alias = name] = link.split(':');
    const other = find(name);
    if (
      other?.isUp &&
      (profile.oldWords || other.sandbox?.endpoints.some((endpoint) => endpoint.networkName === 'bridge'))
    )
      continue;
    if (other?.isUp) throw new DaemonError('system', `container ${other.id} not attached to default bridge network`);
    const whose = `/${other?.name ?? name} AS /${container.name}/${alias}`;
    throw new DaemonError('system', `Cannot link to a non running container: ${whose}`);
  }
}

/** Returns the /etc/hosts entries for `--link` on the default bridge, which has no resolver (DISC-36). */
function legacyLinks(
  container: Container,
  find: (name: string) => Container | undefined,
  { networking, profile }: ContainerContext,
): ExtraHost[] {
  if (!['default', 'bridge'].includes(networkMode(container.hostConfig))) return [];
  const bridge = networking.network('bridge').id;
  const hosts: ExtraHost[] = [];
  const variables: (readonly [string, string])[] = [];
  for (const link of container.hostConfig.Links ?? []) {
    const [name = '', alias = name] = link.split(':');
    const other = find(name)!;
    const endpoint = other.sandbox?.endpoints.find((candidate) => candidate.networkID === bridge);
    if (!endpoint)
      throw new DaemonError('system', `Cannot link to /${other.name}, as it does not belong to the default network`);
    const address = stripPrefixLength(endpoint.address);
    hosts.push({ ip: address, names: [...new Set([alias, other.hostname, other.name])] });
    variables.push(...variablesOfLink(container, alias, other, address));
  }
  if (profile.linksSetVariables) setLinkVariables(container, variables);
  return hosts;
}
