import type { EngineClient } from '../../client/engine-client';
import { stripPrefixLength } from '../../simulation/network/address';
import { mtuOf } from '../../simulation/network/controller/endpoint';
import { formatAddress, parsePrefix } from '../../simulation/network/ipam/prefix';
import type { Bridge } from '../../simulation/unix/outside';
import { bridgeName } from '../../simulation/unix/programs/network/machine-links';

/** Returns a subnet's first host address, which a bridge gets if the user gave no gateway. */
function firstIn(subnet: string): string {
  const prefix = parsePrefix(subnet);
  return prefix ? formatAddress(prefix.family, prefix.first + 1n) : '';
}

/** Lists the bridges on an engine's machine, oldest first. `numbers` maps each endpoint ID to its interface index. */
export async function bridgesOf(
  { networks }: EngineClient,
  numbers: Readonly<Record<string, number>> = {},
): Promise<readonly Bridge[]> {
  const found = await Promise.all((await networks.list({ driver: ['bridge'] })).map(({ Id }) => networks.inspect(Id)));
  found.sort((a, b) => (a.Created < b.Created ? -1 : 1));
  return found.map(({ Id, Name, IPAM, Options, Containers }) => {
    const { Subnet = '', Gateway = firstIn(Subnet) } = IPAM.Config?.[0] ?? {};
    return {
      name: bridgeName(Id, Name, Options),
      address: `${Gateway}${Subnet.slice(Subnet.indexOf('/'))}`,
      mtu: mtuOf({ scope: 'local', options: Options ?? {}, encrypted: false }),
      endpoints: Object.values(Containers ?? {}).map(({ EndpointID, IPv4Address }) => ({
        id: EndpointID,
        index: numbers[EndpointID] ?? 0,
        address: stripPrefixLength(IPv4Address),
      })),
    };
  });
}
