// Tests the GitHub action's last step with a stub program that prints its arguments. test/install.mjs runs the real
// program.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { makeRepository } from '../src/client/node/git/testing/repository';
import { folderWith } from './testing/folder';

const action = parse(fs.readFileSync('action.yml', 'utf8'));
const step: string = action.runs.steps.at(-1).run;
const defaults = { COMMAND: action.inputs.command.default, SARIF: action.inputs.sarif.default };
const folder = folderWith({});
const program =
  '#!/bin/sh\ntest -z "$SILENT" || exit 2\nfor word; do echo "$word"; done\nfor last; do :; done\ntest "$last" = -- -o -e "$last" || exit 2\nexit $STATUS\n';
for (const name of ['bin/swarmscope', 'deploy/a.yml', 'deploy/x/y/b c.yml', 'deploy/[d].yaml']) {
  fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
  fs.writeFileSync(path.join(folder, name), program, { mode: 0o755 });
}

function run(given: Record<string, string>, cwd = folder) {
  const runner = { PATH: process.env.PATH, NODE_BIN: path.join(folder, 'bin'), GITHUB_STEP_SUMMARY: os.devNull };
  const env = { ...runner, COMMAND: 'check', SARIF: 'out.sarif', ...given };
  const { status, stdout } = spawnSync('bash', ['--norc', '-eo', 'pipefail', '-c', step], {
    cwd,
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
      const inputs = { COMMAND: 'plan', FAIL_ON: 'failure', ACCEPT: 'a:db \r\n\nb\n', GITHUB_STEP_SUMMARY: summary };

      expect(run({ ...inputs, STATUS: `${status}` }).status).toBe(status);
      expect(fs.readFileSync(summary, 'utf8').replaceAll('\n', ' ')).toBe(
        'plan --fail-on failure --accept a:db --accept b --annotate --format markdown -- ',
      );
    },
  );

  it.each([
    [{ GITHUB_BASE_REF: 'main' }, 'plan --base origin/main --annotate'],
    [{ QUEUE_BASE: 'abc123' }, 'plan --base abc123 --annotate'],
    [{ GITHUB_BASE_REF: 'main', BASE: 'v1' }, 'plan --base v1 --annotate'],
    [{ GITHUB_BASE_REF: 'main', BASE: 'none' }, 'plan --annotate'],
    [{ GITHUB_BASE_REF: '' }, 'plan --annotate'],
    [{ GITHUB_BASE_REF: 'main', COMMAND: 'check' }, 'check --annotate'],
  ])('with %j, the action runs %s', (event, expected) => {
    const { lines } = run({ ...defaults, ...event });
    expect(lines.slice(0, lines.indexOf('--annotate') + 1).join(' ')).toBe(expected);
  });

  it('the action says what to add to a shallow checkout that lacks the base', () => {
    const { root, at, git, commit } = makeRepository({});
    git('checkout', '-b', 'topic');
    commit();
    git('clone', '--depth=1', `file://${root}`, '../shallow');
    const runIn = (name: string, GITHUB_BASE_REF: string) => run({ ...defaults, GITHUB_BASE_REF }, at(name));

    expect(runIn('../shallow', 'main')).toEqual({
      status: 2,
      lines: [expect.stringMatching(/^::error::.*fetch-depth: 0/)],
    });
    expect([runIn('../shallow', 'topic').status, runIn('../shallow', '').status]).toEqual([0, 0]);
  });

  it.each(['check', 'plan'])('after %s, the action writes the SARIF file, but never through a link', (COMMAND) => {
    const { root, at } = makeRepository({ '../outside/file': 'mine' });
    fs.symlinkSync('../outside/file', at(defaults.SARIF));
    fs.symlinkSync('../outside', at('reports'));
    const statusWith = (SARIF: string) => run({ COMMAND, SARIF }, root).status;

    expect([defaults.SARIF, 'reports/file', at('reports/file')].map(statusWith)).toEqual([0, 2, 2]);
    expect(fs.readFileSync(at(defaults.SARIF), 'utf8')).toBe('check\n--format\nsarif\n--\n');
    expect(fs.readFileSync(at('../outside/file'), 'utf8')).toBe('mine');
  });

  it('the action leaves no SARIF file, not even an earlier one, if the check prints no report', () => {
    const { root, at } = makeRepository({ 'out.sarif': 'earlier' });
    expect([run({ SILENT: '1' }, root).status, fs.existsSync(at('out.sarif'))]).toEqual([2, false]);
    expect([run({}, root).status, fs.existsSync(at('out.sarif'))]).toEqual([0, true]);
  });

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
