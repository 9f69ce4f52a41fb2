import fs from 'node:fs';
import { expect, it } from 'vitest';
import { findRepository } from './find-repository';
import { makeRepository } from './testing/repository';

function makeNest() {
  const outer = makeRepository({ 'plain/a': '', 'bare/HEAD': 'ref: refs/heads/main', 'bare/objects/a': '' });
  const other = makeRepository({ 'in/a': '' });
  outer.write({ 'bare/refs/a': '' });
  outer.git('-c', 'protocol.file.allow=always', 'submodule', 'add', other.root, 'module');
  outer.git('clone', other.root, 'clone');
  outer.git('worktree', 'add', 'tree');
  fs.symlinkSync(other.root, outer.at('link'));
  fs.symlinkSync(outer.at('plain'), outer.at('../shortcut'));
  return { at: outer.at, other: other.root };
}

it('the user’s place chooses the repository, and nothing that a change can add does', () => {
  const { at, other } = makeNest();
  const rows = [
    // The folder, the user's place and the repository
    ['plain', '.', '.'],
    ['.', 'plain', '.'],
    ['plain', '..', '.'],
    ['bare', '.', '.'],
    ['bare', 'bare', '.'],
    ['link/in', '.', '.'],
    ['link/in', '..', '.'],
    ['module/in', '.', '.'],
    ['module/in', '..', '.'],
    ['module/in', 'module', 'module'],
    ['module', 'module/in', 'module'],
    ['clone/in', '.', 'clone'],
    ['tree/plain', '.', 'tree'],
    ['../shortcut', '..', '.'],
  ];

  const found = rows.map(([folder = '', here = '']) => [folder, here, findRepository(at(folder), at(here))]);
  expect(found).toEqual(rows.map(([folder, here, root = '']) => [folder, here, at(root)]));
  expect(findRepository(at('link/in'), at('link'))).toBe(other);
  expect(findRepository(`${other}/in`, at('.'))).toBe(other);
  expect(findRepository(at('..'), at('.'))).toBeUndefined();
});
