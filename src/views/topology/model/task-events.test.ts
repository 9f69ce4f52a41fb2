import { describe, expect, it } from 'vitest';
import { makeGraph, task } from '../testing/testbed';
import type { TaskItem } from './items';
import { describeEvents, TaskEventTracker } from './task-events';

const say = (name: string, ...values: (string | number)[]): string => [name, ...values].join(' ');

function play() {
  const graph = makeGraph(3, 1, 3);
  const story = new TaskEventTracker();
  story.begin(graph.tasks.values());
  const [one, two, three] = [...graph.tasks.values()] as [TaskItem, TaskItem, TaskItem];
  const tell = (tasks: readonly TaskItem[], gone: readonly number[] = []) =>
    describeEvents(graph, story.track(graph.updateTasks(tasks, gone)), say);
  return { graph, one, two, three, tell, nodes: graph.sortedNodes().map(({ key }) => key) as [number, number, number] };
}

describe('announcements of task events', () => {
  it("ORCH-100: announces a drained task's replacement once, when it is assigned to another node", () => {
    const { three, tell, nodes } = play();
    const next = task(50, { slot: three.slot, node: 0, state: 'pending' });
    expect(tell([{ ...three, desired: 'shutdown' }, next])).toEqual([]);
    expect(tell([{ ...next, node: nodes[0], state: 'assigned' }])).toEqual(['movesOne web.3 swarm-1 swarm-3']);
    expect(tell([{ ...next, node: nodes[0] }], [three.key])).toEqual([]);
  });

  it('announces replaced tasks for an update, and started or stopped tasks for scaling', () => {
    const { one, two, three, tell } = play();
    const again = [one, two, three].map((old, index) => task(60 + index, { slot: old.slot, node: old.node }));
    expect(tell(again, [one.key, two.key, three.key])).toEqual(['replacedMany web 3 swarm-1']);
    expect(tell([task(70, { slot: 4 })])).toEqual(['startsOne web.4 swarm-1 ?']);
    expect(tell([], [again[1]!.key])).toEqual(['stopsOne web.2 swarm-2 ?']);
  });

  it('tasks of a removed service keep its name until they stop', () => {
    const { graph, one, two, three, tell } = play();
    graph.updateObjects({ nodes: [], services: [], networks: [], gone: [one.service] });
    expect(graph.taskName(one)).toBe('web.1');
    expect(tell([], [one.key, two.key, three.key])).toEqual(['stopsMany web 3 ?']);
  });

  it("announces a task's failure only once", () => {
    const { one, tell } = play();
    const failed = { ...one, state: 'failed' as const };
    expect(tell([failed])).toEqual(['failedOne web.1 swarm-1 ?']);
    expect(tell([{ ...failed, failures: 1 }])).toEqual([]);
  });
});
