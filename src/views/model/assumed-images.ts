import type { ContainerSpec } from '../../api';
import { descriptionLabel, imagesLabel } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { ClusterState } from './cluster-state';
import { t } from './l10n';

export const assumedImageAdvice = (): string =>
  t(
    'The simulation doesn’t know this image, and assumes that it works. Describe it with x-swarmscope in the stack file.',
  );

/** Tracks the images that the simulation doesn't know and assumes to work. Requests each image once. */
export class AssumedImages {
  readonly #client: EngineClient;
  readonly #objects: ClusterState;
  readonly #onFound: (services: ReadonlySet<string>) => void;
  readonly #assumed = new Map<string, boolean>();

  /** `found` is called with the services whose images the simulation doesn't know. */
  constructor(client: EngineClient, objects: ClusterState, found: (services: ReadonlySet<string>) => void) {
    this.#client = client;
    this.#objects = objects;
    this.#onFound = found;
  }

  /**
   * Returns true if the simulation doesn't know a container's image, and only assumes that it works. False if a label
   * describes the image.
   */
  has({ Image = '', Labels }: ContainerSpec = {}): boolean {
    return !Labels?.[descriptionLabel] && !Labels?.[imagesLabel] && this.#assumed.get(Image) === true;
  }

  /** Looks up the images of changed services. */
  async check(services: Iterable<string>): Promise<void> {
    const users = new Map<string, Set<string>>();
    for (const id of services) {
      const image = this.#objects.services.get(id)?.Spec.TaskTemplate.ContainerSpec?.Image;
      if (image === undefined || this.#assumed.has(image)) continue;
      users.set(image, (users.get(image) ?? new Set()).add(id));
    }
    if (users.size === 0) return;
    for (const image of users.keys()) this.#assumed.set(image, false);
    const answers = await this.#client.lab.images([...users.keys()]);
    const found = new Set<string>();
    for (const { name, assumed } of answers) {
      this.#assumed.set(name, assumed);
      if (assumed) for (const id of users.get(name) ?? []) found.add(id);
    }
    if (found.size > 0) this.#onFound(found);
  }
}
