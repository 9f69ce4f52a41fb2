// Reads what the rules know about a round's stacks besides their own files.
import type { EarlierForm } from '../../rules/in-files';
import type { ImageRecord } from '../../simulation/daemon/images/records';
import { readContents } from '../../stack/checks';
import type { LoadedStack } from '../../stack/compose/load';
import type { Round } from './rounds';

/** Returns what the repository's Dockerfiles say. A reported stack's build of an image outweighs a neighbour's. */
export async function readOwnImages({ stacks, neighbours }: Round): Promise<ImageRecord[]> {
  const byName = new Map<string, ImageRecord>();
  for (const { ownImages, written } of [...neighbours, ...stacks])
    for (const record of await ownImages.recordsOf(written)) byName.set(record.name, record);

  return [...byName.values()];
}

/** Returns the stacks as the base of a comparison has them, by their present forms. */
export async function readEarlierForms({ stacks }: Round): Promise<Map<LoadedStack, EarlierForm>> {
  const forms = new Map<LoadedStack, EarlierForm>();
  for (const { written, earlier } of stacks) {
    if (!earlier) continue;

    const contents = await readContents(earlier.written, earlier.from.read);
    forms.set(written, { config: earlier.written.config, contents });
  }
  return forms;
}
