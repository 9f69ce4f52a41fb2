// Says which commit a deployment comes from. Without Git, or outside a repository, it comes from none.
import { findRepository } from './find-repository';
import { openRepository } from './git';

/** A record names this many ancestors, for a checkout that hasn't fetched its commit. */
const maxAncestors = 200;
const shortLength = 12;
const wholeHash = /^[a-f0-9]{40,64}$/;

/** `laterCommits` has those of the `running` commits that Git knows to descend from this one. */
export async function readCommit(folder: string, here: string, running: readonly string[]) {
  const root = findRepository(folder, here);
  const git = root === undefined ? undefined : await openRepository(root).catch(() => undefined);
  const listed = await git?.line('rev-list', `--max-count=${maxAncestors + 1}`, 'HEAD');
  const [hash, ...ancestors] = listed?.split('\n') ?? [];
  if (!git || !hash) return { commit: undefined, laterCommits: [] };

  const laterCommits: string[] = [];
  for (const other of new Set(running)) {
    const isOther = other !== hash && wholeHash.test(other);
    if (isOther && (await git.attempt(['merge-base', '--is-ancestor', hash, other])).succeeded)
      laterCommits.push(other);
  }

  const hasEdits = Boolean(await git.line('status', '--porcelain', '--untracked-files=no', '--ignore-submodules'));
  return { commit: { hash, hasEdits, ancestors: ancestors.map((one) => one.slice(0, shortLength)) }, laterCommits };
}
