import fs from 'node:fs';
import { describe, expect, it } from 'vitest';
import { cli28 } from './cli-version';
import type { Command } from './command';
import { dockerCommand, findCommand } from './command';
import type { EngineKind } from './engine-kind';
import { helpText } from './help';
import { helpLayout } from './testing/help-layout';

/** The layout of `docker COMMAND --help` in version 28.2.2, with 80 columns, on a manager of an experimental engine. */
const recorded = JSON.parse(fs.readFileSync('test/conformance/docker-cli/help.json', 'utf8')) as Record<string, string>;

const engine: EngineKind = {
  client: cli28,
  api: 50,
  experimental: true,
  os: 'linux',
  swarm: { state: 'active', manager: true },
};

function help(path: string, over: Partial<EngineKind> = {}, width = 80): string {
  const names = path.split(' ').filter((name) => name !== '');
  const command = names.reduce<Command>((group, name) => findCommand(group, name)!, dockerCommand);
  return helpText(command, { engine: { ...engine, ...over }, width, configFolder: '/H/.docker' });
}

describe('the output of docker --help', () => {
  it.each(Object.entries(recorded))("docker %s --help has the same layout as the real CLI's", (path, text) => {
    expect(helpLayout(help(path))).toBe(text);
  });

  it.each([
    ['--update-delay duration', '--update-delay string  '],
    ['(default 5s)', '(default 6s)'],
    ['"on-failure"', '"always"'],
    ['--cap-add list ', '--cap-add list'],
  ])('the comparison with the recorded help detects a change to %j', (from, to) => {
    expect(helpLayout(help('service create', {}, 200))).toBe(recorded['service create']);
    expect(helpLayout(help('service create', {}, 200).replace(from, to))).not.toBe(recorded['service create']);
  });

  it("docker --help hides the commands and flags that the engine doesn't support", () => {
    expect(help('service create')).toContain('--oom-score-adj');
    expect(help('service create', { api: 41 })).not.toContain('--oom-score-adj');
    expect(help('')).toContain('checkpoint ');
    expect(help('', { experimental: false })).not.toContain('checkpoint ');
    expect(help('')).toContain('  service ');
    expect(help('', { swarm: { state: 'active', manager: false } })).not.toContain('  service ');
    expect(help('swarm', { swarm: { state: 'inactive', manager: false } })).not.toContain('leave');
    expect(help('run', { os: 'windows' })).toContain('--cpu-count');
  });

  it("docker --help wraps descriptions to the terminal's width", () => {
    expect(help('swarm leave', {}, 200)).toContain('Go even if the swarm loses a manager\n');
    expect(help('swarm leave', {}, 50)).toContain('Go even if the swarm loses\n                a manager');
    expect(help('swarm leave', {}, 30)).toContain('--force   Go even if the swarm loses a manager\n');
  });
});
