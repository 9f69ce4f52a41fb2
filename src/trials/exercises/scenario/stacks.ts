// The stacks that a test deploys, and what they ask of its swarm.
import { mapKeys } from 'es-toolkit/object';
import { loadForDeployment } from '../../../deploy/load/load';
import type { Files } from '../../../simulation/unix/files';
import type { StackFiles } from '../../../stack/deploy/read';
import type { StackNeeds } from '../../copy/with-copy';
import { findNeeds } from '../../copy/with-copy';
import type { StackInput } from '../../plan/inputs';
import type { ScenarioTest } from './scenario';

/** It leaves out an unreadable file, which its own step reports. */
export async function loadStacks({ steps }: ScenarioTest, files: StackFiles): Promise<StackInput[]> {
  const stacks: StackInput[] = [];
  for (const { action } of steps) {
    if (action.do !== 'deploy') continue;

    const env = { ...files.env, ...action.env };
    const found = await loadForDeployment(action.files, { ...files, env }).catch(() => undefined);
    if (found) stacks.push({ stack: action.stack, loaded: found.loaded, read: found.read });
  }
  return stacks;
}

/** A test may deploy several forms of one service, and the swarm has to fit each of them. */
export function findNeedsOfAll(stacks: readonly StackInput[], disk: Files | undefined): StackNeeds {
  const apart = stacks.map(({ stack, loaded }, index) => {
    const isReplaced = stacks.slice(index + 1).some((later) => later.stack === stack);
    const services = mapKeys(loaded.config.services, (_, name) => (isReplaced ? `${name}-${index}` : name));
    return { stack, loaded: { ...loaded, config: { ...loaded.config, services } } };
  });
  return findNeeds(apart, disk);
}
