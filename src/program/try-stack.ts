import path from 'node:path';
import type { ProfileName } from '../api';
import { defaultProfile, profileFor } from '../api';
import { disk } from '../client/user-files/node/disk';
import { escapeCiCommands } from '../formats/one-line';
import { isUtf16, utf16WithoutBomError } from '../formats/text';
import { nodeTimers } from '../simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../simulation/engine/listeners/shell-library';
import type { Files } from '../simulation/unix/files';
import type { LoadedStack } from '../stack';
import type { ClusterView } from '../stack/checks';
import { readStack } from '../stack/deploy/read';
import { guessStackName, statedStackName } from '../stack/language';
import { mountedFiles } from '../trials/copy/mounted-files';
import type { CompleteStack, MissingInputs } from '../trials/fitting/complete-stack';
import { completeStack, hasMissingInputs } from '../trials/fitting/complete-stack';
import { engineOf, stackArguments } from './arguments';
import type { OptionValues } from './options/read';
import type { trial } from './options/shared';
import { clusterOf } from './real-swarm';
import { readImagesFile, stackFiles, variablesOf } from './stack-files';
import { isUsageError, printError, UsageError } from './usage';

type TrialValues = Pick<OptionValues<'plan'>, keyof typeof trial | 'format'>;

interface StackTrial {
  readonly name: string;
  readonly loaded: LoadedStack;
  readonly env: CompleteStack['env'];
  readonly read: (path: string) => Promise<Uint8Array>;
  /** The cluster to copy. If absent, the trial builds a cluster on which the stack can work. */
  readonly cluster?: ClusterView;
  readonly images?: string;
  readonly assumed: readonly string[];
  readonly missing: MissingInputs;
  /** Loads the stack as written, with unset variables left unexpanded. */
  readonly written: () => Promise<LoadedStack>;
  /** Loads the stack with example values for all missing inputs. */
  readonly withExamples: () => Promise<CompleteStack>;
  readonly profile: ProfileName;
  readonly host: typeof nodeTimers;
  readonly disk: Files;
}

interface Outcome {
  readonly report: unknown;
  readonly text: string;
  readonly markdown?: string;
  readonly status: number;
}

/** The hint printed when a required variable or file is missing. */
const missingHelp = `Give variables with --variables FILE. To go on with examples, add --assume.`;

/** Returns the stack name that the files mention, or else guesses it from the path. */
async function nameOf(file: string, { loaded, read }: CompleteStack): Promise<string> {
  const configs = Object.values(loaded.config.configs).flatMap(({ file }) => file ?? []);
  const contents = await Promise.all(configs.map((file) => read(file).catch(() => new Uint8Array())));
  const texts = [
    ...loaded.sources.map(({ document }) => document.text),
    ...contents.map((bytes) => new TextDecoder().decode(bytes)),
    ...[...mountedFiles(loaded.config, disk).values()]
      .flatMap((files) => Object.values(files))
      .filter((file) => typeof file === 'string'),
  ];
  return statedStackName(texts, loaded.config) ?? guessStackName(file, Object.keys(loaded.config.services));
}

/**
 * Loads a command's stack and cluster, runs `attempt`, prints the outcome and returns the exit status. Throws
 * UsageError.
 */
export async function tryStack(
  command: string,
  values: TrialValues,
  positionals: readonly string[],
  attempt: (trial: StackTrial) => Promise<Outcome>,
  { unreadable = 2 } = {},
): Promise<number> {
  const { format } = values;
  const given = engineOf(values);
  const { files, stack } = stackArguments(values, positionals);
  if (files.length === 0) throw new UsageError(`give at least one stack file: 'swarmscope ${command} STACK.yml'`);
  useShellLibrary();
  let isIncomplete = false;
  try {
    const from = stackFiles.from(variablesOf(values));
    const cluster = await clusterOf(values);
    const read = (fillsAll: boolean) => completeStack(files, from, { fillsGaps: !cluster, fillsAll });
    const complete = await read(values.assume ?? false);
    const garbled = complete.loaded.sources.find(({ document }) => isUtf16(document.text));
    if (garbled) throw new Error(`${garbled.name}: ${utf16WithoutBomError}`);
    const documents = new Map(complete.loaded.sources.map(({ document }) => [document.text, document]));
    isIncomplete = hasMissingInputs(complete.missing);
    const { report, text, markdown, status } = await attempt({
      name: stack ?? (await nameOf(path.resolve(files[0]!), complete)),
      cluster,
      images: values.images === undefined ? undefined : readImagesFile(values.images),
      ...complete,
      written: () => readStack(files, { ...from, documents }, { keepUnset: true }),
      withExamples: () => read(true),
      // By default, simulate the engine version that the cluster runs.
      profile: given ?? (cluster?.engine === undefined ? defaultProfile : profileFor(cluster.engine)),
      host: nodeTimers,
      disk,
    });
    const shown = { json: () => `${JSON.stringify(report, null, 2)}\n`, text: () => text, markdown: () => markdown! };
    process.stdout.write(format === 'json' ? shown.json() : escapeCiCommands(shown[format]()));
    if (isIncomplete) process.stderr.write(`${missingHelp}\n`);
    return status;
  } catch (error) {
    if (isUsageError(error)) throw error;
    printError((error as Error).message);
    if (isIncomplete) process.stderr.write(`${missingHelp}\n`);
    return unreadable;
  }
}
