// Gives a plan what the repository's Dockerfiles say about its images.
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import type { PlanOptions } from './plan';

/** Adds the records of all stacks to each stack's `images`, because they share one copy of the swarm. */
export function withOwnImages(stacks: readonly PlanOptions[]): readonly PlanOptions[] {
  const byName = new Map(
    [...(stacks[0]?.earlier?.stacks ?? []), ...stacks]
      .flatMap(({ imageRecords = [] }) => imageRecords)
      .map((record) => [record.name, record]),
  );
  // A simulated swarm has its own images, and its exact copy must run the same ones.
  if (byName.size === 0 || stacks[0]?.state) return stacks;

  const records = [...byName.values()];
  return stacks.map((stack) => ({ ...stack, images: withImageRecords(stack.images, records) }));
}
