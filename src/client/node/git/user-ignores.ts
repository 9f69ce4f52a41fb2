// Reads the patterns that the user's Git ignores in every repository.
import { readFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { decodeTextFile } from '../../../formats/text';
import { Git } from './git';

/** Returns the text of `core.excludesFile` for a work tree, or of Git's default file. It is empty if there is none. */
export async function readUserIgnores(root: string): Promise<string> {
  const named = await new Git(root).line('config', '--path', '--get', 'core.excludesFile').catch(() => undefined);
  const usual = path.join(process.env.XDG_CONFIG_HOME || path.join(os.homedir(), '.config'), 'git/ignore');

  return readFile(path.resolve(root, named ?? usual)).then(decodeTextFile, () => '');
}
