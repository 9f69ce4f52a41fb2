import { execFileSync } from 'node:child_process';
import { chmodSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { aliasText, shellOf, shells, talkAliases } from './model';

const names = talkAliases.map((alias) => alias.name);

/** Runs a line in Bash with a fake `docker` that prints its arguments, or a table or IDs for `images`. */
function inBash(aliases: string, line: string): string {
  const folder = folderWith({});
  writeFileSync(
    path.join(folder, 'docker'),
    '#!/bin/sh\nif [ "$1" = images ]; then case "$2" in *q*) echo id1; echo id2;; *) echo "REPOSITORY TAG"; echo "nginx latest";; esac; else echo docker "$@"; fi\n',
  );
  chmodSync(path.join(folder, 'docker'), 0o755);
  const script = `shopt -s expand_aliases\n${aliases}\n${line}\n`;
  return execFileSync('bash', ['--norc', '-c', script], {
    encoding: 'utf8',
    env: { PATH: `${folder}:${process.env.PATH}` },
  }).trim();
}

describe('TALK-23: the shell aliases from the talk', () => {
  it('the offered aliases work in a real Bash', () => {
    const text = aliasText(names, 'bash');
    expect(inBash(text, 'drmai')).toBe('docker rmi id1 id2');
    expect(inBash(text, 'drit box sh')).toBe('docker exec -it box sh');
  });

  it('the original drmai alias passes a whole table to docker rmi, and our version has a warning comment', () => {
    expect(inBash(talkAliases[0]!.talk, 'drmai')).toBe('docker rmi REPOSITORY TAG nginx latest');
    expect(aliasText(['drmai'], 'bash')).toContain('# Keep the -q: docker images -a alone');
  });

  it('drscale takes a service and a number in either form', () => {
    const text = aliasText(['drscale'], 'bash');
    expect(inBash(text, 'drscale web 2 -d')).toBe('docker service scale -d web=2');
    expect(inBash(text, 'drscale web=2 api=3')).toBe('docker service scale web=2 api=3');
  });

  it('every alias has a definition for each shell, and only the selected aliases are written', () => {
    for (const shell of shells) {
      const text = aliasText(names, shell);
      for (const name of names) expect(text).toMatch(new RegExp(`^(alias|function) ${name}\\b`, 'm'));
      expect(aliasText(['drit'], shell).trim().split('\n')).toHaveLength(1);
    }
    expect(aliasText([], 'bash')).toBe('');
  });

  it("detects a file's shell from its language and its name", () => {
    expect(shellOf('shellscript', '/home/a/.bashrc')).toBe('bash');
    expect(shellOf('shellscript', '/home/a/.zshrc')).toBe('zsh');
    expect(shellOf('plaintext', 'config.fish')).toBe('fish');
    expect(shellOf('powershell', 'profile.ps1')).toBe('powershell');
    expect(shellOf('markdown', 'a.md')).toBeUndefined();
  });
});
