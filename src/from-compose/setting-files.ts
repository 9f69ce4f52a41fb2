import type { StackView } from '../stack/checks/stack-view';
import type { ComposeService } from '../stack/compose/types';
import { isInFolder } from '../stack/project/disk';
import type { Draft } from './draft';

const comment = /^\s*#.*/gm;
/** A larger file, in bytes, is data. */
const maxSize = 1024 * 1024;

/** Returns the texts of a service's configs and of the project's files that it mounts, without comments, by their paths. */
export async function readSettingFiles(
  draft: Draft,
  { config }: StackView,
  { configs = [], volumes = [] }: ComposeService,
  others: readonly string[] = [],
): Promise<Map<string, string>> {
  const { folder, disk } = draft.around;
  const delivered = configs.flatMap(({ source = '' }) => config.configs[source]?.file ?? []);
  const mounted = volumes.flatMap(({ type, source = '' }) =>
    type === 'bind' && isInFolder(folder, source) ? source : [],
  );

  const texts = new Map<string, string>();
  for (const file of [...others, ...delivered, ...mounted].map((one) => draft.pathOf(one))) {
    const stat = await disk.stat(file);
    const text = stat?.kind === 'file' && stat.size <= maxSize ? await draft.read(file) : undefined;
    if (text) texts.set(file, text.replace(comment, ''));
  }
  return texts;
}
