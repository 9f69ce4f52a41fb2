// The steps that the commands share which try stacks on a simulated cluster.

import path from 'node:path';
import { defaultProfile, profileFor } from '../api';
import { disk } from '../client/user-files/node/disk';
import { escapeCiCommands } from '../formats/one-line';
import { isUtf16, utf16WithoutBomError } from '../formats/text';
import { nodeTimers } from '../simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../simulation/engine/listeners/shell-library';
import type { LoadedStack } from '../stack';
import { readStack } from '../stack/deploy/read';
import { OwnImages } from '../stack/images/own-images';
import { guessStackName, statedStackName } from '../stack/language';
import { repositoryOf } from '../stack/project/disk';
import { isIgnoredByGit } from '../stack/project/git-ignore';
import type { Project } from '../stack/project/types';
import { mountedFiles } from '../trials/copy/mounted-files';
import type { CompleteStack, CompletionOptions } from '../trials/fitting/complete-stack';
import { completeStack, hasMissingInputs } from '../trials/fitting/complete-stack';
import { readClusterForTrial } from '../trials/manager/read';
import { reachesProxyFiles } from '../trials/manager/stand-ins';
import { engineOf } from './arguments';
import type { OptionValues } from './options/read';
import type { trial } from './options/shared';
import { OutsideFiles } from './outside-files';
import type { StackTarget } from './plans/target';
import { fileTarget } from './plans/target';
import { projectDisk, withProjectCluster } from './project';
import { clusterOf } from './real-swarm';
import { readImagesFile, stackFiles, variablesOf, withProjectVariables } from './stack-files';
import { isUsageError, printError } from './usage';

export type TrialValues = Pick<OptionValues<'plan'>, keyof typeof trial> & {
  readonly format: string;
  readonly 'show-values'?: boolean;
};

export interface TrialStack extends CompleteStack {
  /** Loads the stack as written, with unset variables left unexpanded. */
  readonly written: () => Promise<LoadedStack>;
  /** Loads the stack with example values for all missing inputs. */
  readonly withExamples: () => Promise<CompleteStack>;
}

export interface Outcome {
  readonly report: unknown;
  readonly text: string;
  readonly status: number;
}

export type Surroundings = Awaited<ReturnType<typeof surroundingsOf>>;

/** The hint printed when a required variable or file is missing. */
const missingHelp = 'Give variables with --variables FILE. To go on with examples, add --assume.\n';

/** Reads what all stacks of a trial share. Without a cluster, the trial builds one on which they can work. */
export async function surroundingsOf(values: TrialValues, project: Project | undefined) {
  const profile = engineOf(values);
  const env = variablesOf(values);
  const cluster = await clusterOf(withProjectCluster(values, project), readClusterForTrial);
  const file = values.images ?? project?.images;
  const imagesFile = file === undefined ? undefined : { path: path.resolve(file), text: readImagesFile(file) };
  const outside = new OutsideFiles(values['show-values'], (stacks) => reachesProxyFiles(cluster, stacks));

  return {
    env,
    cluster,
    images: imagesFile?.text,
    ownImages: new OwnImages({ disk: projectDisk, project, imagesFile, workspace: process.cwd() }),
    // By default, simulate the engine version that the cluster runs.
    profile: profile ?? (cluster?.engine === undefined ? defaultProfile : profileFor(cluster.engine)),
    host: nodeTimers,
    outside,
    disk: outside.disk,
    onOutput: outside.onOutput,
  };
}

/** Throws if a stack file or a file of variables can't be read. */
export async function readTrialStack(
  { files, variables }: StackTarget,
  { env, cluster, ownImages, outside }: Surroundings,
  options: Partial<CompletionOptions>,
): Promise<TrialStack> {
  const from = { ...stackFiles.from(withProjectVariables(env, variables)), read: outside.read };
  const completion = { fillsGaps: !cluster, isIgnored: isIgnoredFile, ...options };
  const complete = await completeStack(files, from, completion);

  const garbled = complete.loaded.sources.find(({ document }) => isUtf16(document.text));
  if (garbled) throw new Error(`${garbled.name}: ${utf16WithoutBomError}`);

  const documents = new Map(complete.loaded.sources.map(({ document }) => [document.text, document]));
  // A checkout is meant to lack the files that Git ignores, so their absence isn't a mistake in the stack.
  const read = (file: string) => (complete.ignoredFiles.includes(file) ? complete.read(file) : from.read(file));
  return {
    ...complete,
    imageRecords: await ownImages.recordsOf(complete.loaded),
    written: () => readStack(files, { ...from, read, documents }, { keepUnset: true }),
    withExamples: () => completeStack(files, from, { ...completion, fillsAll: true }),
  };
}

/** Without a repository, as in an exported archive, the `.gitignore` files below the current folder count. */
export async function isIgnoredFile(file: string): Promise<boolean> {
  const root = (await repositoryOf(path.dirname(file), projectDisk)) ?? process.cwd();
  return isIgnoredByGit(root, file, projectDisk);
}

/** Returns the given stack name, or else the one that the files mention, or else guesses it from the path. */
export async function stackNameOf({ name, files }: StackTarget, { loaded, read }: CompleteStack): Promise<string> {
  if (name !== undefined) return name;

  const configs = Object.values(loaded.config.configs).flatMap(({ file }) => file ?? []);
  const contents = await Promise.all(configs.map((file) => read(file).catch(() => new Uint8Array())));
  const texts = [
    ...loaded.sources.map(({ document }) => document.text),
    ...contents.map((bytes) => new TextDecoder().decode(bytes)),
    ...[...mountedFiles(loaded.config, disk).values()]
      .flatMap((files) => Object.values(files))
      .filter((file) => typeof file === 'string'),
  ];
  const services = Object.keys(loaded.config.services);
  return statedStackName(texts, loaded.config) ?? guessStackName(path.resolve(files[0] ?? ''), services);
}

/**
 * Runs `attempt`, prints its outcome or its error, and returns the exit status. `attempt` passes the stacks that it
 * has read to its argument, so that missing inputs get a hint. Throws UsageError.
 */
export async function printTrial(
  { format }: TrialValues,
  attempt: (noteStack: (stack: CompleteStack) => void) => Promise<Outcome>,
  unreadable = 2,
): Promise<number> {
  useShellLibrary();
  let isIncomplete = false;
  try {
    const { report, text, status } = await attempt(({ missing }) => {
      isIncomplete ||= hasMissingInputs(missing);
    });
    process.stdout.write(format === 'json' ? `${JSON.stringify(report, null, 2)}\n` : escapeCiCommands(text));
    return status;
  } catch (error) {
    if (isUsageError(error)) throw error;
    printError((error as Error).message);
    return unreadable;
  } finally {
    if (isIncomplete) process.stderr.write(missingHelp);
  }
}

type HideOutside = <Result>(result: Result) => Promise<Result>;

/** Like `printTrial`, for a command that tries one stack alone. */
export function tryStack(
  command: string,
  values: TrialValues,
  positionals: readonly string[],
  attempt: (trial: Surroundings & TrialStack & { readonly name: string }, hidden: HideOutside) => Promise<Outcome>,
): Promise<number> {
  return printTrial(values, async (noteStack) => {
    const { target, project } = await fileTarget(command, values, positionals);
    const surroundings = await surroundingsOf(values, project);
    const stack = await readTrialStack(target, surroundings, { fillsAll: values.assume });
    noteStack(stack);

    const name = await stackNameOf(target, stack);
    const read = { stacks: [{ ...stack, stack: name }], project, known: surroundings.cluster };
    const hidden: HideOutside = (result) => surroundings.outside.hiddenIn(result, read);
    return attempt({ ...surroundings, ...stack, name }, hidden).catch(async (error: Error) => {
      throw isUsageError(error) ? error : new Error(await hidden(error.message));
    });
  });
}
