import { describe, expect, it } from 'vitest';
import { makeGraph, service, task } from '../testing/testbed';
import { createMatcher } from './query';

describe('searching the topology', () => {
  const graph = makeGraph(3, 3, 9);
  graph.updateTasks([task(50, { state: 'failed' }), task(51, { slot: 12, failures: 3, state: 'starting' })], []);
  const found = (text: string, trouble = false): string[] => {
    const fits = createMatcher(graph, { text, trouble });
    return [...graph.tasks.values()]
      .filter((one) => !fits || fits.task(one))
      .map((one) => `${graph.taskName(one)} ${one.state}`);
  };

  it('a topology search finds tasks that match every word, by name, slot, node, state or address', () => {
    expect(found('')).toHaveLength(11);
    expect(found('api')).toEqual(['api.1 running', 'api.2 running', 'api.3 running']);
    expect(found('web.12')).toEqual(['web.12 starting']);
    expect(found('web swarm-1 failed')).toEqual(['web.51 failed']);
    expect(found('10.0.1.101')).toEqual(['api.1 running']);
    expect(found('backend')).toHaveLength(11);
    expect(found('nothing')).toEqual([]);
    graph.updateObjects({ nodes: [], networks: [], services: [service(0, { name: 'shop_web' })], gone: [] });
    expect(found('web.12')).toEqual(['shop_web.12 starting']);
    graph.updateObjects({ nodes: [], networks: [], services: [service(0)], gone: [] });
  });

  it("the topology's problem filter keeps only failed tasks and those restarting after failures", () => {
    expect(found('', true)).toEqual(['web.51 failed', 'web.12 starting']);
    expect(found('web.12', true)).toEqual(['web.12 starting']);
  });

  it('a topology search finds a node by name in any case, and a service by its port', () => {
    const fits = createMatcher(graph, { text: 'SWARM-2', trouble: false })!;
    expect([...graph.nodes.values()].filter(({ key }) => fits.object(key)).map(({ name }) => name)).toEqual([
      'swarm-2',
    ]);
    expect(createMatcher(graph, { text: '8080', trouble: false })!.object(graph.sortedServices().at(-1)!.key)).toBe(
      true,
    );
  });
});
