import type { Architecture } from '../../../api';
import type { LocalImage } from './image-store';

export interface Layer {
  readonly digest: string;
  /** The size of the layer's files in bytes. */
  readonly size: number;
}

export const layerOf = (id: string): string => `sha256:${[...id.slice(7)].reverse().join('')}`;

/**
 * Returns an image's layers, lowest first. A committed image adds one layer to its parent's, and a built image has one
 * for each step that wrote files.
 */
export function layersOf({ id, definition, commit }: LocalImage): readonly Layer[] {
  const own = layerOf(id);
  if (!commit && definition.steps) {
    const [base, ...steps] = [...definition.steps].reverse();
    return [
      ...(base ? [{ digest: definition.layer ?? layerOf(base.id), size: base.size }] : []),
      ...steps.filter(({ size }) => size > 0).map((step) => ({ digest: layerOf(step.id), size: step.size })),
    ];
  }
  if (!commit) return [{ digest: definition.layer ?? own, size: definition.size }];
  return [...layersOf(commit.parent), { digest: own, size: definition.size - commit.parent.definition.size }];
}

/** Returns a layer's size in containerd's store: compressed as pulled, and unpacked in whole blocks. */
function containerdSize({ size }: Layer): { readonly packed: number; readonly unpacked: number } {
  return { packed: Math.round(size * 0.42110442), unpacked: Math.ceil((size * 1.00284) / 4_096) * 4_096 };
}

/** The sizes in bytes of an image's manifest and configuration. */
const manifestSize = 406;
const configurationSize = 382;

/** Returns an image's size in containerd's store: the pulled content, and the unpacked files. */
export function containerdSizes(image: LocalImage): { readonly content: number; readonly unpacked: number } {
  const layers = layersOf(image).map(containerdSize);
  return {
    content: layers.reduce((sum, { packed }) => sum + packed, manifestSize + configurationSize),
    unpacked: layers.reduce((sum, { unpacked }) => sum + unpacked, 0),
  };
}

/**
 * Returns the bytes that each image shares with others, and the total size of all. With `unpacked`, containerd's
 * unpacked files count in addition to the pulled content.
 */
export function sharedSizes(
  images: readonly LocalImage[],
  containerdStore: boolean,
  unpacked = true,
): { readonly shared: ReadonlyMap<LocalImage, number>; readonly total: number } {
  const sizeOf = (layer: Layer): number => {
    if (!containerdStore) return layer.size;
    const kept = containerdSize(layer);
    return kept.packed + (unpacked ? kept.unpacked : 0);
  };
  const users = new Map<string, number>();
  const sizes = new Map<string, number>();
  for (const layer of images.flatMap(layersOf)) {
    users.set(layer.digest, (users.get(layer.digest) ?? 0) + 1);
    sizes.set(layer.digest, sizeOf(layer));
  }
  const sum = (list: Iterable<number>) => [...list].reduce((total, size) => total + size, 0);
  const shared = images.map((image): [LocalImage, number] => [
    image,
    sum(layersOf(image).map((layer) => (users.get(layer.digest)! > 1 ? sizeOf(layer) : 0))),
  ]);
  const own = containerdStore ? images.length * (manifestSize + configurationSize) : 0;
  return { shared: new Map(shared), total: sum(sizes.values()) + own };
}

/** An OCI descriptor, which identifies an image's content in containerd's store. */
export interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
}

export const manifestMediaType = 'application/vnd.oci.image.manifest.v1+json';
export const indexMediaType = 'application/vnd.oci.image.index.v1+json';

export function isFromRegistry({ definition, commit }: LocalImage): boolean {
  return !commit && !definition.imported && !definition.steps;
}

/** Returns an image's descriptor: an index of manifests for an image from a registry, otherwise a single manifest. */
export function descriptorOf(image: LocalImage): Descriptor {
  return isFromRegistry(image)
    ? { mediaType: indexMediaType, digest: image.id, size: indexSize }
    : { mediaType: manifestMediaType, digest: image.id, size: manifestSize };
}

/** The size in bytes of an image's index in a registry. */
export const indexSize = 1_638;

export function manifestOf(image: LocalImage, platform: Architecture): Descriptor {
  if (!isFromRegistry(image)) return descriptorOf(image);
  const turn = { amd64: 9, arm64: 19, arm: 29 }[platform];
  return { mediaType: manifestMediaType, digest: derivedDigest(image.id, turn), size: manifestSize };
}

/** Derives another digest by rotating a digest's hex digits. */
export function derivedDigest(digest: string, turn: number): string {
  const hex = digest.slice(7);
  return `sha256:${hex.slice(turn)}${hex.slice(0, turn)}`;
}
