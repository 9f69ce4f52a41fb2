import { allArchitectures, listFilters, manifestPlatform } from '../../../api';
import { strconvError } from '../../../formats/template/literals';
import { translateWildcards } from '../../../formats/wildcards';
import type { Daemon, LocalImage } from '../../daemon';
import { DaemonError, indexSize, parseReference, sharedSizes, withTag } from '../../daemon';
import descriptions from '../../daemon/images/catalogue/hub-descriptions.json';
import { architectureInName } from '../../daemon/images/processors';
import { parseTimestamp } from '../../runtime';
import type { EngineResponse, Route } from '../http';
import { EngineError } from '../http';
import type { Names } from '../projection/image';
import { historyOf, imageCreatedSeconds, imageInspect, imageSummary } from '../projection/image';
import { booleanFilter, checkFilterKeys, isTrue, matchLabels, parseFilters } from '../router/filters';
import { parseTimeOrAge, untilFilter } from '../router/times';
import type { ContainerContext, ContainerEngine } from './containers-context';
import { atLeast, jsonAnswer } from './containers-context';
import { pull } from './image-pull';
import { checkVariant } from './image-variant';
import { asServerError, imageMakingRoutes } from './images-make';

/** Returns an image's names that match a pattern, or all its names if there are no patterns. */
function namesOf({ tags, digests }: LocalImage, patterns: readonly string[]): Names {
  if (patterns.length === 0) return { tags, digests };
  const fits = (name: string) => patterns.some((pattern) => nameFits(name, pattern));
  return { tags: tags.filter(fits), digests: digests.filter(fits) };
}

/** Returns true if Go's path.Match accepts a pattern: each bracket is closed and not empty. */
function isPattern(text: string): boolean {
  return /^(?:[^[\\]|\\.|\[\^?(?:[^\]\\]|\\.)+\])*$/s.test(text);
}

/** Matches a name against a `reference` filter such as `alp*`, `alpine` or `alpine:3`. */
function nameFits(name: string, wanted: string): boolean {
  const pattern = new RegExp(`^${translateWildcards(wanted, '[^/]')}$`);
  return pattern.test(name) || pattern.test(name.replace(/(?:@.*|:[^/]*)$/, ''));
}

function list({ engine: { daemon }, query, apiVersion }: ContainerContext): EngineResponse {
  const filters = parseFilters(query, daemon.profile);
  const { oldWords: old, imagesUntil } = daemon.profile;
  checkFilterKeys(
    filters,
    listFilters.images.filter((key) => imagesUntil || key !== 'until'),
    old,
  );
  const dangling = booleanFilter(filters, 'dangling', old);
  // Clients before API 1.41 pass the pattern in the `filter` parameter.
  const older = atLeast(apiVersion, 41) ? null : query.get('filter');
  const patterns = [...(filters.get('reference') ?? []), ...(older ? [older] : [])];
  for (const pattern of patterns) {
    if (!isPattern(pattern)) throw new EngineError(500, 'syntax error in pattern');
  }
  const order = daemon.images.list().toSorted((a, b) => imageCreatedSeconds(a) - imageCreatedSeconds(b));
  const beside = (key: string) => (filters.get(key) ?? []).map((name) => order.indexOf(daemon.images.get(name)));
  const until = Math.min(...(filters.get('until') ?? []).map((text) => parseTimeOrAge(text, daemon.sim.now)));
  const before = Math.min(order.length, ...beside('before'));
  const since = Math.max(-1, ...beside('since'));
  const isListed = (image: LocalImage, { tags, digests }: Names): boolean => {
    if (dangling && tags.length > 0) return false;
    if (tags.length > 0 || digests.length > 0) return true;
    // An unnamed image is listed only without a name filter, and only if it has no child image or `all` is set.
    if (dangling === false || patterns.length > 0) return false;
    return isTrue(query.get('all')) || !order.some(({ commit }) => commit?.parent === image);
  };
  const images = order
    .filter((_, place) => place < before && place > since)
    .filter(({ definition }) => parseTimestamp(definition.created) < until)
    .filter((image) => matchLabels(filters, 'label', image.definition.labels ?? {}))
    .map((image) => ({ image, names: namesOf(image, patterns) }))
    .filter(({ image, names }) => isListed(image, names));
  images.reverse();
  const manifests = isTrue(query.get('manifests'));
  if (atLeast(apiVersion, 54) && isTrue(query.get('identity')) && !manifests)
    throw new EngineError(400, 'conflicting options: identity requires manifests=1');
  const shared =
    atLeast(apiVersion, 42) && isTrue(query.get('shared-size'))
      ? sharedSizes(order, daemon.profile.containerdStore).shared
      : undefined;
  return jsonAnswer(
    images.map(({ image, names }) =>
      imageSummary(daemon, image, names, apiVersion, { sharedSize: shared?.get(image) ?? -1, manifests }),
    ),
  );
}

/** Looks up an image for inspect. Engine 20.10 repeats "no such image" in its error. */
function imageToShow(daemon: Daemon, name: string): LocalImage {
  try {
    return daemon.images.get(name);
  } catch (error) {
    if (!(error instanceof DaemonError) || !daemon.profile.oldWords) throw error;
    throw new EngineError(error.status, `no such image: ${name}: ${error.oldMessage ?? error.message}`);
  }
}

function inspect({ engine: { daemon }, params, query, apiVersion }: ContainerContext): EngineResponse {
  const name = params.name ?? '';
  const image = imageToShow(daemon, name);
  const platform = atLeast(apiVersion, 49) ? query.get('platform') : null;
  const manifests = isTrue(query.get('manifests')) && atLeast(apiVersion, 48);
  if (manifests && platform)
    throw new EngineError(400, 'conflicting options: manifests and platform options cannot both be set');
  if (platform) checkVariant(daemon, name, platform);
  return jsonAnswer(imageInspect(daemon, image, apiVersion, manifests));
}

function users(daemon: Daemon) {
  return (image: LocalImage) => {
    const found = daemon.containers
      .list()
      .filter(
        (container) =>
          container.image === image ||
          container.mounts.some(({ type, source }) => type === 'image' && daemon.images.find(source) === image),
      );
    const user = found.find((container) => container.isUp) ?? found[0];
    return user && { id: user.id, running: user.isUp };
  };
}

function remove({ engine: { daemon }, params, query }: ContainerContext): EngineResponse {
  return jsonAnswer(daemon.images.remove(params.name ?? '', isTrue(query.get('force')), users(daemon)));
}

function prune({ engine: { daemon }, query }: ContainerContext): EngineResponse {
  const filters = parseFilters(query, daemon.profile);
  checkFilterKeys(filters, listFilters['unused images'], daemon.profile.oldWords);
  const all = booleanFilter(filters, 'dangling', daemon.profile.oldWords) === false;
  const until = untilFilter(filters, daemon.sim.now);
  const used = new Set(daemon.containers.list().map((container) => container.image));
  const deleted: unknown[] = [];
  const { containerdStore } = daemon.profile;
  const taken = () => sharedSizes(daemon.images.list(), containerdStore, false).total;
  const before = taken();
  for (const image of daemon.images.list()) {
    if (used.has(image) || (!all && image.tags.length > 0)) continue;
    if (until !== undefined && parseTimestamp(image.definition.created) > until) continue;
    const labels = image.definition.labels ?? {};
    if (!matchLabels(filters, 'label', labels)) continue;
    if (filters.has('label!') && matchLabels(filters, 'label!', labels)) continue;
    // An image that has child images only loses its tags here, and is deleted with its last child.
    for (const name of daemon.images.isParent(image) ? image.tags : [image.id])
      if (daemon.images.find(name)) deleted.push(...daemon.images.remove(name, true, users(daemon)));
  }
  const space = before - taken();
  daemon.events.emitPrune('image', space);
  return jsonAnswer({ ImagesDeleted: deleted.length > 0 ? deleted : null, SpaceReclaimed: space });
}

function tag({ engine: { daemon }, params, query }: ContainerContext): EngineResponse {
  const find = () => daemon.images.get(params.name ?? '');
  const repository = query.get('repo') ?? '';
  // Engine 20.10 looks up the image first. Later engines report success for an empty name, and do nothing (recorded).
  if (daemon.profile.oldWords) find();
  else if (repository === '') return { status: 200, headers: {} };
  const name = asServerError(daemon, () => withTag(repository, query.get('tag') ?? ''));
  const image = find();
  daemon.images.tag(image, name);
  return { status: 201, headers: {} };
}

function distribution({ engine: { daemon }, params }: ContainerContext): EngineResponse {
  const manifest = daemon.images.resolve(parseReference(params.name ?? ''));
  const { platforms = allArchitectures } = manifest.definition;
  const processor = architectureInName(params.name ?? '');
  const unsimulated = processor ? { architecture: processor, os: 'linux' } : { architecture: 'amd64', os: 'windows' };
  return jsonAnswer({
    Descriptor: { mediaType: 'application/vnd.oci.image.index.v1+json', digest: manifest.digest, size: indexSize },
    Platforms: platforms.length > 0 ? platforms.map(manifestPlatform) : [unsimulated],
  });
}

/** Adapts the registry's connection error to an image search, which contacts another host but fails in the same way. */
function searchDown(why: string, term: string): string {
  return why
    .replace('https://registry-1.docker.io/v2/', `https://index.docker.io/v1/search?q=${encodeURIComponent(term)}&n=25`)
    .replaceAll('registry-1.docker.io', 'index.docker.io');
}

/** Searches the simulated registry by name. Exact matches and official images come first. */
function search({ engine: { daemon }, query }: ContainerContext): EngineResponse {
  const { ownFaults, oldWords, zeroIsNoLimit } = daemon.profile;
  const limitText = query.get('limit') || '25';
  if (!/^[+-]?\d+$/.test(limitText))
    throw ownFaults
      ? new DaemonError('system', strconvError('Atoi', limitText))
      : new DaemonError('invalid', `invalid limit specified: ${strconvError('Atoi', limitText)}`);
  const limit = Number(limitText) || (zeroIsNoLimit ? 25 : 0);
  if (limit < 1 || limit > 100)
    throw new DaemonError('invalid', `${oldWords ? 'L' : 'l'}imit ${limit} is outside the range of [1, 100]`);
  const filters = parseFilters(query, daemon.profile);
  checkFilterKeys(filters, listFilters.search, daemon.profile.oldWords);
  const term = query.get('term') ?? '';
  const { registry } = daemon.images;
  if (registry.down !== undefined) throw new DaemonError('system', searchDown(registry.down, term));
  const rank = (name: string) => Number(name !== term) + Number(name.includes('/'));
  const found = registry.repositories
    .filter((name) => name.includes(term))
    .sort((a, b) => rank(a) - rank(b))
    .map((name) => ({
      name,
      description: new Map(Object.entries(descriptions)).get(name) ?? '',
      star_count: 0,
      is_official: !name.includes('/'),
      is_automated: false,
    }));
  const official = filters.get('is-official');
  return jsonAnswer(
    found
      .filter((result) => !official || official.some((value) => isTrue(value) === result.is_official))
      .slice(0, limit),
  );
}

/** The image routes of a node. `{name*}` also matches the slashes in repository names. */
export const imageRoutes: Route<ContainerEngine>[] = [
  { method: 'GET', path: '/images/json', writes: false, handle: list },
  { method: 'POST', path: '/images/create', writes: true, handle: pull },
  { method: 'GET', path: '/images/search', writes: false, handle: search },
  ...imageMakingRoutes,
  { method: 'POST', path: '/images/prune', writes: true, handle: prune },
  { method: 'GET', path: '/images/{name*}/json', writes: false, handle: inspect },
  {
    method: 'GET',
    path: '/images/{name*}/history',
    writes: false,
    handle: ({ engine: { daemon }, params, query, apiVersion }) => {
      const image = daemon.images.get(params.name ?? '');
      const platform = atLeast(apiVersion, 48) ? query.get('platform') : null;
      if (platform) checkVariant(daemon, params.name ?? '', platform);
      return jsonAnswer(historyOf(image, daemon.profile.containerdStore));
    },
  },
  {
    method: 'GET',
    path: '/images/{name*}/attestations',
    since: 55,
    writes: false,
    handle: ({ engine: { daemon }, params }) => {
      daemon.images.get(params.name ?? '');
      return jsonAnswer([]);
    },
  },
  { method: 'POST', path: '/images/{name*}/tag', writes: true, handle: tag },
  { method: 'DELETE', path: '/images/{name*}', writes: true, handle: remove },
  { method: 'GET', path: '/distribution/{name*}/json', writes: false, handle: distribution },
];
