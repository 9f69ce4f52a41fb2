// What a plan needs to know, and says, about the recorded releases of a swarm.
import { attempt } from '../../api/errors';
import { readCommit } from '../../client/node/git/commit';
import { english } from '../../formats/message';
import { stackOf } from '../../observation/observation';
import type { ClusterView } from '../../stack/checks';
import { readRecords } from '../../stack/releases/record';
import { listForeignChanges, readState } from '../../stack/releases/state';
import { describeRecord } from '../../stack/releases/words';
import type { Plan } from '../../trials/plan/plan';
import { hasChanges } from '../../trials/plan/verdict';

const recordsOf = ({ records = [] }: ClusterView, stack = '') => attempt(() => readRecords(records, stack)) ?? [];

/** Returns the commit of the files in a folder, and those of the swarm's releases that come after it. */
export function readCommitFor(folder: string, cluster: ClusterView) {
  const stacks = new Set(cluster.records?.map(stackOf));
  const running = [...stacks].flatMap(
    (stack) => recordsOf(cluster, stack).findLast(({ isFound }) => !isFound)?.commit ?? [],
  );
  return readCommit(folder, process.cwd(), running);
}

const maxSentences = 3;

/** Says which release each changed stack has now. */
export function describeRunningReleases(plans: readonly Plan[], cluster: ClusterView | undefined): string[] {
  const running = plans.filter(hasChanges).flatMap(({ stack }) => {
    const records = recordsOf(cluster ?? {}, stack);
    const newest = records.at(-1);
    const isEdited = !newest?.isFound && listForeignChanges(readState(cluster ?? {}, stack), records).length > 0;
    return newest ? { stack, newest, isEdited } : [];
  });
  if (running.length > maxSentences) return [`It replaces the running releases of ${running.length} stacks.`];

  return running.map(({ stack, newest, isEdited }) => {
    const since = isEdited ? ', which another tool has changed since' : '';
    return `In ${stack}, it replaces ${english(describeRecord(newest))}${since}.`;
  });
}
