// Says what a recording has changed.
import type { ImageRecord } from '../../../client/registry/records';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { readConfiguration } from '../../../simulation/daemon/images/image-configuration';
import { relativePath } from '../../../stack/project/disk';
import type { ImageOutcome, Recording } from './record-images';

const shortDigestLength = 'sha256:'.length + 12;

/** Returns an image's facts under the Dockerfile's names for them, each as a list of words. */
function factsOf({ config }: ImageRecord): Readonly<Record<string, readonly string[] | undefined>> {
  const { exposedPorts, volumes, user, healthcheck, entrypoint, command, workingDir, stopSignal } =
    readConfiguration(config);
  const one = (word: string | undefined) => (word === undefined ? [] : [word]);
  return {
    EXPOSE: exposedPorts,
    VOLUME: volumes,
    USER: one(user),
    HEALTHCHECK: healthcheck?.Test,
    ENTRYPOINT: entrypoint,
    CMD: command,
    WORKDIR: one(workingDir),
    STOPSIGNAL: one(stopSignal),
  };
}

const mainFacts = ['EXPOSE', 'VOLUME', 'USER'];

function newFacts(record: ImageRecord): Message[] {
  const facts = factsOf(record);
  const lines = mainFacts.flatMap((name) =>
    facts[name]?.length ? say('{0}', `${name} ${facts[name].join(' ')}`) : [],
  );
  return facts.EXPOSE ? lines : [say('no exposed port'), ...lines];
}

function differences(before: ImageRecord, after: ImageRecord): Message[] {
  const wordsOf = (record: ImageRecord): Readonly<Record<string, readonly string[] | undefined>> => ({
    digest: [record.digest.slice(0, shortDigestLength)],
    platform: [record.platform],
    ...factsOf(record),
    ...Object.fromEntries(
      (readConfiguration(record.config).env ?? []).map((pair) => {
        const [name, ...value] = pair.split('=');
        return [`ENV ${name}`, [value.join('=')]];
      }),
    ),
  });
  const old = wordsOf(before);
  const present = wordsOf(after);

  return Object.keys({ ...old, ...present }).flatMap((name) => {
    const from = old[name]?.join(' ') || '-';
    const to = present[name]?.join(' ') || '-';
    return from === to ? [] : say('{0}', `${name} ${from} -> ${to}`);
  });
}

function outcomeLine(outcome: ImageOutcome): Message[] {
  const { image } = outcome;
  switch (outcome.result) {
    case 'new':
      return [say('{0} is new: {1}', image, newFacts(outcome.record))];
    case 'changed':
      return [say('{0} has changed: {1}', image, differences(outcome.before, outcome.record))];
    case 'removed':
      return [say('{0} is no longer used, and its record is removed', image)];
    case 'unread':
      return [say('{0} wasn’t read: {1}', image, [outcome.reason])];
    case 'unchanged':
    case 'cancelled':
      return [];
  }
}

/** Returns a line for each image that has changed or failed, and for each registry that limits pulls. */
export function recordingLines({ outcomes, limits }: Recording): Message[] {
  return [
    ...outcomes.flatMap(outcomeLine),
    ...limits.map(({ registry, remaining }) => say('Pulls that {0} still allows: {1}', registry, remaining)),
  ];
}

/** Counts the outcomes, and names the files that were written. Paths are relative to `folder`. */
export function recordingSummary({ outcomes, file, isWritten }: Recording, folder: string): Message[] {
  const count = (result: ImageOutcome['result']) => outcomes.filter((outcome) => outcome.result === result).length;
  const counts = say(
    'Images: {0} new, {1} changed, {2} unchanged, {3} not read.',
    count('new'),
    count('changed'),
    count('unchanged'),
    count('unread') + count('cancelled'),
  );

  const path = relativePath(folder, file.path);
  if (!isWritten) return [counts, say('No file has changed.')];
  if (file.unaware === undefined) return [counts, say('Wrote {0}.', path)];
  return [counts, say('Wrote {0}, and named it in {1}.', path, relativePath(folder, file.unaware))];
}
