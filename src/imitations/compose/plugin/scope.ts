import type { NetworkResource } from '../../../api';
import { sha256 } from '../../../simulation/swarm/ca/sha256';
import type { Network, Project, Service, Volume } from '../../../stack/compose-files/model/project';
import type { Api } from '../../../terminal/docker/api';
import { encodePathSegment } from '../../../terminal/docker/api';
import { CliError } from '../../../terminal/docker/errors';
import type { Own } from '../engine/containers';
import { label } from '../engine/labels';
import { unlessNotFound } from '../engine/requests';
import { networkHash, volumeHash } from '../model/print';
import { version } from './command';
import type { Progress } from './progress';
import { stopAndRemove, stopContainers } from './remove';
import type { Session } from './session';

type Labels = Readonly<Record<string, string>>;

const quoted = JSON.stringify;
const isThere = '`external: true` to use an existing';

/** Creates a project's networks and volumes, unless they already exist. */
export async function ensureNetworksAndVolumes(
  session: Session,
  progress: Progress,
  project: Project,
  assumeYes: boolean,
): Promise<void> {
  for (const [key, network] of Object.entries(project.networks))
    await ensureNetwork(session, progress, project, key, network);
  for (const [key, volume] of Object.entries(project.volumes))
    await ensureVolume(session, progress, project, key, volume, assumeYes);
}

async function ensureNetwork(
  session: Session,
  progress: Progress,
  project: Project,
  key: string,
  network: Network,
): Promise<void> {
  const api = await session.api();
  const { name = key } = network;
  const all = await api.get<NetworkResource[]>('/networks', { filters: { name: [name] } });
  const there = all.find((one) => one.Name === name || one.Id === name);
  if (network.external) {
    if (there || (await isSwarm(api))) return;
    throw new CliError(`network ${name} declared as external, but could not be found`);
  }
  const id = `Network ${name}`;
  const hash = networkHash(network);
  if (there) {
    const labels: Labels = there.Labels ?? {};
    const owner = labels[label.project];
    if (owner === undefined)
      session.cli.warn(`a network with name ${name} exists but was not created by compose.\nSet ${isThere} network`);
    else if (owner !== project.name) {
      const why = `exists but was not created for project ${quoted(project.name)}.`;
      session.cli.warn(`a network with name ${name} ${why}\nSet ${isThere} network`);
    }
    const given = labels[label.network] ?? '';
    const wrong = `incorrect label ${label.network} set to ${quoted(given)} (expected: ${quoted(key)})`;
    if (given !== key) throw new CliError(`network ${name} was found but has ${wrong}`);
    // Networks in saved swarms may carry the hash of an earlier Swarmscope release, so accept both.
    if ([hash, sha256(quoted(network))].includes(labels[label.hash] ?? hash)) return;
    const users = await usersOf(session, project, ({ networks = {} }) => key in networks);
    await stopContainers(session, progress, users, {}, project);
    for (const { id: Container, summary } of users)
      if (name in summary.NetworkSettings.Networks)
        await api.post(`/networks/${encodePathSegment(name)}/disconnect`, { body: { Container } });
    await api.delete(`/networks/${encodePathSegment(name)}`);
    progress.done(id, 'Removed');
  }
  progress.working(id, 'Creating');
  const { ipam, driver, driver_opts: Options, internal: Internal, attachable: Attachable } = network;
  const body = {
    Name: name,
    Driver: driver,
    Options,
    Internal,
    Attachable,
    EnableIPv4: network.enable_ipv4,
    EnableIPv6: network.enable_ipv6,
    ...(ipam && {
      IPAM: {
        Driver: ipam.driver,
        Config: ipam.config?.map((pool) => ({
          Subnet: pool.subnet,
          Gateway: pool.gateway,
          IPRange: pool.ip_range,
          AuxiliaryAddresses: pool.aux_addresses,
        })),
      },
    }),
    Labels: { ...network.labels, ...labelsOf(project, label.network, key), [label.hash]: hash },
  };
  try {
    await api.post('/networks/create', { body });
  } catch (error) {
    progress.event({ id, status: 'error', told: 'Error' });
    throw new CliError(`failed to create network ${name}: ${(error as Error).message}`);
  }
  progress.done(id, 'Created');
}

async function usersOf(session: Session, project: Project, uses: (service: Service) => boolean): Promise<Own[]> {
  return (await session.containers(project.name)).filter(({ service }) => uses(project.services[service] ?? {}));
}

const labelsOf = (project: Project, kind: string, key: string): Labels => ({
  [kind]: key,
  [label.project]: project.name,
  [label.version]: version,
});

/** Returns true if the engine is in a swarm. A swarm node may not know an overlay network until the network is used. */
async function isSwarm(api: Api): Promise<boolean> {
  const { Swarm } = await api.get<{ readonly Swarm?: { readonly LocalNodeState?: string } }>('/info');
  return ['active', 'locked'].includes(Swarm?.LocalNodeState ?? '');
}

interface FoundVolume {
  readonly Driver?: string;
  readonly Options?: Labels | null;
  readonly Labels?: Labels | null;
}

/**
 * Returns true if a volume has the settings in the Compose file. Its hash alone can't decide this: another release may
 * hash differently, and recreating the volume would lose its data.
 */
function isAsWanted({ Driver, Options, Labels }: FoundVolume, volume: Volume): boolean {
  const text = (map: object | null | undefined) =>
    quoted(
      Object.entries(map ?? {})
        .filter(([name]) => !name.startsWith('com.docker.compose.'))
        .map(([name, value]) => `${name}=${value}`)
        .sort(),
    );
  return (
    Driver === (volume.driver || 'local') &&
    text(Options) === text(volume.driver_opts) &&
    text(Labels) === text(volume.labels)
  );
}

async function ensureVolume(
  session: Session,
  progress: Progress,
  project: Project,
  key: string,
  volume: Volume,
  assumeYes: boolean,
): Promise<void> {
  const api = await session.api();
  const { name = key } = volume;
  const there = await unlessNotFound(api.get<FoundVolume>(`/volumes/${encodePathSegment(name)}`));
  if (volume.external) {
    if (there) return;
    throw new CliError(`external volume ${quoted(name)} not found`);
  }
  const hash = volumeHash(volume);
  if (there) {
    const owner = there.Labels?.[label.project];
    if (owner === undefined)
      session.cli.warn(
        `volume ${quoted(name)} already exists but was not created by Docker Compose. Use ${isThere} volume`,
      );
    else if (owner !== project.name) {
      const why = `was created for project ${quoted(owner)} (expected ${quoted(project.name)})`;
      session.cli.warn(`volume ${quoted(name)} already exists but ${why}. Use ${isThere} volume`);
    }
    if ((there.Labels?.[label.hash] ?? hash) === hash || isAsWanted(there, volume)) return;
    const question = `Volume ${quoted(name)} exists but doesn't match configuration in compose file. Recreate (data will be lost)?`;
    if (!assumeYes && !(await session.confirms(question))) return;
    const users = await usersOf(session, project, ({ volumes = [] }) => volumes.some(({ source }) => source === key));
    await stopAndRemove(session, progress, users, {}, project);
    await api.delete(`/volumes/${encodePathSegment(name)}`, { force: true });
  }
  const id = `Volume ${quoted(name)}`;
  progress.working(id, 'Creating');
  const labels = { ...volume.labels, ...labelsOf(project, label.volume, key), [label.hash]: hash };
  try {
    const body = { Name: name, Driver: volume.driver, DriverOpts: volume.driver_opts, Labels: labels };
    await api.post('/volumes/create', { body });
  } catch (error) {
    progress.event({ id, status: 'error', told: 'Error' });
    throw error;
  }
  progress.done(id, 'Created');
}
