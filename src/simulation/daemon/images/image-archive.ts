import type { Architecture, Profile } from '../../../api';
import type { Content, LazyBytes } from '../../../formats/lazy-bytes';
import { longestText } from '../../../formats/lazy-bytes';
import { asText, bytesOf, toStoredContent } from '../../../formats/octets';
import { fullName } from '../../../formats/reference';
import { second } from '../../runtime';
import type { TarEntry } from '../../unix/archive/tar';
import { readTar, writeLazyTar, writeTar } from '../../unix/archive/tar';
import { usualFileMode, usualFolderMode } from '../../unix/files/file-facts';
import { FileSystem } from '../../unix/files/file-system';
import { imageContents, programPathInImage } from './contents';
import type { BuildStep, ImageDefinition } from './definition';
import { readConfiguration, stringsInArray, withConfiguration, writeConfiguration } from './image-configuration';
import type { LocalImage } from './image-store';
import { derivedDigest, indexMediaType, layersOf, manifestMediaType, manifestOf } from './layers';
import { asBase, withMainBehaviour } from './made-image';
import { withWrittenFiles } from './written-files';

export interface LoadedImage {
  readonly id: string;
  readonly tags: readonly string[];
  readonly definition: ImageDefinition;
}

const inBinaries = /^(?:usr\/)?(?:local\/)?s?bin\/([^/]+)$/;
const systemPaths = /^(?:\.?|s?bin|lib(?:64)?|(?:dev|proc|sys)(?:\/.*)?)$/;
const json = (value: unknown) => bytesOf(JSON.stringify(value));
const line = (value: unknown) => bytesOf(`${JSON.stringify(value)}\n`);

/** The last layer of each tag, by repository. */
type Repositories = Record<string, Record<string, string>>;

function nameAndTag(name: string): readonly [name: string, tag: string] {
  const colon = name.lastIndexOf(':');
  return [name.slice(0, colon), name.slice(colon + 1)];
}

function folder(name: string): TarEntry {
  return { name, kind: 'folder', mode: 0o755, time: 0, data: new Uint8Array() };
}

function file(name: string, data: Uint8Array | LazyBytes, mode = 0o644): TarEntry {
  return { name, kind: 'file', mode, time: 0, data };
}

/**
 * Returns an empty tar entry for each of an image's programs that has no file. An archive records a program only by its
 * file name.
 */
export function programFiles(definition: ImageDefinition): TarEntry[] {
  const { tools, files } = imageContents(definition);
  return [...tools]
    .flatMap((name) => (name.includes('/') ? [] : programPathInImage(name, definition)))
    .filter((path) => !files.has(path))
    .map((path) => file(path.slice(1), new Uint8Array(), 0o755));
}

function layerOf(definition: ImageDefinition): Uint8Array | LazyBytes {
  const { facts = {}, links = {} } = definition;
  const { files } = imageContents(definition);
  const all = new FileSystem({ base: files });
  // A non-empty folder is listed only in `facts`, so it needs its own tar entry for its owner and mode.
  const folders = Object.keys(facts)
    .filter((path) => !files.has(path) && !files.has(`${path}/`) && !links[path] && all.isFolder(path))
    .map((path) => [`${path}/`, ''] as const);
  const entryOf = ([path, content]: readonly [string, Content]): TarEntry => {
    const name = path.replace(/^\/|\/$/g, '');
    const isText = typeof content === 'string';
    const usual = path.endsWith('/')
      ? { ...folder(name), mode: usualFolderMode(`/${name}`) }
      : file(name, isText ? bytesOf(content) : content, usualFileMode(path, isText ? content : '', true));
    const { modified = 0, ...own } = facts[`/${name}`] ?? {};
    return { ...usual, ...own, time: Math.floor(modified / second) };
  };
  return writeLazyTar([
    ...programFiles(definition),
    ...[...folders, ...files].map(entryOf),
    ...Object.entries(links).map(([path, target]) => ({ ...folder(path.slice(1)), kind: 'link' as const, target })),
  ]);
}

interface ImageToSave {
  readonly image: LocalImage;
  readonly tags: readonly string[];
}

const baseKey = 'swarmscope.base';
const systemKey = 'swarmscope.system';
const buildKey = 'swarmscope.build';

const isStep = (step: Partial<Record<keyof BuildStep, unknown>> | null): step is BuildStep =>
  digestForm.test(String(step?.id)) &&
  [step!.id, step!.createdBy, step!.created, step!.comment ?? ''].every((text) => typeof text === 'string') &&
  /^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(String(step!.created)) &&
  !Number.isNaN(Date.parse(String(step!.created))) &&
  Number.isSafeInteger(step!.size) &&
  (step!.instructions === undefined ||
    (Array.isArray(step!.instructions) && step!.instructions.every((text) => typeof text === 'string')));

/** Reads the build details stored in an archive, skipping malformed fields. */
function readBuild(value: unknown): Partial<ImageDefinition> {
  const { madeFromTag, size, anyTool, complete, steps } = (value ?? {}) as Readonly<Record<string, unknown>>;
  return {
    ...(typeof madeFromTag === 'string' && /^\w[\w.-]{0,127}$/.test(madeFromTag) && { madeFromTag }),
    ...(Number.isSafeInteger(size) && Number(size) >= 0 && { size: Number(size) }),
    ...(anyTool === true && { anyTool }),
    ...(complete === true && { complete }),
    ...(Array.isArray(steps) && steps.length > 0 && steps.every(isStep) && { steps }),
  };
}

function configurationOf(
  { definition }: LocalImage,
  layers: readonly string[],
  architecture: Architecture,
): Uint8Array {
  const { created, madeFromTag, size, anyTool, complete, steps } = definition;
  const rootfs = { type: 'layers', diff_ids: layers };
  // An image built or committed in the simulation records its base image, from which it gets its imitated servers when
  // it is loaded.
  const made = definition.servers && {
    [baseKey]: definition.madeFrom ?? definition.name,
    [systemKey]: definition.base,
    [buildKey]: { madeFromTag, size, anyTool, complete, steps },
  };
  return json({ architecture, os: 'linux', created, config: writeConfiguration(definition), rootfs, ...made });
}

/** Packs images into one archive in the format of `docker save`. */
export function saveImages(
  images: readonly ImageToSave[],
  profile: Profile,
  architecture: Architecture,
): Uint8Array | LazyBytes {
  return writeLazyTar((profile.savesBlobs ? ociLayout : legacyLayout)(images, architecture, profile.containerdStore));
}

/** Returns the entries of the legacy archive layout, with a folder for each layer. */
function legacyLayout(images: readonly ImageToSave[], architecture: Architecture): TarEntry[] {
  const entries = new Map<string, TarEntry>();
  const add = (entry: TarEntry) => entries.set(entry.name, entry);
  const repositories: Repositories = {};
  const manifest = images.map(({ image, tags }) => {
    const layers = layersOf(image).map(({ digest }) => digest);
    const folders = layers.map((digest) => derivedDigest(digest, 9).slice(7));
    for (const [index, id] of folders.entries()) {
      add(folder(id));
      add(file(`${id}/VERSION`, bytesOf('1.0')));
      add(file(`${id}/json`, json({ id, ...(index > 0 && { parent: folders[index - 1] }), os: 'linux' })));
      // The last layer gets all of the image's simulated files, and the other layers are empty.
      if (index === folders.length - 1) add(file(`${id}/layer.tar`, layerOf(image.definition)));
      else if (!entries.has(`${id}/layer.tar`)) add(file(`${id}/layer.tar`, writeTar([])));
    }
    const configuration = `${image.id.slice(7)}.json`;
    add(file(configuration, configurationOf(image, layers, architecture)));
    for (const [repository, tag] of tags.map(nameAndTag))
      repositories[repository] = { ...repositories[repository], [tag]: folders.at(-1)! };
    const Layers = folders.map((id) => `${id}/layer.tar`);
    return { Config: configuration, RepoTags: tags.length > 0 ? tags : null, Layers };
  });
  return [
    ...[...entries.values()].sort((entry, other) => (entry.name < other.name ? -1 : 1)),
    file('manifest.json', line(manifest)),
    ...(Object.keys(repositories).length > 0 ? [file('repositories', line(repositories))] : []),
  ];
}

const digestForm = /^sha256:[0-9a-f]{64}$/;
const place = (digest: string) => `blobs/${digest.replace(':', '/')}`;
const configMediaType = 'application/vnd.oci.image.config.v1+json';
const layerMediaType = 'application/vnd.oci.image.layer.v1.tar';

/** Returns the entries of the OCI archive layout, plus the files that older engines expect. */
function ociLayout(images: readonly ImageToSave[], architecture: Architecture, containerdStore: boolean): TarEntry[] {
  const blobs = new Map<string, Uint8Array | LazyBytes>();
  const index: object[] = [];
  const repositories: Repositories = {};
  const manifest = images.map(({ image, tags }) => {
    const unpacked = layersOf(image).map(({ digest }) => digest);
    // Containerd keeps layers compressed, so their digests differ.
    const layers = containerdStore ? unpacked.map((digest) => derivedDigest(digest, 5)) : unpacked;
    // The last layer gets all of the image's simulated files, and the other layers are empty.
    for (const [index, layer] of layers.entries()) {
      blobs.set(layer, writeTar([]));
      // The classic image store also saves a legacy configuration file for each layer.
      const old = (digest: string) => derivedDigest(digest, 9);
      const parent = index > 0 ? { parent: old(layers[index - 1]!).slice(7) } : {};
      if (!containerdStore) blobs.set(old(layer), json({ id: old(layer).slice(7), ...parent, os: 'linux' }));
    }
    blobs.set(layers.at(-1)!, layerOf(image.definition));
    const sized = (mediaType: string, digest: string) => ({ mediaType, digest, size: blobs.get(digest)!.length });
    const own = containerdStore ? manifestOf(image, architecture).digest : derivedDigest(image.id, 5);
    const configuration = containerdStore ? derivedDigest(image.id, 5) : image.id;
    blobs.set(configuration, configurationOf(image, unpacked, architecture));
    const config = sized(configMediaType, configuration);
    blobs.set(
      own,
      json({
        schemaVersion: 2,
        mediaType: manifestMediaType,
        config,
        layers: layers.map((layer) => sized(layerMediaType, layer)),
      }),
    );
    let top = sized(manifestMediaType, own);
    if (containerdStore && own !== image.id) {
      blobs.set(image.id, json({ schemaVersion: 2, mediaType: indexMediaType, manifests: [top] }));
      top = sized(indexMediaType, image.id);
    }
    const names = tags.map(nameAndTag);
    for (const [repository, tag] of names) {
      const annotations = {
        'io.containerd.image.name': `${fullName(repository)}:${tag}`,
        'org.opencontainers.image.ref.name': tag,
      };
      index.push({ ...top, annotations });
      repositories[repository] = { ...repositories[repository], [tag]: layers.at(-1)!.slice(7) };
    }
    if (names.length === 0) index.push(top);
    return {
      Config: place(configuration),
      RepoTags: tags.length > 0 ? tags : null,
      Layers: layers.map(place),
      ...(!containerdStore && {
        LayerSources: Object.fromEntries(layers.map((layer) => [layer, sized(layerMediaType, layer)])),
      }),
    };
  });
  return [
    folder('blobs'),
    folder('blobs/sha256'),
    ...[...blobs]
      .sort(([digest], [other]) => (digest < other ? -1 : 1))
      .map(([digest, data]) => file(place(digest), data)),
    file('index.json', json({ schemaVersion: 2, mediaType: indexMediaType, manifests: index })),
    file('manifest.json', line(manifest)),
    file('oci-layout', json({ imageLayoutVersion: '1.0.0' })),
    ...(containerdStore ? [] : [file('repositories', line(repositories))]),
  ];
}

/** Adds the files and programs of a root file system's tar entries to the definition of an image that resembles it. */
export function withFiles(definition: ImageDefinition, entries: readonly TarEntry[]): ImageDefinition {
  const files: Record<string, Content> = { ...definition.files };
  const tools = new Set(definition.tools);
  const [facts, links] = [{ ...definition.facts }, { ...definition.links }];
  let size = 0;
  for (const { name, kind, data, target = '', mode, uid = 0, gid = 0, time } of entries) {
    const path = `/${name}`;
    size += data.length;
    const program = kind === 'folder' ? undefined : inBinaries.exec(name)?.[1];
    if (program !== undefined) tools.add(program);
    // Binaries can't run in the simulation, so only their names are kept. The simulation chooses their paths itself.
    const isScript = kind === 'file' && data.length < longestText && asText(data).startsWith('#!');
    if (program === undefined ? systemPaths.test(name) : !isScript) continue;
    if (kind === 'link') links[path] = target;
    else {
      files[kind === 'folder' ? `${path}/` : path] = kind === 'folder' ? '' : toStoredContent(data);
      facts[path] = { mode, uid, gid, ...(time > 0 && { modified: time * second }) };
    }
  }
  const linked = Object.keys(links).length > 0 && { links };
  return { ...definition, files, facts, ...linked, tools: [...tools], size: Math.max(size, definition.size) };
}

/** The maximum nesting depth of an archive's indexes. */
const maxIndexDepth = 4;

/**
 * Returns the ID that containerd's store gives to the image with this configuration: the digest of its manifest or
 * enclosing index.
 */
function topDigest(
  configuration: string,
  read: (name: string) => unknown,
  from = 'index.json',
  depth = 0,
): string | undefined {
  const { manifests, config } = (read(from) ?? {}) as { manifests?: unknown; config?: { digest?: unknown } };
  if (config?.digest === configuration) return from;
  if (!Array.isArray(manifests) || depth === maxIndexDepth) return undefined;
  return manifests
    .map((manifest: { digest?: unknown } | null) => String(manifest?.digest))
    .find(
      (digest) => digestForm.test(digest) && topDigest(configuration, read, place(digest), depth + 1) !== undefined,
    );
}

/**
 * Reads the images of an archive. `likeness` finds a known image by name or command. Throws a plain Error for an
 * invalid archive.
 */
export function loadImages(
  bytes: Uint8Array | LazyBytes,
  likeness: (name: string | undefined, command: readonly string[]) => ImageDefinition,
  containerdStore: boolean,
): LoadedImage[] {
  const entries = new Map(readTar(bytes).map((entry) => [entry.name, entry]));
  const read = (name: string): unknown => {
    const entry = entries.get(name);
    if (!entry) throw new Error(`open ${name}: no such file or directory`);
    return JSON.parse(asText(entry.data));
  };
  // Without a manifest the engine treats each folder as a layer, which fails for an archive from `docker export`.
  if (!containerdStore && !entries.has('manifest.json')) {
    const [folder] = [...entries.keys()].flatMap((name) => /^(?:\.\/)?(\w[^/]*)\//.exec(name)?.[1] ?? []).sort();
    if (folder) read(`/var/lib/docker/tmp/docker-import-2718281828/${folder}/json`);
  }
  const manifest = read('manifest.json');
  if (!Array.isArray(manifest)) throw new Error('invalid manifest.json');
  return manifest.map((item: { Config?: unknown; RepoTags?: unknown; Layers?: unknown }) => {
    const tags = stringsInArray(item.RepoTags);
    const name = String(item.Config ?? '');
    const {
      created,
      config,
      [baseKey]: from,
      [systemKey]: system,
      [buildKey]: build,
    } = (read(name) ?? {}) as Readonly<Record<string, unknown>>;
    const configuration = readConfiguration(config);
    const { entrypoint = [], command = [] } = configuration;
    const layers = stringsInArray(item.Layers).flatMap((layer) => {
      const found = entries.get(layer);
      return found ? readTar(found.data, { links: true }) : [];
    });
    const made = readBuild(build);
    const tagged = made.madeFromTag && !String(from).includes(':') ? `${from}:${made.madeFromTag}` : from;
    const base = typeof from === 'string' ? asBase(likeness(String(tagged), [])) : undefined;
    const configured: ImageDefinition = {
      ...withConfiguration(base ?? likeness(tags[0], [...entrypoint, ...command]), configuration),
      ...(typeof created === 'string' ? { created } : {}),
      ...((system === 'alpine' || system === 'debian') && { base: system }),
    };
    const filled = { ...withFiles(configured, layers), ...made };
    // The image's installed servers are derived from its programs.
    const definition = base ? withMainBehaviour(withWrittenFiles(filled, {}), base) : filled;
    const hex = /([0-9a-f]{64})/.exec(name)?.[1];
    if (!hex) throw new Error(`invalid image ID ${name}`);
    const blob = (path: string) => (entries.has(path) ? read(path) : undefined);
    const id = (containerdStore && topDigest(`sha256:${hex}`, blob)) || `sha256:${hex}`;
    return { id, tags, definition };
  });
}
