import { uniqBy } from 'es-toolkit/array';
import type { Platform, ServiceSpec, TaskSpec } from '../../api';
import { withContainer, withTask } from '../../api/spec-edits';
import type { DistributionInspect, EngineClient } from '../../client/engine-client';
import { familiarName, parseReference } from '../../formats/reference';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';

/** Adds the tag `latest` to an untagged image name. An invalid name is returned unchanged. */
export function taggedImage(image: string): string {
  try {
    const { repository, tag, digest } = parseReference(image);
    return `${repository}${tag ? `:${tag}` : ''}${digest ? `@${digest}` : ''}`;
  } catch {
    return image;
  }
}

/** Returns Docker's error for an invalid image name, or undefined. */
export function imageProblem(image: string | undefined): string | undefined {
  if (!image) return 'no image specified';
  if (/^(sha256:)?[a-f0-9]{64}$/.test(image)) return undefined;
  try {
    familiarName(parseReference(image));
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

export interface PinnedSpec {
  readonly spec: ServiceSpec;
  /** Docker's warning if the registry returned no digest. */
  readonly warning?: string;
}

/** Queries the registry for the digest and platforms of a service's image, as Docker does before it sends a spec. */
export async function pinImage(client: EngineClient, given: ServiceSpec, registryAuth?: string): Promise<PinnedSpec> {
  const spec = withTag(given);
  const image = spec.TaskTemplate.ContainerSpec!.Image!;
  try {
    return { spec: withDigest(spec, await client.images.distribution(image, registryAuth)) };
  } catch {
    return { spec, warning: digestWarning(image) };
  }
}

/** Adds the digest and platforms of a registry's response to a spec. */
export function withDigest(spec: ServiceSpec, { Descriptor, Platforms }: DistributionInspect): ServiceSpec {
  const platforms = realPlatforms(
    (Platforms ?? []).map(({ architecture = '', os = '' }) => {
      // Omit the architecture "arm", which would match no node: nodes report it with a variant, such as armv7l.
      const Architecture = architecture.toLowerCase() === 'arm' ? '' : architecture;
      return { ...(Architecture ? { Architecture } : {}), ...(os ? { OS: os } : {}) };
    }),
  );
  const { ContainerSpec, Placement } = spec.TaskTemplate;
  const image = ContainerSpec!.Image!;
  return withTask(spec, {
    ContainerSpec: { ...ContainerSpec, Image: image.includes('@') ? image : `${image}@${Descriptor.digest}` },
    ...(platforms.length > 0 ? { Placement: { ...Placement, Platforms: platforms } } : {}),
  });
}

/** Lists each platform once, and leaves out an image's attestations, as Docker does since 29.7. */
export function realPlatforms(platforms: readonly Platform[]): Platform[] {
  const real = platforms.filter(({ OS, Architecture }) => OS !== 'unknown' && Architecture !== 'unknown');
  return uniqBy(real, ({ OS = '', Architecture = '' }) => `${OS}/${Architecture}`);
}

export const withTag = (spec: ServiceSpec): ServiceSpec =>
  withContainer(spec, { Image: taggedImage(spec.TaskTemplate.ContainerSpec?.Image ?? '') });

export function digestWarning(image: string): string {
  return [
    `image ${image} could not be accessed on a registry to record`,
    `its digest. Each node will access ${image} independently,`,
    'possibly leading to different nodes running different',
    'versions of the image.\n',
  ].join('\n');
}

/** Gives a spec the image and the platforms of another one. */
export function withImageOf(other: TaskSpec, spec: ServiceSpec): ServiceSpec {
  const { ContainerSpec, Placement } = spec.TaskTemplate;
  const Platforms = other.Placement?.Platforms;
  return withTask(spec, {
    ContainerSpec: { ...ContainerSpec, Image: other.ContainerSpec?.Image ?? '' },
    ...(!sameSpec(Platforms, Placement?.Platforms) && { Placement: { ...Placement, Platforms } }),
  });
}
