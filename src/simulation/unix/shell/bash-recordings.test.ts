// `test/fixtures/bash.txt` records what bash 5.2 and GNU's tools printed for small scripts. The simulated shell must
// print the same.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import { sh } from '../../../program/sh';

const recorded = fs
  .readFileSync(path.resolve('test/fixtures/bash.txt'), 'utf8')
  .split(/^<<<\n/m)
  .slice(0, -1);

it.each(recorded.map((text) => /^([\s\S]*?)\n>>> (\d+)\n([\s\S]*)$/.exec(text)!.slice(1)))(
  'the shell prints the same as real bash for the script: %s',
  async (...all) => {
    const [script = '', code, out] = all;
    const cwd = folderWith({});
    fs.writeFileSync(path.join(cwd, 's.sh'), script);
    const decoder = new TextDecoder();
    let said = '';
    const stdout = (bytes: Uint8Array) => {
      said += decoder.decode(bytes, { stream: true });
    };
    // Start a swarm only if needed, because that takes longer than most of these scripts.
    const machines = /docker|ssh/.test(script) ? [] : ['--nodes', '1', '--no-init'];
    const status = await sh([...machines, 's.sh'], { cwd, stdout, stderr: () => {} });
    expect({ said: said.replace(/\n?$/, '\n'), status }).toEqual({
      said: out!.replace(/\n?$/, '\n'),
      status: Number(code),
    });
  },
);
