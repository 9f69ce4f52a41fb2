// Records the facts of a project's images in its images file, for `swarmscope images` and the editor.
import { platformsOfNodes } from '../../../client/registry/platforms';
import type { ImageRecord, PullLimit, RegistryQuestion, RegistryReadings } from '../../../client/registry/records';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { decodeStrictText } from '../../../formats/text';
import { readCluster } from '../../../stack/checks/cluster/read-cluster';
import type { ImagesFile, ImagesPlace, WritableDisk } from './images-file';
import { findImagesFile, imagesTextOf, saveRecords } from './images-file';
import type { ImageSource } from './named-images';
import { namedImages } from './named-images';
import { recordsIn } from './records-text';

export interface RecordingInputs extends ImagesPlace {
  readonly sources: readonly ImageSource[];
  /** The nodes' platforms. Without them, they come from the file `cluster`, if there is one. */
  readonly platforms?: readonly string[] | undefined;
  readonly cluster?: string | undefined;
  /** True if the `.env` beside a stack may fill its variables, as in a plan without a swarm. */
  readonly readsDotEnv: boolean;
  /** True to remove the records of the images that the sources don't name. */
  readonly prunes?: boolean | undefined;
  readonly disk: WritableDisk;
  readonly ask: (question: RegistryQuestion) => Promise<RegistryReadings>;
}

export type ImageOutcome = { readonly image: string } & (
  | { readonly result: 'new' | 'unchanged'; readonly record: ImageRecord }
  | { readonly result: 'changed'; readonly record: ImageRecord; readonly before: ImageRecord }
  | { readonly result: 'removed' | 'cancelled' }
  | { readonly result: 'unread'; readonly reason: Message }
);

export interface Recording {
  readonly file: ImagesFile;
  readonly isWritten: boolean;
  readonly outcomes: readonly ImageOutcome[];
  readonly limits: readonly PullLimit[];
}

/** Throws if the images file can't be read or written. An image that can't be read keeps its earlier record. */
export async function recordImages(inputs: RecordingInputs): Promise<Recording> {
  const { sources, readsDotEnv, prunes, disk, ask } = inputs;
  const file = await findImagesFile(inputs, disk);
  const earlier = recordsIn(await imagesTextOf(file.path, disk));
  const { images, unclear } = await namedImages(sources, disk.read, readsDotEnv);

  const readings = await ask({ images, platforms: await platformsOf(inputs), known: [...earlier.values()] });

  // An unclear name may mean any of the recorded images.
  const unused = prunes && unclear.size === 0 ? [...earlier.keys()].filter((image) => !images.includes(image)) : [];
  const outcomes: ImageOutcome[] = [
    ...images.map((image) => outcomeOf(image, readings, earlier.get(image))),
    ...[...unclear].map(([image, reason]) => ({ image, result: 'unread', reason }) as const),
    ...unused.map((image) => ({ image, result: 'removed' }) as const),
  ];

  const changes = new Map<string, ImageRecord | undefined>(unused.map((image) => [image, undefined]));
  for (const outcome of outcomes)
    if (outcome.result === 'new' || outcome.result === 'changed') changes.set(outcome.image, outcome.record);
  if (changes.size > 0) await saveRecords(file, changes, disk);

  return { file, isWritten: changes.size > 0, outcomes, limits: readings.limits };
}

async function platformsOf({ platforms, cluster, disk }: RecordingInputs): Promise<readonly string[]> {
  if (platforms || cluster === undefined) return platforms ?? [];
  return platformsOfNodes(readCluster(decodeStrictText(await disk.read(cluster))).nodes);
}

function outcomeOf(image: string, { records, failures }: RegistryReadings, before?: ImageRecord): ImageOutcome {
  const record = records.get(image);
  if (!record) {
    const failure = failures.get(image);
    return failure === undefined
      ? { image, result: 'cancelled' }
      : { image, result: 'unread', reason: say('{0}', failure) };
  }
  if (!before) return { image, result: 'new', record };

  const isSame = before.digest === record.digest && before.platform === record.platform;
  return isSame ? { image, result: 'unchanged', record } : { image, result: 'changed', record, before };
}
