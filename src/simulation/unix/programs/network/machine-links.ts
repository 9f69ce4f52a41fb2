import { natAddress } from '../../../../api';
import { stripPrefixLength } from '../../../network/address';
import type { Link } from '../../machine';
import { neighbourMac } from './ip';

/** Returns the name of a Docker network's bridge interface on its machine. */
export const bridgeName = (id: string, name: string, options: Readonly<Record<string, string>> | null = {}): string =>
  options?.['com.docker.network.bridge.name'] ?? (name === 'docker_gwbridge' ? name : `br-${id.slice(0, 12)}`);

/**
 * Returns a machine's interfaces: its own, with the address `own`, and the engine's bridges. The first has the default
 * route.
 */
export function machineLinks(
  own: string,
  bridges: readonly {
    readonly name: string;
    readonly address: string;
    readonly mtu?: number;
    readonly isIdle?: boolean;
  }[],
  hasNat: boolean,
  ownName = hasNat ? 'eth1' : 'eth0',
): readonly Link[] {
  const nat = hasNat ? [{ name: 'eth0', address: `${natAddress}/24` }] : [];
  const all: typeof bridges = [...nat, { name: ownName, address: `${own}/24` }, ...bridges];
  return all.map(({ name, address, mtu = 1_500, isIdle }, at) => ({
    interfaceName: name,
    // Skips the odd indexes from 7 up, which belong to the machine's ends of veth pairs.
    interfaceIndex: Math.max(2 + at, 2 * at - 2),
    address,
    macAddress: neighbourMac(stripPrefixLength(address)),
    gateway: at === 0 ? stripPrefixLength(address).replace(/\d+$/, hasNat ? '2' : '1') : '',
    mtu,
    isIdle,
  }));
}
