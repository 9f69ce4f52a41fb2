// Decides which other stacks a trial deploys beside the reported ones. A repository may hold unrelated stacks.
import { memoizeByObject } from '../../simulation/runtime/once';
import { deployToOneSwarm } from '../../stack/project/scripts/repository-scripts';
import { readOutline } from './footprint';
import type { ReadStack } from './read-stacks';
import type { Touch } from './touches';
import { touches } from './touches';

const outlineOf = memoizeByObject(({ stack, written }: ReadStack) => readOutline({ stack, loaded: written }));

const isTouched = (own: ReadStack, other: ReadStack, ...ways: Touch[]): boolean =>
  touches(outlineOf(other), outlineOf(own), ways);

/** Returns the project file or the script that deploys a stack. */
function findDeployer({ opened: { name = '', evidence, project } }: ReadStack): string | undefined {
  return project?.undeployed?.includes(name) ? undefined : evidence?.file;
}

/** True if the repository shows that two stacks share a swarm. */
function runTogether(one: ReadStack, other: ReadStack): boolean {
  if (one.isInBase && other.isInBase) return true;

  const first = findDeployer(one);
  const second = findDeployer(other);
  return first !== undefined && second !== undefined && deployToOneSwarm(first, second);
}

/** Returns the neighbours that something ties to one of the stacks, and those that these need. */
export function findTiedNeighbours(stacks: readonly ReadStack[], neighbours: readonly ReadStack[]): ReadStack[] {
  const isTied = (other: ReadStack, own: ReadStack) =>
    isTouched(own, other, 'provides', 'duplicates', 'uses') ||
    (runTogether(own, other) && isTouched(own, other, 'clashes'));
  const tied = new Set(neighbours.filter((other) => stacks.some((own) => isTied(other, own))));

  // Labels ask for a Traefik, also if their service has forgotten its network.
  const hasOwn = [...stacks, ...tied].some((read) => outlineOf(read).isTraefik);
  const proxies = neighbours.filter((other) => stacks.some((own) => isTouched(own, other, 'routes')));
  for (const proxy of proxies) if (!hasOwn || stacks.some((own) => runTogether(own, proxy))) tied.add(proxy);

  for (const user of tied) for (const other of neighbours) if (isTouched(user, other, 'provides')) tied.add(other);
  return neighbours.filter((other) => tied.has(other));
}

/** Described nodes have limited room, so all neighbours count there, except for unrelated ones that would clash. */
export function findNeighboursOnNodes(stacks: readonly ReadStack[], neighbours: readonly ReadStack[]): ReadStack[] {
  const tied = findTiedNeighbours(stacks, neighbours);
  return neighbours.filter((other) => tied.includes(other) || !stacks.some((own) => isTouched(own, other, 'clashes')));
}
