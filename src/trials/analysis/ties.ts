// Decides which other stacks a trial deploys beside the reported ones. A repository may hold unrelated stacks.
import { isTraefikKey } from '../../formats/proxies/traefik/labels';
import { isManual } from '../../stack/project/scripts/repository-scripts';
import { sharedObjects } from '../../stack/project/together';
import { traefikServicesOf } from '../complete/repository/traefik-services';
import type { ReadStack } from './read-stacks';

const listObjects = ({ stack, written }: ReadStack, role: 'needs' | 'creates'): string[] =>
  sharedObjects({ stack, loaded: written }, role);

const listAllObjects = (read: ReadStack): string[] => [...listObjects(read, 'needs'), ...listObjects(read, 'creates')];

/** Returns what a stack takes away from the others on its swarm: published ports, and a part of the address space. */
function listClaims({ written }: ReadStack): string[] {
  const { services, networks } = written.config;
  const ports = Object.values(services).flatMap(({ ports = [] }) => ports.flatMap(({ published }) => published || []));
  const hasSubnet = Object.values(networks).some(({ ipam }) => ipam?.config?.length);

  return [...ports.map(String), ...(hasSubnet ? ['subnets'] : [])];
}

function mayClash(one: ReadStack, other: ReadStack): boolean {
  const claims = listClaims(one);
  return listClaims(other).some((claim) => claims.includes(claim));
}

/** Returns the project file or the script that deploys a stack. */
function findDeployer({ opened: { name = '', evidence, project } }: ReadStack): string | undefined {
  return project?.undeployed?.includes(name) ? undefined : evidence?.file;
}

/** True if the repository shows that two stacks share a swarm. Two manuals may describe unrelated examples. */
function runTogether(one: ReadStack, other: ReadStack): boolean {
  if (one.isInBase && other.isInBase) return true;

  const first = findDeployer(one);
  const second = findDeployer(other);
  if (first === undefined || second === undefined) return false;

  return first === second || !(isManual(first) || isManual(second));
}

const hasTraefik = ({ written }: ReadStack): boolean => traefikServicesOf(written).length > 0;

const hasTraefikLabels = ({ written }: ReadStack): boolean =>
  Object.values(written.config.services).some(({ labels, deploy }) =>
    Object.keys({ ...labels, ...deploy?.labels }).some(isTraefikKey),
  );

/** Returns the neighbours that something ties to one of the stacks, and those that these need. */
export function findTiedNeighbours(stacks: readonly ReadStack[], neighbours: readonly ReadStack[]): ReadStack[] {
  const objects = new Set(stacks.flatMap(listAllObjects));
  const isTied = (other: ReadStack) =>
    listAllObjects(other).some((object) => objects.has(object)) ||
    stacks.some((own) => runTogether(own, other) && mayClash(own, other));
  const tied = new Set(neighbours.filter(isTied));

  // Labels ask for a Traefik, also if their service has forgotten its network.
  if (stacks.some(hasTraefikLabels)) {
    const hasOwn = [...stacks, ...tied].some(hasTraefik);
    const isMeant = (proxy: ReadStack) => !hasOwn || stacks.some((own) => runTogether(own, proxy));
    for (const proxy of neighbours.filter(hasTraefik).filter(isMeant)) tied.add(proxy);
  }

  for (const user of tied) {
    const needed = listObjects(user, 'needs');
    for (const other of neighbours)
      if (listObjects(other, 'creates').some((object) => needed.includes(object))) tied.add(other);
  }
  return neighbours.filter((other) => tied.has(other));
}

/** Described nodes have limited room, so all neighbours count there, except for unrelated ones that would clash. */
export function findNeighboursOnNodes(stacks: readonly ReadStack[], neighbours: readonly ReadStack[]): ReadStack[] {
  const tied = findTiedNeighbours(stacks, neighbours);
  return neighbours.filter((other) => tied.includes(other) || !stacks.some((own) => mayClash(own, other)));
}
