// The text that tells a trial about images: the user's images file, and then a line for each group of records.
import type { ImageRecord } from './records';

/** Starts a YAML document of its own, which is JSON because that is read many times as fast. */
const recordsStart = '\n--- !records ';

/** Remembers each list's last result, because a plan asks once for each service. */
const lastTexts = new WeakMap<readonly ImageRecord[], { readonly before?: string; readonly after: string }>();

/** Adds records to the text of an images file. */
export function withImageRecords(images: string | undefined, records: readonly ImageRecord[] = []): string | undefined {
  if (records.length === 0) return images;

  const last = lastTexts.get(records);
  if (last && last.before === images) return last.after;

  const line = recordsStart + JSON.stringify(records);
  const after = images?.includes(line) ? images : (images ?? '') + line;
  lastTexts.set(records, { before: images, after });
  return after;
}

export function splitImagesText(images: string): { readonly file: string; readonly recordLists: readonly string[] } {
  const [file = '', ...recordLists] = images.split(recordsStart);
  return { file, recordLists };
}
