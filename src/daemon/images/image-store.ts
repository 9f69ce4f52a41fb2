import type { Architecture, ContainerConfig } from '../../api';
import { platformText } from '../../api';
import { DaemonError } from '../../api/errors';
import type { Reference } from '../../formats/reference';
import { familiarName, parseReference } from '../../formats/reference';
import type { Micros, Random } from '../../sim';
import { millisecond, second } from '../../sim';
import type { EventLog } from '../events/event-log';
import { cachedSteps } from './build-cache';
import { containerdPullError } from './containerd-words';
import type { ImageDefinition } from './definition';
import type { OwnRegistries } from './own-registry';
import { anonymousRefusal, logInToOwn, loginImage, pulledFromOwn, pushedToOwn, tagsInOwn } from './own-registry';
import type { Manifest, Registry } from './registry';
import { identity } from './registry';
import type { ImageUser, RemovalStep } from './removal';
import { partsOf, planContainerdRemoval, planRemoval } from './removal';

/** What `docker commit` says of an image. */
export interface Commit {
  readonly parent: LocalImage;
  readonly comment: string;
  readonly author: string;
  /** The container, as it was then. */
  readonly container: { readonly id: string; readonly argv: readonly string[]; readonly config: ContainerConfig };
}

/** An image that is on a node. */
export interface LocalImage {
  /** `sha256:...` */
  readonly id: string;
  /** Of one that was made of a container. */
  readonly commit?: Commit;
  readonly definition: ImageDefinition;
  /** `repository:tag`; several names may stand for one image. */
  tags: readonly string[];
  /** `repository@sha256:...` */
  digests: readonly string[];
  /** Processors other than the machine's for which it was pulled as well. */
  variants?: readonly Architecture[];
}

/** An image as it is stored. */
export interface StoredImage extends Omit<LocalImage, 'commit'> {
  /** Names by which it is found besides its tags and digests. */
  readonly names?: readonly string[];
  readonly commit?: Omit<Commit, 'parent'> & { readonly parent: StoredImage };
}

/** An image that isn't in a store, as it is stored. */
export function storedImage({ commit, ...image }: LocalImage): StoredImage {
  return { ...image, ...(commit && { commit: { ...commit, parent: storedImage(commit.parent) } }) };
}

/** An image that is on its way. */
export interface PullTransfer {
  readonly imageID: string;
  /** Bytes. */
  readonly size: number;
  /** Time until it is here. */
  readonly duration: Micros;
}

export type PullResult =
  | { readonly image: LocalImage; readonly fresh: boolean; readonly digest: string }
  | { readonly error: DaemonError };

interface Clock {
  readonly now: Micros;
  after(delay: Micros, run: () => void): { cancel(): void };
}

/** A registry with a port of its own is of people who need no account there. */
const namesPort = /^[^/]+:\d+\//;

/** The images of one node: what was pulled, under which names (ORCH-114). */
export class ImageStore {
  /** Images whose last pull failed for want of a login. */
  readonly refusedLogins = new Set<string>();
  readonly #images = new Map<string, LocalImage>();
  readonly #names = new Map<string, LocalImage>();
  /** Pulls under way, by familiar name: who asks again waits for the same one. */
  readonly #pulls = new Map<string, ((result: PullResult) => void)[]>();
  readonly architecture: Architecture;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #events: EventLog;
  readonly #containerd: boolean;
  readonly #own: OwnRegistries;

  constructor(
    readonly registry: Registry,
    options: {
      readonly clock: Clock;
      readonly random: Random;
      readonly events: EventLog;
      /** What the machine can run; `amd64` when absent. */
      readonly architecture?: Architecture;
      /** Images are in containerd's store: the digest of an image is its ID, and none is without one. */
      readonly containerd?: boolean;
      /** Reaches registries that run in the cluster. */
      readonly own?: OwnRegistries;
    },
  ) {
    this.#own = options.own ?? { ask: () => undefined, mayBePlain: () => true };
    this.#containerd = options.containerd ?? false;
    this.architecture = options.architecture ?? 'amd64';
    this.#clock = options.clock;
    this.#random = options.random;
    this.#events = options.events;
  }

  get state(): readonly StoredImage[] {
    const more = new Map<LocalImage, string[]>();
    for (const [name, image] of this.#names) {
      if (image.tags.includes(name) || image.digests.includes(name)) continue;
      more.set(image, [...(more.get(image) ?? []), name]);
    }
    return this.list().map((image) => {
      const names = more.get(image);
      return { ...storedImage(image), ...(names && { names }) };
    });
  }

  /** Takes over an image that was stored. */
  restore(stored: StoredImage): LocalImage {
    const { names = [] } = stored;
    const image = this.restored(stored);
    this.#images.set(image.id, image);
    for (const name of [...image.tags, ...image.digests, ...names]) this.#names.set(name, image);
    return image;
  }

  /** An image that was stored, but isn't to be found here. */
  restored({ names: _, commit, ...image }: StoredImage): LocalImage {
    if (!commit) return { ...image };
    const there = this.#images.get(commit.parent.id);
    // One that was removed has no names, though it may have come again since.
    const same = there?.tags.join() === commit.parent.tags.join();
    const parent = there && same ? there : this.restored(commit.parent);
    return { ...image, commit: { ...commit, parent } };
  }

  /** Forgets the images of a new engine. */
  clear(): void {
    this.#images.clear();
    this.#names.clear();
  }

  get size(): number {
    return this.#images.size;
  }

  list(): readonly LocalImage[] {
    return [...this.#images.values()];
  }

  /** Puts an image there as if it had always been; for nodes that begin with images. */
  preload(name: string): void {
    const manifest = this.registry.known(parseReference(name));
    if (manifest) this.#keep(manifest);
  }

  /** Puts an image there that came from no registry, under these names. */
  add(
    definition: ImageDefinition,
    names: readonly string[],
    id = `sha256:${this.#random.newHexId('image')}`,
    commit?: Commit,
  ): LocalImage {
    let image = this.#images.get(id);
    if (!image) {
      image = { id, definition, tags: [], digests: [], ...(commit ? { commit } : {}) };
      this.#images.set(id, image);
    }
    for (const name of names) this.tag(image, name);
    return image;
  }

  /** Takes an image away that nobody was to see. */
  forget(image: LocalImage): void {
    this.#images.delete(image.id);
  }

  /** By name, digest, ID or ID prefix; undefined when it is not here. */
  find(name: string): LocalImage | undefined {
    const id = name.startsWith('sha256:') ? name.slice(7) : name;
    const mayBeId = /^[0-9a-f]{1,64}$/.test(id);
    if (mayBeId) {
      const exact = this.#images.get(`sha256:${id}`);
      if (exact) return exact;
    }
    let reference: Reference | undefined;
    try {
      reference = parseReference(name);
    } catch {
      reference = undefined;
    }
    if (reference) {
      const { repository, digest } = reference;
      const isByName = digest === undefined || this.registry.wasAssumed(reference);
      const found =
        (isByName && this.#names.get(familiarName(reference))) || this.#names.get(`${repository}@${digest}`);
      if (found) return found;
    }
    if (!mayBeId) return undefined;
    const matches = [...this.#images.values()].filter((image) => image.id.startsWith(`sha256:${id}`));
    return matches.length === 1 ? matches[0] : undefined;
  }

  /** What a registry has under a name: one that runs in the cluster, else the one of the world. Throws the engine's pull error. */
  resolve(reference: Reference): Manifest {
    return pulledFromOwn(reference, this.#own) ?? this.registry.resolve(reference);
  }

  /** The tags that were pushed to a repository. The simulation doesn't know all tags of the others. */
  pushedTags(reference: Reference): readonly string[] {
    const start = `${reference.repository}:`;
    const names = Object.entries(this.registry.given).filter(([name, image]) => image && name.startsWith(start));
    return tagsInOwn(reference, this.#own) ?? names.map(([name]) => name.slice(start.length)).sort();
  }

  /** Whether a registry has an image under one of its digests. A new one in the cluster hasn't, and containerd gives each name a digest. */
  isInRegistry({ tags }: LocalImage, pinned: Reference): boolean {
    try {
      if (pulledFromOwn(pinned, this.#own) || !this.#containerd) return true;
    } catch {
      return false;
    }
    return tags
      .map(parseReference)
      .some((tag) => tag.repository === pinned.repository && this.registry.known(tag)?.digest === pinned.digest);
  }

  /** Throws when a registry that runs in the cluster refuses an account, `NAME:PASSWORD`. */
  logIn(server: string, account: string): void {
    logInToOwn(server, account, this.#own, this.registry.failures.get(loginImage(server)));
  }

  /** Gives an image to a registry, and its digest there; undefined where only people with an account may. Throws its refusal. */
  push(image: LocalImage, reference: Reference, authorization: string | undefined): string | undefined {
    const { id, definition } = image;
    const given = this.#containerd ? id : identity('pushed', id);
    let digest = pushedToOwn(image, given, reference, this.#own, authorization);
    if (
      !digest &&
      (authorization || namesPort.test(reference.repository)) &&
      this.registry.down === undefined &&
      // Nobody may write among the official images.
      reference.repository.includes('/') &&
      !this.registry.catalogue.has(reference.repository)
    ) {
      this.registry.pushed(familiarName(reference), { id, definition, digest: given });
      digest = given;
    }
    const pinned = `${reference.repository}@${digest}`;
    if (digest && !image.digests.includes(pinned)) {
      image.digests = [...image.digests, pinned];
      this.#names.set(pinned, image);
    }
    return digest;
  }

  /** As `find`; throws 404 `No such image: <name with tag>`, and 400 for what names no image. */
  get(name: string): LocalImage {
    const image = this.find(name);
    if (image) return image;
    const shown = /^(?:sha256:)?[0-9a-f]{64}$/.test(name) ? name : familiarName(parseReference(name));
    throw new DaemonError('not found', `No such image: ${name.includes('@') ? name : shown}`);
  }

  /**
   * Pulls an image in virtual time: long when it is not here yet, short when the registry only confirms it.
   * `done` is called once; before it, `found` when the registry has said what there is and bytes begin to come. The
   * result takes both listeners away; the pull itself goes on.
   */
  pull(
    name: string,
    done: (result: PullResult) => void,
    found: (transfer: PullTransfer) => void = () => {},
    variant?: Architecture,
    isAnonymous = false,
  ): () => void {
    let listener: ((result: PullResult) => void) | undefined = done;
    const stop = () => {
      listener = undefined;
    };
    const tell = (result: PullResult) => listener?.(result);
    let reference: Reference;
    try {
      reference = parseReference(name);
    } catch (error) {
      const refused = error as DaemonError;
      this.#clock.after(0, () => tell({ error: refused }));
      return stop;
    }
    // A pull without a login may fail where one with a login works. Docker Hub has no private images here.
    const mayBeRefused = isAnonymous && /^[^/]*[.:][^/]*\//.test(familiarName(reference));
    const key = [familiarName(reference), reference.digest, variant, mayBeRefused].join(' ');
    const underway = this.#pulls.get(key);
    if (underway) {
      underway.push(tell);
      return stop;
    }
    this.#pulls.set(key, [tell]);
    const finish = (result: PullResult) => {
      const listeners = this.#pulls.get(key) ?? [];
      this.#pulls.delete(key);
      for (const one of listeners) one(result);
    };
    const ask = this.#random.integer(80, 250) * millisecond * this.registry.slowness;
    this.#clock.after(ask, () => {
      let manifest: Manifest;
      try {
        const refusal = isAnonymous && anonymousRefusal(reference, this.#own);
        this.refusedLogins[refusal ? 'add' : 'delete'](name);
        if (refusal) throw refusal;
        manifest = this.resolve(reference);
        if (!variant) this.#checkPlatform(manifest.definition);
      } catch (error) {
        const refusal = error as DaemonError;
        const isDown = this.registry.down !== undefined;
        finish({ error: this.#containerd ? containerdPullError(refusal, reference, isDown) : refusal });
        return;
      }
      const there = this.#images.get(this.#idOf(manifest));
      const fresh = !there || (variant !== undefined && !there.variants?.includes(variant));
      const end = () => {
        // A pull by digest, as that of a task, gives no tag. The registry remembers the name that it heard first.
        const image = this.#keep(this.#containerd ? manifest : { ...manifest, reference });
        if (variant && !image.variants?.includes(variant)) image.variants = [...(image.variants ?? []), variant];
        this.#events.emit('image', 'pull', familiarName(reference), { name: reference.repository });
        finish({ image, fresh, digest: manifest.digest });
      };
      if (!fresh) {
        end();
        return;
      }
      const duration = this.#transferTime(manifest.definition.size);
      if (listener) found({ imageID: this.#idOf(manifest), size: manifest.definition.size, duration });
      this.#clock.after(duration, end);
    });
    return stop;
  }

  #checkPlatform({ platforms }: ImageDefinition): void {
    if (!platforms || platforms.includes(this.architecture)) return;
    const own = platformText(this.architecture);
    throw new DaemonError('not found', `no matching manifest for ${own} in the manifest list entries`);
  }

  /** The machine lost power: pulls that were under way never end, and whoever asks again starts a new one. */
  powerCut(): void {
    this.#pulls.clear();
  }

  /** Adds a name to an image. */
  tag(image: LocalImage, name: string): void {
    const reference = parseReference(name);
    if (reference.repository === 'sha256')
      throw new DaemonError('invalid', 'refusing to create an ambiguous tag using digest algorithm as name');
    const familiar = familiarName(reference);
    this.#name(image, familiar);
    if (this.#containerd) this.#pin(image, reference.repository);
    this.registry.named(familiar);
    this.#events.emit('image', 'tag', image.id, { name: familiar });
  }

  /** Whether `docker commit` has made another image of this one, which needs it. */
  isParent({ id }: LocalImage): boolean {
    return !this.#containerd && this.list().some(({ commit }) => commit?.parent.id === id);
  }

  /**
   * Removes a name, and with the last one the image and its parents that have no name or use. `users` are the containers of
   * it: `running` decides the text. Answers as `DELETE /images/{name}`.
   */
  remove(name: string, force: boolean, users: (image: LocalImage) => ImageUser | undefined): RemovalStep[] {
    const image = this.get(name);
    const plan = this.#containerd ? planContainerdRemoval : planRemoval;
    const user = users(image);
    const { tags, whole } = plan(image, name, force, user, this.isParent(image));
    const result: RemovalStep[] = [];
    for (const tag of tags) {
      this.#names.delete(tag);
      result.push({ Untagged: tag });
      this.#events.emit('image', 'untag', image.id, { name: this.#containerd ? tag : image.id });
    }
    image.tags = image.tags.filter((tag) => !tags.includes(tag));
    if (this.#containerd) this.#forgetDigests(image, tags);
    else if (!whole) result.push(...this.#forgetDigests(image, tags).map((digest) => ({ Untagged: digest })));
    if (!whole) return result;
    for (const digest of image.digests) {
      this.#names.delete(digest);
      result.push({ Untagged: digest });
    }
    this.#images.delete(image.id);
    result.push({ Deleted: image.id });
    this.#events.emit('image', 'delete', image.id, { name: image.id });
    // BuildKit's cache holds on to the layers of an image that it has built.
    if (this.#containerd || user || cachedSteps(this).has(image.definition.steps?.[0]?.id ?? '')) return result;
    for (const { id, isImage } of partsOf(image, this.list())) {
      result.push({ Deleted: id });
      if (isImage) this.#events.emit('image', 'delete', id, { name: id });
    }
    const parent = this.#images.get(image.commit?.parent.id ?? '');
    if (parent && parent.tags.length + parent.digests.length === 0 && !users(parent) && !this.isParent(parent))
      result.push(...this.remove(parent.id, false, users));
    return result;
  }

  /** The digests of a repository go with its last tag. Gives those that went. */
  #forgetDigests(image: LocalImage, removed: readonly string[]): readonly string[] {
    const isIn = (names: readonly string[], digest: string) =>
      names.some((name) => digest.startsWith(`${parseReference(name).repository}@`));
    const gone = image.digests.filter((digest) => isIn(removed, digest) && !isIn(image.tags, digest));
    for (const digest of gone) this.#names.delete(digest);
    image.digests = image.digests.filter((digest) => !gone.includes(digest));
    return gone;
  }

  /** The ID by which an image of the registry is kept. */
  #idOf({ id, digest }: Manifest): string {
    return this.#containerd ? digest : id;
  }

  #keep(manifest: Manifest): LocalImage {
    const { definition, reference, digest } = manifest;
    const id = this.#idOf(manifest);
    let image = this.#images.get(id);
    if (!image) {
      image = { id, definition, tags: [], digests: [] };
      this.#images.set(id, image);
    }
    this.#pin(image, reference.repository, digest);
    if (reference.digest === undefined && reference.tag !== undefined) this.#name(image, familiarName(reference));
    return image;
  }

  /** Gives an image a tag, which any other image loses. */
  #name(image: LocalImage, tag: string): void {
    const old = this.#names.get(tag);
    if (old && old !== image) {
      old.tags = old.tags.filter((one) => one !== tag);
      if (this.#containerd) this.#forgetDigests(old, [tag]);
    }
    if (!image.tags.includes(tag)) image.tags = [...image.tags, tag];
    this.#names.set(tag, image);
  }

  /** Gives an image the name that its digest makes. */
  #pin(image: LocalImage, repository: string, digest = image.id): void {
    const pinned = `${repository}@${digest}`;
    if (!image.digests.includes(pinned)) image.digests = [...image.digests, pinned];
    this.#names.set(pinned, image);
  }

  /** 20 to 60 MB a second, and half a second for unpacking. */
  #transferTime(size: number): Micros {
    return (
      (second / 2 + Math.floor((size / 3 / (this.#random.integer(20, 60) * 1_000_000)) * second)) *
      this.registry.slowness
    );
  }
}
