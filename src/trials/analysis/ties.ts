// Decides which other stacks a trial deploys beside the reported ones. A swarm may run many that don't matter to them.
import { memoizeByObject } from '../../simulation/runtime/once';
import { readOutline } from './footprint';
import type { ReadStack } from './read-stacks';
import type { Touch } from './touches';
import { touches } from './touches';

const outlineOf = memoizeByObject(({ stack, written, usedTexts }: ReadStack) =>
  readOutline({ stack, loaded: written }, undefined, usedTexts),
);

const touchesAny = (other: ReadStack, stacks: readonly ReadStack[], ways: readonly Touch[]): boolean =>
  stacks.some((own) => touches(outlineOf(other), outlineOf(own), ways));

/** Returns those of `others` that touch one of the stacks in one of these ways, and those that these need. */
function findTouching(stacks: readonly ReadStack[], others: readonly ReadStack[], ways: readonly Touch[]): ReadStack[] {
  const found = new Set(others.filter((other) => touchesAny(other, stacks, ways)));

  for (const user of found)
    for (const other of others) if (touchesAny(other, [user], ['provides', 'answers'])) found.add(other);
  return others.filter((other) => found.has(other));
}

/** Returns the neighbours that something ties to one of the stacks. */
export const findTiedNeighbours = (stacks: readonly ReadStack[], neighbours: readonly ReadStack[]): ReadStack[] =>
  findTouching(stacks, neighbours, ['provides', 'uses', 'clashes', 'routes', 'answers', 'duplicates']);

/** A swarm that has a Traefik needs no other one. */
const listNeeds = (stacks: readonly ReadStack[]): Touch[] =>
  stacks.some((read) => outlineOf(read).isTraefik) ? ['provides', 'answers'] : ['provides', 'answers', 'routes'];

/** Returns the main swarm's stacks that a guest needs, or that it would disturb. */
export const findHostsOfGuest = (guest: ReadStack, hosts: readonly ReadStack[]): ReadStack[] =>
  findTouching([guest], hosts, [...listNeeds([guest]), 'clashes', 'duplicates']);

/** Returns the main swarm's stacks that another swarm needs. It can't have those that it has a version of. */
export function findHostsOfSwarm(members: readonly ReadStack[], hosts: readonly ReadStack[]): ReadStack[] {
  const fitting = hosts.filter((host) => !touchesAny(host, members, ['duplicates']));
  return findTouching(members, fitting, listNeeds(members));
}
