import { expect, it } from 'vitest';
import { activationEvents } from '../../../package.json';
import type { Command } from './commands';
import { commands } from './commands';
import { manifest } from './manifest';
import { menus } from './menus';

const { contributes } = manifest();
const all = Object.entries<Command>(commands);

const inPalette = all.filter(([, { palette }]) => palette !== false).map(([name]) => name);

const findInPalette = (word: string) =>
  all
    .filter(([name, { title }]) => inPalette.includes(name) && title[0].toLowerCase().includes(word))
    .map(([name]) => name);

it.each([
  ['convert', 'convertComposeFile'],
  ['compose', 'convertComposeFile'],
  ['compare', 'compareNodes'],
  ['gossip', 'compareNodes'],
  ['round robin', 'updateService'],
  ['snippet', 'newStack'],
])('the command palette finds "%s"', (word, name) => {
  expect(findInPalette(word)).toContain(name);
});

it('the command palette has one command for the swarm’s map and one for a file’s, and no list that hides others', () => {
  expect(findInPalette('map')).toEqual(['showConnections', 'previewConnections']);
  expect(findInPalette('more')).toEqual([]);
});

it("each shortcut applies only in the extension's own views, and never in a terminal", () => {
  const conditions = new Set(contributes.keybindings.map(({ when }) => when));
  expect([...conditions]).toEqual([expect.stringMatching(/^!terminalFocus && \(focusedView =~ \/\^swarmscope/)]);
});

it('only YAML files in the workspace activate the extension, not unopened scripts', () => {
  const searched = activationEvents.filter((event) => event.startsWith('workspaceContains:'));
  expect(searched.filter((event) => !/ya?ml\}?$/.test(event))).toEqual([]);
});

it('no two commands have the same key binding', () => {
  const keys = contributes.keybindings.map(({ key }) => key);
  expect(keys.length).toBeGreaterThan(0);
  expect(new Set(keys).size).toBe(keys.length);
});

it("the writeFiles setting is off by default, and a workspace can't turn it on", () => {
  const settings = Object.assign({}, ...contributes.configuration.map(({ properties }) => properties));
  expect(settings['swarmscope.writeFiles']).toMatchObject({ default: false, scope: 'application' });
});

it.each([
  ' service replicated previous paused repairable ',
  ' node manager active unknown ',
  ' node worker drain ready ',
  ' task live running container ',
  ' container running ',
  ' network swarm ',
  ' config ',
  ' stack file ',
])('no menu of the row "%s" has more than eight entries', (row) => {
  const counts = Object.values(menus).map((entries) => {
    const patterns = entries.flatMap(
      ({ when = '', group }) => (!group?.startsWith('inline') && /viewItem =~ \/(.*?)\//.exec(when)?.[1]) || [],
    );
    return patterns.filter((pattern) => new RegExp(pattern).test(row)).length;
  });
  expect(Math.max(...counts)).toBeGreaterThan(2);
  expect(Math.max(...counts)).toBeLessThanOrEqual(8);
});
