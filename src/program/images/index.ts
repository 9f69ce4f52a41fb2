// `swarmscope images`, the only command that contacts registries by itself.
import path from 'node:path';
import { readRegistries } from '../../client/node/registry/read-registries';
import { platformsOfNodes } from '../../client/registry/platforms';
import { registryHostOf } from '../../client/registry-login';
import { english } from '../../formats/message';
import { escapeCiCommands, formatJson, oneLine } from '../../formats/one-line';
import type { WritableDisk } from '../../trials/analysis/recording/images-file';
import { creatingImagesFile } from '../../trials/analysis/recording/images-file';
import type { Recording } from '../../trials/analysis/recording/record-images';
import { recordImages } from '../../trials/analysis/recording/record-images';
import { recordingLines, recordingSummary } from '../../trials/analysis/recording/text';
import { clusterOf } from '../chosen-cluster';
import { printHelp } from '../options/help';
import type { OptionValues } from '../options/read';
import { readCommandLine } from '../options/read';
import { projectDisk, shownPath, withProjectCluster } from '../project';
import { catchFailure, UsageError } from '../usage';
import { writeAtomically } from '../write-atomically';
import { ProgressLine } from './progress';
import { selectSources } from './sources';

const platformForm = /^[a-z]+\/[a-z\d]+(?:\/v[\d.]+)?$/;
const stopSignals = ['SIGINT', 'SIGTERM'] as const;

const disk: WritableDisk = {
  ...projectDisk,
  write: writeAtomically,
};

export async function images(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('images', args);
  if (values.help) return printHelp('images');
  if (values.platform !== undefined && !platformForm.test(values.platform))
    throw new UsageError(`--platform must be a platform such as linux/arm64, not '${values.platform}'`);

  const stopping = new AbortController();
  return catchFailure(async () => {
    const recording = await record(values, positionals, stopping);
    process.stdout.write(values.format === 'json' ? jsonOf(recording) : textOf(recording));

    if (stopping.signal.aborted) return 130;
    return recording.outcomes.some(({ result }) => result === 'unread') ? 1 : 0;
  });
}

async function record(values: OptionValues<'images'>, positionals: readonly string[], stopping: AbortController) {
  const { sources, project, folder } = await creatingImagesFile(() => selectSources(values, positionals), disk);
  const cluster = await clusterOf(withProjectCluster(values, project));

  const progress = new ProgressLine();
  const options = {
    env: process.env,
    signal: stopping.signal,
    insecure: values['insecure-registry']?.map(registryHostOf),
    onProgress: (done: number, total: number, image: string) => progress.show(`[${done}/${total}] ${image}`),
    onWait: (host: string, seconds: number) => progress.show(`${host} is busy. Waiting for ${seconds}s…`),
  };

  const stop = () => stopping.abort();
  for (const signal of stopSignals) process.once(signal, stop);
  try {
    return await recordImages({
      sources,
      project,
      folder,
      given: values.images === undefined ? undefined : path.resolve(values.images),
      platforms: values.platform === undefined ? platformsOfNodes(cluster?.nodes) : [values.platform],
      readsDotEnv: !cluster,
      prunes: values.prune,
      disk,
      ask(question) {
        progress.show(`[0/${question.images.length}] Asking the registries…`);
        return readRegistries(question, options);
      },
    });
  } finally {
    progress.clear();
    for (const signal of stopSignals) process.off(signal, stop);
  }
}

function textOf(recording: Recording): string {
  const summary = recordingSummary(recording, process.cwd()).map(english).join(' ');
  const lines = [...recordingLines(recording).map(english), summary];
  return escapeCiCommands(`${lines.map(oneLine).join('\n')}\n`);
}

function jsonOf({ file, isWritten, outcomes, limits }: Recording): string {
  const images = outcomes.map((outcome) =>
    outcome.result === 'unread' ? { ...outcome, reason: english(outcome.reason) } : outcome,
  );
  return formatJson({ file: shownPath(file.path), written: isWritten, images, limits });
}
