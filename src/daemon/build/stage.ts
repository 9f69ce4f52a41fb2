import type { Simulation } from '../../sim';
import type { FileFacts } from '../../unix/files/file-facts';
import { FileSystem } from '../../unix/files/file-system';
import { ofPackages } from '../../unix/process';
import { groupID, hasEntry, userID } from '../containers/users';
import { layersOf } from '../images/contents';
import type { BuildStep, ImageDefinition } from '../images/definition';
import type { LocalImage } from '../images/image-store';
import { instructionsOf } from '../images/instructions';
import { isFromRegistry } from '../images/layers';
import { variablesOf } from '../images/words';

/** The image without anything. */
export const scratch: ImageDefinition = {
  name: 'scratch',
  base: 'scratch',
  size: 0,
  created: '',
  env: ['PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
  behaviour: { onTerm: 'ignored' },
  servers: {},
};

/** An image that was not built here came in one step. */
export function stepsOf(image: LocalImage | undefined): readonly BuildStep[] {
  if (!image) return [];
  const { command = [], size, created } = image.definition;
  const instructions = isFromRegistry(image) && { instructions: instructionsOf(image.definition) };
  return [{ id: image.id, createdBy: `CMD ${JSON.stringify(command)}`, size, created, ...instructions }];
}

export function filesOf(image: ImageDefinition): FileSystem {
  return new FileSystem(layersOf(image));
}

/** A stage of a build. */
export interface Stage {
  readonly name: string;
  /** The image as far as it is made. */
  image: ImageDefinition;
  /** The image or stage that it was made from. */
  readonly base: ImageDefinition;
  /** ID of the last step. */
  id: string;
  /** Programs and archives with results that the simulation doesn't know: the image may have files that are missing here. */
  readonly guessed: Set<string>;
  /** Arguments that are declared here, with their values. */
  readonly args: Map<string, string>;
  hasCommand: boolean;
  /** Its base, or a stage that it copied from, may have files and users that are missing here. */
  hasGaps: boolean;
}

/** The place of a stage that the build doesn't need. */
export const leftOut = (): Stage => ({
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

/** Whether the simulation knows an image's files, other than those of its packages and libraries. */
export const isListed = ({ anyTool, complete, name, servers }: ImageDefinition): boolean =>
  servers ? complete === true : !anyTool && plainImages.test(name);

/** Whether that holds for a stage: of the programs that aren't simulated, it ran only installers. */
const isComplete = ({ guessed, hasGaps }: Stage): boolean =>
  !hasGaps && [...guessed].every((source) => source === ofPackages || source.endsWith(' install'));

/** A stage's image, marked as complete where the stage is. The mark of its base doesn't count. */
export function withCompleteness(stage: Stage): ImageDefinition {
  const { complete: _, ...rest } = stage.image;
  return isComplete(stage) ? { ...rest, complete: true } : rest;
}

export const shellOf = ({ image: { shell = ['/bin/sh', '-c'] } }: Stage) => shell;

/** The variables that a step sees. Of an ARG and an ENV with one name, BuildKit takes the later one, and the classic builder the ENV. */
export function variablesIn({ args, image }: Stage, isBuildKit: boolean): Map<string, string> {
  const env = variablesOf(image.env);
  return new Map(isBuildKit ? [...env, ...args] : [...args, ...env]);
}

/** BuildKit takes a name that the image lacks for root. Only a plain system without packages is sure to lack one. */
export function knownOwner(owner: string | undefined, { base, guessed }: Stage, files: FileSystem) {
  if (!owner || guessed.size > 0 || base.steps || !/^(?:alpine|busybox|debian)(?::|$)/.test(base.name)) return owner;
  const known = (name: string, at: number) =>
    /^\d*$/.test(name) || hasEntry(files.read(at === 0 ? '/etc/passwd' : '/etc/group'), name) ? name : '0';
  return owner.split(':').map(known).join(':');
}

/** The numbers that `--chown` or USER mean for files. A user's number alone is the group's as well. */
export function ownerOf(owner: string | undefined, files: FileSystem): FileFacts {
  if (!owner) return {};
  const [user = '', group = /^\d+$/.test(user) ? user : undefined] = owner.split(':');
  return { uid: userID(files, user || '0'), gid: groupID(files, user, group) };
}

/** A replay gives the image its recorded ID, as later requests name it. A shared journal has other files and arguments. */
export function keepId(stage: Stage, purpose: string, sim: Simulation): void {
  const { given } = sim.random;
  const id = given.recorded(purpose) ?? '';
  const [last, ...steps] = stage.image.steps ?? [];
  if (/^sha256:[0-9a-f]{64}$/.test(id) && last?.id === stage.id) {
    stage.id = id;
    stage.image = { ...stage.image, steps: [{ ...last, id }, ...steps] };
  }
  given.listener?.(purpose, stage.id);
}
