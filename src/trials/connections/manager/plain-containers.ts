// Reads the manager's containers that belong to no service.
import type { ContainerInspect, ContainerSummary, Mount, NetworkResource, PortConfig } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { isRecord } from '../../../formats/collections';
import { say } from '../../../formats/message';
import { forEachConcurrently } from '../../../observation/requests';
import { shortList } from '../../../observation/swarm-problem';
import type { ManagerFacts, PlainContainer } from '../../../stack/checks/cluster/manager-facts';
import { composeProjectLabel, composeServiceLabel } from '../name-owners';
import type { Budget } from './budget';
import { reasonOf } from './budget';
import { proxyFamilyOf } from './proxy-settings';

/** The most containers that are inspected. Proxies come first, and then the containers on overlay networks. */
const maxInspected = 50;

const taskLabel = 'com.docker.swarm.task.id';
/** Matches an image's start script, which the simulated image has under its own name. */
const startScript = /entrypoint[^/]*$/;

const nameOf = ({ Id, Names }: ContainerSummary): string =>
  Names?.find((name) => name.lastIndexOf('/') === 0)?.slice(1) ?? Id.slice(0, 12);
const networksOf = ({ NetworkSettings }: ContainerSummary | ContainerInspect) =>
  Object.entries(NetworkSettings?.Networks ?? {});

export async function readPlainContainers(
  client: EngineClient,
  networks: readonly NetworkResource[],
  budget: Budget,
): Promise<Pick<ManagerFacts, 'containers' | 'unread'>> {
  const listed = await budget.run(() => client.containers.list({ all: true })).catch((error: Error) => error);
  if (listed instanceof Error) {
    const why = say("The manager's standalone containers weren't checked: {0}", [reasonOf(listed)]);
    return { containers: [], unread: [{ why }] };
  }

  const overlays = new Map(networks.filter(({ Driver }) => Driver === 'overlay').map(({ Name, Id }) => [Name, Id]));
  const plain = listed.filter(({ Labels, Image }) => !Labels?.[taskLabel] && typeof Image === 'string');
  const isOnOverlay = (container: ContainerSummary) => networksOf(container).some(([name]) => overlays.has(name));
  const isProxy = (container: ContainerSummary) => proxyFamilyOf(container.Image) !== undefined;
  const rank = (container: ContainerSummary) => Number(isProxy(container)) + Number(isOnOverlay(container));

  // A container in the network of the host or of another container resolves names as that one does.
  const wanted = plain
    .filter(
      (container) =>
        (isProxy(container) && isOnOverlay(container)) || (container.State === 'running' && hasOwnNetwork(container)),
    )
    .sort((a, b) => rank(b) - rank(a));

  const inspected = new Map<string, ContainerInspect>();
  await forEachConcurrently(wanted.slice(0, maxInspected), async ({ Id }) => {
    const details = await budget.run(() => client.containers.inspect(Id)).catch(() => undefined);
    if (isRecord(details?.Config) && isRecord(details.HostConfig)) inspected.set(Id, details);
  });

  const endpointsOf = (container: ContainerSummary) => networksOf(inspected.get(container.Id) ?? container);
  const localNames = Map.groupBy(
    plain.flatMap((container) =>
      endpointsOf(container).map(([network, endpoint]) => ({
        network,
        names: [nameOf(container), container.Labels?.[composeServiceLabel] ?? [], endpoint?.Aliases ?? []].flat(),
      })),
    ),
    ({ network }) => network,
  );

  const containers = wanted.map((container): PlainContainer => {
    const details = inspected.get(container.Id);
    const endpoints = endpointsOf(container);
    const neighbours = endpoints.flatMap(([name]) => (overlays.has(name) ? [] : (localNames.get(name) ?? [])));
    const { [composeProjectLabel]: project, [composeServiceLabel]: service } = container.Labels ?? {};
    return {
      id: container.Id,
      name: nameOf(container),
      image: container.Image,
      isRunning: container.State === 'running',
      status: String(container.Status),
      compose: typeof project === 'string' && typeof service === 'string' ? { project, service } : undefined,
      overlays: endpoints.flatMap(([name, endpoint]) => {
        const id = overlays.get(name);
        const address = endpoint?.IPAddress ? `${endpoint.IPAddress}/${endpoint.IPPrefixLen}` : undefined;
        return id ? { id, aliases: endpoint?.Aliases ?? [], address } : [];
      }),
      localNames: neighbours.flatMap(({ names }) => names).map((name) => name.toLowerCase()),
      settings: details && settingsOf(details),
    };
  });

  const missed = containers.filter(({ isRunning, settings }) => isRunning && !settings).map(({ name }) => name);
  const why = say("The settings of these standalone containers weren't read: {0}.", shortList(missed));
  return { containers, unread: missed.length > 0 ? [{ why }] : [] };
}

const hasOwnNetwork = ({ HostConfig }: ContainerSummary): boolean =>
  !/^(?:host$|none$|container:)/.test(HostConfig?.NetworkMode ?? '');

function settingsOf({ Config, HostConfig, Mounts, State, Created }: ContainerInspect): PlainContainer['settings'] {
  const entrypoint = Config.Entrypoint ?? [];
  const isOwnCommand = entrypoint.length > 0 && !entrypoint.some((word) => startScript.test(word));

  const spec = {
    Image: Config.Image ?? '',
    Command: isOwnCommand ? entrypoint : undefined,
    Args: Config.Cmd ?? undefined,
    Env: Config.Env ?? undefined,
    TTY: Config.Tty,
    Mounts: (Mounts ?? []).flatMap(mountOf),
    // A service's spec has the address first.
    Hosts: HostConfig.ExtraHosts?.map((line) => line.replace(/^([^:]+):(.*)/, '$2 $1')),
    DNSConfig: { Nameservers: HostConfig.Dns ?? undefined, Search: HostConfig.DnsSearch ?? undefined },
  };
  return { spec, ports: portsOf(HostConfig), since: State?.StartedAt ?? Created };
}

function mountOf(mount: unknown): Mount[] {
  if (!isRecord(mount)) return [];

  const { Type, Name, Source, Destination: Target, RW } = mount;
  const origin = Type === 'volume' ? Name : Source;
  if ((Type !== 'bind' && Type !== 'volume') || typeof origin !== 'string' || typeof Target !== 'string') return [];
  return [{ Type, Source: origin, Target, ReadOnly: RW === false }];
}

function portsOf({ PortBindings }: ContainerInspect['HostConfig']): PortConfig[] {
  return Object.entries(PortBindings ?? {}).flatMap(([port, bindings]) => {
    const [target, protocol] = port.split('/');
    const published = new Set(bindings?.map(({ HostPort }) => Number(HostPort) || undefined));
    return [...published].map((PublishedPort) => ({
      Protocol: protocol === 'udp' ? 'udp' : 'tcp',
      TargetPort: Number(target),
      PublishedPort,
      PublishMode: 'host',
    }));
  });
}
