import { checkContainerNames } from '../../../stack/compose-files/model/check';
import type { Project, Service } from '../../../stack/compose-files/model/project';
import { scaleOf } from '../../../stack/compose-files/model/project';
import { encodePathSegment } from '../../../terminal/docker/api';
import { CliError } from '../../../terminal/docker/errors';
import { attachments, configHash, withSharedContainers } from '../engine/body';
import type { Own } from '../engine/containers';
import { isRunning } from '../engine/containers';
import { inheritedVolumes } from '../engine/create';
import { label } from '../engine/labels';
import { settleAll } from '../engine/requests';
import { serviceHash } from '../model/print';
import { createContainer } from './container';
import type { ImageOptions } from './images';
import { ensureImages, imageOf } from './images';
import type { Progress } from './progress';
import { stopAndRemove, stopContainers } from './remove';
import { orphansOf } from './running';
import { ensureNetworksAndVolumes } from './scope';
import type { Session } from './session';
import { withCliErrors } from './session';
import { inDependencyOrder } from './traverse';

type Recreate = 'diverged' | 'force' | 'never';

export interface CreateOptions extends ImageOptions {
  /** The services named on the command line. Empty means all. */
  readonly named: readonly string[];
  readonly recreate: Recreate;
  /** The recreate policy for services that are included only as dependencies. */
  readonly recreateNeeded: Recreate;
  readonly renewVolumes: boolean;
  readonly removeOrphans: boolean;
  readonly ignoreOrphans: boolean;
  /** True if volumes that differ from their definition are recreated without asking. */
  readonly assumeYes?: boolean;
  readonly timeout?: number;
}

export const usualCreation: CreateOptions = {
  named: [],
  recreate: 'diverged',
  recreateNeeded: 'diverged',
  renewVolumes: false,
  removeOrphans: false,
  ignoreOrphans: false,
};

/** Makes images, networks, volumes and containers match the project, without starting anything. */
export async function createProject(
  session: Session,
  progress: Progress,
  project: Project,
  options: CreateOptions,
): Promise<void> {
  await withCliErrors(() => checkContainerNames(project));
  const images = await ensureImages(session, project, options);
  await ensureNetworksAndVolumes(session, progress, project, options.assumeYes ?? false);
  const all = await session.containers(project.name, { oneoff: true });
  const orphans = orphansOf(project, all);
  if (orphans.length > 0 && options.removeOrphans) await stopAndRemove(session, progress, orphans, {});
  else if (orphans.length > 0 && !options.ignoreOrphans) {
    const names = orphans.map(({ name }) => name).join(' ');
    session.cli.warn(
      `Found orphan containers ([${names}]) for this project. If you removed or renamed this service in your compose file, ` +
        'you can run this command with the --remove-orphans flag to clean it up.',
    );
  }
  await inDependencyOrder(project.services, async (name) => {
    await converge(session, progress, project, name, images[name] ?? '', options);
  });
}

/** Returns true if a container has all the networks and named volumes of its service. */
function isAttached(project: Project, service: Service, { summary }: Own): boolean {
  const mounted = (summary.Mounts as readonly { readonly Name?: string }[]).map(({ Name }) => Name);
  return (
    attachments({ project, service, aliases: [] }).every(({ network }) =>
      Object.entries(summary.NetworkSettings.Networks).some(([name, one]) => [name, one.NetworkID].includes(network)),
    ) &&
    (service.volumes ?? []).every(
      ({ type, source }) => type !== 'volume' || !source || mounted.includes(project.volumes[source]?.name),
    )
  );
}

const nameOf = ({ separator }: Session, project: Project, service: string, number: number): string =>
  project.services[service]!.container_name ?? [project.name, service, number].join(separator);

/** Creates, recreates and removes a service's containers until they match the project. */
async function converge(
  session: Session,
  progress: Progress,
  project: Project,
  name: string,
  image: string,
  options: CreateOptions,
): Promise<void> {
  const service = project.services[name]!;
  const isNamed = options.named.length === 0 || options.named.includes(name);
  const policy = isNamed ? options.recreate : options.recreateNeeded;
  const wanted = scaleOf(service);
  if (wanted > 1 && service.container_name)
    throw new CliError(
      `WARNING: The "${name}" service is using the custom container name "${service.container_name}". ` +
        'Docker requires each container to have a unique name. Remove the custom name to scale the service',
    );
  const state = await session.containers(project.name);
  // Containers in saved swarms may carry the hash of an earlier Swarmscope release, so accept both.
  const hashes: readonly unknown[] = [serviceHash, configHash].map((hash) =>
    hash(withSharedContainers(service, state)),
  );
  const differs = (one: Own): boolean =>
    !hashes.includes(one.hash) || one.summary.Labels?.[label.image] !== image || !isAttached(project, service, one);
  const isStale = (one: Own): boolean => policy === 'force' || (policy === 'diverged' && differs(one));
  const own = state.filter((one) => one.service === name);
  // When scaling down, outdated containers are removed first, then those with the highest numbers.
  const sorted = [...own].sort((a, b) => Number(isStale(a)) - Number(isStale(b)) || a.number - b.number);
  if (sorted.slice(0, wanted).some(isStale)) {
    const followers = state.filter(
      (one) => isRunning(one) && project.services[one.service]?.depends_on?.[name]?.restart,
    );
    await stopContainers(session, progress, followers, {}, project);
  }
  const deeds = [stopAndRemove(session, progress, sorted.slice(wanted), options)];
  for (const container of sorted.slice(0, wanted)) {
    if (isStale(container)) deeds.push(recreate(session, progress, project, container, image, state, options));
    else if (container.summary.State === 'running') progress.done(`Container ${container.name}`, 'Running');
    else if (container.summary.State === 'exited') progress.done(`Container ${container.name}`, 'Created');
  }
  const next = Math.max(0, ...own.map(({ number }) => number)) + 1;
  for (let place = own.length; place < wanted; place++) {
    const number = next + place - own.length;
    const full = nameOf(session, project, name, number);
    deeds.push(
      shown(progress, full, 'Creating', 'Created', async () => {
        await createContainer(session, project, { service: name, name: full, number, image, all: state });
      }),
    );
  }
  await settleAll(deeds);
}

/** Runs an action on a container and reports its progress, or the engine's error message. */
async function shown(
  progress: Progress,
  name: string,
  doing: string,
  done: string,
  act: () => Promise<void>,
): Promise<void> {
  const id = `Container ${name}`;
  progress.working(id, doing);
  try {
    await act();
  } catch (error) {
    progress.event({ id, status: 'error', told: (error as Error).message });
    throw error;
  }
  progress.done(id, done);
}

async function recreate(
  session: Session,
  progress: Progress,
  project: Project,
  old: Own,
  image: string,
  all: readonly Own[],
  { renewVolumes, timeout }: CreateOptions,
): Promise<void> {
  await shown(progress, old.name, 'Recreate', 'Recreated', async () => {
    const api = await session.api();
    const { service, number } = old;
    const full = nameOf(session, project, service, number);
    const name = `${old.id.slice(0, 12)}_${full}`;
    const inherited = renewVolumes
      ? []
      : await inheritedVolumes(api, old, project.services[service]!, imageOf(session, project, service));
    const id = await createContainer(session, project, { service, number, name, image, all, inherited, replaces: old });
    await api.post(`/containers/${encodePathSegment(old.id)}/stop`, { query: { t: timeout } });
    await api.delete(`/containers/${encodePathSegment(old.id)}`);
    await api.post(`/containers/${encodePathSegment(id)}/rename`, { query: { name: full } });
  });
}
