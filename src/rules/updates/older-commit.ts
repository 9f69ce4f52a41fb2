import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { effectOf, releasesOf } from '../on-copy';

export const olderCommit: Cause = {
  code: 'older-commit',
  level: 'harm',
  clause: 'your commit is older than the running one',
  page: {
    title: 'The deployment comes from an older commit',
    what: 'The running release was sent from a later commit than yours. An old checkout, or a slow job of your pipeline, would take its changes back.',
    fix: 'Pull, and deploy again. To return to an earlier release, use `swarmscope deploy --rollback --to NUMBER`.',
  },
  onCopy: findOlderCommit,
};

function findOlderCommit(facts: ChangeFacts): Problem[] {
  const { commit, laterCommits = [], edits = [] } = facts;
  const running = releasesOf(facts).findLast(({ result }) => result !== 'found');
  if (!commit || !running?.commit || edits.every(({ change }) => change === 'none' || change === 'leave')) return [];

  // Each side may lack the other's commit: an old checkout hasn't fetched it, and a shallow clone has no history.
  const { hash, ancestors } = running.commit;
  if (!laterCommits.includes(hash) && !ancestors.some((start) => commit.hash.startsWith(start))) return [];

  const message = say(
    'Release {0} was sent from the commit {1}. Your commit {2} is an ancestor of that one, so it lacks the later changes.',
    running.number,
    hash.slice(0, 7),
    commit.hash.slice(0, 7),
  );
  return [effectOf(olderCommit, [], message, say('Pull, and deploy again.'))];
}
