import type { Simulation } from '../../runtime';
import type { FileFacts } from '../../unix/files/file-facts';
import { FileSystem } from '../../unix/files/file-system';
import { ofPackages } from '../../unix/process';
import { groupID, hasEntry, userID } from '../containers/users';
import { imageFileLayers } from '../images/contents';
import type { BuildStep, ImageDefinition } from '../images/definition';
import type { LocalImage } from '../images/image-store';
import { instructionsOf } from '../images/instructions';
import { isFromRegistry } from '../images/layers';
import { envToMap } from '../images/words';

export const scratch: ImageDefinition = {
  name: 'scratch',
  base: 'scratch',
  size: 0,
  created: '',
  env: ['PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
  behaviour: { onTerm: 'ignored' },
  servers: {},
};

/** Returns the history of an image that wasn't built here, as a single step. */
export function stepsOf(image: LocalImage | undefined): readonly BuildStep[] {
  if (!image) return [];
  const { command = [], size, created } = image.definition;
  const instructions = isFromRegistry(image) && { instructions: instructionsOf(image.definition) };
  return [{ id: image.id, createdBy: `CMD ${JSON.stringify(command)}`, size, created, ...instructions }];
}

export function imageFileSystem(image: ImageDefinition): FileSystem {
  return new FileSystem(imageFileLayers(image));
}

export interface Stage {
  readonly name: string;
  image: ImageDefinition;
  /** The image or stage that FROM names. */
  readonly base: ImageDefinition;
  id: string;
  /**
   * Programs and archives whose results the simulation doesn't know. The real image may have files that are missing
   * here.
   */
  readonly guessed: Set<string>;
  readonly args: Map<string, string>;
  hasCommand: boolean;
  /**
   * True if the base image, or a stage that this one copied from, may have files and users that the simulation lacks.
   */
  hasGaps: boolean;
}

export const skippedStage = (): Stage => ({
  name: '',
  image: scratch,
  base: scratch,
  id: '',
  guessed: new Set(),
  args: new Map(),
  hasCommand: false,
  hasGaps: false,
});

const plainImages = /^(?:alpine|busybox|debian|eclipse-temurin|golang|node|openjdk|python|ubuntu)(?::|$)/;

/** Returns true if the simulation knows an image's files, apart from those of its packages and libraries. */
export const hasKnownFiles = ({ anyTool, complete, name, servers }: ImageDefinition): boolean =>
  servers ? complete === true : !anyTool && plainImages.test(name);

/** Returns true if a stage's files are known: the only unsimulated programs that it ran were installers. */
const isComplete = ({ guessed, hasGaps }: Stage): boolean =>
  !hasGaps && [...guessed].every((source) => source === ofPackages || source.endsWith(' install'));

/** Returns a stage's image, marked as complete if the stage's files are known. The base image's mark is dropped. */
export function withCompleteness(stage: Stage): ImageDefinition {
  const { complete: _, ...rest } = stage.image;
  return isComplete(stage) ? { ...rest, complete: true } : rest;
}

export const shellOf = ({ image: { shell = ['/bin/sh', '-c'] } }: Stage) => shell;

/**
 * Returns the variables that a step sees. If an ARG and an ENV share a name, BuildKit uses the later one and the
 * classic builder the ENV.
 */
export function variablesIn({ args, image }: Stage, isBuildKit: boolean): Map<string, string> {
  const env = envToMap(image.env);
  return new Map(isBuildKit ? [...env, ...args] : [...args, ...env]);
}

/**
 * Replaces unknown names in a `user:group` text with root, as BuildKit does. This applies only to a plain base image
 * without added packages, since other images may have accounts that the simulation doesn't know.
 */
export function knownOwner(owner: string | undefined, { base, guessed }: Stage, files: FileSystem) {
  if (!owner || guessed.size > 0 || base.steps || !/^(?:alpine|busybox|debian)(?::|$)/.test(base.name)) return owner;
  const known = (name: string, at: number) =>
    /^\d*$/.test(name) || hasEntry(files.read(at === 0 ? '/etc/passwd' : '/etc/group'), name) ? name : '0';
  return owner.split(':').map(known).join(':');
}

/** Resolves `--chown` or USER to numeric IDs. A numeric user without a group is also the group. */
export function resolveBuildOwner(owner: string | undefined, files: FileSystem): FileFacts {
  if (!owner) return {};
  const [user = '', group = /^\d+$/.test(user) ? user : undefined] = owner.split(':');
  return { uid: userID(files, user || '0'), gid: groupID(files, user, group) };
}

/**
 * During a replay, gives the built image the ID that the journal recorded, because later requests refer to that ID.
 * Computing it again could give another ID: a journal that a user shared has different files and build arguments.
 */
export function useRecordedId(stage: Stage, purpose: string, sim: Simulation): void {
  const { given } = sim.random;
  const id = given.recorded(purpose) ?? '';
  const [last, ...steps] = stage.image.steps ?? [];
  if (/^sha256:[0-9a-f]{64}$/.test(id) && last?.id === stage.id) {
    stage.id = id;
    stage.image = { ...stage.image, steps: [{ ...last, id }, ...steps] };
  }
  given.listener?.(purpose, stage.id);
}
