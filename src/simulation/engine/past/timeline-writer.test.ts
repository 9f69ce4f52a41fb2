import { expect, it, vi } from 'vitest';
import { minute, second } from '../../runtime';
import { Cluster } from '../cluster';
import { defaultConfig } from '../config';
import type { ApiServer } from '../request/api-server';
import { changedList, listChange } from './list-change';
import { PastLists } from './past-lists';
import { TimelineReader } from './timeline-reader';
import { TimelineWriter } from './timeline-writer';

it("the timeline stores only a node's added and removed network attachments, not the whole list", async () => {
  const cluster = new Cluster({ ...defaultConfig, nodes: 2 });
  const timelineWriter = new TimelineWriter(cluster, () => 1);
  const { control, store } = cluster.engines[0]!.membership!.swarm;
  const networks = Array.from({ length: 12 }, (_, index) => control.createNetwork({ Name: `net-${index}` }));
  const services = networks.map(({ ID }, index) => {
    const TaskTemplate = { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target: ID }] };
    const service = control.createService({ Name: `web-${index}`, TaskTemplate, Mode: { Global: {} } });
    cluster.sim.runFor(20 * second);
    return service;
  });
  const places = [];
  for (const { ID } of [services[3]!, services[7]!]) {
    places.push({ t: cluster.sim.now, entries: 1, nodes: store.list('node') });
    control.removeService(ID);
    cluster.sim.runFor(minute);
  }
  places.push({ t: cluster.sim.now, entries: 1, nodes: store.list('node') });
  expect(places.map(({ nodes }) => nodes[0]!.Attachments?.length)).toEqual([13, 12, 11]);

  const read = vi.spyOn(PastLists.prototype, 'adoptLog');
  const loadRecorder = new TimelineReader(cluster.config, {} as ApiServer);
  const lines = [...timelineWriter.lines()];
  for (const line of lines) loadRecorder.take(line);
  const log = read.mock.lastCall![0]!;
  for (const { nodes, ...place } of places) {
    expect(
      await log.readAt(
        place,
        async () => {},
        (then) => then.list('node'),
      ),
    ).toEqual(nodes);
  }
  const told = lines.join('').match(/"NetworkID":"\w+","Address"/g)!;
  expect(told.length).toBe(2 * 13);
});

it('changedList applies the result of listChange, and reproduces the new list', () => {
  const [a, b, c, d] = [{}, {}, {}, {}];
  for (const [before, after] of [
    [[], [a]],
    [
      [a, b, c],
      [a, c, d],
    ],
    [
      [a, b],
      [b, a],
    ],
    [[a, b], []],
    [[undefined], []],
  ] as const)
    expect(changedList(before, listChange(before, after))).toEqual(after);
  expect(listChange([a, b, c], [a, c, d])).toEqual({ gone: [1], more: [d] });
});
