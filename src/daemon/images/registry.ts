import { DaemonError } from '../../api/errors';
import type { Reference } from '../../formats/reference';
import { familiarName, parseReference } from '../../formats/reference';
import { closest } from '../../formats/spelling';
import { Random } from '../../sim';
import { Catalogue, isDemo, withPlatforms } from './catalogue';
import { isElastic, named, noVersion, tagWords, withOwnSystem } from './catalogue/tags';
import type { ImageDefinition } from './definition';
import type { Description } from './description';

/** What a registry says about one image name. */
export interface Manifest {
  readonly definition: ImageDefinition;
  readonly reference: Reference;
  /** `sha256:` ID of the image's configuration. */
  readonly id: string;
  /** `sha256:` digest of its manifest. */
  readonly digest: string;
}

/** An image that was pushed, as it is stored. */
export type PushedImage = Pick<Manifest, 'definition' | 'id' | 'digest'>;

/** By familiar name, or by digest after its tag has moved on; null: it is on the machines that have it and nowhere else. */
export type GivenImages = Readonly<Record<string, PushedImage | null>>;

export interface RegistryOptions {
  /** `any`: names that are in no catalogue are accepted; `strict`: they are refused. */
  readonly mode?: 'any' | 'strict';
  /** Entries that are added to the catalogue, or replace those of the same name. */
  readonly images?: readonly (Description | ImageDefinition)[];
}

/** IDs depend on the name alone, so that every cluster shows the same ones. */
const identities = new Random(0x1d5);

export function identity(kind: string, name: string): string {
  return `sha256:${identities.stream(`${kind} ${name}`).hexId()}`;
}

/** Whether an image may have a tag: `nginx:broken`, `nginx:9.9` and `redis:nosuch` are there to fail. Only tags of official images are known. */
function mayBeTag(repository: string, tag: string): boolean {
  if (/^v?99+\b|\.999/.test(tag) || meantToFail.test(tag) || noVersion.test(`${repository}:${tag}`)) return false;
  if (repository.includes('/') || named.has(repository)) return true;
  // Consul is the only other official image whose tags began with a `v`.
  if (/\d/.test(tag)) return !/^v\d/.test(tag) || repository === 'consul';
  return tag.split(/[-_.]/).every((word) => tagWords.has(word));
}

/** Whether a tag begins as those of an image's makers do. Users call their own `nginx:v1` and `httpd:1.0`. */
function isUsualTag(repository: string, tag: string, listed: readonly string[]): boolean {
  // The catalogue lists only some versions.
  if (/^\d/.test(tag)) return mayBeTag(repository, tag);
  const start = (one: string) => one.split(/[-_.]/)[0]!;
  return tagWords.has(start(tag)) || listed.some((one) => start(one) === start(tag));
}

/** Names that say that there is no such image, with which scripts try a failed update. */
const meantToFail =
  /non-?exist|not-?exist|inexist|no-?such|^(?:bad|broken|fake|wrong)[/_-]image\b|(?:^|[/:_-])invalid(?:$|[/:_-])/;

/** An image that isn't described fails after its start when its tag says so: scripts try a rollback with `acme/app:1.6-broken`. */
function asTagSays(image: ImageDefinition, tag = ''): ImageDefinition {
  if (!/^(?:v?[\d.]*-|start-)?(?:bad|broken|buggy|crash(?:ing)?|fail(?:ing|ure)?|faulty)(?:-v?[\d.]+)?$/.test(tag))
    return image;
  const logs = `The simulation doesn't know ${image.name}:${tag}, and lets it fail as its tag says\n`;
  return { ...image, behaviour: { onTerm: 0, runsFor: 500_000, exitCode: 1, logs } };
}

/** Whether one letter sets a name apart from a popular image's: `ngnix`, and the owner in `dockersample/visualizer`. */
function isMisspelt(repository: string, popular: readonly string[]): boolean {
  const [, first, rest] = /^([a-z]{5,})(\/[^/]+|)$/.exec(repository) ?? [];
  if (first === undefined) return false;
  // `jruby` isn't a mistake.
  const alike = popular.filter((name) => name[0] === first[0] && name.replace(/^[a-z]+/, '') === rest);
  return closest(repository, alike, 1) !== undefined;
}

/** Registries in which people keep copies of Docker Hub's images below an account of their own. */
const mirrors = /^[^/]*\b(?:aliyuncs\.com|daocloud\.io|myhuaweicloud\.com|tencentyun\.com)\/|\/docker\.io\//;

/** The registry that all nodes pull from, with its faults. */
export class Registry {
  readonly #mode: 'any' | 'strict';
  readonly catalogue: Catalogue;
  readonly #manifests = new Map<string, Manifest>();
  readonly #byDigest = new Map<string, Manifest>();
  /** Text of the error while the registry cannot be reached; undefined while all is well. */
  down: string | undefined;
  /** Decides whether an image exists that wasn't pushed here. Without it, most names do. */
  assumes: ((reference: Reference) => boolean) | undefined;
  /** Pulls take this many times as long. */
  slowness = 1;
  /** Familiar `repository:tag` -> error text of every pull of it. */
  readonly failures = new Map<string, string>();

  /** Names that images were given in the cluster, and what was pushed under them to a registry of the world. */
  readonly #given = new Map<string, PushedImage | null>();
  /** All that was pushed, by `repository@digest`. */
  readonly #pushed = new Map<string, PushedImage>();

  constructor(options: RegistryOptions = {}) {
    this.#mode = options.mode ?? 'any';
    this.catalogue = new Catalogue(options.images);
  }

  get given(): GivenImages {
    return Object.fromEntries(this.#given);
  }

  restoreGiven(given: GivenImages): void {
    for (const [name, image] of Object.entries(given)) this.#give(name, image);
  }

  #give(name: string, image: PushedImage | null): void {
    this.#given.set(name, image);
    if (image) this.#pushed.set(`${parseReference(name).repository}@${image.digest}`, image);
  }

  /** An image got a name on a machine, or failed to be built under it. Unless it is pushed, no other machine can pull it. */
  named(name: string): void {
    const { repository, tag = 'latest' } = parseReference(name);
    if (this.#given.has(name)) return;
    const listed = this.catalogue.find(repository);
    if (!listed || (listed.tags && !isUsualTag(repository, tag, listed.tags))) this.#given.set(name, null);
  }

  /** Whether a digest is of the image that was assumed before a user built it. Without an account in its name, a real one has no digest. */
  wasAssumed(reference: Reference): boolean {
    const name = familiarName(reference);
    return this.#given.get(name) === null && !name.includes('/') && reference.digest === identity('manifest', name);
  }

  /** A registry keeps the image that had the tag before, by its digest. */
  pushed(name: string, image: PushedImage): void {
    const before = this.#given.get(name);
    if (before && before.digest !== image.digest)
      this.#give(`${parseReference(name).repository}@${before.digest}`, before);
    this.#give(name, image);
  }

  hasPushed(repository: string): boolean {
    return [...this.#pushed.keys()].some((name) => name.startsWith(`${repository}@`));
  }

  /** The repositories of the catalogue. */
  get repositories(): readonly string[] {
    return this.catalogue.names;
  }

  /** What the registry has under a name, without asking whether it can be reached; undefined: nothing. */
  known(reference: Reference): Manifest | undefined {
    const name = familiarName(reference);
    const given = this.#pushed.get(`${reference.repository}@${reference.digest}`) ?? this.#given.get(name);
    // A service may have the digest of the image that was assumed before the first push.
    if (given && reference.digest !== identity('manifest', name)) return { ...given, reference };
    if (given === null) return undefined;
    const found = this.#manifests.get(name);
    if (found) return this.#pinned(found, reference);
    if (reference.digest !== undefined && reference.tag === undefined) {
      const manifest = this.#byDigest.get(`${reference.repository}@${reference.digest}`);
      if (manifest) return manifest;
    }
    const { repository, tag } = reference;
    // The ID of an image means one that is on the machine.
    if (repository === 'sha256' && /^[a-f0-9]{64}$/.test(tag ?? '')) return undefined;
    if (tag === 'latest' && isElastic.test(repository)) return undefined;
    const newest = this.catalogue.find(repository, tag);
    // A digest alone may mean any version, so only that is refused which all versions refuse.
    const listed =
      newest?.refuses && tag === undefined
        ? { ...newest, refuses: newest.refuses.filter(({ from }) => !from) }
        : newest;
    if (!listed?.tags && meantToFail.test(listed ? (tag ?? '') : name)) return undefined;
    if (!listed && (this.#mode === 'strict' || isMisspelt(repository, this.repositories) || this.#isOwn(repository)))
      return undefined;
    if (listed?.tags && tag !== undefined && !mayBeTag(repository, tag) && !listed.tags.includes(tag)) return undefined;
    if (listed?.tags && this.#mode === 'strict' && reference.tag !== undefined) {
      if (reference.tag !== 'latest' && !listed.tags.includes(reference.tag)) return undefined;
    }
    const definition = listed ?? this.#copied(reference) ?? asTagSays(this.catalogue.get(repository, tag), tag);
    const manifest: Manifest = {
      definition: withPlatforms(withOwnSystem(definition, tag), name),
      reference,
      id: identity('image', name),
      digest: reference.tag === undefined ? reference.digest! : identity('manifest', name),
    };
    this.#manifests.set(name, manifest);
    this.#byDigest.set(`${reference.repository}@${manifest.digest}`, manifest);
    return this.#pinned(manifest, reference);
  }

  /** Whether a user gave this name to an image. Without an account in it, no registry has other tags of it. */
  #isOwn(repository: string): boolean {
    return !repository.includes('/') && [...this.#given.keys()].some((name) => name.startsWith(`${repository}:`));
  }

  /** A digest that somebody wrote down elsewhere is taken to be that of an earlier image of the same name. */
  #pinned(manifest: Manifest, { repository, digest }: Reference): Manifest {
    if (digest === undefined || digest === manifest.digest || this.#mode === 'strict') return manifest;
    const key = `${repository}@${digest}`;
    const known = this.#byDigest.get(key) ?? { ...manifest, id: identity('image', key), digest };
    this.#byDigest.set(key, known);
    return known;
  }

  /** The image that a name at another registry is most likely a copy of: `localhost:5000/nginx`, `mirror.example/hub/prom/prometheus`. */
  #copied({ repository, tag }: Reference): ImageDefinition | undefined {
    const path = /^(?:localhost|[^/]*[.:][^/]*)\/(.+)$/.exec(repository)?.[1]?.split('/') ?? [];
    const isOfficial = path.length === 1 || path.at(-2) === 'library' || mirrors.test(repository);
    const found =
      this.catalogue.find(path.slice(-2).join('/'), tag) ??
      (isOfficial ? this.catalogue.find(path.at(-1)!, tag) : undefined);
    // A language does nothing by itself: who calls an image of their own so has an application in it.
    const isLanguage = found?.behaviour.runsFor !== undefined && !/sh$/.test(found.command?.[0] ?? '');
    if (repository.includes('/library/') || !found) return found;
    // Somebody's own `ubuntu`, below an account or with a tag of their own, has the programs that they added.
    const isChanged = isOfficial && (path.length > 1 || !mayBeTag(found.name, tag ?? 'latest'));
    return isLanguage ? undefined : isChanged ? { ...found, anyTool: true } : found;
  }

  /** What is known of an image by its name, or by the command that it runs; a plain server where neither says anything. */
  like(name: string | undefined, command: readonly string[]): ImageDefinition {
    const { repository, tag } = name === undefined ? { repository: '' } : parseReference(name);
    const named = this.catalogue.find(repository, tag);
    if (named) return named;
    const line = command.join(' ');
    // Commands of demos, such as `node app.js`, start countless other programs.
    for (const other of line === '' ? [] : this.repositories.filter((one) => !isDemo(one))) {
      const image = this.catalogue.get(other);
      if ([...(image.entrypoint ?? []), ...(image.command ?? [])].join(' ') === line) return image;
    }
    return { ...this.catalogue.get(repository || 'loaded'), unknown: false };
  }

  /** Asks for an image; throws the engine's pull error. */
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
