import type { IPAMOptions, NetworkCreateRequest, NetworkSpec, Profile } from '../../../api';
import { EngineError } from '../http';
import { checkSubnets } from './check-ipam';

function ipamOptions({ Driver, Options, Config }: NonNullable<NetworkCreateRequest['IPAM']>): IPAMOptions {
  return {
    Driver: { Name: Driver || 'default', ...(Options && Object.keys(Options).length > 0 ? { Options } : {}) },
    ...(Config && Config.length > 0
      ? {
          Configs: Config.map(({ Subnet, IPRange, Gateway }) => ({
            ...(Subnet ? { Subnet } : {}),
            ...(IPRange ? { Range: IPRange } : {}),
            ...(Gateway ? { Gateway } : {}),
          })),
        }
      : {}),
  };
}

export function convertNetwork(request: NetworkCreateRequest): NetworkSpec {
  return {
    Name: request.Name,
    Labels: request.Labels ?? {},
    DriverConfiguration: {
      Name: request.Driver || 'overlay',
      ...(request.Options && Object.keys(request.Options).length > 0 ? { Options: request.Options } : {}),
    },
    ...(request.EnableIPv6 ? { IPv6Enabled: true } : {}),
    ...(request.Internal ? { Internal: true } : {}),
    ...(request.Attachable ? { Attachable: true } : {}),
    ...(request.Ingress ? { Ingress: true } : {}),
    ...(request.ConfigFrom?.Network ? { ConfigFrom: { Network: request.ConfigFrom.Network } } : {}),
    ...(request.IPAM ? { IPAMOptions: ipamOptions(request.IPAM) } : {}),
    Scope: 'swarm',
  };
}

const ipv4 = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})$/;

function isAddress(text: string): boolean {
  const parts = ipv4.exec(text);
  if (parts) return parts.slice(1).every((part) => Number(part) <= 255 && !/^0\d/.test(part));
  return text.includes(':') && /^[0-9a-fA-F:.]+$/.test(text);
}

export function isCidr(text: string): boolean {
  const [address = '', length = '', ...rest] = text.split('/');
  if (rest.length > 0 || !/^\d{1,3}$/.test(length) || !isAddress(address)) return false;
  return Number(length) <= (address.includes(':') ? 128 : 32);
}

/** Drops IPAM entries with an empty subnet, as engine 29 does. For an overlay network, it throws 400 instead. */
export function withoutEmptySubnets(request: NetworkCreateRequest, { leanAnswers }: Profile): NetworkCreateRequest {
  const { IPAM, Driver } = request;
  if (!leanAnswers || !IPAM?.Config?.some(({ Subnet }) => !Subnet)) return request;
  if (Driver === 'overlay')
    throw new EngineError(400, 'rpc error: code = InvalidArgument desc = ipam configuration: invalid subnet');
  return { ...request, IPAM: { ...IPAM, Config: IPAM.Config.filter(({ Subnet }) => Subnet) } };
}

/** Rejects invalid subnets, which engines check before the rest of the request (API-37). */
export function checkIpam(request: NetworkCreateRequest, profile: Profile): void {
  if (profile.checksNetworks) {
    checkSubnets(request);
    return;
  }
  // Engine 20.10 requires a subnet in every IPAM entry, except for config-only networks.
  const needed = profile.needsSubnets && !request.ConfigOnly;
  for (const { Subnet = '' } of request.IPAM?.Config ?? []) {
    if (Subnet ? !isCidr(Subnet) : needed)
      throw new EngineError(500, `Invalid subnet ${Subnet} : invalid CIDR address: ${Subnet}`);
  }
}
