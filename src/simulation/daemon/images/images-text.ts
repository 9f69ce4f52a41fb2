// The text that tells a trial about images: the user's images file, and then a line for each group of records.
import type { ImageRecord } from './records';

/** Starts a YAML document of its own, which is JSON because that is read many times as fast. */
const recordsStart = '\n--- !records ';

/** Adds records to the text of an images file. */
export function withImageRecords(images: string | undefined, records: readonly ImageRecord[] = []): string | undefined {
  if (records.length === 0) return images;

  const line = recordsStart + JSON.stringify(records);
  return images?.includes(line) ? images : (images ?? '') + line;
}

export function splitImagesText(images: string): { readonly file: string; readonly recordLists: readonly string[] } {
  const [file = '', ...recordLists] = images.split(recordsStart);
  return { file, recordLists };
}
