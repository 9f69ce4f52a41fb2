import path from 'node:path';
import { mayBeStackFile } from '../stack/project/candidates';
import { projectDisk } from './project';

/** Drops the files that a pattern has matched and that aren't stacks, unless that pattern has found no stack. */
export async function skipOtherFiles(
  positionals: readonly string[],
  matches: readonly string[] = [],
): Promise<string[]> {
  const skipped = new Set<string>();
  for (const files of matches.map((list) => list.split('\n'))) {
    const others = [];
    for (const file of files) if (!(await mayBeStackFile(path.resolve(file), projectDisk))) others.push(file);

    if (others.length < files.length) for (const file of others) skipped.add(file);
  }
  return positionals.filter((file) => !skipped.has(file));
}
