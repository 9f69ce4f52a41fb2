/**
 * Benchmarks the editor's views with 1,000 nodes and 100,000 tasks. Goals: trees within 100 ms of a click, the topology
 * within a second, at least 30 frames per second while 1,000 tasks change per second, and an event loop delay of at
 * most 16 ms (99th percentile). The engine is a fake, so that only the views are measured. Other load on the machine
 * delays everything, so processor time is reported too.
 */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { ClusterModel } from '../src/views/model/cluster-model';
import { NodeRows } from '../src/views/model/rows/node-rows';
import { RowTree } from '../src/views/model/rows/row-tree';
import { ServiceRows } from '../src/views/model/rows/service-rows';
import { topologyHtml } from '../src/views/topology/html';
import { ColorSchemes } from '../src/views/topology/model/color-schemes';
import { Feed } from '../src/views/topology/model/feed';
import { Keys } from '../src/views/topology/model/keys';
import type { ToPage } from '../src/views/topology/protocol';
import { pageStrings } from '../src/views/topology/strings';
import { PlayedCluster } from './played-cluster';
import type { Result } from './result';

const size = { nodes: 1_000, services: 200, tasks: 100_000 };
const changesASecond = 1_000;
const seconds = 8;

const pause = (milliseconds: number): Promise<void> => new Promise((done) => setTimeout(done, milliseconds));
const processor = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
};

/** Returns the 99th percentile of the event loop's delay during an action, in milliseconds. */
async function lateness(act: () => Promise<void>): Promise<number> {
  const delay = monitorEventLoopDelay({ resolution: 1 });
  delay.enable();
  await act();
  delay.disable();
  return Math.max(0, delay.percentile(99) / 1e6 - 1);
}

export default async function topology(): Promise<Result[]> {
  const idle = await lateness(() => pause(2_000));
  const cluster = new PlayedCluster(size.nodes, size.services, size.tasks);
  const model = new ClusterModel(cluster.client);
  const results: Result[] = [];
  const add = (name: string, value: number, unit: string, goal?: number) =>
    results.push({ name, value, unit, ...(goal !== undefined && { anchor: 'goal', anchorValue: goal }) });

  let [began, worked] = [performance.now(), processor()];
  await model.start();
  add('topology: cluster opened, without tasks', performance.now() - began, 'ms');
  while (model.objects.tasks.size < size.tasks) await pause(5);
  add('topology: all tasks known', performance.now() - began, 'ms');
  add('topology: processor time for that', processor() - worked, 'ms');

  // Times the top-level rows, which VS Code requests when a tree is opened.
  for (const [name, source] of [
    ['nodes', new NodeRows(model)],
    ['services', new ServiceRows(model)],
  ] as const) {
    await pause(50);
    began = performance.now();
    new RowTree(source).children();
    add(`topology: rows of the tree of ${name}`, performance.now() - began, 'ms', 100);
  }

  const feed = new Feed(model, new Keys(), new ColorSchemes());
  model.onDidChange((change) => feed.changed(change));
  const messages: ToPage[] = [{ kind: 'begin', strings: pageStrings(), real: '', traces: true }];
  /** Sends the feed in slices, as the topology panel does. */
  const deliver = async () => {
    for (let message = feed.next(800); message; message = feed.next(800)) {
      messages.push(message);
      await new Promise((done) => setImmediate(done));
    }
  };
  [began, worked] = [performance.now(), processor()];
  feed.begin();
  await deliver();
  add('topology: everything sent to the page', performance.now() - began, 'ms');
  add('topology: processor time for that', processor() - worked, 'ms');
  const first = messages.length;

  worked = processor();
  const late = await lateness(async () => {
    const end = performance.now() + seconds * 1_000;
    while (performance.now() < end) {
      cluster.change(changesASecond / 10);
      await pause(100);
      await deliver();
    }
  });
  const busy = (processor() - worked) / seconds / 10;
  add(`topology: event loop late, p99, ${changesASecond} changes/s`, late, 'ms', 16);
  add('topology: the same while nothing is done (the machine)', idle, 'ms');
  add('topology: processor busy meanwhile', busy, '%');
  model.stop();
  return [...results, ...(await inBrowser(messages, first))];
}

/**
 * Measures the topology page in Chromium. The first `first` messages describe the cluster, and the rest are changes.
 */
async function inBrowser(messages: readonly ToPage[], first: number): Promise<Result[]> {
  const root = process.cwd();
  const bundle = path.join(root, 'dist/webview/topology');
  const browsers = [process.env.CHROMIUM_PATH ?? '', '/usr/bin/chromium', '/usr/bin/chromium-headless-shell'];
  const executablePath = browsers.find((file) => file && fs.existsSync(file));
  if (!executablePath || !fs.existsSync(`${bundle}.js`)) {
    console.log('topology: no Chromium or no build, so that the picture is not measured');
    return [];
  }
  const { chromium } = createRequire(path.join(root, 'package.json'))('playwright-core');
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });
  try {
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    const html = topologyHtml({ script: '', style: '', cspSource: '', nonce: '' });
    await page.route('**/*', (route: { request(): { url(): string }; fulfill(answer: object): Promise<void> }) => {
      const { pathname } = new URL(route.request().url());
      const body = pathname === '/messages' ? pack(messages) : html.replace(/<(meta http|link|script)[^>]*>/g, '');
      return route.fulfill({ contentType: pathname === '/messages' ? 'application/octet-stream' : 'text/html', body });
    });
    await page.goto('http://topology.test/');
    await page.addStyleTag({ path: `${bundle}.css` });
    await page.evaluate(() => {
      (globalThis as unknown as { acquireVsCodeApi: unknown }).acquireVsCodeApi = () => ({
        postMessage() {},
        getState: () => undefined,
        setState() {},
      });
    });
    await page.addScriptTag({ path: `${bundle}.js` });
    const measured = await page.evaluate(play, { first, seconds });
    return [
      {
        name: 'topology: picture of 100,000 tasks',
        value: measured.painted,
        unit: 'ms',
        anchor: 'goal',
        anchorValue: 1_000,
      },
      {
        name: 'topology: frames while tasks change',
        value: measured.frames,
        unit: '/s',
        anchor: 'goal',
        anchorValue: 30,
      },
    ];
  } finally {
    await browser.close();
  }
}

/** Packs messages into bytes: a header, the JSON text, then the Int32Arrays, to which the JSON refers by offsets. */
function pack(messages: readonly ToPage[]): Buffer {
  const numbers: Int32Array[] = [];
  let at = 0;
  const text = JSON.stringify(messages, (_name, value) => {
    if (!(value instanceof Int32Array)) return value;
    numbers.push(value);
    at += value.length;
    return { numbers: [at - value.length, at] };
  });
  const json = Buffer.from(text);
  const head = Buffer.alloc(8 + ((4 - (json.length % 4)) % 4));
  head.writeUInt32LE(json.length, 0);
  head.writeUInt32LE(head.length, 4);
  return Buffer.concat([
    head,
    json,
    ...numbers.map((list) => Buffer.from(list.buffer, list.byteOffset, list.byteLength)),
  ]);
}

/** Replays the messages and counts the frames. Runs inside the page. */
async function play({
  first,
  seconds,
}: {
  first: number;
  seconds: number;
}): Promise<{ painted: number; frames: number }> {
  const page = globalThis as unknown as {
    requestAnimationFrame(done: (now: number) => void): void;
    dispatchEvent(event: unknown): void;
    MessageEvent: new (type: string, options: { data: unknown }) => unknown;
  };
  const bytes = await (await fetch('/messages')).arrayBuffer();
  const [length, head] = new Uint32Array(bytes, 0, 2) as unknown as [number, number];
  const numbers = new Int32Array(bytes, head + length);
  const messages = JSON.parse(new TextDecoder().decode(new Uint8Array(bytes, head, length)), (_name, value) =>
    value?.numbers ? numbers.slice(value.numbers[0], value.numbers[1]) : value,
  ) as unknown[];
  const give = (message: unknown) => page.dispatchEvent(new page.MessageEvent('message', { data: message }));
  /** Yields to the page's event loop, as happens between two messages from the editor. */
  const turn = () =>
    new Promise((done) => {
      const { port1, port2 } = new MessageChannel();
      port1.addEventListener('message', done, { once: true });
      port1.start();
      port2.postMessage(0);
    });
  const frame = () => new Promise<number>((done) => page.requestAnimationFrame(done));
  await frame();
  const began = performance.now();
  for (const message of messages.slice(0, first)) {
    give(message);
    await turn();
  }
  await frame();
  await frame();
  const painted = performance.now() - began;
  const later = messages.slice(first);
  const start = performance.now();
  let [frames, given] = [0, 0];
  for (let now = start; now < start + seconds * 1_000; now = performance.now()) {
    const due = Math.floor(((now - start) / (seconds * 1_000)) * later.length);
    while (given < due) give(later[given++]);
    await frame();
    frames++;
  }
  return { painted, frames: (frames * 1_000) / (performance.now() - start) };
}
