// Real shells load the copied text. No alias of the user's may break another, and a comment changes nothing.
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these strings are shell code with parameter expansions
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { aliasText, suggestedAliases } from './model';

const folder = folderWith({});
fs.writeFileSync(path.join(folder, 'docker'), '#!/bin/sh\nprintf "<%s>" "$@"; echo\n', { mode: 0o755 });

const shells = [
  ['bash', ['--norc', '-O', 'expand_aliases']],
  ['zsh', ['-f']],
  ['fish', []],
] as const;

/** Commands, with what `docker` gets if the alias is called with `web`. */
const commands = [
  ['docker logs', '<logs><web>'],
  ['docker logs "$1"', '<logs><web>'],
  ['docker logs "$@" -t;', '<logs><web><-t>'],
  ['docker logs "$1" | cat', '<logs><web>'],
  ['docker ps \'a # b\' c#d "# $1"', '<ps><a # b><c#d><# web>'],
  ['docker ps \\#a', '<ps><#a><web>'],
  ['true # first line\ndocker logs "$1"', '<logs><web>'],
] as const;

const joined = (pieces: readonly string[]) =>
  fc.array(fc.constantFrom(...pieces), { maxLength: 5 }).map((chosen) => chosen.join(' '));
const pieces = ['word', '#', "it's", '"', '"$1"', '"${2:-x}"', '}', '(', ';', '&', '|', '\\', '`', 'if', 'end'];
const comment = fc.oneof(
  fc.constant(''),
  joined(pieces).map((text) => ` #${text}`),
);
const sample = <Value>(values: fc.Arbitrary<Value>) => fc.sample(values, { seed: 1, numRuns: 60 });

describe.each(shells)('%s', (shell, options) => {
  const isMissing = spawnSync(shell, ['-c', 'exit']).status !== 0;

  /** Loads the user's aliases with the built-in ones, and runs some lines. */
  function run(texts: readonly string[], lines: readonly string[]) {
    const own = Object.fromEntries(texts.map((text, index) => [`own${index}`, text]));
    const names = Object.keys({ ...own, ...suggestedAliases() });
    fs.writeFileSync(path.join(folder, 'aliases'), aliasText(names, shell, own));
    fs.writeFileSync(path.join(folder, 'script'), ['source ./aliases', ...lines, ''].join('\n'));

    const env = { PATH: `${folder}${path.delimiter}${process.env.PATH}`, HOME: folder };
    const { stdout, stderr } = spawnSync(shell, [...options, 'script'], { cwd: folder, env, encoding: 'utf8' });
    return { lines: stdout.trim().split('\n'), stderr };
  }

  it.skipIf(isMissing)(`a function replaces an earlier alias of its name (needs ${shell})`, () => {
    const lines = ["alias own0='docker old'", 'source ./aliases', 'own0 web'];
    expect(run(['docker logs "$1" -t'], lines).lines).toEqual(['<logs><web><-t>']);
  });

  it.skipIf(isMissing)(`an alias gets its arguments, whatever its comment says (needs ${shell})`, async () => {
    const cases = await sample(fc.tuple(fc.constantFrom(...commands), comment));
    const result = run(
      cases.map(([[command], remark]) => command + remark),
      cases.map((_, index) => `own${index} web`),
    );

    expect(result).toEqual({ lines: cases.map(([[, expected]]) => expected), stderr: '' });
  });

  it.skipIf(isMissing)(`the other aliases work, even if the user's aren't valid (needs ${shell})`, async () => {
    const texts = await sample(fc.tuple(fc.constantFrom('docker logs', 'docker logs "$1"'), joined(pieces)));
    const { lines, stderr } = run(
      texts.map((parts) => parts.join(' ')),
      ['drls', 'drscale web 2', 'drimage web nginx', 'dractive one'],
    );

    expect(lines.slice(-4), stderr).toEqual([
      '<service><ls>',
      '<service><scale><web=2>',
      '<service><update><--image><nginx><web>',
      '<node><update><--availability><active><one>',
    ]);
  });
});
