// The types of the records that `swarmscope images` keeps, and of its requests to a registry.

export interface ImageRecord {
  /** The digest of the index or manifest that the image's name pointed to. */
  readonly digest: string;
  /** The platform whose configuration this is, such as `linux/arm64/v8`. */
  readonly platform: string;
  /** All platforms that the registry has the image for. */
  readonly platforms: readonly string[];
  /** The image's configuration in Docker's own shape, without credentials. */
  readonly config: Readonly<Record<string, unknown>>;
}

export interface RegistryQuestion {
  readonly images: readonly string[];
  /** The nodes' platforms, the most common first. Empty if the nodes are unknown. */
  readonly platforms: readonly string[];
  /** The earlier records. An image with one of their digests isn't read again. */
  readonly known: readonly ImageRecord[];
}

/** The number of pulls that a registry still allows. */
export interface PullLimit {
  readonly registry: string;
  readonly remaining: number;
}

export interface RegistryReadings {
  readonly records: ReadonlyMap<string, ImageRecord>;
  /** The reasons, by image. After a cancellation, an image may have neither a record nor a failure. */
  readonly failures: ReadonlyMap<string, string>;
  readonly limits: readonly PullLimit[];
}
