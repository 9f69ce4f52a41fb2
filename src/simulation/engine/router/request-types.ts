import type { Profile } from '../../../api';
import { sharedTypes } from '../../../api/go-types';
import type { GoType } from './go-types';
import { GoTypes } from './go-types';

const requestTypes = {
  ...sharedTypes,
  'swarm.InitRequest': `
    ListenAddr string,
    AdvertiseAddr string,
    DataPathAddr string,
    DataPathPort uint32,
    ForceNewCluster bool,
    Spec swarm.Spec,
    AutoLockManagers bool,
    Availability swarm.NodeAvailability,
    DefaultAddrPool []string,
    SubnetSize uint32`,
  'swarm.JoinRequest': `
    ListenAddr string,
    AdvertiseAddr string,
    DataPathAddr string,
    RemoteAddrs []string,
    JoinToken string,
    Availability swarm.NodeAvailability`,
  'swarm.UnlockRequest': 'UnlockKey string',
  'types.NetworkCreateRequest': '...network.CreateOptions, Name string',
  'network.CreateRequest': '...network.CreateOptions, Name string',
  'network.CreateOptions': `
    CheckDuplicate bool,
    Driver string,
    Scope string,
    EnableIPv4 *bool,
    EnableIPv6 bool,
    IPAM *network.IPAM,
    Internal bool,
    Attachable bool,
    Ingress bool,
    ConfigOnly bool,
    ConfigFrom *network.ConfigReference,
    Options map[string]string,
    Labels map[string]string`,
  'types.NetworkConnect': '...network.ConnectOptions',
  'network.ConnectOptions': 'Container string, EndpointConfig *network.EndpointSettings',
  'types.NetworkDisconnect': '...network.DisconnectOptions',
  'network.DisconnectOptions': 'Container string, Force bool',
  'network.NetworkingConfig': 'EndpointsConfig map[string]*network.EndpointSettings',
  'volume.VolumeCreateBody': 'Driver string, DriverOpts map[string]string, Labels map[string]string, Name string',
  'volume.CreateOptions': `
    Driver string,
    DriverOpts map[string]string,
    Labels map[string]string,
    Name string,
    ClusterVolumeSpec any`,
  'runconfig.ContainerConfigWrapper': '...container.CreateRequest',
  'container.CreateRequest': `
    ...container.Config,
    HostConfig *container.HostConfig,
    NetworkingConfig *network.NetworkingConfig`,
  'container.UpdateConfig': '...container.Resources, RestartPolicy container.RestartPolicy',
  'types.ExecConfig': '...container.ExecOptions',
  'container.ExecOptions': `
    User string,
    Privileged bool,
    Tty bool,
    ConsoleSize any,
    AttachStdin bool,
    AttachStderr bool,
    AttachStdout bool,
    Detach bool,
    DetachKeys string,
    Env []string,
    WorkingDir string,
    Cmd []string`,
  'types.ExecStartCheck': '...container.ExecStartOptions',
  'container.ExecStartOptions': 'Detach bool, Tty bool, ConsoleSize any',
  'types.AuthConfig': '...registry.AuthConfig',
  'registry.AuthConfig': `
    username string,
    password string,
    auth string,
    email string,
    serveraddress string,
    identitytoken string,
    registrytoken string`,
  struct: '= any',
  'time.Duration': '= int64',
  'fs.FileMode': '= uint32',
  'strslice.StrSlice': '= words',
};

/**
 * Renames the Go types that newer engines moved or replaced. With the new types, a command can no longer be a single
 * string.
 */
const withNewTypeNames = (type: string) =>
  type.replaceAll('strslice.StrSlice', '[]string').replaceAll('nat.Port', 'network.Port');

/**
 * The types of newer engines, which parse addresses and ports while decoding, and decode a service's legacy networks
 * separately.
 */
const newerTypes = {
  ...requestTypes,
  'swarm.serviceWithLegacy': '...swarm.ServiceSpec, Networks []swarm.NetworkAttachmentConfig',
  'swarm.DNSConfig': 'Nameservers []netip.Addr, Search []string, Options []string',
  'swarm.InitRequest': requestTypes['swarm.InitRequest'].replace('Pool []string', 'Pool []netip.Prefix'),
  'network.IPAMConfig': `
    Subnet netip.Prefix,
    IPRange netip.Prefix,
    Gateway netip.Addr,
    AuxiliaryAddresses map[string]netip.Addr`,
  'network.EndpointSettings': sharedTypes['network.EndpointSettings']
    .replace('MacAddress string', 'MacAddress network.HardwareAddr')
    .replace(/(Gateway|Address) string/g, '$1 netip.Addr'),
  'network.EndpointIPAMConfig': 'IPv4Address netip.Addr, IPv6Address netip.Addr, LinkLocalIPs []netip.Addr',
  'container.Config': withNewTypeNames(sharedTypes['container.Config']),
  'container.HostConfig': `${withNewTypeNames(sharedTypes['container.HostConfig']).replace(/(\(Dns\)) \[\]string/, '$1 []netip.Addr')}, Capabilities []string`,
  'container.ExecCreateRequest': requestTypes['container.ExecOptions'],
  'container.ExecStartRequest': requestTypes['container.ExecStartOptions'],
  'volume.CreateRequest': requestTypes['volume.CreateOptions'],
  'network.CreateRequest': `${requestTypes['network.CreateOptions']}, Name string`,
  'networkbackend.ConnectRequest': requestTypes['network.ConnectOptions'],
  'networkbackend.DisconnectRequest': requestTypes['network.DisconnectOptions'],
  'network.PortBinding': 'HostIP(HostIp) netip.Addr, HostPort string',
  'network.PortMap': withNewTypeNames(sharedTypes['nat.PortMap']),
  'network.PortSet': withNewTypeNames(sharedTypes['nat.PortSet']),
  'network.Port': '= port',
  'netip.Addr': '= address',
  'netip.Prefix': '= prefix',
  'network.HardwareAddr': '= hardware',
};

/** The Go type name of each kind of body in engine 20.10, then in engines 28 and 29 if it differs. */
const bodies = {
  service: ['swarm.ServiceSpec', 'swarm.ServiceSpec', 'swarm.serviceWithLegacy'],
  node: ['swarm.NodeSpec'],
  swarm: ['swarm.Spec'],
  init: ['swarm.InitRequest'],
  join: ['swarm.JoinRequest'],
  unlock: ['swarm.UnlockRequest'],
  secret: ['swarm.SecretSpec'],
  config: ['swarm.ConfigSpec'],
  network: ['types.NetworkCreateRequest', 'network.CreateRequest'],
  connect: ['types.NetworkConnect', 'network.ConnectOptions', 'networkbackend.ConnectRequest'],
  disconnect: ['types.NetworkDisconnect', 'network.DisconnectOptions', 'networkbackend.DisconnectRequest'],
  volume: ['volume.VolumeCreateBody', 'volume.CreateOptions', 'volume.CreateRequest'],
  container: ['runconfig.ContainerConfigWrapper', 'container.CreateRequest'],
  update: ['container.UpdateConfig'],
  exec: ['types.ExecConfig', 'container.ExecOptions', 'container.ExecCreateRequest'],
  'exec start': ['types.ExecStartCheck', 'container.ExecStartOptions', 'container.ExecStartRequest'],
  auth: ['types.AuthConfig', 'registry.AuthConfig'],
} as const;

export type BodyKind = keyof typeof bodies;

/** The bodies that engine 20.10 parses regardless of their content type: those of the swarm routes and of logins. */
export const anyContentType: ReadonlySet<BodyKind> = new Set<BodyKind>([
  'service',
  'node',
  'swarm',
  'init',
  'join',
  'unlock',
  'secret',
  'config',
  'auth',
]);

/** The bodies whose decoding errors engine 20.10 reports as 500 instead of 400. */
export const serverErrorBodies: ReadonlySet<BodyKind> = new Set<BodyKind>(['container', 'update']);

const types = new GoTypes(requestTypes);
const withAddresses = new GoTypes(newerTypes, true);

export function bodyType(kind: BodyKind, { readsAddresses, newTypeNames }: Profile): GoType {
  const [older, newer, newest = newer] = bodies[kind] as readonly [string, string?, string?];
  if (readsAddresses) return withAddresses.read(newest ?? older);
  return types.read(newTypeNames ? (newer ?? older) : older);
}
