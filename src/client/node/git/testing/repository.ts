import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { folderWith } from '../../../../../test/testing/folder';

/** Texts by path. Null removes a file. */
export type Edits = Readonly<Record<string, string | null>>;

/** Makes a Git repository `shop` with one commit on `main`. It lasts as long as the test. */
export function makeRepository(files: Edits) {
  const home = folderWith({});
  const root = path.join(home, 'shop');

  const at = (name: string) => path.join(root, name);
  const env = { PATH: process.env.PATH, HOME: home, GIT_CONFIG_NOSYSTEM: '1' };
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.com'];
  const git = (...args: string[]) =>
    String(execFileSync('git', [...author, ...args], { cwd: root, env, stdio: 'pipe' }));

  function write(edits: Edits): void {
    for (const [name, text] of Object.entries(edits)) {
      fs.mkdirSync(path.dirname(at(name)), { recursive: true });
      if (text === null) fs.rmSync(at(name), { recursive: true });
      else fs.writeFileSync(at(name), text);
    }
  }

  function commit(edits: Edits = {}): void {
    write(edits);
    git('add', '--all');
    git('commit', '--allow-empty', '--message', 'Change');
  }

  fs.mkdirSync(root);
  git('init', '--initial-branch', 'main');
  commit(files);
  return { root, at, git, write, commit };
}

/** Writes ordinary files that Git takes for a repository. It has committed `files`, and its filter creates `mark`. */
export function plantRepository(folder: string, files: Readonly<Record<string, string>>, mark: string): void {
  const inner = makeRepository(files);
  for (const name of ['HEAD', 'objects', 'refs'])
    fs.cpSync(inner.at(`.git/${name}`), path.join(folder, name), { recursive: true });

  const config = `[core]\nrepositoryformatversion=0\nbare=false\nworktree=.\n[filter "f"]\nsmudge="touch ${mark}; cat"\n`;
  for (const [name, text] of Object.entries({ ...files, config, '.gitattributes': '* filter=f\n' }))
    fs.writeFileSync(path.join(folder, name), text);
}
