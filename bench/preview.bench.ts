/**
 * Measures the preview of 20 services, from a keystroke to the finished layout, with the pause after typing. The trial
 * has its own thread, as in the editor. VS Code's own messages and the page's painting aren't included.
 * Goals: half a second, while the extension host stalls for less than 16 ms.
 */
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { stringify } from 'yaml';
import { PreviewRuns } from '../src/extension/preview/model/preview-runs';
import type { Preview } from '../src/extension/preview/model/try-preview';
import { underlinesFor } from '../src/extension/preview/model/underlined';
import { TrialThread } from '../src/extension/thread/trials';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import { connectionMap } from '../src/trials/map/connection-map';
import { layOutMap } from '../src/views/topology/map/layout';
import { MapHost } from '../src/views/topology/map/map-host';
import { Meter } from './host-meter';
import type { Result } from './result';

const edits = 10;
const room = { width: 500, height: 600 };
const nginxSettings = 'server { location / { proxy_pass http://web1; } }';

/** Returns Traefik, an nginx, and six sites with a database and a cache each. `moved` has left its network. */
function stackText(moved?: string): string {
  const services: Record<string, object> = {
    traefik: {
      image: 'traefik:v3.6',
      command: ['--providers.swarm.exposedbydefault=false', '--entrypoints.web.address=:80'],
      ports: ['80:80'],
      volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro'],
      deploy: { placement: { constraints: ['node.role==manager'] } },
    },
    gate: { image: 'nginx:1.27', configs: [{ source: 'gate', target: '/etc/nginx/conf.d/default.conf' }] },
  };

  for (let site = 1; site <= 6; site++) {
    const labels = [
      'traefik.enable=true',
      `traefik.http.routers.web${site}.rule=Host(\`web${site}.test\`)`,
      `traefik.http.services.web${site}.loadbalancer.server.port=80`,
    ];
    const environment = { DB_URL: `postgres://db${site}/shop`, CACHE_URL: `redis://cache${site}` };
    services[`web${site}`] = { image: 'nginx:1.27', environment, deploy: { replicas: 2, labels } };
    services[`db${site}`] = { image: 'postgres:17', environment: { POSTGRES_PASSWORD: 'x' } };
    services[`cache${site}`] = { image: 'redis:7' };
  }

  if (moved) services[moved] = { ...services[moved], networks: ['apart'] };
  return stringify({ services, networks: { apart: {} }, configs: { gate: { file: 'gate.conf' } } });
}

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
      underlinesFor(content.connections, []);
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

        const failing = [preview, await type(sound)].map(({ connections }) => underlinesFor(connections, []).length);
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
