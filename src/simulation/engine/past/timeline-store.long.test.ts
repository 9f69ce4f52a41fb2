import fs from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import type { LabServicePast, LabTimeline, Service, Task } from '../../../api';
import { second, timestamp } from '../../runtime';
import { defaultConfig } from '../config';
import type { LiveOptions } from '../lifecycle/live-cluster';
import { LiveCluster } from '../lifecycle/live-cluster';
import { FileLines } from '../listeners/file-lines';
import { FileSink } from '../listeners/file-sink';
import { nodeTimers } from '../listeners/host-timers';
import { ReadOnlyFiles } from '../listeners/read-only-files';
import { momentHeader } from './moment';

let file: string;
beforeEach(async () => {
  file = path.join(folderWith({}), 'journal');
});

const open = async (nodes = 3, more: Partial<LiveOptions> = {}) => {
  const config = { ...defaultConfig, nodes };
  return (await LiveCluster.open({ config, host: nodeTimers, paused: true, sink: new FileSink(file), ...more })).live;
};
const ask = async (live: LiveCluster, method: string, asked: string, body?: unknown, headers = {}) => {
  const type = { 'content-type': 'application/json' };
  const { status, json } = await live.request('swarm-1', {
    method,
    path: asked,
    body,
    headers: { ...type, ...headers },
  });
  expect(status, JSON.stringify(json)).toBeLessThan(300);
  return json as never;
};
const spec = (Name: string, Replicas: number) => ({
  Name,
  TaskTemplate: { ContainerSpec: { Image: 'nginx' } },
  Mode: { Replicated: { Replicas } },
});

it('the timeline, task histories and past lists survive a restart, a change of release and a rewind', async () => {
  let live = await open();
  const run = (seconds: number) => live.pacer.advanceTo(live.cluster.sim.now + seconds * second);
  await ask(live, 'POST', '/services/create', spec('web', 3));
  await run(20);
  const noon = timestamp(live.cluster.sim.now);
  const lists = ['/services', '/tasks', '/nodes'];
  const then = await Promise.all(lists.map((list) => ask(live, 'GET', list)));
  const running = await ask(live, 'GET', '/containers/json');
  await run(1);
  await ask(live, 'DELETE', '/services/web');
  await run(60);
  const known: LabTimeline = await ask(live, 'GET', '/lab/timeline?detail=1');
  await live.close();

  // Data that only a full cluster has, such as containers, comes from a replay. This also works for moments before the
  // swarm was last opened.
  live = await open();
  const containers = { method: 'GET', path: '/containers/json', headers: { [momentHeader]: noon } };
  expect((await live.request('swarm-1', containers)).json).toEqual(running);
  expect(running).toHaveLength(1);
  await live.close();
  const past = `${file}.past`;
  for (const name of await fs.readdir(past))
    await fs.rename(path.join(past, name), path.join(past, name.replace('-source', '-other')));
  const text = await fs.readFile(file, 'utf8');
  await fs.writeFile(file, text.replace(/"behaviour":"\w+"/, '"behaviour":"other"').replaceAll('"seed":1', '"seed":5'));

  live = await open();
  const events = ({ events: all }: LabTimeline) =>
    all.map(({ at, kind, action, object, cause, refused }) => ({ at, kind, action, object, cause, refused }));
  const timeline: LabTimeline = await ask(live, 'GET', '/lab/timeline?detail=1');
  expect(events(timeline)).toEqual(events(known));
  expect(timeline.start).toBe(known.start);
  const lives: LabServicePast = await ask(live, 'GET', '/lab/timeline/services/web');
  expect(lives.tasks).toHaveLength(3);
  for (const [index, list] of lists.entries())
    expect(await ask(live, 'GET', list, undefined, { [momentHeader]: noon }), list).toEqual(then[index]);
  const answer = await live.request('swarm-1', containers);
  expect(answer).toMatchObject({ status: 501, json: { message: expect.stringContaining('another release') } });

  const begun = live.cluster.sim.now;
  await run(1);
  await ask(live, 'POST', '/services/create', spec('wrong', 1));
  await run(20);
  await live.store();
  await live.rewind({ t: begun });
  await ask(live, 'POST', '/services/create', spec('right', 1));
  await run(20);
  await live.close();
  live = await open();
  const after: LabTimeline = await ask(live, 'GET', '/lab/timeline');
  const made = after.events.flatMap(({ kind, action, object }) =>
    kind === 'request' && action === 'POST /services/create' ? object!.name : [],
  );
  expect(made).toEqual(['web', 'right']);
  expect(((await ask(live, 'GET', '/services')) as Service[]).map(({ Spec }) => Spec.Name)).toEqual(['right']);
  expect(((await ask(live, 'GET', '/tasks')) as Task[]).length).toBe(1);
  await live.close();
});

it('a read-only follower of a journal sees events from before the last stored state, and large configs', async () => {
  const live = await open();
  const create = async (name: string) => {
    await live.pacer.advanceTo(live.cluster.sim.now + 10 * second);
    await ask(live, 'POST', '/services/create', spec(name, 1));
  };
  await create('one');
  await ask(live, 'POST', '/configs/create', { Name: 'large', Data: 'eHh4'.repeat(30_000) });
  await live.store();
  await create('two');
  await live.checkpoint();
  const read = await fs.readFile(file, 'utf8');
  const options = { config: defaultConfig, host: nodeTimers, paused: true, sink: new ReadOnlyFiles(file) };
  const { live: other, damage } = await LiveCluster.restore(new FileLines(file), options);
  expect(damage).toBeUndefined();
  await create('three');
  const since = (await fs.readFile(file, 'utf8')).slice(read.length).split('\n').slice(0, -1);
  await other.follow(since);
  const names = async () => {
    const { events }: LabTimeline = await ask(other, 'GET', '/lab/timeline');
    return events.flatMap(({ kind, object }) => (kind === 'request' ? object!.name : []));
  };
  expect(await names()).toEqual(['one', 'large', 'two', 'three']);
  expect(await ask(other, 'GET', '/configs')).toEqual(await ask(live, 'GET', '/configs'));
  await other.close();
  await live.close();
});

it('a timeline snapshot of many objects is split over several lines, and reads back correctly', async () => {
  let live = await open(510);
  await ask(live, 'POST', '/services/create', spec('web', 3));
  await live.pacer.advanceTo(live.cluster.sim.now + 20 * second);
  const noon = timestamp(live.cluster.sim.now);
  const nodes = await ask(live, 'GET', '/nodes');
  await live.pacer.advanceTo(live.cluster.sim.now + second);
  await ask(live, 'POST', '/lab/nodes/swarm-9/power', { power: 'off' });
  await live.pacer.advanceTo(live.cluster.sim.now + 60 * second);
  expect(await ask(live, 'GET', '/nodes')).not.toEqual(nodes);
  await live.close();
  live = await open();
  expect(await ask(live, 'GET', '/nodes', undefined, { [momentHeader]: noon })).toEqual(nodes);
  await live.close();
  const seen = await fs.readFile(path.join(`${file}.past`, 'seen-1.jsonl'), 'utf8');
  expect(seen.match(/"picture":true,"changes":\[\{"kind":"node"/g)!.length).toBeGreaterThan(1);
});

it('a swarm forks or rewinds to a moment before it was last opened, and continues from there', async () => {
  let live = await open();
  const run = (seconds: number) => live.pacer.advanceTo(live.cluster.sim.now + seconds * second);
  const names = async (headers = {}) =>
    ((await ask(live, 'GET', '/services', undefined, headers)) as Service[]).map(({ Spec }) => Spec.Name);
  await run(5);
  await live.store();
  const ids: string[] = [];
  const noon: number[] = [];
  for (const name of ['one', 'two', 'three']) {
    await run(1);
    await ask(live, 'POST', '/services/create', spec(name, 2));
    await run(10);
    noon.push(live.cluster.sim.now);
    ids.push(((await ask(live, 'GET', '/containers/json')) as { Id: string }[]).map(({ Id }) => Id).join(' '));
    await live.close();
    live = await open();
  }
  const found = async () =>
    ((await ask(live, 'GET', '/containers/json')) as { Id: string }[]).map(({ Id }) => Id).join(' ');
  const branch = await live.fork({ t: noon[1]! });
  expect(await names()).toEqual(['one', 'two']);
  expect(await found()).toBe(ids[1]);
  await run(1);
  await ask(live, 'POST', '/services/create', spec('other', 1));
  await run(20);
  await live.close();
  live = await open();
  // Past lists come from the current history, not the abandoned one.
  expect(await names({ [momentHeader]: timestamp(noon[2]! + 2 * second) })).toEqual(['one', 'two', 'other']);
  expect(await names({ [momentHeader]: timestamp(noon[0]!) })).toEqual(['one']);
  await live.rewind({ t: noon[0]! });
  expect(await found()).toBe(ids[0]);
  expect(await names()).toEqual(['one']);
  expect(branch).not.toBe('');
  await live.close();
});

it('a long-running swarm reads and rewinds to past moments from the nearest stored state', async () => {
  let live = await open(3, { longWay: 1 });
  const names = async (headers = {}) =>
    ((await ask(live, 'GET', '/services', undefined, headers)) as Service[]).map(({ Spec }) => Spec.Name);
  const ids = async (headers = {}) =>
    ((await ask(live, 'GET', '/containers/json', undefined, headers)) as { Id: string }[]).map(({ Id }) => Id);
  const noon: number[] = [];
  const found: string[][] = [];
  for (const name of ['one', 'two', 'three']) {
    await ask(live, 'POST', '/services/create', spec(name, 2));
    await live.pacer.advanceTo(live.cluster.sim.now + 20 * second);
    noon.push(live.cluster.sim.now);
    found.push(await ids());
    await live.pacer.advanceTo(live.cluster.sim.now + second);
    await live.checkpoint();
    await live.store();
  }
  expect(live.journal.filter((line) => line.includes('/services/create'))).toHaveLength(0);
  await ask(live, 'POST', '/services/create', spec('four', 1));
  for (const [index, t] of noon.entries()) expect(await ids({ [momentHeader]: timestamp(t) })).toEqual(found[index]);
  const events = ({ events: all }: LabTimeline) =>
    all.flatMap(({ kind, object }) => (kind === 'request' ? object!.name : []));
  expect(events(await ask(live, 'GET', '/lab/timeline'))).toEqual(['one', 'two', 'three', 'four']);
  await live.rewind({ t: noon[1]! });
  expect(await names()).toEqual(['one', 'two']);
  expect(await ids()).toEqual(found[1]);
  await ask(live, 'POST', '/services/create', spec('other', 1));
  await live.store();
  await live.close();
  live = await open();
  expect(await names()).toEqual(['one', 'two', 'other']);
  expect(await ids({ [momentHeader]: timestamp(noon[0]!) })).toEqual(found[0]);
  await live.close();
});

it('timeline changes are written to disk during a long jump of the clock, before they fill the memory', async () => {
  const live = await open(1);
  const ContainerSpec = { Image: 'nginx', Command: ['sh', '-c', 'exit 1'] };
  await ask(live, 'POST', '/services/create', { Name: 'loop', TaskTemplate: { ContainerSpec } });
  await live.pacer.advanceTo(live.cluster.sim.now + 6 * 3_600 * second);
  const size = async () => (await fs.stat(`${file}.past/seen-1.jsonl`).catch(() => undefined))?.size ?? 0;
  await expect.poll(size).toBeGreaterThan(1e6);
  await live.close();
});

it('a new timeline snapshot is written only after the changes have grown as large as the last one', async () => {
  const sink = new FileSink(file);
  Object.assign(sink.past, { enough: 1 });
  const live = await open(3, { sink });
  const writes = 30;
  for (let index = 0; index < writes; index++) {
    await ask(live, 'POST', '/services/create', spec(`web-${index}`, 1));
    await live.store();
  }
  await live.close();
  const pictures = (await fs.readdir(`${file}.past`)).flatMap((name) => /^seen-(\d+)/.exec(name)?.[1] ?? []);
  expect(Math.max(...pictures.map(Number))).toBeGreaterThan(1);
  expect(Math.max(...pictures.map(Number))).toBeLessThan(writes / 2);
});
