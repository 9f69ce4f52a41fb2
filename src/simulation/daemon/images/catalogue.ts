import type { Reference } from '../../../formats/reference';
import { parseReference } from '../../../formats/reference';
import { withGuest } from '../installed-guests';
import { assumedImage, defaultImage, namesDebian, ubuntuIn } from './assumed-image';
import demos from './catalogue/demos.json';
import { catalogueEntries, plainName } from './catalogue/entries';
import { adaptedToTag, listsToolsOf, resolveTag, tagHasWord, withBuildTools, withRuntime } from './catalogue/tags';
import type { ImageDefinition } from './definition';
import type { Description } from './description';
import { readDescription } from './description';
import { imageOfDockerfile } from './dockerfile-image';
import { withOwnSettings } from './own-settings';
import { platformsOf } from './processors';
import type { ImageRecord, MatchedRecord } from './records';
import { matchRecords } from './records';
import { isOlderVersion, releaseOf, versionIn } from './releases';
import { extendedSoftware, listedSoftware } from './software';
import { releaseFiles } from './system-files';

const read = new Map<string, Description>();

function builtIn(name: string): Description | undefined {
  const entry = catalogueEntries.get(plainName(name));
  if (!entry) return undefined;
  let description = read.get(name);
  if (!description) {
    description = readDescription(entry, `image ${name}`);
    read.set(name, description);
  }
  return description;
}

export const describedNames: readonly string[] = [...catalogueEntries.keys()];

export const isDemo = (name: string): boolean => demos.some((demo) => demo.name === name);

/** Matches Windows images: Microsoft's by name or tag, and others by tag. */
const forWindows = /^(?:mcr\.microsoft\.com\/(?:windows|dotnet\/framework)\b|microsoft\/iis:)|servercore|nanoserver/;

/** Sets an image's platforms: none for a Windows image, and one for a single-architecture image. */
export function withPlatforms(image: ImageDefinition, name: string): ImageDefinition {
  const platforms = forWindows.test(name) ? [] : (image.platforms ?? platformsOf(name));
  return platforms ? { ...image, platforms } : image;
}

/** Adapts an image's version variables and answers to its tag: `nginx:1.25` has `NGINX_VERSION=1.25`. */
function withVersion(image: ImageDefinition, tag: string): ImageDefinition {
  const given = versionIn(tag);
  const version = releaseOf(image, tag);
  if (version === undefined) return image;
  const env = image.env?.map((pair) => {
    const [, name, value = ''] = /^(\w+_(?:VERSION|MAJOR))=(.*)$/.exec(pair) ?? [];
    const wanted = name?.endsWith('_MAJOR') ? version.split('.')[0] : version;
    return given === undefined || name === undefined || `${value}.`.startsWith(`${wanted}.`)
      ? pair
      : `${name}=${wanted}`;
  });
  const { http, logs, firstLogs } = image.behaviour;
  // PostgreSQL enables data checksums from version 18 on.
  const checksums = Number(env?.find((pair) => pair.startsWith('PG_MAJOR='))?.slice(9)) >= 18 ? 'enabled' : 'disabled';
  const said = (text: string): string => text.replaceAll('{{version}}', version);
  const allSaid = (texts: Readonly<Record<string, string>>) =>
    Object.fromEntries(Object.entries(texts).map(([key, text]) => [key, said(text)]));
  const behaviour = {
    ...image.behaviour,
    ...(http && { http: allSaid(http) }),
    ...(logs !== undefined && { logs: said(logs) }),
    ...(firstLogs && { firstLogs: firstLogs.replace(/(?<=page checksums are )\w+/, checksums) }),
  };
  return { ...image, ...(env && { env }), ...(image.outputs && { outputs: allSaid(image.outputs) }), behaviour };
}

/** A tag that doesn't show its server's version must not make the server refuse any data. */
const withoutDataVersion = ({ env = [] }: ImageDefinition) => env.filter((pair) => !pair.startsWith('PG_MAJOR='));

const variantsOf = ({ variants }: Description, tag: string): readonly Description[] =>
  Object.entries(variants).flatMap(([word, variant]) =>
    (word.startsWith('<') ? isOlderVersion(tag, word.slice(1)) : tagHasWord(tag, word)) ? [variant] : [],
  );

/**
 * Returns the owners of an image's folders. Its user owns the working and data folders, a server's only account owns
 * the volumes, and other users own their homes.
 */
function folderOwners({
  user = '',
  accounts = {},
  workingDir,
  volumes = [],
  userFolders = [],
  files = {},
}: ImageDefinition) {
  const folders = Object.keys(files).flatMap((path) => (path.endsWith('/') ? [path.slice(0, -1)] : []));
  const owned = (name: string, paths: readonly string[]) => {
    const [uid, gid = uid] = (accounts[name] ?? name).split(':').map(Number);
    return uid && gid !== undefined ? paths.map((path) => [path, { uid, gid }] as const) : [];
  };
  const [account, other] = Object.keys(accounts);
  // The paths of all files and their parent folders.
  const paths = Object.keys(files).flatMap((path) =>
    [...path.matchAll(/[^/](?=\/|$)/g)].map(({ index }) => path.slice(0, index + 1)),
  );
  const inVolumes = paths.filter((path) => volumes.some((volume) => path.startsWith(`${volume}/`)));
  const ofUser = paths.filter((path) => userFolders.some((folder) => `${path}/`.startsWith(`${folder}/`)));
  const all = [
    ...(account && !other
      ? owned(account, [...volumes, ...inVolumes, ...(accounts[account]!.match(/\/.*/) ?? [])])
      : []),
    ...owned(user.split(':')[0]!, [workingDir ?? [], volumes, folders].flat()),
    ...folders.flatMap((path) => (path.startsWith('/home/') ? owned(path.slice('/home/'.length), [path]) : [])),
    ...owned(user.split(':')[0]!, ofUser).map(
      ([path, { uid }]) => [path, { uid, gid: 0, mode: path in files ? 0o664 : 0o775 }] as const,
    ),
  ];
  return all.length > 0 ? Object.fromEntries(all) : undefined;
}

function extended(image: ImageDefinition, { fields, behaviour }: Description): ImageDefinition {
  const { env = [], tools, software, ...others } = fields;
  const names = new Set(env.map((pair) => pair.replace(/=.*/s, '')));
  // PATH stays the first variable, as in a build.
  const path = env.filter((pair) => pair.startsWith('PATH='));
  const result: ImageDefinition = {
    ...image,
    ...others,
    ...(others.files && { files: { ...image.files, ...others.files } }),
    ...(tools && { tools, anyTool: false, hasOtherTools: false }),
    ...(software && { software: extendedSoftware(image.software, software) }),
    env: [...new Set([...path, ...(image.env ?? []).filter((pair) => !names.has(pair.replace(/=.*/s, ''))), ...env])],
    behaviour: { ...image.behaviour, ...(behaviour.listens && { anyPort: false }), ...behaviour },
  };
  delete (result as { unknown?: boolean }).unknown;
  const facts = folderOwners(result);
  return facts ? { ...result, facts } : result;
}

/** Returns true if a description says how its image behaves, and not only which software or Dockerfile it has. */
function describesBehaviour({ like, fields, behaviour }: Description): boolean {
  return like !== undefined || Object.keys({ ...fields, ...behaviour }).some((key) => key !== 'software');
}

/**
 * Maps a catalogue image to its definition without the settings from own-settings.json. Images that are described as
 * `like` it inherit from that definition.
 */
const shared = new WeakMap<ImageDefinition, ImageDefinition>();

/** The built-in images that catalogues without added entries have built so far, by name and tag. */
const usualImages = new Map<string, ImageDefinition>();
const maxUsualImages = 500;

/** The known images: the built-in entries and those that a user added. */
export class Catalogue {
  readonly #added = new Map<string, Description | ImageDefinition>();
  /** The entries being resolved. An entry that is `like` itself starts from the built-in one. */
  readonly #resolving = new Set<Description | ImageDefinition | ImageRecord>();
  /** The records by repository. */
  readonly #records = new Map<string, ImageRecord[]>();
  #names: readonly string[] | undefined;

  constructor(added: readonly (Description | ImageDefinition)[] = []) {
    for (const entry of added) {
      const { record, build } = entry as Partial<Description>;
      if (record) this.#addRecord(record);
      else if (!build || describesBehaviour(entry as Description)) this.#added.set(entry.name, entry);
    }
  }

  #addRecord(record: ImageRecord): void {
    const { repository } = parseReference(record.name);
    this.#records.set(repository, [...(this.#records.get(repository) ?? []), record]);
  }

  /** Returns what the manager, a registry and a Dockerfile say about an image, the strongest first. */
  recordsOf(reference: Reference): MatchedRecord[] {
    return matchRecords(this.#records.get(reference.repository) ?? [], reference);
  }

  get names(): readonly string[] {
    this.#names ??= [...new Set([...describedNames, ...this.#added.keys()])];
    return this.#names;
  }

  has(repository: string): boolean {
    return this.#added.has(repository) || catalogueEntries.has(plainName(repository));
  }

  /** Returns the described image of a name, or undefined if it is unknown. */
  find(repository: string, tag = 'latest'): ImageDefinition | undefined {
    const added = this.#added.get(`${repository}:${tag}`) ?? this.#added.get(repository);
    if (!added || this.#resolving.has(added)) return this.#undescribed(repository, tag);
    if (!('fields' in added)) return added;
    this.#resolving.add(added);
    try {
      const image = this.describe(added, repository, tag, this.#undescribed(repository, tag));
      return { ...image, described: added.fields, startTime: added.behaviour.readyAfter };
    } finally {
      this.#resolving.delete(added);
    }
  }

  /** Returns the described image of a name. An unknown image is assumed to be a working server. */
  get(repository: string, tag?: string): ImageDefinition {
    const found = this.find(repository, tag);
    if (found) return found;
    const assumed = withGuest(assumedImage(repository, tag));
    if (!assumed.unknown || tag === undefined || !namesDebian(tag)) return assumed;
    const image: ImageDefinition = { ...assumed, base: 'debian' };
    const ubuntu = ubuntuIn(tag);
    const files = ubuntu ? this.#builtIn('ubuntu', ubuntu)?.files : releaseFiles(image, tag);
    return files ? { ...image, files: { ...files, ...image.files } } : image;
  }

  /**
   * Builds an image from its description. Missing fields come from the image named in `like`, or else from the earlier
   * definition `before`. A description with its own command starts from the defaults instead.
   */
  describe(description: Description, repository: string, tag = 'latest', before?: ImageDefinition): ImageDefinition {
    const { like, fields } = description;
    const isAnother = fields.command !== undefined || fields.entrypoint !== undefined;
    const [parent = '', parentTag = tag] = like?.split(':') ?? [];
    const parentAt = (version?: string) => {
      const image = this.get(parent, version);
      return shared.get(image) ?? image;
    };
    const base =
      like === undefined
        ? isAnother
          ? defaultImage
          : (before ?? assumedImage(repository, tag))
        : // The tag is this image's version, not its parent's, so take the parent's variables without adapting them to the tag.
          { ...parentAt(parentTag), env: parentAt(like.split(':')[1]).env ?? [] };
    let image = adaptedToTag(extended(base, description), repository, tag);
    for (const variant of variantsOf(description, tag)) image = extended(image, variant);
    // Only `-onbuild` tags have ONBUILD triggers (TALK-21).
    const { onBuild, refuses, ...rest } = image;
    const refused = refuses?.filter(({ from }) => from === undefined || !isOlderVersion(tag, from));
    return {
      ...rest,
      ...(onBuild && tagHasWord(tag, 'onbuild') && { onBuild }),
      ...(refused && { refuses: refused }),
      name: repository,
    };
  }

  /** Returns the image that a Dockerfile builds under a name, or else the built-in one. */
  #undescribed(repository: string, tag: string): ImageDefinition | undefined {
    const record = this.#records
      .get(repository)
      ?.find(({ name, dockerfile }) => dockerfile && parseReference(name).tag === tag);
    if (!record?.dockerfile || this.#resolving.has(record)) return this.#builtIn(repository, tag);

    this.#resolving.add(record);
    try {
      const base = record.dockerfile.base === undefined ? undefined : parseReference(record.dockerfile.base);
      const parent = base && this.get(base.repository, base.tag);
      return imageOfDockerfile(repository, record.config, record.dockerfile, parent);
    } finally {
      this.#resolving.delete(record);
    }
  }

  #builtIn(repository: string, tag: string): ImageDefinition | undefined {
    // An added entry may replace the parent of a built-in image.
    const cache = this.#added.size === 0 ? usualImages : undefined;
    const name = `${repository}:${tag}`;
    const image = cache?.get(name) ?? this.#build(repository, tag);
    if (!image) return undefined;
    if (cache && cache.size < maxUsualImages) cache.set(name, image);

    // The guests may be installed after an image was cached.
    const own = withGuest(image);
    shared.set(own, shared.get(image) ?? image);
    return own;
  }

  #build(repository: string, given: string): ImageDefinition | undefined {
    // Treat any `ACCOUNT/get-started:partN` as the same image: readers of Docker's old tutorial all pushed one
    // application under their own accounts.
    const isTutorial = /^[\w-]+\/get-started:part\d$/.test(`${repository}:${given}`);
    const description = builtIn(isTutorial ? 'gordon/get-started' : repository);
    if (!description) return undefined;
    // An entry that has only variants applies only to those variants' tags, because some authors publish different
    // programs under one image name.
    if (!describesBehaviour(description) && variantsOf(description, given).length === 0) return undefined;
    const tag = resolveTag(repository, given, description.like);
    const described = withBuildTools(this.describe(description, repository, tag), tag);
    // A tag such as `v2` is this image's own version, not the version of the server that it is based on.
    const image =
      description.like?.includes(':') && /^v\d/.test(tag)
        ? described
        : withRuntime(withVersion(described, tag), described, tag);
    const release = releaseFiles(image, tag);
    const software = image.software && listedSoftware(description.name, given);
    const whole: ImageDefinition = {
      ...image,
      ...(release && { files: { ...release, ...image.files } }),
      ...(software && { software }),
      ...(description.like && software?.version === undefined && { env: withoutDataVersion(image) }),
      hasOtherTools: !listsToolsOf(image, tag),
    };
    const own = withOwnSettings(whole, tag, extended);
    shared.set(own, whole);
    return own;
  }
}
