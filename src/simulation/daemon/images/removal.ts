import { DaemonError } from '../../../api/errors';
import { familiarName, parseReference } from '../../../formats/reference';
import type { LocalImage } from './image-store';
import { layerOf, layersOf } from './layers';

export interface ImageUser {
  readonly id: string;
  readonly running: boolean;
}

/** One entry in the response of `DELETE /images/{name}`. */
export type RemovalStep = { readonly Untagged: string } | { readonly Deleted: string };

/** The tags to remove, and whether the image is deleted too. */
export interface Removal {
  readonly tags: readonly string[];
  readonly whole: boolean;
}

function conflict(text: string): DaemonError {
  return new DaemonError('conflict', `conflict: unable to ${text}`);
}

/** Decides what removing an image by `name` deletes. Throws 409 if the image is still needed. */
export function planRemoval(
  image: LocalImage,
  name: string,
  force: boolean,
  user: ImageUser | undefined,
  isParent: boolean,
): Removal {
  const byId = image.id === name || image.id.slice(7).startsWith(name);
  const familiar = byId ? undefined : familiarName(parseReference(name));
  const tags = familiar === undefined ? image.tags : [familiar];
  const whole = familiar === undefined ? image.tags.length <= 1 : image.tags.every((tag) => tag === familiar);
  const short = image.id.slice(7, 19);
  if (byId && isParent) throw conflict(`delete ${short} (cannot be forced) - image has dependent child images`);
  if (familiar === undefined && image.tags.length > 1 && !force)
    throw conflict(`delete ${short} (must be forced) - image is referenced in multiple repositories`);
  if (user && whole) {
    const container = user.id.slice(0, 12);
    if (!byId && !force)
      throw conflict(
        `remove repository reference "${name}" (must force) - container ${container} is using its referenced image ${short}`,
      );
    if (byId && user.running)
      throw conflict(`delete ${short} (cannot be forced) - image is being used by running container ${container}`);
    if (!force)
      throw conflict(`delete ${short} (must be forced) - image is being used by stopped container ${container}`);
  }
  // A parent image, or the image of a running container, is only untagged.
  return { tags, whole: whole ? !user?.running && !isParent : familiar === undefined };
}

/** Decides what removing an image from containerd's store deletes. Throws 409 if the image is still needed. */
export function planContainerdRemoval(
  image: LocalImage,
  name: string,
  force: boolean,
  user: ImageUser | undefined,
): Removal {
  const short = image.id.slice(7, 19);
  if (image.id.startsWith(name) || image.id.slice(7).startsWith(name)) {
    const used = (kind: string, forced: string) =>
      conflict(`delete ${short} (${forced}) - image is being used by ${kind} container ${user?.id.slice(0, 12)}`);
    if (user?.running) throw used('running', 'cannot be forced');
    if (user && !force) throw used('stopped', 'must be forced');
    if (image.tags.length > 1 && !force)
      throw conflict(`delete ${short} (must be forced) - image is referenced in multiple repositories`);
    return { tags: image.tags, whole: true };
  }
  const { repository, tag, digest } = parseReference(name);
  // Removing an image by digest removes all of its tags in that repository.
  const tags =
    digest !== undefined && tag === undefined
      ? image.tags.filter((imageTag) => parseReference(imageTag).repository === repository)
      : image.tags.filter((imageTag) => imageTag === familiarName({ repository, tag: tag ?? 'latest' }));
  if (tags.length < image.tags.length) return { tags, whole: false };
  if (user && !force) {
    const shown = familiarName(parseReference(name));
    throw conflict(
      `delete ${shown} (must be forced) - container ${user.id.slice(0, 12)} is using its referenced image ${short}`,
    );
  }
  // An image that a container uses is only untagged.
  return { tags, whole: user === undefined };
}

interface Part {
  readonly id: string;
  /** True if the step is an unnamed image of its own, as the classic builder's steps are. */
  readonly isImage: boolean;
}

/**
 * Returns the steps and layers that are deleted with an image, from the top down to the first that another image
 * shares.
 */
export function deletedImageParts(image: LocalImage, others: readonly LocalImage[]): readonly Part[] {
  const { steps = [] } = image.definition;
  const kept = new Set(
    others.flatMap((other) => [
      other.id,
      ...(other.definition.steps ?? []).map(({ id }) => id),
      ...layersOf(other).map(({ digest }) => digest),
    ]),
  );
  const layers = [...layersOf(image)].reverse().map(({ digest }): Part => ({ id: digest, isImage: false }));
  const isClassic = steps.length > 0 && !image.commit && !steps[0]?.comment;
  const parts = isClassic
    ? [
        ...steps
          .slice(0, -1)
          .flatMap(({ id, size }): Part[] => [
            ...(id === image.id ? [] : [{ id, isImage: true }]),
            ...(size > 0 ? [{ id: layerOf(id), isImage: false }] : []),
          ]),
        ...layers.slice(-1),
      ]
    : layers;
  const end = parts.findIndex(({ id }) => kept.has(id));
  return end < 0 ? parts : parts.slice(0, end);
}
