import type { ContainerSummary, ImageSummary } from '../../../api';
import { descriptorOf, healthSummary, sharedSizes } from '../../daemon';
import type { EngineResponse, RouteContext } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { isTrue } from '../router/filters';
import type { NodeRoute } from './answers';
import { ok, reads } from './answers';
import { atLeast } from './containers-context';
import { listRoute } from './containers-list';
import { imageRoutes } from './images';
import { volumeRoutes } from './volumes';

export const diskUsageRoutes: readonly NodeRoute[] = [reads('GET', '/system/df', diskUsage)];

const kinds = ['container', 'image', 'volume', 'build-cache'] as const;

function kindsOf({ query, apiVersion }: RouteContext<NodeEngine>): ReadonlySet<string> {
  const wanted = atLeast(apiVersion, 42) ? query.getAll('type') : [];
  const unknown = wanted.find((type) => !kinds.some((kind) => kind === type));
  if (unknown !== undefined) throw new EngineError(400, `unknown object type: ${unknown}`);
  return new Set(wanted.length > 0 ? wanted : kinds);
}

/** Builds the disk usage summary for one kind of object, which exists since API 1.52. Zero fields are omitted. */
function usage<T>(
  items: readonly T[],
  isActive: (item: T) => boolean,
  sizes: { readonly total: number; readonly free: (item: T) => number },
) {
  const active = items.filter(isActive).length;
  const reclaimable = items.reduce((sum, item) => sum + (isActive(item) ? 0 : sizes.free(item)), 0);
  return {
    ...(active > 0 && { ActiveCount: active }),
    ...(items.length > 0 && { Items: items }),
    ...(reclaimable > 0 && { Reclaimable: reclaimable }),
    ...(items.length > 0 && { TotalCount: items.length }),
    ...(sizes.total > 0 && { TotalSize: sizes.total }),
  };
}

async function diskUsage(context: RouteContext<NodeEngine>) {
  const { engine, query, apiVersion } = context;
  const { daemon, profile } = engine;
  const wanted = kindsOf(context);
  const layers = sharedSizes(daemon.images.list(), profile.containerdStore);
  const images = wanted.has('image') ? await imagesOf(context, layers) : [];
  const containers = wanted.has('container') ? await containersOf(context) : [];
  const volumes = wanted.has('volume') ? await volumesOf(context) : [];
  const { emptyFields } = profile;
  // Engine 29 omits the kinds of objects that weren't requested.
  const unasked = profile.leanAnswers
    ? {}
    : { LayersSize: 0, Images: null, Containers: null, Volumes: null, BuildCache: null };
  const byKind = {
    ...unasked,
    ...(wanted.has('image') && { LayersSize: layers.total, Images: images }),
    ...(wanted.has('container') && { Containers: containers }),
    ...(wanted.has('volume') && { Volumes: volumes }),
    ...(wanted.has('build-cache') && { BuildCache: emptyFields ? null : [], ...(emptyFields && { BuilderSize: 0 }) }),
  };
  if (!atLeast(apiVersion, 52)) return ok(byKind);
  const written = (container: ContainerSummary) => container.SizeRw ?? 0;
  const sizeOf = ({ UsageData }: (typeof volumes)[number]) => UsageData.Size;
  const sum = <T>(list: readonly T[], size: (item: T) => number) => list.reduce((total, item) => total + size(item), 0);
  return ok({
    ...(!isTrue(query.get('verbose')) && byKind),
    ...(wanted.has('image') && {
      ImageUsage: usage(images, ({ Containers }) => Containers > 0, {
        total: layers.total,
        free: ({ Size, SharedSize }) => Size - SharedSize,
      }),
    }),
    ...(wanted.has('container') && {
      ContainerUsage: usage(containers, ({ State }) => ['running', 'paused', 'restarting'].includes(State), {
        total: sum(containers, written),
        free: written,
      }),
    }),
    ...(wanted.has('volume') && {
      VolumeUsage: usage(volumes, ({ UsageData }) => UsageData.RefCount > 0, {
        total: sum(volumes, sizeOf),
        free: sizeOf,
      }),
    }),
    ...(wanted.has('build-cache') && { BuildCacheUsage: {} }),
  });
}

/** Lists the images for disk usage, with container counts in every API version. */
async function imagesOf(
  context: RouteContext<NodeEngine>,
  layers: ReturnType<typeof sharedSizes>,
): Promise<ImageSummary[]> {
  const { daemon, profile } = context.engine;
  const images = await listOf<readonly ImageSummary[]>(imageRoutes, '/images/json', context, new URLSearchParams());
  const containers = daemon.containers.list();
  return images.map((image) => ({
    ...image,
    ...(profile.containerdStore && { Descriptor: descriptorOf(daemon.images.get(image.Id)) }),
    RepoDigests: image.RepoDigests?.length ? image.RepoDigests : null,
    SharedSize: layers.shared.get(daemon.images.get(image.Id)) ?? 0,
    Containers: containers.filter((container) => container.image.id === image.Id).length,
  }));
}

/** Lists the containers for disk usage, without their manifests. Engine 29 adds their health in every API version. */
async function containersOf(context: RouteContext<NodeEngine>): Promise<ContainerSummary[]> {
  const { daemon } = context.engine;
  const query = new URLSearchParams({ all: '1', size: '1' });
  const containers = await listOf<readonly ContainerSummary[]>([listRoute], '/containers/json', context, query);
  return containers.map(({ ImageManifestDescriptor: _, ...container }) => ({
    ...container,
    ...(daemon.profile.leanAnswers && { Health: healthSummary(daemon.containers.get(container.Id)) }),
  }));
}

async function volumesOf(context: RouteContext<NodeEngine>) {
  const list = await listOf<{ readonly Volumes: readonly { readonly Name: string }[] | null }>(
    volumeRoutes,
    '/volumes',
    context,
    new URLSearchParams(),
  );
  return (list.Volumes ?? []).map((volume) => {
    const found = context.engine.daemon.volumes.find(volume.Name);
    return { ...volume, UsageData: { RefCount: found?.users.size ?? 0, Size: found?.files.writtenBytes ?? 0 } };
  });
}

type Parts = readonly { readonly method: string; readonly path: string; readonly handle: NodeRoute['handle'] }[];

async function listOf<T>(
  routes: Parts,
  path: string,
  context: RouteContext<NodeEngine>,
  query: URLSearchParams,
): Promise<T> {
  const route = routes.find((candidate) => candidate.method === 'GET' && candidate.path === path);
  const response: EngineResponse | undefined = await route?.handle({ ...context, query });
  return response?.json as T;
}
