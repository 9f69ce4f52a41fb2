// Real shells read the `export` lines that we suggest: each value arrives as it is or is refused, and none runs.
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: a shell has variables of its own
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { quoteIfNeeded } from '../formats/words';
import { canExport, canPass } from './reserved-names';

const folder = folderWith({});

/** Each shell has the options that skip the user's settings, and the command that lists its own variables. */
const shells = [
  ['bash', ['--norc'], 'compgen -v'],
  ['zsh', ['-f'], 'print -l ${(k)parameters}'],
  ['fish', ['--no-config'], 'set -n'],
  ['dash', [], 'set'],
] as const;

/** Bash and zsh run this when they compute it as a number, and show it in a prompt. */
const harmful = 'PATH[$(touch ran)]';
const printEnvironment = `'${process.execPath}' -e 'fs.writeFileSync("seen", JSON.stringify(process.env))'`;

const exportsOf = (values: Readonly<Record<string, string>>): string =>
  Object.entries(values)
    .map(([name, value]) => `export ${name}=${quoteIfNeeded(value)}\n`)
    .join('');

describe.each(shells)('%s', (shell, options, listing) => {
  const isMissing = spawnSync(shell, ['-c', 'exit']).status !== 0;
  // fish defines `export` in its own settings.
  const start = (args: readonly string[], input = '', env = {}) =>
    spawnSync(shell, [...(shell === 'fish' ? [] : options), ...args], {
      cwd: folder,
      env: { PATH: process.env.PATH, HOME: folder, ...env },
      input,
      encoding: 'utf8',
    });
  const listOwn = () => start(['-ic', listing]).stdout.match(/^[a-z_]\w*(?==|$)/gim) ?? [];

  function load(script: string) {
    for (const name of ['ran', 'seen']) fs.rmSync(path.join(folder, name), { force: true });
    fs.writeFileSync(path.join(folder, 'script'), script);
    const lines = `eval "$(cat script)"\n${printEnvironment}\nexit\n`;
    // The other shells show their prompts between the lines.
    start(shell === 'fish' ? ['-c', lines] : ['-i'], lines);

    expect(fs.existsSync(path.join(folder, 'ran'))).toBe(false);
    return JSON.parse(fs.readFileSync(path.join(folder, 'seen'), 'utf8'));
  }

  it.skipIf(isMissing)(`takes each of its own variables that isn’t refused as text (needs ${shell})`, () => {
    // The user's shell always has these, so its value wins.
    const names = listOwn().filter((name) => !/^(?:OLD)?PWD$/.test(name));
    const values = Object.fromEntries([...names.filter(canExport), 'TITLE'].map((name) => [name, harmful]));

    expect(names).toContain('PATH');
    expect(load(exportsOf(values))).toMatchObject(values);
  });

  it.skipIf(isMissing)(`runs none of the variables that a started command gets (needs ${shell})`, () => {
    const env = Object.fromEntries([...listOwn().filter(canPass), 'ENV', 'HISTCMD'].map((name) => [name, harmful]));
    fs.rmSync(path.join(folder, 'ran'), { force: true });

    expect(start(['-c', 'echo started'], '', env).stdout).toBe('started\n');
    expect(fs.existsSync(path.join(folder, 'ran'))).toBe(false);
  });

  it.skipIf(isMissing)(`reads any value as it is (needs ${shell})`, async () => {
    const piece = fc.constantFrom(..."\\\\''\"$`!#;~*% \n\raé=", '$(touch ran)', '(touch ran)', '; touch ran; ');
    const texts = await fc.sample(fc.string({ unit: piece, maxLength: 8 }), { seed: 87, numRuns: 300 });
    const values = Object.fromEntries(texts.map((text, index) => [`V${index}`, text]));

    expect(load(exportsOf(values))).toMatchObject(values);
  });
});
