import type { Service, Task } from '../api';
import type { CredentialContext } from '../formats/credentials';
import { credentialContextOf, namesIn } from '../formats/credentials';
import { stripPrefixLength } from '../simulation/network/address';
import { cidrsOverlap } from '../simulation/network/ipam/ipam';
import { memoizeByObject } from '../simulation/runtime/once';
import type { Observation } from './observation';
import { addressesOf, byID } from './observation';
import { subnetsOf } from './subnets';

/** Successive observations share the lists that haven't changed. */
const namesByList = new WeakMap<object, readonly string[]>();

function namesOf(list: readonly object[] = []): readonly string[] {
  const names = namesByList.get(list) ?? [...namesIn(list)];
  namesByList.set(list, names);
  return names;
}

/**
 * Returns the context for redacting a task's output: the values to hide, and the names of swarm objects, which may
 * stay.
 */
export function taskCredentialContext(task: Task, swarm: Observation): CredentialContext {
  const names = new Set([swarm.nodes, swarm.services, swarm.networks].flatMap(namesOf));
  return credentialContextOf(
    [{ ...task, Status: task.Status.ContainerStatus }, byID(swarm.services, task.ServiceID)?.Spec],
    {
      names,
      values: new Set(swarm.imageCredentials),
    },
  );
}

export const addressesOfTask = ({ NetworksAttachments = [] }: Task): string[] =>
  NetworksAttachments.flatMap(({ Addresses = [] }) => Addresses).map(stripPrefixLength);

export const virtualAddressesOf = ({ Endpoint }: Service): string[] =>
  Endpoint?.VirtualIPs?.map(({ Addr = '' }) => stripPrefixLength(Addr)) ?? [];

/** Returns the addresses of a swarm's nodes, services, tasks and overlay networks. No visitor has one of them. */
export const ownAddressesOf = memoizeByObject(
  ({ nodes = [], services = [], tasks = [], networks = [] }: Observation): Pick<ReadonlySet<string>, 'has'> => {
    const listed = new Set([
      ...nodes.flatMap(addressesOf),
      ...services.flatMap(virtualAddressesOf),
      ...tasks.flatMap(addressesOfTask),
    ]);

    // No object lists the addresses of the other nodes' load balancers, from which a relayed request seems to come.
    const subnets = networks.filter(({ Driver }) => Driver === 'overlay').flatMap(subnetsOf);
    const isInOverlay = (address: string) =>
      subnets.some((subnet) => cidrsOverlap(subnet, `${address}/${address.includes(':') ? 128 : 32}`));
    return { has: (address) => listed.has(address) || isInOverlay(address) };
  },
);
