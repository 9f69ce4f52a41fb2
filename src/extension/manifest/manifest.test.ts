import { expect, it } from 'vitest';
import type { Command } from './commands';
import { commands } from './commands';
import { manifest } from './manifest';

const { contributes } = manifest();
const all = Object.entries<Command>(commands);

it('the palette has every command but the buttons of cells, lenses and the status bar', () => {
  const hidden = all.filter(([, { palette }]) => palette === false).map(([name]) => name);
  expect(hidden).toEqual(['doLessonStep', 'showLessonHint', 'runBlock', 'chooseTerminalNode', 'realActions']);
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
