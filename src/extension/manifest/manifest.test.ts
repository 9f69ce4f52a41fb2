import { expect, it } from 'vitest';
import { activationEvents } from '../../../package.json';
import type { Command } from './commands';
import { commands } from './commands';
import { manifest } from './manifest';
import { menus } from './menus';

const { contributes } = manifest();
const all = Object.entries<Command>(commands);

const inPalette = all.filter(([, { palette }]) => palette !== false && palette !== 'more').map(([name]) => name);

it('the palette has no single faults, and one entry for the clock and the timeline', () => {
  expect(inPalette).toEqual(expect.arrayContaining(['addFault', 'timeActions']));
  for (const name of ['cutNode', 'splitCluster', 'pauseTime', 'setSpeed', 'showTimeline'])
    expect(inPalette).not.toContain(name);
});

it('the palette has each action of a node, service, network, stack or secret', () => {
  const actions = menus['view/item/context']!.flatMap((entry) =>
    'command' in entry && /[ (|](node|service|network|stack|secrets?)[ )|]/.test(entry.when ?? '') ? entry.command : [],
  );
  expect(actions).toContain('rotateSecret');
  expect([...new Set(actions)].filter((name) => !inPalette.includes(name))).toEqual(['showHistory']);
});

it('Ctrl+K R stays with VS Code outside our views', () => {
  expect(contributes.keybindings.find(({ key }) => key === 'ctrl+k r')?.when).toMatch(/^focusedView =~/);
});

it('a script that is not open does not load the extension', () => {
  const searched = activationEvents.filter((event) => event.startsWith('workspaceContains:'));
  expect(searched.filter((event) => !/ya?ml\}?$/.test(event))).toEqual([]);
});

it('no two commands have the same key', () => {
  const keys = contributes.keybindings.map(({ key }) => key);
  expect(keys.length).toBeGreaterThan(0);
  expect(new Set(keys).size).toBe(keys.length);
});

it("a workspace can't let containers write the user's files", () => {
  const settings = Object.assign({}, ...contributes.configuration.map(({ properties }) => properties));
  expect(settings['swarmscope.writeFiles']).toMatchObject({ default: false, scope: 'application' });
});
