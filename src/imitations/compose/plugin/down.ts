import type { NetworkResource } from '../../../api';
import { familiarName, parseReference } from '../../../formats/reference';
import type { Objects, Project } from '../../../stack/compose-files/model/project';
import type { Api } from '../../../terminal/docker/api';
import { DaemonError, encodePathSegment } from '../../../terminal/docker/api';
import type { Handler } from '../../../terminal/docker/cli';
import { CliError } from '../../../terminal/docker/errors';
import { label } from '../engine/labels';
import { settleAll, unlessNotFound } from '../engine/requests';
import { imageOf } from './images';
import type { Progress } from './progress';
import type { StopOptions } from './remove';
import { stopAndRemove, timeoutOf } from './remove';
import { orphansOf, projectOfContainers } from './running';
import type { Session } from './session';
import { inDependencyOrder } from './traverse';

/** Removes an image or volume. If it is in use or already gone, reports a warning instead of failing. */
async function removeObject(progress: Progress, id: string, remove: () => Promise<unknown>): Promise<void> {
  progress.working(id, 'Removing');
  try {
    await remove();
    progress.done(id, 'Removed');
  } catch (error) {
    const status = error instanceof DaemonError ? error.httpStatus : 0;
    if (status === 409) progress.event({ id, status: 'warning', told: 'Resource is still in use' });
    else if (status === 404) progress.done(id, 'Warning: No resource found to remove');
    else throw error;
  }
}

async function removeNetwork(api: Api, progress: Progress, project: string, key: string, name: string): Promise<void> {
  const filters = { label: [`${label.project}=${project}`, `${label.network}=${key}`] };
  const all = await api.get<NetworkResource[]>('/networks', { filters });
  if (all.length === 0) return;
  const id = `Network ${name}`;
  progress.working(id, 'Removing');
  for (const one of all.filter(({ Name }) => Name === name)) {
    const { Containers } = await api.get<NetworkResource>(`/networks/${encodePathSegment(one.Id)}`);
    if (Object.keys(Containers ?? {}).length > 0) {
      progress.event({ id, status: 'warning', told: 'Resource is still in use' });
      return;
    }
    try {
      await api.delete(`/networks/${encodePathSegment(one.Id)}`);
    } catch (error) {
      progress.event({ id, status: 'error', told: 'Error' });
      throw new CliError(`failed to remove network ${name}: ${(error as Error).message}`);
    }
  }
  progress.done(id, 'Removed');
}

/**
 * Returns the images that `down --rmi` removes: all the services' images, or with `local` the built ones without a
 * name.
 */
async function imagesToRemove(session: Session, api: Api, project: Project, which: string): Promise<string[]> {
  const names = Object.entries(project.services)
    .filter(([, { image }]) => which === 'all' || image === undefined)
    .map(([name]) => imageOf(session, project, name));
  const filters = { label: [`${label.project}=${project.name}`], dangling: ['false'] };
  const built = await api.get<{ readonly RepoTags?: readonly string[] | null }[]>('/images/json', { filters });
  const tagged = [...names, ...built.flatMap(({ RepoTags }) => RepoTags?.slice(0, 1) ?? [])].map((name) =>
    familiarName(parseReference(name)),
  );
  const there = await Promise.all(
    [...new Set(tagged)].map(async (name) =>
      (await unlessNotFound(api.get(`/images/${encodePathSegment(name)}/json`))) ? [name] : [],
    ),
  );
  return there.flat().sort();
}

export interface DownOptions extends StopOptions {
  /** The services to take down. Empty means all. */
  readonly services: readonly string[];
  readonly removeOrphans: boolean;
  readonly images?: 'all' | 'local';
}

/** Removes the containers and networks that `up` created, and on request volumes and images (TALK-22). */
export async function takeDown(session: Session, options: DownOptions): Promise<void> {
  const { name, project: read } = await session.known(options.services);
  const { services: named, removeOrphans, images: which } = options;
  await session.progress('Running', async (progress) => {
    const api = await session.api();
    const all = await session.containers(name, { oneoff: removeOrphans });
    const project = read ?? (await projectOfContainers(session, name, all));
    await inDependencyOrder(
      project.services,
      async (service) => {
        const isWanted = named.length === 0 || named.includes(service);
        const own = all.filter((one) => isWanted && one.service === service);
        await stopAndRemove(session, progress, own, options, project);
      },
      true,
    );
    const left = removeOrphans ? orphansOf(project, await session.containers(name, { oneoff: true })) : [];
    await stopAndRemove(session, progress, left, options);
    const networks = ours(project.networks);
    const volumes = options.volumes ? ours(project.volumes) : [];
    const images = which ? await imagesToRemove(session, api, project, which) : [];
    if (all.length + networks.length + volumes.length + images.length === 0)
      session.cli.warn(`Warning: No resource found to remove for project ${JSON.stringify(name)}.`);
    await settleAll([
      ...networks.map(([key, full]) => removeNetwork(api, progress, name, key, full)),
      ...images.map((image) =>
        removeObject(progress, `Image ${image}`, () => api.delete(`/images/${encodePathSegment(image)}`)),
      ),
      ...volumes.map(async ([, full]) => {
        if (!(await unlessNotFound(api.get(`/volumes/${encodePathSegment(full)}`)))) return;
        await removeObject(progress, `Volume ${full}`, () =>
          api.delete(`/volumes/${encodePathSegment(full)}`, { force: true }),
        );
      }),
    ]);
  });
}

/** Returns the key and name of each network or volume that isn't external. */
function ours(
  objects: Objects<{ readonly name?: string; readonly external?: boolean }>,
): (readonly [string, string])[] {
  return Object.entries(objects).flatMap(([key, one]) => (one.external ? [] : [[key, one.name ?? key] as const]));
}

/** Implements `docker compose down`. */
export const down =
  (session: Session): Handler =>
  async ({ flags, operands }) => {
    const images = flags.text('rmi');
    if (images !== '' && images !== 'all' && images !== 'local')
      throw new CliError(`invalid value for --rmi: ${JSON.stringify(images)}`);
    await takeDown(session, {
      services: operands,
      removeOrphans: session.removesOrphans(flags),
      volumes: flags.is('volumes'),
      ...(images !== '' && { images }),
      ...timeoutOf(flags),
    });
    return 0;
  };
