import { expect, it } from 'vitest';
import { readRevision } from './read-revision';
import { makeRepository } from './testing/repository';

it.each([
  ['--skip-worktree', 'edited', ['stack.yml']],
  ['--skip-worktree', 'first', []],
  ['--skip-worktree', null, []],
  ['--assume-unchanged', 'edited', ['stack.yml']],
  ['--assume-unchanged', null, ['stack.yml']],
])('with %s, a file that now has %j differs from the commit as %j', async (flag, text, expected) => {
  const { root, git, write } = makeRepository({ 'stack.yml': 'first' });
  git('update-index', flag, 'stack.yml');
  write({ 'stack.yml': text });

  const { files } = await readRevision(root, 'HEAD', { runsFilters: false });
  expect([...files.keys()].map((file) => file.replace(`${root}/`, ''))).toEqual(expected);
});
