import type { Profile } from '../../../api';
import { listFilters } from '../../../api';
import { anonymousLabel } from '../../daemon';
import type { EngineResponse, Route } from '../http';
import { EngineError } from '../http';
import type { FilterArgs } from '../router/filters';
import {
  booleanFilter,
  checkFilterKeys,
  isAllWanted,
  isTrue,
  matchesFilter,
  matchLabels,
  parseFilters,
} from '../router/filters';
import { parseVersion } from '../router/version';
import { noContent } from './answers';
import type { ContainerContext, ContainerEngine } from './containers-context';
import { atLeast, jsonAnswer } from './containers-context';

interface CreateBody {
  readonly Name?: string;
  readonly Driver?: string;
  readonly DriverOpts?: Readonly<Record<string, string>> | null;
  readonly Labels?: Readonly<Record<string, string>> | null;
}

/** Parses the filters, and prefixes errors as Docker's volume list does. */
function volumeFilters(query: URLSearchParams, profile: Profile): FilterArgs {
  try {
    return parseFilters(query, profile);
  } catch (error) {
    throw new EngineError(400, `error reading volume filters: ${(error as Error).message}`);
  }
}

function list({ engine: { daemon }, query }: ContainerContext): EngineResponse {
  const filters = volumeFilters(query, daemon.profile);
  checkFilterKeys(filters, listFilters.volumes, daemon.profile.oldWords);
  const dangling = booleanFilter(filters, 'dangling', daemon.profile.oldWords);
  const volumes = daemon.volumes
    .list()
    .filter(
      (volume) =>
        (dangling === undefined || dangling === (volume.users.size === 0)) &&
        matchesFilter(filters, 'driver', (driver) => volume.driver === driver) &&
        matchesFilter(filters, 'name', (name) => volume.name.includes(name)) &&
        matchLabels(filters, 'label', volume.labels),
    );
  return jsonAnswer({ Volumes: volumes.map((volume) => daemon.volumes.view(volume)), Warnings: null });
}

function prune({ engine: { daemon }, query, apiVersion }: ContainerContext): EngineResponse {
  const filters = parseFilters(query, daemon.profile);
  const { apiVersion: newest, oldWords } = daemon.profile;
  const knowsAll = atLeast(parseVersion(newest), 42);
  checkFilterKeys(filters, knowsAll ? listFilters['unused volumes'] : ['label', 'label!'], oldWords);
  // Since API 1.42 only anonymous volumes are pruned, unless `all` is set (TALK-20).
  const named = !atLeast(apiVersion, 42) || isAllWanted(filters);
  const deleted: string[] = [];
  let space = 0;
  for (const volume of daemon.volumes.list()) {
    // Volumes with driver options are kept, since their data may be elsewhere.
    if (volume.users.size > 0 || Object.keys(volume.options ?? {}).length > 0) continue;
    if (!named && volume.labels[anonymousLabel] === undefined) continue;
    if (!matchLabels(filters, 'label', volume.labels)) continue;
    if (filters.has('label!') && matchLabels(filters, 'label!', volume.labels)) continue;
    space += volume.files.writtenBytes;
    daemon.volumes.remove(volume.name, false);
    deleted.push(volume.name);
  }
  daemon.events.emitPrune('volume', space);
  return jsonAnswer({ VolumesDeleted: deleted, SpaceReclaimed: space });
}

export const volumeRoutes: Route<ContainerEngine>[] = [
  { method: 'GET', path: '/volumes', writes: false, handle: list },
  {
    method: 'POST',
    path: '/volumes/create',
    writes: true,
    handle: ({ engine: { daemon }, json }) => {
      const { Name, Driver, DriverOpts, Labels } = json<CreateBody>('volume');
      const volume = daemon.volumes.create({
        ...(Name ? { name: Name } : {}),
        ...(Driver ? { driver: Driver } : {}),
        options: DriverOpts ?? null,
        labels: Labels ?? null,
      });
      return jsonAnswer(daemon.volumes.view(volume), 201);
    },
  },
  { method: 'POST', path: '/volumes/prune', writes: true, handle: prune },
  {
    method: 'GET',
    path: '/volumes/{name}',
    writes: false,
    handle: ({ engine: { daemon }, params }) => jsonAnswer(daemon.volumes.view(daemon.volumes.get(params.name ?? ''))),
  },
  {
    method: 'DELETE',
    path: '/volumes/{name}',
    writes: true,
    handle: ({ engine: { daemon }, params, query }) => {
      daemon.volumes.remove(params.name ?? '', isTrue(query.get('force')));
      return noContent;
    },
  },
];
