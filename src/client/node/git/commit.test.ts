import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { readCommit } from './commit';
import { makeRepository } from './testing/repository';

/** Makes three commits, a day apart, and a later one on another branch. `read` clones one, as a CI job does. */
function makeHistory() {
  const { root, git } = makeRepository({ 'stack.yml': '' });
  function commitOn(day: number, branch: string): void {
    const env = { PATH: process.env.PATH, GIT_COMMITTER_DATE: `2030-01-0${day}T10:00:00Z` };
    const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.com'];
    execFileSync('git', [...author, 'commit', '--allow-empty', '--message', branch], { cwd: root, env });
    git('branch', branch);
  }

  for (const day of [1, 2, 3]) commitOn(day, `v${day}`);
  git('checkout', '--detach', 'v1~');
  commitOn(4, 'side');

  let clones = 0;
  return (branch: string, options: readonly string[], running: Parameters<typeof readCommit>[2] = []) => {
    const folder = `${root}-${++clones}`;
    git('clone', ...options, '--branch', branch, `file://${root}`, folder);
    return readCommit(folder, folder, running);
  };
}

const shallow = ['--depth', '1'];

it('a shallow clone names its parent, its time, and that it is shallow', async () => {
  const read = makeHistory();
  const whole = (await read('v2', [])).commit;
  const cut = (await read('v2', shallow)).commit;

  expect([whole?.isShallow, whole?.ancestors.length]).toEqual([false, 2]);
  expect(cut).toMatchObject({
    isShallow: true,
    ancestors: whole?.ancestors.slice(0, 1),
    time: Date.UTC(2030, 0, 2, 10) / 1_000,
  });
});

it.each([
  ['v1', shallow, 'v3', shallow, true],
  ['v3', shallow, 'v1', shallow, false],
  ['v1', [], 'v3', shallow, true],
  ['v1', ['--single-branch'], 'v3', shallow, true],
  ['v1', [], 'side', shallow, false],
  ['v1', shallow, 'side', [], false],
])('the checkout of %s (%j) is behind the running %s (%j): %s', async (own, options, other, otherOptions, isBehind) => {
  const read = makeHistory();
  const { commit: running } = await read(other, otherOptions);
  const { laterCommits } = await read(own, options, running ? [running] : []);
  expect(laterCommits).toEqual(isBehind ? [running?.hash] : []);
});
