import { describe, expect, it } from 'vitest';
import { readScenario } from '../../trials/exercises/scenario/read-scenario';
import { readCluster } from './cluster/read-cluster';

const tests = 'tests: {a: {steps: [{wait: 1s}]}}\n';
const scenario = (cluster: string) => readScenario(`cluster: ${cluster}\n${tests}`);

describe('typing mistakes in scenarios and cluster descriptions', () => {
  it.each([
    ['```yaml\nnodes: 3\n```\n', 1, 'Markdown fence'],
    ['nodes:\r\n\t- a\r\n', 2, 'with a tab'],
    ['nodes:\n\u00a0 - a\n', 2, 'no-break space'],
    ['nodes:\n  - name:\u00a0a\n', 2, 'no-break space'],
    ['nodes: [a,\u00a0b]\n', 1, 'no-break space'],
    ['nodes:\n  - a\n  - {name: b, labels: {zone:\u00a0a}}\n', 3, 'no-break space'],
    ['nodes:\n  - a\u00a0\n', 2, 'no-break space'],
  ])('the scenario and cluster parsers report only the stray character in %j', (text, line, words) => {
    expect(() => readCluster(text)).toThrow(new RegExp(`^line ${line}, column \\d+: .*${words}`));
    const { problems, document } = readScenario(text);
    expect(problems).toMatchObject([{ message: expect.stringContaining(words) }]);
    expect(document.position(problems[0]!.place.start).line).toBe(line);
  });

  it('readCluster accepts a no-break space in quotes, in a comment and between words', () => {
    const { nodes } = readCluster('# note:\u00a0x\nnodes: [{name: a, labels: {b: "c,\u00a0d", e: f\u00a0g}}]');
    expect(nodes?.[0]?.Spec.Labels).toEqual({ b: 'c,\u00a0d', e: 'f\u00a0g' });
  });

  it('readScenario accepts quoted numbers, and refuses a fractional number of nodes', () => {
    const { cluster } = scenario('{nodes: 3, managers: 3, profile: "20.10"}');
    expect(scenario('{nodes: "3", managers: "3", profile: 20.10}')).toMatchObject({ cluster, problems: [] });
    expect(scenario('{nodes: "3.5"}').problems[0]?.message).toContain('must be a whole number');
  });

  it('the scenario and cluster parsers accept keywords in any letter case, and refuse unknown ones', () => {
    const node = 'nodes: [{name: a, role: manager, availability: drain, status: down, platform: linux/arm64}]';
    expect(readCluster(node.replace(/(?<=: )[mdl]/g, (letter) => letter.toUpperCase()))).toEqual(readCluster(node));
    expect(() => readCluster('nodes: [{name: a, role: Master}]')).toThrow('must be manager or worker');
    const quorum = (word: string) => readScenario(`tests: {a: {steps: [{expect: {quorum: ${word}}}]}}`);
    expect(['"true"', 'Yes', 'no'].map((word) => quorum(word).tests[0]?.steps[0]?.action)).toMatchObject(
      [true, true, false].map((has) => ({ expectations: [{ has }] })),
    );
    expect(quorum('maybe').problems[0]?.message).toContain('must be true or false');
  });

  it('readScenario refuses a number of managers that contradicts the list of nodes', () => {
    expect(scenario('{nodes: [a, b, c], managers: 3}').problems[0]?.message).toContain('the list of nodes has 1');
    expect(scenario('{nodes: [{name: a, role: Manager, count: 3}], managers: 3}').problems).toEqual([]);
  });
});
