/**
 * Measures the preview of 20 services, from a keystroke to the finished layout, with the pause after typing. The trial
 * has its own thread, as in the editor. VS Code's own messages and the page's painting aren't included.
 * Goals: half a second, while the extension host stalls for less than 16 ms.
 */
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { PreviewRuns } from '../src/extension/preview/model/preview-runs';
import type { Preview } from '../src/extension/preview/model/try-preview';
import { TrialThread } from '../src/extension/thread/trials';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import { connectionMap } from '../src/trials/connections/map/connection-map';
import { layOutMap } from '../src/views/topology/map/layout';
import { MapHost } from '../src/views/topology/map/map-host';
import { Meter } from './host-meter';
import type { Result } from './result';
import { nginxSettings, stackText } from './sites';

function countBrokenPlaces(connections: Preview['connections']): number {
  const broken = connections.filter(({ result, declaration }) => result === 'fails' && declaration);
  return new Set(broken.map(({ declaration }) => JSON.stringify(declaration))).size;
}

const edits = 10;
const room = { width: 500, height: 600 };

/** Opens a preview, and returns a function that types a text and waits for its map. */
function openPreview(thread: TrialThread): (text: string) => Promise<Preview> {
  let text = '';
  let shown = (_: Preview) => {};
  const read = async (file: string) => new TextEncoder().encode(file.endsWith('.yml') ? text : nginxSettings);
  const sources = [{ stack: 'shop', files: ['/shop/stack.yml'], env: {} }];

  const map = new MapHost((message) => void JSON.stringify(message));
  const runs = new PreviewRuns(
    (signal) => thread.run('tryPreview', { own: 'shop', sources, read, host: nodeTimers, signal }),
    (content, current) => {
      map.show(content);
      if (current) shown(current);
    },
  );

  return (typed) =>
    new Promise((resolve) => {
      text = typed;
      shown = resolve;
      runs.touch();
    });
}

/** The webview does this work, so it can't stall the extension host. */
function layoutTime({ connections, services }: Preview): number {
  const began = performance.now();
  layOutMap(connectionMap(connections, services), room);
  return performance.now() - began;
}

export default async function bench(): Promise<Result[]> {
  execFileSync(process.execPath, ['build.mjs', '--production', '--quiet'], { stdio: 'inherit' });
  const thread = new TrialThread(path.resolve('dist/simulation-worker.js'));
  const type = openPreview(thread);
  const meter = new Meter();
  const sound = stackText();

  const opened = performance.now();
  layoutTime(await type(sound));
  meter.count('preview of 20 services, with a cold thread', performance.now() - opened, 'ms');

  const cases = { 'an edit breaks a connection': stackText('db1'), 'an edit crashes nginx': stackText('gate') };
  for (const [name, broken] of Object.entries(cases)) {
    const maps: { readonly preview: Preview; readonly time: number }[] = [];
    await meter.watch(name, async () => {
      for (let edit = 0; edit < edits; edit++) {
        const began = performance.now();
        const preview = await type(broken);
        maps.push({ preview, time: performance.now() - began });

        const failing = [preview, await type(sound)].map(({ connections }) => countBrokenPlaces(connections));
        if (failing.join() !== '1,0') throw new Error(`${name}: the edit and its undo break ${failing} connections`);
      }
    });
    meter.times(
      name,
      500,
      maps.map(({ preview, time }) => time + layoutTime(preview)),
    );
  }

  await thread.close();
  return meter.results;
}
