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
const program =
  '#!/bin/sh\nfor word; do echo "$word"; done\nfor last; do :; done\ntest "$last" = -- -o -e "$last" || exit 2\nexit $STATUS\n';
for (const name of ['bin/swarmscope', 'deploy/a.yml', 'deploy/x/y/b c.yml', 'deploy/[d].yaml']) {
  fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
  fs.writeFileSync(path.join(folder, name), program, { mode: 0o755 });
}
afterAll(() => fs.rmSync(folder, { recursive: true }));

function run(inputs: Record<string, string>) {
  const env = { PATH: process.env.PATH, NODE_BIN: path.join(folder, 'bin'), SARIF: 'out.sarif', ...inputs };
  const { status, stdout } = spawnSync('bash', ['--norc', '-eo', 'pipefail', '-c', step], {
    cwd: folder,
    env,
    encoding: 'utf8',
  });
  return { status, lines: stdout.trimEnd().split('\n') };
}

describe.runIf(process.platform === 'linux')('the GitHub action', () => {
  it.each([
    ['deploy/**/*.yml', ['deploy/a.yml', 'deploy/x/y/b c.yml']],
    ['deploy/**.yml', ['deploy/a.yml', 'deploy/x/y/b c.yml']],
    ['deploy/x*', ['deploy/x']],
    ['**/y', ['deploy/x/y']],
    ['deploy/x/**', ['deploy/x/y/b c.yml']],
    ['deploy/*.yml \r\n\r\ndeploy/[d].yaml\n', ['deploy/a.yml', 'deploy/[d].yaml']],
  ])('the action checks every file that matches %j', (FILES, files) => {
    const { status, lines } = run({ FILES });
    expect([status, lines[0], ...lines.slice(lines.indexOf('--'))]).toEqual([0, 'check', '--', ...files]);
  });

  it('the action passes its base, and says which files only a pattern has named', () => {
    expect(run({ FILES: 'deploy/[d].yaml\ndeploy/**.yml', BASE: 'origin/main' }).lines.slice(1, 5)).toEqual([
      '--matches=deploy/a.yml',
      'deploy/x/y/b c.yml',
      '--base',
      'origin/main',
    ]);
  });

  it('the action fails when one of its patterns matches no file', () => {
    const { status, lines } = run({ FILES: 'deploy/*.yml\nstacks/**/*.yml' });
    expect([status, lines[0]]).toEqual([2, '::error::No file matches stacks/**/*.yml']);
  });

  it('the action leaves the search for stacks to the program, in a folder or without files', () => {
    expect(run({ FILES: '' })).toEqual({ status: 0, lines: ['check', '--annotate', '--'] });
    expect(run({ FILES: 'deploy', FAIL_ON: 'warning' }).lines.join(' ')).toBe(
      'check --fail-on warning --annotate -- deploy',
    );
  });

  it.each([0, 1, 134])(
    'the action plans with its gate, writes the summary, and ends with the status %i of plan',
    (status) => {
      const summary = path.join(folder, `summary-${status}`);
      const inputs = { COMMAND: 'plan', FAIL_ON: 'harm', ACCEPT: 'a:db \r\n\nb\n', GITHUB_STEP_SUMMARY: summary };

      expect(run({ ...inputs, STATUS: `${status}` }).status).toBe(status);
      expect(fs.readFileSync(summary, 'utf8').replaceAll('\n', ' ')).toBe(
        'plan --fail-on harm --accept a:db --accept b --annotate --format markdown -- ',
      );
    },
  );

  it('the action refuses another command', () => {
    expect(run({ COMMAND: 'sh' }).status).toBe(125);
  });

  it.each([0, 1, 2, 125, 134])("the manual's step for pull requests passes only if plan does (status %i)", (status) => {
    const recipes = [...fs.readFileSync('docs/ci.md', 'utf8').matchAll(/```yaml\n(.*?)```/gs)].map(([, text = '']) =>
      parse(text),
    );
    const steps: { name?: string; run: string }[] = recipes.find(({ jobs }) => jobs?.plan).jobs.plan.steps;
    const script = steps.find(({ name }) => name === 'Plan')?.run.replace(/\$\{\{.*?\}\}/g, 'x');
    const env = { PATH: process.env.PATH, GITHUB_STEP_SUMMARY: 'summary' };

    const result = spawnSync('bash', ['--norc', '-ec', `swarmscope() { return ${status}; }; ${script}`], {
      cwd: folder,
      env,
    });
    expect(result.status === 0).toBe(status === 0);
  });

  it('the action passes its variables file to the program as --variables', () => {
    expect(run({ FILES: 'deploy/a.yml', VARIABLES: 'p.env' }).lines.join(' ')).toContain('--variables p.env --');
  });
});
