import type { ServiceSpec, TaskSpec } from '../../api';
import type { DistributionInspect, EngineClient } from '../../client/engine-client';
import { familiarName, parseReference } from '../../formats/reference';

/** The image's name with its tag, `latest` if there is none; what cannot be read stays as it is. */
export function taggedImage(image: string): string {
  try {
    const { repository, tag, digest } = parseReference(image);
    return `${repository}${tag ? `:${tag}` : ''}${digest ? `@${digest}` : ''}`;
  } catch {
    return image;
  }
}

/** Why the docker command refuses an image's name; undefined when it takes it. */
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
  /** The docker command's words when no registry could tell the digest. */
  readonly warning?: string;
}

/** Asks the registry for the digest and platforms of a service's image, as the docker command does before it sends a spec. */
export async function pinImage(client: EngineClient, given: ServiceSpec, registryAuth?: string): Promise<PinnedSpec> {
  const spec = withTag(given);
  const image = spec.TaskTemplate.ContainerSpec!.Image!;
  try {
    return { spec: pinned(spec, await client.images.distribution(image, registryAuth)) };
  } catch {
    return { spec, warning: digestWarning(image) };
  }
}

/** The spec with the digest and the platforms of a registry's answer. */
export function pinned(spec: ServiceSpec, { Descriptor, Platforms }: DistributionInspect): ServiceSpec {
  const platforms = (Platforms ?? []).map(({ architecture = '', os = '' }) => {
    // Nodes name the variant as well (armv7l), so this architecture would match none.
    const Architecture = architecture.toLowerCase() === 'arm' ? '' : architecture;
    return { ...(Architecture ? { Architecture } : {}), ...(os ? { OS: os } : {}) };
  });
  const { ContainerSpec, Placement } = spec.TaskTemplate;
  const image = ContainerSpec!.Image!;
  return withTask(spec, {
    ContainerSpec: { ...ContainerSpec, Image: image.includes('@') ? image : `${image}@${Descriptor.digest}` },
    ...(platforms.length > 0 ? { Placement: { ...Placement, Platforms: platforms } } : {}),
  });
}

/** The spec with a tag in its image's name. */
export function withTag(spec: ServiceSpec): ServiceSpec {
  const container = spec.TaskTemplate.ContainerSpec;
  return withTask(spec, { ContainerSpec: { ...container, Image: taggedImage(container?.Image ?? '') } });
}

function withTask(spec: ServiceSpec, changes: Partial<TaskSpec>): ServiceSpec {
  return { ...spec, TaskTemplate: { ...spec.TaskTemplate, ...changes } };
}

function digestWarning(image: string): string {
  return [
    `image ${image} could not be accessed on a registry to record`,
    `its digest. Each node will access ${image} independently,`,
    'possibly leading to different nodes running different',
    'versions of the image.\n',
  ].join('\n');
}
