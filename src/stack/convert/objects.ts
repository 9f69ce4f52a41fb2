import type { ConfigSpec, NetworkCreateRequest, SecretSpec } from '../../api';
import type { ComposeConfig, ComposeFileObject, ComposeNetwork, ComposeService } from '../compose/types';
import { scopedName, withStackLabel } from './namespace';

/** The network that a service joins if it lists no networks. */
export const defaultNetwork = 'default';

/** Returns the networks that a service joins, by their names in the file. */
export function networksOf({ networks = {} }: ComposeService): string[] {
  const joined = Object.keys(networks);
  return joined.length > 0 ? joined : [defaultNetwork];
}

/** Returns the networks that any service joins. Unused networks are never created (API-101). */
export function joinedNetworks(config: ComposeConfig): string[] {
  return [...new Set(Object.values(config.services).flatMap(networksOf))];
}

export function networkName(stack: string, name: string, network: ComposeNetwork | undefined): string {
  return network?.name ?? scopedName(stack, name);
}

export function convertNetwork(stack: string, name: string, network: ComposeNetwork = {}): NetworkCreateRequest {
  const { driver, config = [] } = network.ipam ?? {};
  const IPAM = {
    ...(driver ? { Driver: driver } : {}),
    Config: config.map(({ subnet }) => (subnet ? { Subnet: subnet } : {})),
  };
  return {
    Name: networkName(stack, name, network),
    Driver: network.driver ?? 'overlay',
    ...(driver || config.length > 0 ? { IPAM } : {}),
    Internal: network.internal ?? false,
    Attachable: network.attachable ?? false,
    Options: network.driver_opts ?? null,
    Labels: withStackLabel(stack, network.labels),
  };
}

/** Returns a secret's spec without its data. */
export function convertSecret(stack: string, name: string, secret: ComposeFileObject): SecretSpec {
  return {
    ...convertConfig(stack, name, secret),
    ...(secret.driver ? { Driver: { Name: secret.driver, Options: secret.driver_opts } } : {}),
  };
}

/** Returns a config's spec without its data. */
export function convertConfig(stack: string, name: string, object: ComposeFileObject): ConfigSpec {
  return {
    Name: object.name ?? scopedName(stack, name),
    Labels: withStackLabel(stack, object.labels),
    ...(object.template_driver ? { Templating: { Name: object.template_driver } } : {}),
  };
}
