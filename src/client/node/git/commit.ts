// Says which commit a deployment comes from. Without Git, or outside a repository, it comes from none.
import { uniqBy } from 'es-toolkit/array';
import { findRepository } from './find-repository';
import { openRepository } from './git';

/** A record names this many ancestors, for a checkout that hasn't fetched its commit. */
const maxAncestors = 200;
const shortLength = 12;
const wholeHash = /^[a-f0-9]{40,64}$/;
const parentHash = /(?<=^parent )[a-f0-9]+$/gm;
const committerTime = /^committer .* (\d+) [+-]\d{4}$/m;

/** The commit of a running release. */
interface RunningCommit {
  readonly hash: string;
  readonly time?: number | undefined;
  readonly isShallow?: boolean | undefined;
}

/** `laterCommits` has the hashes of those `running` commits that come after this one. */
export async function readCommit(folder: string, here: string, running: readonly RunningCommit[]) {
  const root = findRepository(folder, here);
  const git = root === undefined ? undefined : await openRepository(root).catch(() => undefined);
  const listed = await git?.line('rev-list', `--max-count=${maxAncestors + 1}`, 'HEAD');
  const [hash, ...fetched] = listed?.split('\n') ?? [];
  if (!git || !hash) return { commit: undefined, laterCommits: [] };

  const [header = '', shallow, edits] = await Promise.all([
    git.line('cat-file', 'commit', hash).then((text) => text?.split('\n\n', 1)[0]),
    git.line('rev-parse', '--is-shallow-repository'),
    git.line('status', '--porcelain', '--untracked-files=no', '--ignore-submodules'),
  ]);
  const isShallow = shallow === 'true';
  const time = Number(committerTime.exec(header)?.[1] ?? 0);
  // A commit names its parents even if the clone lacks them.
  const ancestors = [...new Set([...(header.match(parentHash) ?? []), ...fetched])];

  const laterCommits: string[] = [];
  for (const other of uniqBy(running, (commit) => commit.hash)) {
    if (other.hash === hash || ancestors.includes(other.hash) || !wholeHash.test(other.hash)) continue;

    const { succeeded, err } = await git.attempt(['merge-base', '--is-ancestor', hash, other.hash]);
    const hasNoHistory = other.isShallow && (isShallow || err !== '');
    if (succeeded || (hasNoHistory && time < (other.time ?? 0))) laterCommits.push(other.hash);
  }

  const short = ancestors.map((one) => one.slice(0, shortLength));
  return { commit: { hash, hasEdits: Boolean(edits), ancestors: short, time, isShallow }, laterCommits };
}
