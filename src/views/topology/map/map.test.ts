import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { inVariable } from '../../../formats/place';
import type { Result } from '../../../trials/connections/connection';
import type { MapService } from '../../../trials/connections/map/connection-map';
import { connectionMap } from '../../../trials/connections/map/connection-map';
import type { Rect } from '../picture/arrangement';
import { overlaps } from '../picture/arrangement';
import type { ShownConnection, ToPage } from '../protocol';
import { untriedCode } from '../protocol';
import { layOutMap } from './layout';
import { MapHost } from './map-host';
import { MapModel } from './map-model';
import { networkID, partOnNetwork } from './networks';
import { connectionProblems } from './problems';
import { estimateWidth, placeTags } from './sizes';
import { staticMapSvg } from './static-map';

const room = { width: 1_000, height: 550 };
const nameOf = (index: number) => `s${Math.floor(index / 5)}_v${index % 5}`;
const range = (length: number) => Array.from({ length }, (_, index) => index);
const servicesOf = (count: number) =>
  range(count).map((index) => ({ name: nameOf(index), stack: `s${Math.floor(index / 5)}` }));

const call = (from: number, to: number, result: Result = 'works') => ({
  id: from * 1_000 + to,
  title: '',
  kind: 'reference' as const,
  service: nameOf(from),
  declaredIn: inVariable('URL'),
  host: nameOf(to),
  port: 80,
  leadsTo: [nameOf(to)],
  result,
});

const route = (to: number): ShownConnection => ({
  ...call(to, to),
  kind: 'route',
  router: `r${to}`,
  proxy: nameOf(0),
  url: `http://h${to}.test/`,
  hops: [{ host: `h${to}.test`, port: 80 }, { port: 80 }],
});

function openModel(count: number) {
  const model = new MapModel((name) => name, estimateWidth);
  const show = (connections: readonly ShownConnection[]) => {
    model.update(connections, servicesOf(count));
    return model.arrange(room);
  };
  return { model, show };
}

const collisions = (rects: readonly Rect[]) => rects.filter((a) => rects.some((b) => a !== b && overlaps(a, b)));

function expectTidy(connections: readonly ShownConnection[], count: number, width: number): void {
  const map = connectionMap(connections, servicesOf(count));
  const layout = layOutMap(map, { ...room, width });

  expect([layout.boxes.length, layout.arrows.length]).toEqual([map.boxes.length, map.arrows.length]);
  expect(JSON.stringify(layout)).not.toContain('null');
  expect(collisions([...layout.boxes, ...layout.arrows])).toEqual([]);
  expect(collisions(layout.frames)).toEqual([]);

  const starts = layout.boxes.map((box) => (layout.direction === 'right' ? box.x : box.y));
  const entrances = starts.filter((_, index) => layout.boxes[index]?.id.startsWith('entrance'));
  expect(new Set(entrances).size).toBeLessThan(2);
}

describe("the map's layout", () => {
  it('lets no boxes, labels or frames overlap, also with circles and parallel arrows', async () => {
    const index = fc.nat(11);
    const calls = fc.array(
      fc.tuple(index, index, fc.nat(2)).map(([from, to, port]) => ({ ...call(from, to), port })),
      { maxLength: 16, size: 'max' },
    );
    const property = fc.property(
      calls,
      fc.array(index.map(route), { maxLength: 4 }),
      fc.constantFrom(480, 1_000),
      (some, routes, width) => expectTidy([...some, ...routes], 12, width),
    );
    await fc.assert(property, { numRuns: 25 });
  });

  it("centres a proxy between its entrances, and keeps them before a stack's idle services", () => {
    const { boxes, frames } = layOutMap(connectionMap([route(1), route(2), route(3)], servicesOf(5)), room);
    const [, middle, , proxy] = boxes.map(({ y, height }) => y + height / 2);

    expect(proxy).toBe(middle);
    expect(boxes.filter(({ x }) => frames.some((frame) => x < frame.x))).toHaveLength(3);
  });

  it('places 600 tangled services', () => {
    const calls = range(599).flatMap((index) => [call(index, index + 1), call(index, (index * 37) % 600)]);
    expectTidy([route(5), ...calls], 600, 1_000);
  });

  it('runs from the outside inwards despite circles: to the right, or downwards in a narrow editor', () => {
    const map = connectionMap([route(1), call(1, 2), call(2, 3), call(3, 0), call(2, 1)], servicesOf(4));
    const order = (width: number, axis: 'x' | 'y') => [
      ...new Set(layOutMap(map, { ...room, width }).boxes.map((box) => box[axis])),
    ];

    for (const places of [order(1_200, 'x'), order(480, 'y')]) {
      expect(places).toHaveLength(5);
      expect(places).toEqual(places.toSorted((a, b) => a - b));
    }
  });

  it('keeps the boxes in place when a route loses its proxy and an arrow vanishes', () => {
    const { show } = openModel(5);
    const sound = show([route(1), call(1, 2), call(1, 3)]);
    const untried = { ...route(1), result: 'not checked', proxy: undefined, hops: undefined, url: undefined } as const;
    const faulty = show([untried, call(1, 2, 'fails')]);

    expect(faulty.layout.boxes).toEqual(sound.layout.boxes);
    expect(faulty.map.arrows.map(({ status }) => status)).toEqual(['not checked', 'not checked', 'fails']);
    expect(show([route(1), call(1, 2), call(2, 4)]).layout.boxes).not.toEqual(sound.layout.boxes);
  });
});

describe('a map of 60 services', () => {
  const sound = range(11).flatMap((index) => [route(5 + index * 5), call(5 + index * 5, 6 + index * 5)]);
  const openStacks = (model: MapModel) => model.arrange(room).layout.frames.map(({ id }) => id);

  it('folds sound stacks, never folds a broken arrow, and stays open after the repair', () => {
    const { model, show } = openModel(60);
    show(sound);
    expect(openStacks(model)).toEqual([]);

    show([...sound, call(11, 22, 'fails')]);
    model.setFolded('stack s2', true);
    expect(openStacks(model)).toEqual(['s2', 's4']);

    show([...sound, call(11, 22)]);
    expect(openStacks(model)).toEqual(['s4']);
  });

  it('unfolds a service that the search finds, and filters down to its neighbours', () => {
    const { model, show } = openModel(60);
    show(sound);
    model.query = { ...model.query, text: 'S3_v1' };
    expect(openStacks(model)).toEqual(['s3']);

    model.query = { ...model.query, only: true };
    expect(model.arrange(room).map.boxes.map(({ name }) => name)).toEqual(['s3_v0', 's3_v1']);
  });
});

describe('the parts of a map', () => {
  const routes = range(5).map((index) => route(5 + index * 5));
  const names = (model: MapModel) => model.arrange(room).map.boxes.map(({ label }) => label);

  it('puts the stacks from A to Z', () => {
    const calls = range(5).map((index) => call(5 + index * 5, 6 + index * 5));
    const { frames } = layOutMap(connectionMap([...routes, ...calls], servicesOf(30)), { width: 2_000, height: 2_000 });
    const behindProxy = frames.filter(({ id }) => id !== 's0').sort((a, b) => a.y - b.y);

    expect(behindProxy.map(({ id }) => id)).toEqual(['s1', 's2', 's3', 's4', 's5']);
  });

  it("shows a stack with its neighbours, and a neighbour's only service as one box", () => {
    const { model, show } = openModel(30);
    Object.assign(model, { openStack: 's2', scope: 'stack' });
    const { layout } = show([...routes, call(11, 21), call(5, 6)]);

    expect(names(model)).toEqual(['h10.test', 's0_v0', 'v0', 'v1', 'v2', 'v3', 'v4', 's4_v1']);
    expect(layout.frames.map(({ id }) => id)).toEqual(['s2']);
  });

  it('shows only the problems, with a sick service, and keeps a repaired arrow', () => {
    const { model, show } = openModel(30);
    model.scope = 'problems';
    model.liveState = (name) => ({ running: 0, desired: 1, sickness: name === 's5_v3' ? 'exits with 1' : '' });
    show([...routes, call(11, 21, 'fails')]);
    expect(names(model)).toEqual(['s2_v1', 's4_v1', 's5_v3']);

    expect(show([...routes, call(11, 21)]).map.arrows).toMatchObject([{ status: 'works' }]);
  });

  it('lists one problem for each cause, and marks the service that has to change', () => {
    const fault = { kind: 'settings', service: nameOf(0) } as const;
    const failing = [call(5, 6, 'fails'), call(10, 11, 'fails')].map((one) => ({ ...one, fault }));
    const problems = connectionProblems([call(1, 2), call(3, 4, 'fails'), ...failing], 10, ({ text }) => text);
    expect(problems).toMatchObject([
      { services: ['s0_v0'], connections: [12, 13] },
      { services: ['s0_v3'], connections: [11] },
    ]);

    const map = connectionMap(failing, servicesOf(15));
    expect(staticMapSvg(map, layOutMap(map, room)).match(/data-name="\w+" data-red/g)).toEqual([
      'data-name="s0_v0" data-red',
    ]);
  });
});

describe('networks', () => {
  const services = [
    { name: 'a_web', stack: 'a', networks: ['a_default', 'a_back', 'edge'] },
    { name: 'a_db', stack: 'a', networks: ['a_back'] },
    { name: 'b_web', stack: 'b', networks: ['b_default', 'edge'] },
    { name: 'alone', networks: [] },
  ];
  const open = (listed: readonly MapService[] = services) => {
    const model = new MapModel((name) => name, estimateWidth);
    model.update([], listed);
    return model;
  };

  it('draws services without connections, and shortens only the names that stay distinct', () => {
    const { map, layout } = open().arrange(room);
    const labels = Object.fromEntries(map.boxes.map(({ name, networks }) => [name, networks?.map((tag) => tag.label)]));

    expect(layout.boxes).toHaveLength(4);
    expect(labels).toEqual({
      a_web: ['a_default', 'back', 'edge'],
      a_db: ['back'],
      b_web: ['b_default', 'edge'],
      alone: [],
    });
  });

  it('finds the members of a network, also inside a folded stack', () => {
    const model = open();
    expect(model.membersOf(networkID('edge')).map(({ name }) => name)).toEqual(['a_web', 'b_web']);
    expect(model.membersOf(networkID('back'))).toEqual([]);

    model.setFolded('stack a', true);
    expect([...partOnNetwork(model.arrange(room).map, 'a_back')]).toEqual(['stack a']);
  });

  it('counts the networks that have no room in a box', () => {
    const [box] = open([{ name: 'proxy', networks: range(20).map((index) => `n${index}`) }]).withStates().boxes;
    expect(placeTags(box!, estimateWidth).map(({ label }) => label)).toEqual(['n0', 'n1', '+18']);
  });
});

it('sends new services without waiting for their connections, and unchanged ones not again', () => {
  const sent: ToPage[] = [];
  const host = new MapHost((message) => sent.push(message));
  const connections: never[] = [];
  host.show({ connections, services: [], isPending: true });
  sent.length = 0;

  host.show({ connections, services: servicesOf(2), isPending: true });
  host.show({ connections, services: servicesOf(2), isPending: true });
  expect(sent).toEqual([{ kind: 'map', state: { isPending: true }, services: servicesOf(2) }]);
});

it("keeps users' names as text in the map's SVG", () => {
  const map = connectionMap(
    [{ ...route(1), url: 'http://h.test/"><script>' }],
    [{ name: nameOf(1), stack: '<script>' }],
  );
  const svg = staticMapSvg(map, layOutMap(map, room));

  expect(svg).toContain('h.test/&quot;&gt;&lt;script&gt;');
  expect(svg).not.toContain('<script');
});

it("sends a map once, in slices and without a route's settings, and ignores the IDs of an earlier map", async () => {
  const sent: ToPage[] = [];
  const host = new MapHost((message) => sent.push(message));
  const content = { connections: range(80).map((to) => ({ ...call(0, to), routeID: 'token' })), services: [] };

  host.show(content);
  await vi.waitUntil(() => sent.at(-1)?.kind === 'map');
  host.show({ ...content });
  expect(sent.map(({ kind }) => kind)).toEqual(['connections', 'connections', 'map']);
  expect(JSON.stringify(sent)).not.toContain('token');
  expect(host.connection(0)).toBe(content.connections[0]);

  host.show({ ...content, connections: [call(1, 2)] });
  expect(host.connection(0)).toBeUndefined();
});

it.each([
  ['no-task', 'service s0_v0'],
  [untriedCode, 'entrance r1'],
] as const)('a route that loses its proxy after the code %s starts at %s', (code, from) => {
  const { show } = openModel(2);
  const unchecked = { ...route(1), result: 'not checked' as const, url: undefined };
  show([{ ...unchecked, code }]);

  expect(show([{ ...unchecked, proxy: undefined }]).map.arrows).toMatchObject([{ from }]);
});
