import { expect, it } from 'vitest';
import type { Command } from './commands';
import { commands } from './commands';
import { enablementOf } from './enablement';
import { containers } from './views';

type State = Readonly<Record<string, string | boolean>>;

const comparison = /^(!?)([\w.]+)(?: (==|!=|=~) '?(.*?)'?)?$/;

/** Evaluates the conditions that the palette's commands have: comparisons, joined by `&&` and in parentheses by `||`. */
function holds(condition: string | undefined, state: State): boolean {
  if (condition === undefined) return true;
  if (condition.includes(' && ')) return condition.split(' && ').every((part) => holds(part, state));
  if (condition.startsWith('('))
    return condition
      .slice(1, -1)
      .split(' || ')
      .some((part) => holds(part, state));

  const [, not, key = '', operator, wanted = ''] = comparison.exec(condition) ?? expect.unreachable(condition);
  const value = state[key];
  if (operator === '=~') return new RegExp(wanted.slice(1, -1)).test(String(value));
  return operator ? (String(value) === wanted) === (operator === '==') : Boolean(value) !== Boolean(not);
}

const all = Object.entries<Command>(commands);

const listOffered = (state: State) =>
  all.filter(([, one]) => one.palette !== false && holds(one.palette, state) && holds(enablementOf(one), state));

/** The editor adds a command that focuses each view of the side bar. */
const countEntries = (state: State): number =>
  listOffered(state).length +
  Object.values(containers.swarmscope?.views ?? {}).filter(({ when }) => holds(when, state)).length;

const empty: State = { 'swarmscope.state': 'running', 'swarmscope.swarm': 'active', 'swarmscope.time': 'running' };

const contents = [
  ...['isInUse', 'hasServices', 'hasOwnNetworks', 'hasSecrets', 'hasConfigs', 'hasVolumes', 'hasBrokenConnections'],
  ...['hasInactiveNodes', 'hasSeveralManagers', 'hasNodesOff', 'stacks', 'faults', 'lesson'],
];
const full: State = { ...empty, ...Object.fromEntries(contents.map((key) => [`swarmscope.${key}`, true])) };

const editors: readonly State[] = [
  { editorLangId: 'yaml', 'swarmscope.stackFile': 'own' },
  { editorLangId: 'yaml' },
  { editorLangId: 'shellscript', resourceLangId: 'shellscript' },
];

it('the palette has at most 40 of our commands for an empty swarm, with Create Service on its first screen', () => {
  expect(countEntries(empty)).toBeLessThanOrEqual(40);

  const titles = listOffered(empty).map(([, { title }]) => title[0]);
  expect(titles.sort().slice(0, 12)).toContain('Create Service…');
  expect(titles).not.toContain('Scale Service…');
});

it.each([
  ['removeNetwork', 'hasOwnNetworks'],
  ['rotateConfig', 'hasConfigs'],
  ['removeVolume', 'hasVolumes'],
  ['openShell', 'hasServices'],
  ['demoteNode', 'hasSeveralManagers'],
  ['cutNode', 'isInUse'],
])('the palette has %s just if the swarm %s', (name, key) => {
  const listNames = (state: State) => listOffered(state).map(([id]) => id);
  expect(listNames({ ...empty, [`swarmscope.${key}`]: true })).toContain(name);
  expect(listNames({ ...full, [`swarmscope.${key}`]: false })).not.toContain(name);
});

it.each([
  ['undo', '撤销', 'undo'],
  ['redo', '重做', 'redo'],
  ['scale', '伸缩', 'scaleService'],
  ['deploy', '部署', 'deployStack'],
  ['roll', '回滚', 'rollbackService'],
  ['drain', '排空', 'drainNode'],
  ['plan', '预演', 'planStack'],
  ['diagnose', '诊断', 'diagnose'],
  ['restart', '重启', 'restartService'],
  ['rotate secret', '轮换机密', 'rotateSecret'],
  ['remove node', '移除节点', 'removeNode'],
  ['promote', '提升', 'promoteNode'],
  ['labels', '标签', 'editNodeLabels'],
])('the verb "%s" finds its command first, also as "%s"', (english, chinese, name) => {
  const offered = listOffered({ ...full, ...editors[0] });
  const find = (language: 0 | 1, word: string) =>
    offered
      .filter(([, { title }]) => title[language].toLowerCase().includes(word))
      .sort(([, a], [, b]) => a.title[language].localeCompare(b.title[language], language ? 'zh' : 'en'))
      .map(([id]) => id);

  expect(find(0, english)[0]).toBe(name);
  expect(find(1, chinese)[0]).toBe(name);
});

it('each command for a kind of object is in the palette', () => {
  const forObjects = all.filter(([name]) => /(Service|Secret|Config|Volume|Network|Node|Task|Stack)s?$/.test(name));
  expect(forObjects.length).toBeGreaterThan(40);
  expect(forObjects.filter(([, { palette }]) => palette === false)).toEqual([]);
});
