// Docker makes a stack's relative paths absolute. A report shows them from the repository, which its reader knows.
import path from 'node:path';
import type { LoadedStack } from '../../stack/compose/load';
import { isInFolder, repositoryOf } from '../../stack/project/disk';
import { projectDisk } from '../project';

const inName = /[\w.-]/;

/** Returns a function that makes the paths of the current checkout relative in a text. */
export async function makePathShortener(stacks: readonly LoadedStack[]): Promise<(text: string) => string> {
  const here = process.cwd();
  const root = (await repositoryOf(here, projectDisk)) ?? here;

  // A file that spells this path out means the folder on the nodes.
  const isSpeltOut = stacks.some(({ sources }) => sources.some(({ document }) => document.text.includes(root)));
  const isCheckout = path.dirname(root) !== root && stacks.some(({ folder }) => isInFolder(root, folder));
  if (isSpeltOut || !isCheckout) return String;

  const relative = path.relative(here, root) || '.';
  return (text) =>
    text.replaceAll(root, (_, start: number) => {
      const isPartOfName = [text[start - 1], text[start + root.length]].some((next = '') => inName.test(next));
      return isPartOfName ? root : relative;
    });
}
