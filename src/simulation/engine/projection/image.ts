import type { Architecture, ImageSummary } from '../../../api';
import { allArchitectures, manifestPlatform } from '../../../api';
import type { Container, Daemon, LocalImage } from '../../daemon';
import {
  containerdSizes,
  descriptorOf,
  instructionsOf,
  isFromRegistry,
  layerIdOf,
  layersOf,
  manifestOf,
} from '../../daemon';
import { parseTimestamp, second } from '../../runtime';
import { atLeast } from '../routes/containers-context';
import { compact } from './omit';

type ApiVersion = readonly [number, number];

const layersFolder = '/var/lib/docker/overlay2';

/** Returns an image's creation time in Unix seconds. */
export function imageCreatedSeconds(image: LocalImage): number {
  return Math.floor(parseTimestamp(image.definition.created) / second);
}

function commentOf(image: LocalImage): string {
  if (image.commit) return image.commit.comment;
  return image.definition.imported ? (image.definition.message ?? 'Imported from -') : '';
}

/** The container settings that an image's configuration included before API 1.50. */
const legacyContainerFields = {
  Hostname: '',
  Domainname: '',
  AttachStdin: false,
  AttachStdout: false,
  AttachStderr: false,
  Tty: false,
  OpenStdin: false,
  StdinOnce: false,
  Image: '',
};

/**
 * The `ContainerConfig` of an image that wasn't committed from a container. Clients before API 1.45 see it (API-63).
 */
const emptyConfig = {
  ...legacyContainerFields,
  User: '',
  Env: null,
  Cmd: null,
  Volumes: null,
  WorkingDir: '',
  Entrypoint: null,
  OnBuild: null,
  Labels: null,
};

/**
 * Returns the fields about the container that an image was committed from. The containerd image store doesn't record
 * it.
 */
function containerOf({ commit }: LocalImage, { emptyFields, containerdStore }: Daemon['profile']): object {
  if (containerdStore) return { Container: '', ContainerConfig: null };
  const { id, config } = commit?.container ?? { id: '', config: {} };
  return { ...((emptyFields || id !== '') && { Container: id }), ContainerConfig: { ...emptyConfig, ...config } };
}

/** An image's references: `name:tag` and `name@digest`. */
export interface Names {
  readonly tags: readonly string[];
  readonly digests: readonly string[];
}

function usersOf({ containers }: Daemon, image: LocalImage): readonly Container[] {
  return containers.list().filter((container) => container.image.id === image.id);
}

/**
 * Lists an image's manifests: the one for the node's platform and, if the image is from a registry, those for other
 * platforms, which are marked unavailable.
 */
function manifests(daemon: Daemon, image: LocalImage) {
  const { definition, commit } = image;
  const { content, unpacked } = containerdSizes(image);
  const others = commit || definition.imported ? [] : (definition.platforms ?? allArchitectures);
  const view = (architecture: Architecture) => {
    const own = architecture === daemon.architecture;
    const descriptor = manifestOf(image, architecture);
    const isListed = others.length > 0;
    return {
      ID: descriptor.digest,
      Descriptor: { ...descriptor, ...(isListed && { platform: manifestPlatform(architecture) }) },
      Available: own,
      Size: own ? { Content: content, Total: content + unpacked } : { Content: 0, Total: 0 },
      Kind: 'image',
      ImageData: {
        Platform: manifestPlatform(architecture),
        Size: { Unpacked: own ? unpacked : 0 },
        Containers: own && usersOf(daemon, image).length > 0 ? usersOf(daemon, image).map(({ id }) => id) : null,
      },
    };
  };
  return [daemon.architecture, ...others.filter((architecture) => architecture !== daemon.architecture)].map(view);
}

function containerdFields(daemon: Daemon, image: LocalImage, version: ApiVersion, withManifests: boolean): object {
  if (!daemon.profile.containerdStore) return {};
  return {
    ...(atLeast(version, 48) && { Descriptor: descriptorOf(image) }),
    ...(withManifests && atLeast(version, 47) && { Manifests: manifests(daemon, image) }),
  };
}

/** Converts an image to an entry of `GET /images/json` (API-63). `sharedSize` is -1 unless it was requested. */
export function imageSummary(
  daemon: Daemon,
  image: LocalImage,
  { tags, digests }: Names,
  version: ApiVersion,
  options: { readonly sharedSize: number; readonly manifests: boolean },
): ImageSummary {
  const { containerdStore } = daemon.profile;
  const { content, unpacked } = containerdSizes(image);
  const size = containerdStore ? content + unpacked : image.definition.size;
  // Clients before API 1.43 get `<none>` for an unnamed image, and null for an empty list of names.
  const plain = containerdStore || atLeast(version, 43);
  const nameless = !plain && tags.length === 0 && digests.length === 0;
  const shown = (names: readonly string[]) => (plain || names.length > 0 ? names : null);
  return {
    Containers: atLeast(version, 51) ? usersOf(daemon, image).length : -1,
    Created: imageCreatedSeconds(image),
    Id: image.id,
    Labels: image.definition.labels ?? (containerdStore ? {} : null),
    ParentId: containerdStore ? '' : (image.commit?.parent.id ?? ''),
    ...containerdFields(daemon, image, version, options.manifests),
    RepoDigests: nameless ? ['<none>@<none>'] : shown(digests),
    RepoTags: nameless ? ['<none>:<none>'] : shown(tags),
    SharedSize: options.sharedSize,
    Size: size,
    ...(!atLeast(version, 44) && { VirtualSize: size }),
  };
}

/** Returns the `GraphDriver` field with an image's folders. Since API 1.52 it is omitted for the containerd store. */
function graphDriver(image: LocalImage, { containerdStore }: Daemon['profile'], version: ApiVersion): object {
  if (containerdStore) return atLeast(version, 52) ? {} : { GraphDriver: { Data: null, Name: 'overlayfs' } };
  const [layer, ...below] = layersOf(image)
    .map(({ digest }) => layerIdOf(digest))
    .reverse();
  return {
    GraphDriver: {
      Data: {
        ...(below.length > 0 && { LowerDir: below.map((id) => `${layersFolder}/${id}/diff`).join(':') }),
        MergedDir: `${layersFolder}/${layer}/merged`,
        UpperDir: `${layersFolder}/${layer}/diff`,
        WorkDir: `${layersFolder}/${layer}/work`,
      },
      Name: 'overlay2',
    },
  };
}

/** Converts an image to its form in `GET /images/{name}/json` (API-63). Since API 1.52, empty fields are omitted. */
export function imageInspect(daemon: Daemon, image: LocalImage, version: ApiVersion, withManifests: boolean): object {
  const { profile } = daemon;
  const { definition, commit } = image;
  const size = profile.containerdStore ? containerdSizes(image).content : definition.size;
  const shown = <T extends object>(fields: T): T => (atLeast(version, 52) ? compact(fields) : fields);
  return {
    Id: image.id,
    RepoTags: image.tags,
    RepoDigests: image.digests,
    ...shown({ Parent: profile.containerdStore ? '' : (commit?.parent.id ?? ''), Comment: commentOf(image) }),
    Created: definition.created,
    ...(!atLeast(version, 45) && containerOf(image, profile)),
    ...shown({
      DockerVersion: definition.imported && !profile.containerdStore ? profile.engineVersion : '',
      Author: commit?.author ?? definition.author ?? '',
    }),
    Config: shown({
      ...(!atLeast(version, 50) && legacyContainerFields),
      User: definition.user ?? '',
      ...(definition.exposedPorts
        ? { ExposedPorts: Object.fromEntries(definition.exposedPorts.map((port) => [port, {}])) }
        : {}),
      Env: definition.env ?? null,
      Cmd: definition.command ?? null,
      ...(definition.healthcheck ? { Healthcheck: definition.healthcheck } : {}),
      Volumes: definition.volumes ? Object.fromEntries(definition.volumes.map((path) => [path, {}])) : null,
      WorkingDir: definition.workingDir ?? '',
      Entrypoint: definition.entrypoint ?? null,
      OnBuild: definition.onBuild ?? null,
      Labels: definition.labels ?? null,
      ...(definition.stopSignal ? { StopSignal: definition.stopSignal } : {}),
      ...(definition.shell ? { Shell: definition.shell } : {}),
    }),
    Architecture: daemon.architecture,
    Os: 'linux',
    Size: size,
    ...(!atLeast(version, 44) && { VirtualSize: size }),
    ...graphDriver(image, profile, version),
    RootFS: { Type: 'layers', Layers: layersOf(image).map(({ digest }) => digest) },
    Metadata: { LastTagTime: '0001-01-01T00:00:00Z' },
    ...containerdFields(daemon, image, version, withManifests),
  };
}

/** Expands a catalogue image's history into one entry per setting, and one for all its files. */
function expandInstructions(
  whole: { readonly Size: number },
  instructions: readonly string[] | undefined,
): readonly object[] {
  if (!instructions) return [whole];
  return [...instructions, 'ADD rootfs.tar.gz / # buildkit'].map((CreatedBy, index) => ({
    ...whole,
    Comment: 'buildkit.dockerfile.v0',
    CreatedBy,
    ...(index > 0 && { Id: '<missing>', Tags: null }),
    Size: index === instructions.length ? whole.Size : 0,
  }));
}

/** Lists an image's layers, newest first. A committed image includes its parent's layers. */
export function historyOf(image: LocalImage, containerdStore: boolean): readonly object[] {
  const { definition, commit, tags } = image;
  if (definition.steps && !commit) {
    // BuildKit keeps no intermediate images, so its steps have no IDs.
    const hasOwnIds = !definition.steps[0]?.comment?.startsWith('buildkit');
    return definition.steps.flatMap(
      ({ id, createdBy, comment = '', created: time, size: own, instructions }, index) => {
        const step = {
          Comment: comment,
          Created: Math.floor(parseTimestamp(time) / second),
          CreatedBy: createdBy,
          Id: index === 0 ? image.id : hasOwnIds ? id : '<missing>',
          Size: own,
          Tags: index === 0 && tags.length > 0 ? tags : null,
        };
        return expandInstructions(step, instructions);
      },
    );
  }
  const size = (measured: LocalImage) =>
    containerdStore ? containerdSizes(measured).unpacked : measured.definition.size;
  const layer = {
    Comment: commentOf(image),
    Created: imageCreatedSeconds(image),
    CreatedBy: commit?.container.argv.join(' ') ?? '',
    Id: image.id,
    Size: size(image) - (commit ? size(commit.parent) : 0),
    Tags: tags.length > 0 ? tags : null,
  };
  if (commit) return [layer, ...historyOf(commit.parent, containerdStore)];
  return expandInstructions(layer, isFromRegistry(image) ? instructionsOf(definition) : undefined);
}
