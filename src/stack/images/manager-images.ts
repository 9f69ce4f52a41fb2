// Reads what the images on a swarm's manager say about themselves.
import type { ImageSummary, Service } from '../../api';
import { attempt } from '../../api/errors';
import type { EngineClient } from '../../client/engine-client';
import { recordedConfig } from '../../client/registry/recorded-config';
import { credentialContextOf } from '../../formats/credentials';
import { familiarName, isImageReference, parseReference } from '../../formats/reference';
import { forEachConcurrently, withTimeout } from '../../observation/requests';
import { readConfiguration, stringsInArray } from '../../simulation/daemon/images/image-configuration';
import type { ImageRecord } from '../../simulation/daemon/images/records';

/** A build server has thousands of images. `milliseconds` is for all requests together. */
export const managerImageLimits = { images: 200, milliseconds: 5_000 };

interface ManagerImage {
  readonly id: string;
  readonly names: readonly Pick<ImageRecord, 'name' | 'digest'>[];
  /** 0 for an image that a service runs, 1 for another image of such a repository, and 2 for the rest. */
  readonly rank: number;
}

const referencesIn = (names: unknown) => stringsInArray(names).filter(isImageReference).map(parseReference);

/** The images of a swarm's services. */
class UsedImages {
  readonly #references;

  constructor(services: readonly Service[]) {
    const names = new Set(services.map(({ Spec }) => Spec.TaskTemplate.ContainerSpec?.Image));
    this.#references = referencesIn([...names]);
  }

  describe({ Id, RepoTags, RepoDigests }: ImageSummary): ManagerImage {
    const digests = referencesIn(RepoDigests);
    const digestIn = (repository: string) => digests.find((pinned) => pinned.repository === repository)?.digest;
    const tagged = referencesIn(RepoTags).map((own) => ({ ...own, digest: digestIn(own.repository) }));

    // A node pulls a service's image by its digest, so only the service knows the tag.
    const pulled = digests.flatMap((pinned) => {
      if (tagged.some(({ digest }) => digest === pinned.digest)) return [];
      return this.#references.find(({ digest }) => digest === pinned.digest) ?? pinned;
    });

    const all = [...tagged, ...pulled];
    const related = this.#references.filter((used) => all.some(({ repository }) => repository === used.repository));
    const isUsed = related.some((used) =>
      all.some((own) => (used.digest ? used.digest === own.digest : used.tag === own.tag)),
    );
    return {
      id: Id,
      names: all.map((own) => ({ name: familiarName(own), ...(own.digest && { digest: own.digest }) })),
      rank: Number(!isUsed) + Number(related.length === 0),
    };
  }
}

interface ImageReading {
  readonly onlyUsed?: boolean;
  readonly signal?: AbortSignal | undefined;
  /** Gets the values that the records hide, which a container may still print. */
  readonly onHidden?: (values: ReadonlySet<string>) => void;
}

/**
 * Returns the records of the engine's images, those of `services` first. `onlyUsed` leaves the others out. An image that
 * can't be read in time has no record, as every tool works without.
 */
export async function readManagerImages(
  { images }: EngineClient,
  services: readonly Service[],
  { onlyUsed = false, signal, onHidden }: ImageReading = {},
): Promise<ImageRecord[]> {
  const used = new UsedImages(services);
  const configs = new Map<ManagerImage, unknown>();
  let wanted: ManagerImage[] = [];

  async function readAll(stop: AbortSignal): Promise<void> {
    // The engine lists the newest image first.
    wanted = (await images.list())
      .map((summary) => used.describe(summary))
      .filter(({ names, rank }) => names.length > 0 && (rank === 0 || !onlyUsed))
      .sort((a, b) => a.rank - b.rank)
      .slice(0, managerImageLimits.images);

    await forEachConcurrently(wanted, async (image) => {
      if (!stop.aborted) configs.set(image, (await images.inspect(image.id).catch(() => undefined))?.Config);
    });
  }

  await withTimeout(managerImageLimits.milliseconds, readAll, signal).catch(() => signal?.throwIfAborted());
  onHidden?.(
    credentialContextOf([...configs.values()].map((config) => ({ Env: readConfiguration(config).env }))).values,
  );

  return wanted.flatMap((image) => {
    const config = configs.get(image) ? attempt(() => recordedConfig(configs.get(image))) : undefined;
    return config ? image.names.map((name): ImageRecord => ({ ...name, source: 'manager', config })) : [];
  });
}
