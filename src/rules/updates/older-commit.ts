import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { Commit } from '../../stack/releases/record';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf, effectOf, releasesOf } from '../on-copy';

export const olderCommit: Cause = {
  code: 'older-commit',
  level: 'harm',
  clause: 'your commit is older than the running one',
  page: {
    title: 'The deployment comes from an older commit',
    what: 'The running release was sent from a later commit than yours. An old checkout, or a slow job of your pipeline, would take its changes back.',
    details: [
      'A shallow clone, such as GitHub’s default checkout, has no history to compare. The commits’ times decide then. If they can’t, the plan has a doubt.',
    ],
    fix: 'Pull, and deploy again. To return to an earlier release, use `swarmscope deploy --rollback --to NUMBER`.',
  },
  onCopy: findOlderCommit,
};

function findOlderCommit(facts: ChangeFacts): Problem[] {
  const { commit, laterCommits = [], edits = [] } = facts;
  const running = releasesOf(facts).findLast(({ isFound }) => !isFound);
  if (!commit || !running?.commit || edits.every(({ change }) => change === 'none' || change === 'leave')) return [];

  // Each side may lack the other's commit: an old checkout hasn't fetched it, and a shallow clone has no history.
  const { hash, time = Number.POSITIVE_INFINITY, isShallow } = running.commit;
  const words = [running.number, hash.slice(0, 7), commit.hash.slice(0, 7)];
  const isProven = isAncestor(commit, running.commit) || (laterCommits.includes(hash) && !isShallow);
  if (isProven) {
    const message = say(
      'Release {0} was sent from the commit {1}. Your commit {2} is an ancestor of that one, so it lacks the later changes.',
      ...words,
    );
    return [effectOf(olderCommit, [], message, say('Pull, and deploy again.'))];
  }

  if (laterCommits.includes(hash)) {
    const message = say(
      'Release {0} was sent from the commit {1}, in a shallow clone. Your commit {2} was made before that one, so it lacks the later changes.',
      ...words,
    );
    const fix = say('Pull, and deploy again. If yours is on another branch, fetch the whole history (fetch-depth: 0).');
    return [effectOf(olderCommit, [], message, fix)];
  }

  const isLater = hash === commit.hash || isAncestor(running.commit, commit) || (commit.time ?? 0) > time;
  if (!commit.isShallow || isLater) return [];

  const message = say(
    'Release {0} was sent from the commit {1}. Your checkout is too shallow to show whether your commit {2} is older. Fetch the whole history (fetch-depth: 0).',
    ...words,
  );
  return [doubtOf(olderCommit, [], message)];
}

const isAncestor = ({ hash }: Commit, { ancestors }: Commit): boolean =>
  ancestors.some((start) => hash.startsWith(start));
