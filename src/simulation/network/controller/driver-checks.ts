import type { Host, Profile } from '../../../api';
import { cardName } from '../../../api';
import { parseAddress } from '../ipam';
import type { LocalNetwork, SubnetRequest } from '../libnetwork';
import { NetworkError } from '../libnetwork';

const hostBinding = 'com.docker.network.bridge.host_binding_ipv4';
const bridgeName = 'com.docker.network.bridge.name';

/** Validates a network as the node's drivers do, and throws NetworkError with their messages (API-37). */
export function checkDrivers(
  network: LocalNetwork,
  subnets: readonly SubnetRequest[],
  networks: readonly LocalNetwork[],
  { host, checksNetworks }: Profile,
  interfaces: readonly string[],
): void {
  if (network.configOnly) return;
  // Older engines skip the default bridge in the check for conflicts, so another network can also use docker0.
  const others = checksNetworks ? networks : networks.filter(({ name }) => name !== 'bridge');
  if (network.driver === 'bridge') checkBridge(network, subnets, others);
  if (network.driver === 'macvlan')
    checkParented(network, networks, host, interfaces, ['bridge', 'private', 'vepa', 'passthru']);
  if (network.driver === 'ipvlan') checkParented(network, networks, host, interfaces, ['l2', 'l3', 'l3s']);
}

function checkBridge(
  { id, options }: LocalNetwork,
  subnets: readonly SubnetRequest[],
  networks: readonly LocalNetwork[],
): void {
  if (subnets.filter(({ subnet, ipv6 }) => !ipv6 && !subnet?.includes(':')).length > 1) {
    throw new NetworkError('forbidden', "bridge driver doesn't support multiple subnets");
  }
  const binding = options[hostBinding];
  if (binding !== undefined && !parseAddress(binding)) {
    throw new NetworkError('system', `failed to parse ${hostBinding} value: ${binding} (nil ip)`);
  }
  const name = options[bridgeName];
  const other = networks.find((network) => network.options[bridgeName] === name);
  if (!name || !other) return;
  throw new NetworkError(
    'forbidden',
    `cannot create network ${id} (${name}): conflicts with network ${other.id} (${name}): networks have same bridge name`,
  );
}

/** Checks the mode and parent interface of a `macvlan` or `ipvlan` network. Two networks can't share a parent. */
function checkParented(
  { driver, options }: LocalNetwork,
  networks: readonly LocalNetwork[],
  { dummyInterfaces }: Host,
  interfaces: readonly string[],
  modes: readonly string[],
) {
  const mode = options[`${driver}_mode`];
  if (mode && !modes.includes(mode)) {
    const fault = `requested ${driver} mode '${mode}' is not valid, '${modes[0]}' mode is the ${driver} driver default`;
    throw new NetworkError('system', fault);
  }
  const { parent } = options;
  if (!parent && !dummyInterfaces) throw new NetworkError('system', 'operation not supported');
  if (!parent) return;
  const other = networks.find((network) => network.driver === driver && network.options.parent === parent);
  if (other) {
    const prefix = driver === 'macvlan' ? 'dm' : 'di';
    const fault = `network ${prefix}-${other.id.slice(0, 12)} is already using parent interface ${parent}`;
    throw new NetworkError('system', fault);
  }
  const card = parent.replace(/\.\d+$/, '');
  const isBridge = networks.some((network) => network.options['com.docker.network.bridge.name'] === card);
  if (interfaces.includes(card) || cardName.test(card) || isBridge) return;
  throw new NetworkError('system', `invalid subinterface vlan name ${parent}, example formatting is eth0.10`);
}
