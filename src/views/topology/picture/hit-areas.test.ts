import { describe, expect, it } from 'vitest';
import { makeGraph, options, stackedGraph } from '../testing/testbed';
import { arrange } from './arrange';
import { contains } from './arrangement';
import type { Direction, HitArea } from './hit-areas';
import { hitAreaAt, hitAreasOf, nextHitArea } from './hit-areas';

const directions: readonly Direction[] = ['left', 'right', 'up', 'down'];

describe.each(['nodes', 'networks'] as const)("the topology's view of %s", (view) => {
  const graph = makeGraph(5, 3, 40);
  const picture = arrange(graph, options(900, 700, { view }));

  it('the arrow keys can reach every object in the topology', () => {
    const name = ({ kind, key, x, y }: HitArea) => `${kind} ${key} ${x} ${y}`;
    const first = nextHitArea(graph, picture, undefined, 'down')!;
    const found = new Map([[name(first), first]]);
    for (const spot of found.values())
      for (const direction of directions) {
        const next = nextHitArea(graph, picture, spot, direction);
        if (next) found.set(name(next), next);
      }
    const keys = new Set([...found.values()].map(({ key }) => key));
    const all = [...graph.tasks.keys(), ...graph.services.keys(), ...graph.networks.keys()];
    expect(all.filter((key) => !keys.has(key))).toEqual([]);
    if (view === 'nodes') expect([...graph.nodes.keys()].filter((key) => !keys.has(key))).toEqual([]);
  });

  it('hit testing finds each task and service at the place where it is drawn', () => {
    for (const key of [...graph.tasks.keys(), ...graph.services.keys()]) {
      const places = hitAreasOf(graph, picture, key);
      expect(places.length).toBeGreaterThan(0);
      for (const { x, y, width, height } of places)
        expect(hitAreaAt(graph, picture, x + width / 2, y + height / 2)?.key).toBe(key);
    }
    expect(hitAreaAt(graph, picture, -5, -5)).toBeUndefined();
  });
});

describe('arrow keys on nodes that are side by side', () => {
  const graph = makeGraph(3, 1, 6);
  const picture = arrange(graph, options(1_200, 700));
  const spot = (key: number) => hitAreasOf(graph, picture, key)[0]!;
  const [one, two, three] = graph.sortedNodes().map(({ key }) => spot(key)) as [HitArea, HitArea, HitArea];

  it("Left and Right move between nodes, Down moves to a node's tasks, and Up moves back", () => {
    expect(nextHitArea(graph, picture, one, 'right')?.key).toBe(two.key);
    expect(nextHitArea(graph, picture, three, 'left')?.key).toBe(two.key);
    expect(nextHitArea(graph, picture, three, 'right')).toBeUndefined();
    const task = nextHitArea(graph, picture, two, 'down')!;
    expect(graph.tasks.get(task.key)?.node).toBe(two.key);
    expect(nextHitArea(graph, picture, task, 'up')?.key).toBe(two.key);
    expect(graph.tasks.get(nextHitArea(graph, picture, task, 'right')!.key)?.node).toBe(three.key);
  });
});

it("pointing at a task group selects its service, and each grouped task has the group's position", () => {
  const graph = stackedGraph();
  const picture = arrange(graph, options(1_000, 600));
  for (const task of graph.tasks.values()) {
    const { x, y, kind } = hitAreasOf(graph, picture, task.key)[0]!;
    expect([kind, hitAreaAt(graph, picture, x + 2, y + 2)?.key]).toEqual(['task', task.service]);
    expect(picture.lanes.find((lane) => contains(lane, x, y))?.key).toBe(task.node);
  }
});
