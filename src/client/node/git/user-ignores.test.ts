import { expect, it, onTestFinished, vi } from 'vitest';
import { makeRepository } from './testing/repository';
import { readUserIgnores } from './user-ignores';

it('reads the list that Git’s settings name, and otherwise the default one', async () => {
  const { root, at, git, write } = makeRepository({ 'plain/a': '' });
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('XDG_CONFIG_HOME', at('settings'));
  vi.stubEnv('GIT_CONFIG_GLOBAL', at('settings/global'));
  expect(await readUserIgnores(root)).toBe('');

  write({ 'settings/git/ignore': '*.usual\n', 'settings/named': '*.named\n', 'settings/own': '*.own\n' });
  expect(await readUserIgnores(root)).toBe('*.usual\n');

  write({ 'settings/global': `[core]\nexcludesFile = ${at('settings/named')}\n` });
  expect(await readUserIgnores(root)).toBe('*.named\n');
  expect(await readUserIgnores(at('plain'))).toBe('*.named\n');

  git('config', 'core.excludesFile', 'settings/own');
  expect(await readUserIgnores(root)).toBe('*.own\n');
});
