// Finds the file in which release 0.8.0 has saved the earlier states of a stack.
import fs from 'node:fs/promises';
import path from 'node:path';
import type { SystemInfo } from '../../api';
import { stateFolder } from './home';

/** Returns undefined if there is none. The file goes by the swarm itself, and not by its context or address. */
export async function readSavedStates({ Swarm }: SystemInfo, stack: string) {
  const { ID, CreatedAt = '' } = Swarm.Cluster ?? {};
  // Simulated swarms with one seed share their ID.
  const swarm = encodeURIComponent(`${ID}-${Date.parse(CreatedAt) || 0}`);
  const file = path.join(stateFolder(), 'deployments', swarm, `${encodeURIComponent(stack)}.json`);

  try {
    return { path: file, text: await fs.readFile(file, 'utf8'), remove: () => fs.rm(file) };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw new Error(`can't read the saved states in ${file}: ${code ?? message}`);
  }
}
