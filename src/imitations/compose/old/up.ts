import type { NetworkResource, SystemInfo } from '../../../api';
import { scaleOf } from '../../../stack/compose-files/model/project';
import { encodePathSegment } from '../../../terminal/docker/api';
import { CliError } from '../../../terminal/docker/errors';
import type { ContainerPlan } from '../engine/body';
import { configHash, withSharedContainers } from '../engine/body';
import type { Own } from '../engine/containers';
import { createPlannedContainer, inheritedVolumes } from '../engine/create';
import { label } from '../engine/labels';
import { unlessNotFound } from '../engine/requests';
import type { Compose } from './compose';
import { version } from './compose';
import { whenReady } from './conditions';
import { shownFile } from './dialect';
import { ensureServiceImages, imageOf } from './images';
import type { ProjectService } from './project';
import { ComposeError } from './project';

/** Parses `service=num` arguments into container counts by service. */
export function parseScaleArguments(words: readonly string[]): Readonly<Record<string, number>> {
  if (words.some((text) => !/^[^=]+=\d+$/.test(text)))
    throw new ComposeError('Arguments to scale should be in the form service=num');
  return Object.fromEntries(words.map((text) => text.split('=')).map(([name = '', count]) => [name, Number(count)]));
}

export interface UpOptions {
  readonly services: readonly string[];
  readonly needed: boolean;
  readonly recreate: 'changed' | 'always' | 'never';
  readonly start: boolean;
  readonly quietPull?: boolean;
  readonly build?: 'always' | 'never';
  readonly removeOrphans: boolean;
  readonly renewVolumes?: boolean;
  readonly scale: Readonly<Record<string, number>>;
  readonly timeout?: number;
}

const swarmWarning = `The Docker Engine you're using is running in swarm mode.

Compose does not use swarm mode to deploy services to multiple nodes in a swarm. All containers will be scheduled on the current node.

To deploy your application across the swarm, use \`docker stack deploy\`.
`;

/** Creates the project's networks and volumes that don't exist yet. */
export async function createNetworksAndVolumes(compose: Compose, services: readonly ProjectService[]): Promise<void> {
  const { api, project, progress } = compose;
  const own = { [label.project]: project.name, [label.version]: version };
  const wanted = new Set(
    services.flatMap((one) => (one.network_mode ? [] : Object.keys(one.networks ?? { default: null }))),
  );
  for (const name of wanted) {
    const network = project.networks[name];
    const full = network?.name ?? name;
    const filters = { name: [full] };
    const there = (await api.get<NetworkResource[]>('/networks', { filters })).some(({ Name }) => Name === full);
    if (there) continue;
    if (network?.external)
      throw new ComposeError(
        `Network ${full} declared as external, but could not be found. Please create the network manually using \`docker network create ${full}\` and try again.`,
      );
    const body = {
      Name: full,
      Driver: network?.driver ?? 'bridge',
      Options: network?.driver_opts,
      Internal: network?.internal ?? false,
      Attachable: network?.attachable ?? true,
      EnableIPv6: network?.enable_ipv6,
      IPAM: network?.ipam && {
        Driver: network.ipam.driver ?? 'default',
        Config:
          network.ipam.config?.map(({ subnet, gateway, ip_range: range }) => ({
            Subnet: subnet,
            Gateway: gateway,
            IPRange: range,
          })) ?? [],
      },
      Labels: { ...network?.labels, ...own, [label.network]: name },
    };
    await progress.one('network', 'Creating', full, () => api.post('/networks/create', { body }));
  }
  for (const [name, volume] of Object.entries(project.volumes)) {
    const full = volume.name ?? name;
    if (await unlessNotFound(api.get(`/volumes/${encodePathSegment(full)}`))) continue;
    if (volume?.external)
      throw new ComposeError(
        `Volume ${full} declared as external, but could not be found. Please create the volume manually using \`docker volume create --name=${full}\` and try again.`,
      );
    const labels = { ...volume?.labels, ...own, [label.volume]: name };
    const body = { Name: full, Driver: volume?.driver ?? 'local', DriverOpts: volume?.driver_opts, Labels: labels };
    await progress.one('volume', 'Creating', full, () => api.post('/volumes/create', { body }));
  }
}

/** Creates a container for a service and returns its ID. */
export async function createContainer(
  compose: Compose,
  service: ProjectService,
  name: string,
  number: number,
  more: { readonly oneoff?: boolean; readonly inherited?: readonly string[] } = {},
): Promise<string> {
  const { api, project } = compose;
  const all = await compose.containers();
  const plan: ContainerPlan = {
    project,
    service: withSharedContainers(service, all),
    image: imageOf(compose, service),
    oneoff: more.oneoff ?? false,
    aliases: [service.name],
    usualCondition: 'any',
    labels: {
      [label.number]: String(number),
      [label.oneoff]: more.oneoff ? 'True' : 'False',
      [label.project]: project.name,
      [label.files]: project.files.map((file) => shownFile(file, project.folder).replace(/^\.\//, '')).join(','),
      [label.folder]: project.folder,
      [label.service]: service.name,
      [label.version]: version,
      [label.hash]: more.oneoff ? '' : configHash(service),
    },
    ...(more.inherited ? { inherited: more.inherited } : {}),
  };
  return createPlannedContainer(api, plan, { name });
}

async function start({ api, process }: Compose, { name }: ProjectService, id: string): Promise<void> {
  try {
    await api.post(`/containers/${encodePathSegment(id)}/start`);
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    const why = error.message.replace(/^Error response from daemon: /, '');
    process.stderr.write(`\nERROR: for ${name}  Cannot start service ${name}: ${why}\n`);
    throw new ComposeError('Encountered errors while bringing up the project.');
  }
}

const nameOf = (compose: Compose, service: ProjectService, number: number): string =>
  service.container_name ?? compose.nameOf(service.name, number);

async function recreate(compose: Compose, service: ProjectService, old: Own, options: UpOptions): Promise<void> {
  const { api } = compose;
  const inherited = options.renewVolumes
    ? []
    : await inheritedVolumes(api, old, service, imageOf(compose, service), true);
  for (const { source, target } of service.volumes ?? []) {
    const mapping = source && (compose.project.volumes[source]?.name ?? source);
    if (mapping && inherited.some((bind) => bind.endsWith(`:${target}`) && bind !== `${mapping}:${target}`))
      compose.warn(
        `Service "${service.name}" is using volume "${target}" from the previous container. Host mapping "${mapping}" has no effect. ` +
          `Remove the existing containers (with \`docker-compose rm ${service.name}\`) to use the host volume mapping.`,
      );
  }
  await api.post(`/containers/${encodePathSegment(old.id)}/stop`, { query: { t: options.timeout } });
  await api.post(`/containers/${encodePathSegment(old.id)}/rename`, {
    query: { name: `${old.id.slice(0, 12)}_${old.name}` },
  });
  const id = await createContainer(compose, service, nameOf(compose, service, old.number), old.number, { inherited });
  if (options.start) await start(compose, service, id);
  await api.delete(`/containers/${encodePathSegment(old.id)}`);
}

/** Creates, recreates, starts and removes a service's containers until they match the Compose file. */
async function converge(compose: Compose, service: ProjectService, own: readonly Own[], options: UpOptions) {
  const { api, progress, process } = compose;
  const wanted = options.scale[service.name] ?? scaleOf(service);
  if (wanted > 1 && service.ports?.some(({ published }) => /^\d+$/.test(published ?? '')))
    compose.warn(
      `The "${service.name}" service specifies a port on the host. If multiple containers for this service are created on a single host, the port will clash.`,
    );
  const surplus = own.filter(({ number }) => number > wanted);
  const kept = own.filter(({ number }) => number <= wanted);
  const hash = configHash(service);
  const image =
    kept.length > 0
      ? await unlessNotFound(
          api.get<{ readonly Id: string }>(`/images/${encodePathSegment(imageOf(compose, service))}/json`),
        )
      : undefined;
  const differs = (one: Own) =>
    (one.hash !== '' && one.hash !== hash) || (image !== undefined && image.Id !== one.summary.ImageID);
  const stale = (one: Own) => options.recreate === 'always' || (options.recreate === 'changed' && differs(one));
  const missing = Array.from({ length: wanted }, (_, index) => index + 1).filter(
    (number) => !kept.some((one) => one.number === number),
  );
  if (surplus.length > 0) await removeAll(compose, surplus, options.timeout);
  const changed = kept.filter(stale);
  const asleep = options.start ? kept.filter((one) => !stale(one) && one.summary.State !== 'running') : [];
  await progress.together(
    'Recreating',
    changed.map((one) => ({ name: one.name, run: () => recreate(compose, service, one, options) })),
  );
  await progress.together(
    'Starting',
    asleep.map(({ id, name }) => ({ name, run: () => start(compose, service, id) })),
  );
  await progress.together(
    'Creating',
    missing.map((number) => {
      const name = nameOf(compose, service, number);
      return {
        name,
        run: async () => {
          const id = await createContainer(compose, service, name, number);
          if (options.start) await start(compose, service, id);
        },
      };
    }),
  );
  for (const one of kept)
    if (!changed.includes(one) && !asleep.includes(one)) process.stderr.write(`${one.name} is up-to-date\n`);
}

/** Stops and removes containers. With `volumes`, it also removes their anonymous volumes. */
export async function removeAll(
  compose: Compose,
  containers: readonly Own[],
  timeout?: number,
  volumes = false,
): Promise<void> {
  const { api, progress } = compose;
  const running = containers.filter(({ summary }) => summary.State === 'running');
  const stop = (id: string) => api.post(`/containers/${encodePathSegment(id)}/stop`, { query: { t: timeout } });
  await progress.together(
    'Stopping',
    running.map(({ id, name }) => ({ name, run: () => stop(id) })),
  );
  const remove = (id: string) => api.delete(`/containers/${encodePathSegment(id)}`, { force: true, v: volumes });
  await progress.together(
    'Removing',
    containers.map(({ id, name }) => ({ name, run: () => remove(id) })),
  );
}

async function orphans(compose: Compose, all: readonly Own[], options: UpOptions): Promise<void> {
  const known = new Set([...Object.keys(compose.project.services), ...Object.keys(compose.project.disabled)]);
  const found = all.filter(({ service }) => !known.has(service));
  if (found.length === 0) return;
  if (options.removeOrphans) await removeAll(compose, found);
  else {
    const names = found.map(({ name }) => name).join(', ');
    compose.warn(
      `Found orphan containers (${names}) for this project. If you removed or renamed this service in your compose file, ` +
        'you can run this command with the --remove-orphans flag to clean it up.',
    );
  }
}

/** Runs the part of `up` that is the same with and without `-d`, and returns the services' containers. */
export async function up(compose: Compose, options: UpOptions): Promise<readonly Own[]> {
  const { Swarm } = await compose.api.get<SystemInfo>('/info');
  if (Swarm?.LocalNodeState === 'active') compose.warn(swarmWarning);
  await createNetworksAndVolumes(compose, compose.project.order);
  const services = compose.services(options.services, options.needed);
  await ensureServiceImages(compose, services, options);
  const all = await compose.containers();
  await orphans(compose, all, options);
  const done = new Map<string, Promise<void>>();
  for (const service of services) {
    const before = service.after.map((name) => done.get(name));
    const own = all.filter((one) => one.service === service.name);
    done.set(
      service.name,
      Promise.all(before)
        .then(() => whenReady(compose, service))
        .then(() => converge(compose, service, own, options)),
    );
  }
  const results = await Promise.allSettled(done.values());
  const failed = results.find((result) => result.status === 'rejected');
  if (failed) throw failed.reason;
  return compose.containers({ services: services.map(({ name }) => name) });
}
