// Reads what a Dockerfile says about its image. Nothing is run.

import { attempt } from '../../api/errors';
import { familiarName, isImageReference, parseReference } from '../../formats/reference';
import { splitWords } from '../../formats/words';
import { defaultImage } from '../../simulation/daemon/images/assumed-image';
import { withChanges } from '../../simulation/daemon/images/changes';
import type { ImageDefinition } from '../../simulation/daemon/images/definition';
import { isKnownServer } from '../../simulation/daemon/images/dockerfile-image';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { writeConfiguration } from '../../simulation/daemon/images/image-configuration';
import type { ImageRecord } from '../../simulation/daemon/images/records';
import { relativePath } from '../project/disk';
import { addedProgramsOf } from './added-programs';
import type { Build, BuildFiles } from './build';
import { maxBuildFileBytes, readBuildFile } from './build';
import { copiedFilesOf } from './copied-files';
import { findHostNameBinding } from './next-server';
import type { Stage, Step } from './stages';
import { hasTooManyInstructions, stageOf, unknownValue } from './stages';

export interface DockerfileSource extends BuildFiles {
  /** The text of the images file. */
  readonly images: string | undefined;
  /** Returns the build of an image that the repository makes itself. */
  buildOf(image: string): Promise<Build | undefined>;
}

const maxOwnBases = 3;
const configuring: ReadonlySet<string> = new Set([
  'CMD',
  'ENTRYPOINT',
  'ENV',
  'EXPOSE',
  'HEALTHCHECK',
  'USER',
  'VOLUME',
  'WORKDIR',
]);
const needsShell = /[$&|<>`*]|;(?=[^'"]*$)|^\w+=/;

/** Reads a build's stage, after the steps of a base that the repository builds too. */
async function wholeStageOf(build: Build, source: DockerfileSource, depth = 0): Promise<Stage | undefined> {
  const text = await readBuildFile(build.dockerfile, source);
  const stage = text === undefined ? undefined : stageOf(text, build);
  const ofBase = stage?.base !== undefined && depth < maxOwnBases ? await source.buildOf(stage.base) : undefined;
  if (!stage || !ofBase || ofBase.dockerfile === build.dockerfile) return stage;

  const base = await wholeStageOf(ofBase, source, depth + 1);
  return base ? { base: base.base, steps: [...base.steps, ...stage.steps] } : stage;
}

export async function isAboveLimits({ dockerfile }: Build, files: BuildFiles): Promise<boolean> {
  const { size = 0 } = (await files.disk.stat(dockerfile)) ?? {};
  return size > maxBuildFileBytes || hasTooManyInstructions((await readBuildFile(dockerfile, files)) ?? '');
}

/** Returns the words of a command that only needs its shell to split it. */
function withoutShell(command: readonly string[] | undefined): readonly string[] | undefined {
  const [shell, option, line = ''] = command ?? [];
  const isPlain = shell === '/bin/sh' && option === '-c' && !needsShell.test(line);
  return (isPlain && attempt(() => splitWords(line.replace(/^exec /, '')))) || command;
}

function configurationOf(steps: readonly Step[]): object {
  let image: ImageDefinition = { ...defaultImage, env: undefined };
  // An instruction that rests on an argument without a value sets nothing that we know.
  for (const { name, text } of steps.filter(
    (step) => configuring.has(step.name) && (step.name === 'ENV' || !step.hasUnknownValue),
  )) {
    const before = image;
    image = attempt(() => withChanges(before, [`${name} ${text}`], { oldWords: false })) ?? before;
  }

  const workingDir = image.workingDir?.startsWith('/') ? image.workingDir : undefined;
  return writeConfiguration({
    ...image,
    workingDir,
    env: image.env?.filter((pair) => !pair.includes(unknownValue)),
    command: withoutShell(image.command),
    entrypoint: withoutShell(image.entrypoint),
  });
}

/** Returns what a Dockerfile says about the image that it builds, or undefined if it can't be read. */
export async function dockerfileRecord(
  image: string,
  build: Build,
  source: DockerfileSource,
): Promise<ImageRecord | undefined> {
  const stage = isImageReference(image) ? await wholeStageOf(build, source) : undefined;
  if (!stage) return undefined;

  const { base, steps } = stage;
  const parent = base === undefined ? undefined : imageFacts(base, source.images).definition;
  const copied = parent && isKnownServer(parent) ? await copiedFilesOf(steps, parent, source) : undefined;
  const bindsHostName = await findHostNameBinding(steps, build, source);

  // A fact of the base's own Dockerfile points to this one's FROM.
  const ownSteps = steps.filter((step) => step.build === build);
  const lines = { ...Object.fromEntries(ownSteps.map(({ name, line }) => [name, line])), FROM: ownSteps[0]?.line ?? 1 };
  return {
    name: familiarName(parseReference(image)),
    source: 'dockerfile',
    config: configurationOf(steps),
    dockerfile: {
      path: relativePath(source.root, build.dockerfile),
      lines,
      base,
      ...(build.isReleased && { isReleased: true }),
      ...(build.isPresumed && { isPresumed: true }),
      ...(bindsHostName && { bindsHostName }),
      ...(copied ?? { files: {}, removed: [], hasUnreadSettings: false }),
      ...addedProgramsOf(steps),
    },
  };
}
