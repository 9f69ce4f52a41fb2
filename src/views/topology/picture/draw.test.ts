import { describe, expect, it } from 'vitest';
import type { ServiceItem } from '../model/items';
import { standaloneSlot } from '../model/items';
import type { TopologyGraph } from '../model/topology-graph';
import { makeGraph, node, options, service, stackedGraph, task } from '../testing/testbed';
import { arrange } from './arrange';
import { draw } from './draw';
import { formatsOf } from './formats';
import { Motion } from './motion';
import type { Scene } from './scene';
import { SvgPen } from './svg-pen';
import type { Theme } from './theme';

const theme: Theme = {
  kind: 'dark',
  background: '#1f1f1f',
  lane: '#181818',
  border: '#2b2b2b',
  text: '#cccccc',
  quiet: '#9d9d9d',
  focus: '#0078d4',
  accent: '#59a4f9',
  good: '#89d185',
  warn: '#cca700',
  bad: '#f14c4c',
  font: 'sans-serif',
};

function svg(graph: TopologyGraph, more: Partial<Scene> = {}, format?: number): string {
  const arrangement = arrange(graph, options(1_200, 800, format === undefined ? {} : { format }));
  const pen = new SvgPen((text) => text);
  const say = (name: string, ...values: (string | number)[]) => [name, ...values].join(' ');
  const scene = {
    graph,
    arrangement,
    theme,
    say,
    motion: new Motion<never>(),
    selected: 0,
    selectedOn: 0,
    hovered: 0,
    now: 0,
  };
  draw({ ...scene, ...more }, pen, { x: 0, y: 0, width: arrangement.width, height: arrangement.height });
  return pen.finish(arrangement.width, arrangement.height, 'Topology', theme.font);
}

/** Checks that all tags of an SVG file are closed, and returns its texts. */
function texts(file: string): string[] {
  const open: string[] = [];
  for (const [, end, name, self] of file.matchAll(/<(\/?)([a-z]+)(?:\s[^<>]*?)?(\/?)>/g)) {
    if (end) expect(open.pop()).toBe(name);
    else if (!self) open.push(name!);
  }
  expect(open).toEqual([]);
  return [...file.matchAll(/<text [^>]*>([^<]*)<\/text>/g)].map(([, text]) => text!);
}

describe('the topology as an SVG file', () => {
  it.each(formatsOf('nodes').map(({ name }, index) => [name, index] as const))(
    'the format %s marks the node that lacks DNS records, and no other',
    (name, format) => {
      for (const [nodes, tasks] of [
        [3, 10],
        [8, 200],
        [60, 300],
      ] as const) {
        const graph = makeGraph(nodes, 8, tasks);
        const marks = () =>
          texts(svg(graph, {}, format)).filter((text) =>
            name === 'heat' ? text === 'DNS' : text.startsWith('No record'),
          );
        expect(marks()).toEqual([]);

        graph.updateObjects({
          nodes: [node(2, { missing: 'No record of db.1, web.2' })],
          services: [],
          networks: [],
          gone: [],
        });
        expect(marks()).toHaveLength(1);
      }
    },
  );

  it('a narrow topology shows whole node names, and the service of each task group', () => {
    const graph = makeGraph(30, 10, 300);
    const arrangement = arrange(graph, options(560, 700));
    const pen = new SvgPen((text, width, { size = 12 }) => (text.length * size * 0.6 <= width ? text : 'cut'));
    const say = (name: string) => name;
    const none = { selected: 0, selectedOn: 0, hovered: 0, now: 0 };
    const area = { x: 0, y: 0, width: arrangement.width, height: arrangement.height };
    draw({ graph, arrangement, theme, say, motion: new Motion<never>(), ...none }, pen, area);
    const found = texts(pen.finish(area.width, area.height, 'Topology', theme.font));
    expect(arrangement.format.name).toBe('groups');
    for (let n = 1; n <= 30; n++) expect(found).toContain(`swarm-${n}`);
    expect(found.filter((text) => text === 'db ×10')).not.toEqual([]);
  });

  it('the topology labels task groups under their stack, and draws only unhealthy services in red', () => {
    const graph = stackedGraph();
    const file = svg(graph);
    const found = texts(file);
    expect(found.filter((text) => text === 'db ×2')).toHaveLength(8);
    expect(found.filter((text) => text === 'stack0')).toHaveLength(5);
    // The sick service is outlined twice: in its group on a node, and on the network.
    expect(file.split(`stroke="${theme.bad}"`)).toHaveLength(3);
    expect(svg(makeGraph(5, 60, 120))).not.toContain(theme.bad);
    // On a node that is down, the service's tasks don't run, and have no colour.
    graph.updateObjects({ nodes: [node(2, { state: 'down' })], services: [], networks: [], gone: [] });
    expect(svg(graph).split(`stroke="${theme.bad}"`)).toHaveLength(2);
  });

  it("the SVG contains every node, service, port and task, with the tasks' states as text", () => {
    const graph = makeGraph(3, 3, 9);
    graph.updateTasks([task(50, { slot: 9, state: 'preparing' })], []);
    const found = texts(svg(graph));
    for (const text of [
      'swarm-1',
      'swarm-3',
      'backend',
      'web',
      '10.0.1.2',
      '8080',
      'web.1',
      'db.3',
      'web.9',
      'Preparing',
    ])
      expect(found).toContain(text);
    expect(found.filter((text) => text === 'Running')).toHaveLength(9);
  });

  it('the SVG escapes markup in names, and drops control characters', () => {
    const graph = makeGraph(1, 1, 0);
    const name = '<script>"a"&\u0000b</script>';
    graph.updateObjects({ nodes: [node(0, { name })], services: [service(0, { name })], networks: [], gone: [] });
    const file = svg(graph);
    expect(file).not.toContain('<script');
    expect(texts(file)).toContain('&lt;script&gt;&quot;a&quot;&amp;b&lt;/script&gt;');
  });

  it("the SVG shows standalone containers beside the tasks, but doesn't count them as tasks", () => {
    const graph = makeGraph(1, 1, 2);
    const look = { mode: 'container', name: 'plain', update: 'paused', networks: [{ network: 1, vip: '10.0.1.9' }] };
    const { key } = service(5);
    graph.updateObjects({ nodes: [], networks: [], services: [service(5, look)], gone: [] });
    graph.updateTasks([task(5, { key, service: key, slot: standaloneSlot })], []);
    const found = texts(svg(graph));
    expect(found.filter((text) => text === 'plain')).toHaveLength(2);
    expect(found).toEqual(expect.arrayContaining(['10.0.1.9', 'Paused', 'leader · tasks 2']));
  });

  it("the topology's network view also lists services that are on no network", () => {
    const graph = makeGraph(1, 1, 0);
    graph.updateObjects({
      nodes: [],
      networks: [],
      services: [service(5, { name: 'lonely', networks: [] })],
      gone: [],
    });
    const arrangement = arrange(graph, options(1_200, 800, { view: 'networks' }));
    expect(texts(svg(graph, { arrangement }))).toEqual(expect.arrayContaining(['noNetwork', 'lonely']));
  });

  it('the topology draws valid SVG at every level of detail, with any selection, and with a request path', () => {
    const graph = makeGraph(4, 9, 60);
    for (let format = 0; format < 8; format++)
      for (const selected of [0, 1, 101, 2_001, 10_001]) texts(svg(graph, { selected }, format));
    const path = [
      { keys: [10_001], on: 0, outcome: 'step' as const },
      { keys: [101], on: 0, outcome: 'step' as const },
      { keys: [2_001], on: 1, outcome: 'hit' as const },
      { keys: [10_001], on: 0, outcome: 'miss' as const },
    ];
    expect(texts(svg(graph, { path }))).toEqual(expect.arrayContaining(['1, 4', '2', '3']));
  });
});

describe('a swarm with one stack', () => {
  const put = (graph: TopologyGraph, ...services: ServiceItem[]) =>
    graph.updateObjects({ nodes: [], networks: [], services, gone: [] });
  const inStack = (index: number, stack: string, name: string) =>
    service(index, { name: `${stack}_${name}`, stack, colorScheme: 0 });
  const schemesOf = (graph: TopologyGraph) => [...graph.services.keys()].map((key) => graph.colorSchemeOf(key));

  it('has no prefix and a colour for each service, until a second stack comes', () => {
    const graph = makeGraph(3, 2, 4);
    put(graph, inStack(0, 'demo', 'web'), inStack(1, 'demo', 'db'));
    expect(texts(svg(graph))).toEqual(expect.arrayContaining(['web', 'db.1']));
    expect(svg(graph)).not.toContain('demo_');
    expect(schemesOf(graph)).toEqual([0, 1]);

    graph.updateObjects({ nodes: [], networks: [], services: [], gone: [service(0).key] });
    expect(schemesOf(graph)).toEqual([1]);

    put(graph, inStack(2, 'blog', 'db'));
    expect(texts(svg(graph))).toEqual(expect.arrayContaining(['blog_db', 'demo_db.1']));
    expect(schemesOf(graph)).toEqual([0, 0]);
  });

  it('keeps a service apart from one of the same name outside the stack', () => {
    const graph = makeGraph(3, 2, 4);
    put(graph, inStack(1, 'demo', 'web'));
    expect(texts(svg(graph))).toEqual(expect.arrayContaining(['web.1', 'demo_web.1']));
    expect(schemesOf(graph)).toEqual([0, 1]);
  });
});

it.each([0, 2, 5])('a task after failures is red in a crash loop, but not after a recovery (format %i)', (format) => {
  const graph = makeGraph(3, 1, 1);
  graph.updateTasks([task(0, { failures: 2 })], []);
  expect(svg(graph, {}, format)).not.toContain(theme.bad);

  graph.updateObjects({ nodes: [], networks: [], services: [service(0, { isLooping: true })], gone: [] });
  expect(svg(graph, {}, format)).toContain(theme.bad);
});

it('a network folds its services only if the diagram has no room left', () => {
  const roomy = arrange(makeGraph(3, 8, 8), options(580, 600));
  expect(roomy.rails).toMatchObject([{ more: 0 }]);
  expect(roomy.height).toBeLessThanOrEqual(600);

  const tight = arrange(makeGraph(3, 8, 8), options(580, 280));
  expect(tight.rails[0]?.more).toBeGreaterThan(0);
  expect(tight.height).toBeLessThanOrEqual(280);
});
