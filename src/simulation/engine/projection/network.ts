import type { EndpointResource, IPAMOptions, NetworkResource, Profile, SwarmNetwork } from '../../../api';
import type { LocalNetwork } from '../../network/libnetwork';
import { memoizeByObject } from '../../runtime/once';
import type { StoredNetwork } from '../../swarm/objects';
import { compact, nonEmptyMap } from './omit';

/** Converts a swarm network to the form in which the API shows it inside tasks (ORCH-8). */
export function projectSwarmNetwork(network: SwarmNetwork): SwarmNetwork {
  const { Spec } = network;
  return {
    ID: network.ID,
    Version: network.Version,
    CreatedAt: network.CreatedAt,
    UpdatedAt: network.UpdatedAt,
    Spec: {
      Name: Spec.Name,
      Labels: Spec.Labels ?? {},
      ...compact({
        DriverConfiguration: Spec.DriverConfiguration && compact(Spec.DriverConfiguration),
        IPv6Enabled: Spec.IPv6Enabled,
        Internal: Spec.Internal,
        Attachable: Spec.Attachable,
        Ingress: Spec.Ingress,
        IPAMOptions: Spec.IPAMOptions && ipam(Spec.IPAMOptions),
        ConfigFrom: Spec.ConfigFrom,
        Scope: 'swarm',
      }),
    },
    ...compact({
      DriverState: network.DriverState && compact(network.DriverState),
      IPAMOptions: network.IPAMOptions && ipam(network.IPAMOptions),
    }),
  };
}

function ipam(options: IPAMOptions): IPAMOptions {
  return compact({
    Driver: options.Driver && compact(options.Driver),
    Configs: options.Configs?.map((c) => compact(c)),
  });
}

function ipv4(profile: Profile, EnableIPv4 = true): Pick<NetworkResource, 'EnableIPv4'> {
  return profile.showsIPv4 ? { EnableIPv4 } : {};
}

const managerNetworks = memoizeByObject((profile: Profile) =>
  memoizeByObject((network: StoredNetwork) => managerNetwork(network, profile)),
);

/** Converts a swarm network to its form in `GET /networks` on a manager where no task uses it (API-36). */
export function projectManagerNetwork(network: StoredNetwork, profile: Profile): NetworkResource {
  return managerNetworks(profile)(network);
}

function managerNetwork(network: StoredNetwork, profile: Profile): NetworkResource {
  const { Spec, IPAMOptions, DriverState } = network;
  const allocated = IPAMOptions?.Configs && IPAMOptions.Configs.length > 0;
  return {
    Name: Spec.Name,
    Id: network.ID,
    Created: network.CreatedAt,
    Scope: 'swarm',
    // A swarm network's driver is empty until the network is allocated.
    Driver: DriverState?.Name ?? '',
    ...ipv4(profile),
    EnableIPv6: Spec.IPv6Enabled ?? false,
    IPAM: {
      Driver: IPAMOptions?.Driver?.Name ?? '',
      Options: nonEmptyMap(IPAMOptions?.Driver?.Options) ?? null,
      Config: allocated
        ? (IPAMOptions?.Configs ?? []).map((config) =>
            compact({ Subnet: config.Subnet, IPRange: config.Range, Gateway: config.Gateway }),
          )
        : DriverState
          ? []
          : null,
    },
    Internal: Spec.Internal ?? false,
    Attachable: Spec.Attachable ?? false,
    Ingress: Spec.Ingress ?? false,
    ConfigFrom: { Network: Spec.ConfigFrom?.Network ?? '' },
    ConfigOnly: false,
    Containers: null,
    Options: nonEmptyMap(DriverState?.Options) ?? null,
    Labels: nonEmptyMap(Spec.Labels) ?? null,
  };
}

/** Converts a node's local network to its form in `GET /networks` (API-36). Only inspect passes `containers`. */
export function projectLocalNetwork(
  network: LocalNetwork,
  profile: Profile,
  containers: Readonly<Record<string, EndpointResource>> = {},
): NetworkResource {
  // Engine 20.10 omits the gateway of its default bridge. Engines before 29 also omit gateways that they chose
  // themselves.
  const noGateway = profile.hidesGateways && !profile.checksNetworks && network.name === 'bridge';
  // Subnets that the user requested come before subnets that the engine chose.
  const subnets = [...network.subnets].sort((a, b) => Number(a.subnetChosen ?? 0) - Number(b.subnetChosen ?? 0));
  const config = subnets.map(({ subnet, gateway, range, gatewayChosen, auxiliary }) =>
    compact({
      Subnet: subnet,
      IPRange: range,
      Gateway: noGateway || (profile.hidesGateways && gatewayChosen) ? '' : gateway,
      AuxiliaryAddresses: auxiliary,
    }),
  );
  return {
    Name: network.name,
    Id: network.id,
    Created: network.created,
    Scope: network.scope,
    Driver: network.driver,
    ...ipv4(profile, !network.withoutIPv4),
    EnableIPv6: network.ipv6,
    IPAM: {
      Driver: 'default',
      Options: network.ipamOptions ?? null,
      Config: config.length === 0 && profile.nullWithoutSubnets ? null : config,
    },
    Internal: network.internal,
    Attachable: network.attachable,
    Ingress: network.ingress,
    ConfigFrom: { Network: network.configFrom ?? '' },
    ConfigOnly: network.configOnly ?? false,
    Containers: containers,
    Options: network.options,
    Labels: network.labels,
  };
}
