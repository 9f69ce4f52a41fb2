import { beforeEach, expect, it, vi } from 'vitest';
import { editor, workspace } from '../testing/fake-editor';
import { configFromSettings, needNewCluster, setting } from './settings';

vi.mock('vscode', () => import('../testing/fake-editor'));

const values = editor.settings;
editor.userSettings = { aliases: { k: 'docker ps' }, saveCluster: false };
beforeEach(() => {
  workspace.isTrusted = true;
  for (const name of Object.keys(values)) delete values[name];
});

it.each([
  ['nodes', 1, 1],
  ['nodes', 1_000, 1_000],
  ['nodes', 2.7, 2],
  ['nodes', 0, 3],
  ['nodes', 1_001, 3],
  ['nodes', '5', 3],
  ['speed', 0, 0],
  ['registry', 'strict', 'strict'],
  ['registry', 'other', 'any'],
  ['saveCluster', false, false],
  ['saveCluster', 'no', true],
  ['memoryLimit', null, null],
  ['stackFiles.patterns', ['a', 1], []],
] as const)('the setting %s with the value %j is read as %j', (name, given, used) => {
  values[name] = given;
  expect(setting(name)).toEqual(used);
});

it('each new cluster gets its own secret, unless the user has chosen a seed', () => {
  expect(configFromSettings().secret).not.toBe(configFromSettings().secret);

  values.seed = 7;
  expect(configFromSettings().secret).toBeUndefined();
});

it("a new cluster's configuration comes from the settings, with no more managers than nodes", () => {
  Object.assign(values, { nodes: 2, managers: 5, initialSwarm: false, seed: 7, nodeCpus: 4 });
  expect(configFromSettings()).toMatchObject({
    nodes: 2,
    managers: 2,
    init: false,
    seed: 7,
    registry: 'any',
    era: '1.12',
    cpus: 4,
  });
  expect(needNewCluster).toContain('swarmscope.initialSwarm');
  expect(needNewCluster).not.toContain('swarmscope.speed');
});

it.each([
  ['aliases', { docker: 'echo' }, { k: 'docker ps' }],
  ['saveCluster', true, false],
  ['writeFiles', true, false],
  ['memoryLimit', 65_536, null],
  ['nodes', 5, 5],
  ['stackFiles.ignore', ['local-data'], ['local-data']],
] as const)('in an untrusted workspace, the setting %s with the value %j is read as %j', (name, given, used) => {
  values[name] = given;
  expect(setting(name)).toEqual(given);
  workspace.isTrusted = false;
  expect(setting(name)).toEqual(used);
});
