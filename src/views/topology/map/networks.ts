// The networks on a map: the tags in the services' boxes, and the members of a selected network.
import type { MapService } from '../../../trials/connections/map/connection-map';
import type { FoldedBox, FoldedMap } from './fold';

export interface NetworkTag {
  readonly name: string;
  readonly label: string;
}

const idPrefix = 'network ';
export const networkID = (name: string): string => idPrefix + name;

/** Returns the name of the network with this ID, or undefined for the ID of a box or an arrow. */
export const networkWithID = (id: string | undefined): string | undefined =>
  id?.startsWith(idPrefix) ? id.slice(idPrefix.length) : undefined;

/** Returns each service's tags. A tag drops its stack's prefix, unless two networks would then look alike. */
export function listNetworkTags(services: readonly MapService[]): Map<string, NetworkTag[]> {
  const shortTags = ({ stack, networks = [] }: MapService) =>
    networks.map((name) => ({
      name,
      label: stack && name.startsWith(`${stack}_`) ? name.slice(stack.length + 1) : name,
    }));

  const alike = [...Map.groupBy(services.flatMap(shortTags), ({ label }) => label)];
  const ambiguous = new Set(alike.flatMap(([label, tags]) => (new Set(tags.map(nameOf)).size > 1 ? label : [])));
  const distinct = (tag: NetworkTag) => (ambiguous.has(tag.label) ? { ...tag, label: tag.name } : tag);

  const known = services.filter(({ networks }) => networks !== undefined);
  return new Map(known.map((service) => [service.name, shortTags(service).map(distinct)]));
}

const nameOf = ({ name }: NetworkTag): string => name;

export const isOnNetwork = ({ networks = [], members = [] }: FoldedBox, network: string): boolean =>
  networks.some(({ name }) => name === network) || members.some((member) => isOnNetwork(member, network));

/** Returns the IDs of a network's boxes, of the folds that hide one, and of the arrows between them. */
export function partOnNetwork({ boxes, arrows }: FoldedMap, network: string): Set<string> {
  const members = new Set(boxes.filter((box) => isOnNetwork(box, network)).map(({ id }) => id));
  const inside = arrows.filter(({ from, to }) => members.has(from) && members.has(to));
  return new Set([...members, ...inside.map(({ id }) => id)]);
}
