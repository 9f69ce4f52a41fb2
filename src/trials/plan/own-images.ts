// Gives a plan what the repository's Dockerfiles say about its images.
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import type { StackInput, TrialSettings } from './inputs';

/** Adds the records of all stacks to `images`, because they share one copy of the swarm. */
export function withOwnImages(settings: TrialSettings, stacks: readonly StackInput[]): TrialSettings {
  const records = [...(settings.earlier?.stacks ?? []), ...stacks].flatMap(({ imageRecords = [] }) => imageRecords);
  const byName = new Map(records.map((record) => [record.name, record]));
  // A simulated swarm has its own images, and its exact copy must run the same ones.
  if (byName.size === 0 || settings.state) return settings;

  return { ...settings, images: withImageRecords(settings.images, [...byName.values()]) };
}
