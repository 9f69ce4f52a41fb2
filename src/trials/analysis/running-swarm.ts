// A running swarm is one of a project's swarms, and it knows better than the search which stacks it has.

import { say } from '../../formats/message';
import { stackOf } from '../../observation/observation';
import { shortList } from '../../observation/swarm-problem';
import { unknownSwarm } from '../../stack/project/types';
import type { AnalysisRequest } from './analysis';
import type { ReadStack, ReadStacks } from './read-stacks';

/**
 * Puts the stacks that run there into the main swarm, and those whose swarm is unknown. A trial leaves out the stacks
 * of other swarms, unless the user has asked for just those.
 */
export function placeInRunningSwarm(
  stacks: readonly ReadStack[],
  { cluster, trial }: AnalysisRequest,
): Pick<ReadStacks, 'stacks' | 'notices'> {
  if (!cluster?.services) return { stacks, notices: [] };

  const running = new Set(cluster.services.map(stackOf));
  const firstSwarm = stacks[0]?.swarm;
  const here: ReadStack[] = [];
  const elsewhere: ReadStack[] = [];
  for (const read of stacks) {
    const { stack, swarm, opened } = read;
    const isVersion = !opened.isNamed && here.some((other) => other.stack === stack);
    const mayRun = opened.isNamed || swarm === undefined || swarm === unknownSwarm || swarm === firstSwarm;

    if (isVersion || !(mayRun || running.has(stack))) elsewhere.push(read);
    else here.push({ ...read, swarm: undefined, isUnsure: read.isUnsure && !running.has(stack) });
  }
  if (!trial || elsewhere.length === 0) return { stacks: [...here, ...elsewhere], notices: [] };

  const files = shortList(elsewhere.map(({ written }) => written.sources.at(-1)?.name ?? ''));
  return {
    stacks: here,
    notices: [say('Left out {0}, as meant for another swarm. To plan such a file, name it.', files)],
  };
}
