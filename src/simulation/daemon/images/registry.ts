import { DaemonError } from '../../../api/errors';
import type { Reference } from '../../../formats/reference';
import { familiarName, parseReference } from '../../../formats/reference';
import { closestSpelling } from '../../../formats/spelling';
import { Random } from '../../runtime';
import { Catalogue, isDemo, withPlatforms } from './catalogue';
import { codenamedImages, invalidVersion, isElastic, tagWords, withOwnSystem } from './catalogue/tags';
import type { ImageDefinition } from './definition';
import type { Description } from './description';
import { readConfiguration, tcpPortsIn } from './image-configuration';

export interface Manifest {
  readonly definition: ImageDefinition;
  readonly reference: Reference;
  /** The `sha256:` ID of the image's configuration. */
  readonly id: string;
  /** The `sha256:` digest of the image's manifest. */
  readonly digest: string;
}

export type PushedImage = Pick<Manifest, 'definition' | 'id' | 'digest'>;

/**
 * The images that users tagged or pushed, by familiar name, or by digest if their tag has since moved to another image.
 * Null means that the image was never pushed.
 */
export type UserImages = Readonly<Record<string, PushedImage | null>>;

export interface RegistryOptions {
  /** How to treat image names that are in no catalogue: `any` accepts them, and `strict` rejects them. */
  readonly mode?: 'any' | 'strict';
  /** Entries that are added to the catalogue, or replace those of the same name. */
  readonly images?: readonly (Description | ImageDefinition)[];
}

/** The generator of image IDs. An ID depends only on the image's name, so every cluster shows the same IDs. */
const identities = new Random(0x1d5);

export function digestFromName(kind: string, name: string): string {
  return `sha256:${identities.stream(`${kind} ${name}`).hexId()}`;
}

/**
 * Returns true if an image may have this tag. Tags like `nginx:broken`, `nginx:9.9` and `redis:nosuch` are meant to
 * fail. Only official images' tags are known.
 */
function mayBeTag(repository: string, tag: string): boolean {
  if (/^v?99+\b|\.999/.test(tag) || meantToFail.test(tag) || invalidVersion.test(`${repository}:${tag}`)) return false;
  if (repository.includes('/') || codenamedImages.has(repository)) return true;
  // Reject version tags that start with `v`, such as `v1`, except for Consul, whose tags used to look like that.
  if (/\d/.test(tag)) return !/^v\d/.test(tag) || repository === 'consul';
  return tag.split(/[-_.]/).every((word) => tagWords.has(word));
}

/** Returns true if a tag looks like an upstream tag of the image, unlike a user's own `nginx:v1` or `httpd:1.0`. */
function isUsualTag(repository: string, tag: string, listed: readonly string[]): boolean {
  // Don't require a version tag to be in the catalogue, which lists only some versions.
  if (/^\d/.test(tag)) return mayBeTag(repository, tag);
  const start = (text: string) => text.split(/[-_.]/)[0]!;
  return tagWords.has(start(tag)) || listed.some((listedTag) => start(listedTag) === start(tag));
}

/** Matches image names that are obviously meant not to exist. Scripts use them to demonstrate a failed update. */
const meantToFail =
  /non-?exist|not-?exist|inexist|no-?such|^(?:bad|broken|fake|wrong)[/_-]image\b|(?:^|[/:_-])invalid(?:$|[/:_-])/;

/**
 * Makes an unknown image's container fail after starting if its tag suggests so, as in `acme/app:1.6-broken`. Scripts
 * use such tags to test rollbacks.
 */
function failingByTag(image: ImageDefinition, tag = ''): ImageDefinition {
  if (!/^(?:v?[\d.]*-|start-)?(?:bad|broken|buggy|crash(?:ing)?|fail(?:ing|ure)?|faulty)(?:-v?[\d.]+)?$/.test(tag))
    return image;
  const logs = `The simulation doesn't know ${image.name}:${tag}, and makes it fail because of its tag\n`;
  return { ...image, behaviour: { onTerm: 0, runsFor: 500_000, exitCode: 1, logs } };
}

/**
 * Returns true if a name is one letter away from a popular image's, like `ngnix` or the account in
 * `dockersample/visualizer`.
 */
function isMisspelt(repository: string, popular: readonly string[]): boolean {
  const [, first, rest] = /^([a-z]{5,})(\/[^/]+|)$/.exec(repository) ?? [];
  if (first === undefined) return false;
  // The first letter must match, so that `jruby` isn't treated as a typo.
  const alike = popular.filter(
    (name) => name[0] === first[0] && name.endsWith(rest ?? '') && name.replace(/^[a-z]+/, '') === rest,
  );
  return closestSpelling(repository, alike, 1) !== undefined;
}

/** Lets an unknown server answer on the ports that its image exposes. It still answers where its stack expects it. */
export function withRecordedPorts(image: ImageDefinition): ImageDefinition {
  const exposed = image.records?.flatMap(({ config }) => readConfiguration(config).exposedPorts ?? []) ?? [];
  if (!image.behaviour.anyPort || image.behaviour.listens || exposed.length === 0) return image;
  return { ...image, behaviour: { ...image.behaviour, listens: tcpPortsIn(exposed) } };
}

/** Registries in which users keep copies of Docker Hub's images under their own accounts. */
const mirrors = /^[^/]*\b(?:aliyuncs\.com|daocloud\.io|myhuaweicloud\.com|tencentyun\.com)\/|\/docker\.io\//;

/** The registry that all nodes pull from, with its injected faults. */
export class Registry {
  readonly #mode: 'any' | 'strict';
  readonly catalogue: Catalogue;
  readonly #manifests = new Map<string, Manifest>();
  readonly #byDigest = new Map<string, Manifest>();
  /** The images with their records, by name and real digest. */
  readonly #recorded = new Map<string, ImageDefinition>();
  /** The error text while the registry is unreachable, otherwise undefined. */
  down: string | undefined;
  /** Decides whether an image that wasn't pushed here exists. Without this callback, most names exist. */
  assumes: ((reference: Reference) => boolean) | undefined;
  /** The factor by which pulls are slowed down. */
  slowness = 1;
  /** The error text for every pull of an image, by familiar `repository:tag`. */
  readonly failures = new Map<string, string>();

  /**
   * Maps each image name that a user tagged in the cluster to the image pushed under that name to an outside registry,
   * or to null if none was pushed.
   */
  readonly #given = new Map<string, PushedImage | null>();
  /** All pushed images, by `repository@digest`. */
  readonly #pushed = new Map<string, PushedImage>();

  constructor(options: RegistryOptions = {}) {
    this.#mode = options.mode ?? 'any';
    this.catalogue = new Catalogue(options.images);
  }

  get given(): UserImages {
    return Object.fromEntries(this.#given);
  }

  restoreGiven(given: UserImages): void {
    for (const [name, image] of Object.entries(given)) this.#give(name, image);
  }

  #give(name: string, image: PushedImage | null): void {
    this.#given.set(name, image);
    if (image) this.#pushed.set(`${parseReference(name).repository}@${image.digest}`, image);
  }

  /**
   * Notes that an image was tagged on a machine, or failed to build under this name. Other machines can't pull it until
   * it is pushed.
   */
  noteLocalName(name: string): void {
    const { repository, tag = 'latest' } = parseReference(name);
    if (this.#given.has(name)) return;
    const listed = this.catalogue.find(repository);
    if (!listed || (listed.tags && !isUsualTag(repository, tag, listed.tags))) this.#given.set(name, null);
  }

  /**
   * Returns true if a digest belongs to the placeholder image that was assumed for a name before a user built that
   * image. Applies only to names without an account, which would have no digest with real Docker.
   */
  wasAssumed(reference: Reference): boolean {
    const name = familiarName(reference);
    return (
      this.#given.get(name) === null && !name.includes('/') && reference.digest === digestFromName('manifest', name)
    );
  }

  /** Records a push. The image that had the tag before stays available by its digest. */
  recordPush(name: string, image: PushedImage): void {
    const before = this.#given.get(name);
    if (before && before.digest !== image.digest)
      this.#give(`${parseReference(name).repository}@${before.digest}`, before);
    this.#give(name, image);
  }

  hasPushed(repository: string): boolean {
    return [...this.#pushed.keys()].some((name) => name.startsWith(`${repository}@`));
  }

  get repositories(): readonly string[] {
    return this.catalogue.names;
  }

  /** Looks up an image by name without checking whether the registry is reachable. */
  known(reference: Reference): Manifest | undefined {
    const manifest = this.#find(reference);
    // An image that was built in the simulation is no longer the one that the records describe.
    if (!manifest || (manifest.definition.steps && !manifest.definition.parent)) return manifest;

    const definition = this.#withRecords(manifest.definition, reference);
    return definition === manifest.definition ? manifest : { ...manifest, definition };
  }

  /** Returns the image of a name before any push, also if this registry would refuse that name. */
  definitionOf(reference: Reference): ImageDefinition {
    const { repository, tag } = reference;
    const image = this.#unpushed(reference, familiarName(reference)) ?? this.catalogue.get(repository, tag);
    return this.#withRecords(image, reference);
  }

  #withRecords(image: ImageDefinition, reference: Reference): ImageDefinition {
    // A digest that this registry made up says nothing about the real image.
    const isMadeUp =
      reference.digest !== undefined && reference.digest === digestFromName('manifest', familiarName(reference));
    const records = this.catalogue.recordsOf(isMadeUp ? { ...reference, digest: undefined } : reference);
    if (records.length === 0) return image;

    const key = `${familiarName(reference)} ${isMadeUp ? undefined : reference.digest}`;
    const recorded = this.#recorded.get(key) ?? withRecordedPorts({ ...image, records });
    this.#recorded.set(key, recorded);
    return recorded;
  }

  #find(reference: Reference): Manifest | undefined {
    const name = familiarName(reference);
    const given = this.#pushed.get(`${reference.repository}@${reference.digest}`) ?? this.#given.get(name);
    // Return the pushed image, unless a service still asks for the digest of the image that was assumed before the
    // first push.
    if (given && reference.digest !== digestFromName('manifest', name)) return { ...given, reference };
    if (given === null) return undefined;
    const found = this.#manifests.get(name);
    if (found) return this.#pinned(found, reference);
    if (reference.digest !== undefined && reference.tag === undefined) {
      const manifest = this.#byDigest.get(`${reference.repository}@${reference.digest}`);
      if (manifest) return manifest;
    }
    const definition = this.#unpushed(reference, name);
    if (!definition) return undefined;
    const manifest: Manifest = {
      definition,
      reference,
      id: digestFromName('image', name),
      digest: reference.tag === undefined ? reference.digest! : digestFromName('manifest', name),
    };
    this.#manifests.set(name, manifest);
    this.#byDigest.set(`${reference.repository}@${manifest.digest}`, manifest);
    return this.#pinned(manifest, reference);
  }

  /** Returns the image that this registry has under a name without any push, or undefined if it refuses the name. */
  #unpushed(reference: Reference, name: string): ImageDefinition | undefined {
    const { repository, tag } = reference;
    // An image ID can refer only to a local image, never to one in a registry.
    if (repository === 'sha256' && /^[a-f0-9]{64}$/.test(tag ?? '')) return undefined;
    if (tag === 'latest' && isElastic.test(repository)) return undefined;
    const newest = this.catalogue.find(repository, tag);
    // A reference with only a digest may be any version of the image, so reject only the settings that all its versions
    // reject.
    const listed =
      newest?.refuses && tag === undefined
        ? { ...newest, refuses: newest.refuses.filter(({ from }) => !from) }
        : newest;
    if (!listed?.tags && meantToFail.test(listed ? (tag ?? '') : name)) return undefined;
    if (
      !listed &&
      (this.#mode === 'strict' || isMisspelt(repository, this.repositories) || this.#isUserRepository(repository))
    )
      return undefined;
    if (listed?.tags && tag !== undefined && !mayBeTag(repository, tag) && !listed.tags.includes(tag)) return undefined;
    if (listed?.tags && this.#mode === 'strict' && reference.tag !== undefined) {
      if (reference.tag !== 'latest' && !listed.tags.includes(reference.tag)) return undefined;
    }
    const definition =
      listed ?? this.#mirroredImage(reference) ?? failingByTag(this.catalogue.get(repository, tag), tag);
    return withPlatforms(withOwnSystem(definition, tag), name);
  }

  /**
   * Returns true if a user tagged an image with this repository name and the name has no account part. No registry then
   * has other tags of that repository.
   */
  #isUserRepository(repository: string): boolean {
    return !repository.includes('/') && [...this.#given.keys()].some((name) => name.startsWith(`${repository}:`));
  }

  /**
   * Returns the manifest for a reference with a digest. An unknown digest is assumed to belong to an earlier image of
   * the same name.
   */
  #pinned(manifest: Manifest, { repository, digest }: Reference): Manifest {
    if (digest === undefined || digest === manifest.digest || this.#mode === 'strict') return manifest;
    const key = `${repository}@${digest}`;
    const known = this.#byDigest.get(key) ?? { ...manifest, id: digestFromName('image', key), digest };
    this.#byDigest.set(key, known);
    return known;
  }

  /**
   * Returns the image that a name at another registry most likely mirrors, as for `localhost:5000/nginx` or
   * `mirror.example/hub/prom/prometheus`.
   */
  #mirroredImage({ repository, tag }: Reference): ImageDefinition | undefined {
    const path = /^(?:localhost|[^/]*[.:][^/]*)\/(.+)$/.exec(repository)?.[1]?.split('/') ?? [];
    const isOfficial = path.length === 1 || path.at(-2) === 'library' || mirrors.test(repository);
    const found =
      this.catalogue.find(path.slice(-2).join('/'), tag) ??
      (isOfficial ? this.catalogue.find(path.at(-1)!, tag) : undefined);
    // A language's image, such as `python`, does nothing by itself, so assume that a user's image of that name contains
    // an application.
    const isLanguage = found?.behaviour.runsFor !== undefined && !/sh$/.test(found.command?.[0] ?? '');
    if (repository.includes('/library/') || !found) return found;
    // A user's own `ubuntu`, under an account or with a custom tag, may have added programs.
    const isChanged = isOfficial && (path.length > 1 || !mayBeTag(found.name, tag ?? 'latest'));
    return isLanguage ? undefined : isChanged ? { ...found, anyTool: true } : found;
  }

  /** Finds the known image with this name, or else with this command. Falls back to a plain server. */
  similarImage(name: string | undefined, command: readonly string[]): ImageDefinition {
    const { repository, tag } = name === undefined ? { repository: '' } : parseReference(name);
    const named = this.catalogue.find(repository, tag);
    if (named) return named;
    const line = command.join(' ');
    // Demo images are skipped, since commands such as `node app.js` start countless other programs.
    for (const other of line === '' ? [] : this.repositories.filter((repository) => !isDemo(repository))) {
      const image = this.catalogue.get(other);
      if ([...(image.entrypoint ?? []), ...(image.command ?? [])].join(' ') === line) return image;
    }
    return { ...this.catalogue.get(repository || 'loaded'), unknown: false };
  }

  /** Returns an image's manifest, or throws the engine's pull error. */
  resolve(reference: Reference): Manifest {
    if (this.down !== undefined) throw new DaemonError('system', this.down);
    const failure = this.failures.get(familiarName(reference));
    if (failure !== undefined) throw new DaemonError('system', failure);
    const manifest = this.known(reference);
    const isPushed = this.#pushed.has(`${reference.repository}@${manifest?.digest}`);
    if (manifest && (isPushed || (this.assumes?.(reference) ?? true))) return manifest;
    if (this.catalogue.has(reference.repository) || (manifest && this.hasPushed(reference.repository))) {
      throw new DaemonError(
        'not found',
        `manifest for ${familiarName(reference)} not found: manifest unknown: manifest unknown`,
      );
    }
    const own = /^(?:localhost|127\.[\d.]+)(?::\d+)?(?=\/)/.exec(reference.repository)?.[0];
    if (own !== undefined) {
      const address = own.replace('localhost', '127.0.0.1');
      throw new DaemonError('system', `Get "http://${own}/v2/": dial tcp ${address}: connect: connection refused`);
    }
    throw new DaemonError(
      'not found',
      `pull access denied for ${reference.repository}, repository does not exist or may require 'docker login': denied: requested access to the resource is denied`,
    );
  }
}
