// Tests the GitHub action's last step with a stub program that prints its arguments. test/install.mjs runs the real
// program.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';

const step: string = parse(fs.readFileSync('action.yml', 'utf8')).runs.steps.at(-1).run;
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'action-'));
const program = '#!/bin/sh\nfor word; do echo "$word"; done\nfor last; do :; done\ntest -f "$last" || exit 2\n';
for (const name of ['bin/swarmscope', 'deploy/a.yml', 'deploy/x/y/b c.yml', 'deploy/[d].yaml']) {
  fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
  fs.writeFileSync(path.join(folder, name), program, { mode: 0o755 });
}
afterAll(() => fs.rmSync(folder, { recursive: true }));

function run(inputs: Record<string, string>) {
  const env = { PATH: process.env.PATH, NODE_BIN: path.join(folder, 'bin'), SARIF: 'out.sarif', ...inputs };
  const { status, stdout } = spawnSync('bash', ['-eo', 'pipefail', '-c', step], { cwd: folder, env, encoding: 'utf8' });
  return { status, lines: stdout.trimEnd().split('\n') };
}

describe.runIf(process.platform === 'linux')('the GitHub action', () => {
  it.each([
    ['deploy/**/*.yml', ['deploy/a.yml', 'deploy/x/y/b c.yml']],
    ['deploy/**.yml', ['deploy/a.yml', 'deploy/x/y/b c.yml']],
    ['deploy/x/**', ['deploy/x/y/b c.yml']],
    ['deploy/*.yml \r\n\r\ndeploy/[d].yaml\n', ['deploy/a.yml', 'deploy/[d].yaml']],
  ])('the action checks every file that matches %j', (FILES, files) => {
    expect(run({ FILES })).toEqual({ status: 0, lines: ['check', '--', ...files] });
  });

  it('the action fails when one of its patterns matches no file', () => {
    const { status, lines } = run({ FILES: 'deploy/*.yml\nstacks/**/*.yml' });
    expect([status, lines[0]]).toEqual([2, '::error::No file matches stacks/**/*.yml']);
  });

  it('the action passes its variables file to the program as --variables', () => {
    expect(run({ FILES: 'deploy/a.yml', VARIABLES: 'p.env' }).lines.join(' ')).toContain('--variables p.env --');
  });
});
