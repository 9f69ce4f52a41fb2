import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import { english } from '../../../formats/message';
import { checkStacks } from '../../../rules/check/check';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import { loadStack } from '../../../stack';
import { memoryDisk } from '../../../stack/project/testing/memory-disk';
import type { MapContent } from '../../../views/topology/map/map-host';
import { previewMap } from './preview-map';
import { PreviewRuns } from './preview-runs';
import type { Preview, PreviewInputs } from './try-preview';
import { tryPreview } from './try-preview';

/** Previews `shop.yml` among the other YAML files. */
function previewOf(
  files: Readonly<Record<string, string>>,
  { project, ...more }: Partial<PreviewInputs & PreviewInputs['sources'][0]> = {},
) {
  const names = Object.keys(files).filter((name) => name.endsWith('.yml'));
  return tryPreview({
    own: 'shop',
    sources: names.map((name) => ({ stack: path.parse(name).name, files: [`/p/${name}`], env: {}, project })),
    read: async (file) => new TextEncoder().encode(files[path.basename(file)]),
    host: nodeTimers,
    ...more,
  });
}

const results = ({ connections }: Preview) =>
  connections
    .map(
      ({ host, result, declaration }) => `${host} ${result} ${path.basename(declaration!.file)}:${declaration!.line}`,
    )
    .sort();

const shop = (networks: string) => `services:
  web:
    image: acme/web
    environment: {CACHE_URL: "redis://cache:6379"}
    networks: [${networks}]
  cache: {image: redis:7, networks: [back]}
networks: {front: {}, back: {}}
`;

describe("the preview's trial", () => {
  it('a connection fails without its network, and works with it', async () => {
    expect(results(await previewOf({ 'shop.yml': shop('front') }))).toEqual(['cache fails shop.yml:4']);
    expect(results(await previewOf({ 'shop.yml': shop('front, back') }))).toEqual(['cache works shop.yml:4']);
  });

  it('the underline of a crashing service quotes its last words', async () => {
    const services =
      'services: {mail: {image: alpine, command: [sh, -c, "echo no $$(echo liam | rev) server; exit 3"]}}';
    const { problems } = await previewOf({ 'shop.yml': services });

    expect(problems.map(({ message }) => english(message))).toEqual([
      expect.stringMatching(/keeps crashing.*no mail server/),
    ]);
  });

  it('its boxes have their networks, and are marked as planned', async () => {
    const { services } = previewMap(await previewOf({ 'shop.yml': shop('front') }));
    expect(services.toSorted((a, b) => a.name.localeCompare(b.name))).toMatchObject([
      { name: 'shop_cache', networks: ['shop_back'], state: { isPlanned: true } },
      { name: 'shop_web', networks: ['shop_front'], state: { isPlanned: true } },
    ]);
  });

  it.each(['{}', '{external: true}'])(
    'a proxy that crashes for a lost network keeps its arrows (front: %s)',
    async (front) => {
      const preview = await previewOf({
        'shop.yml': `services:
  gate: {image: nginx:1.27, networks: [front], configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]}
  web: {image: traefik/whoami, networks: [front]}
  api: {image: traefik/whoami, networks: [back]}
networks: {front: ${front}, back: {}}
configs: {site: {file: site.conf}}`,
        'site.conf': 'server {\nlocation / { proxy_pass http://web; }\nlocation /a { proxy_pass http://api; }\n}',
      });

      expect(results(preview)).toEqual(['api fails site.conf:3', 'web not checked site.conf:2']);
    },
  );

  it("reads a bind mount's unsaved text", async () => {
    const folder = folderWith({});
    const file = path.join(folder, 'app.ini');
    fs.writeFileSync(file, 'cache = cache:6379');
    const files = { 'shop.yml': shop('back').replace(/environment.*/, `volumes: ["${file}:/app.ini"]`) };

    const saved = await previewOf(files, { unsaved: new Map() });
    const edited = await previewOf(files, { unsaved: new Map([[file, 'cache = cache:6380']]) });
    expect(saved).toMatchObject({ mounted: [file], connections: [{ result: 'works' }] });
    expect(edited.connections).toMatchObject([{ result: 'fails' }]);
  });

  it('tries a stack of another swarm apart, with its own port', async () => {
    const published = 'services: {web: {image: nginx, ports: ["80:80"]}}';
    const sources = [
      { stack: 'shop', files: ['/p/shop.yml'], env: {} },
      { stack: 'a', files: ['/p/a.yml'], env: {}, swarm: 'unknown' },
    ];
    const preview = await previewOf({ 'a.yml': published, 'shop.yml': published }, { sources });

    expect(preview).toMatchObject({ refused: [], apart: ['a'], connections: [{ port: 80 }, { port: 80 }] });
    expect(preview.services.map(({ state }) => state?.running)).toEqual([1, 1]);
  });

  it("throws for an error in the stack's own file, shows its clash with another, and goes on without a broken one", async () => {
    const published = 'services: {web: {image: nginx, ports: ["80:80"]}}';
    const preview = await previewOf({ 'a.yml': published, 'b.yml': 'services: [', 'shop.yml': published });

    expect(results(preview)).toEqual(['a_web works a.yml:1']);
    expect(preview.refused.map(({ stack }) => stack)).toEqual(['b', 'shop']);
    expect(preview.problems).toContainEqual(expect.objectContaining({ code: 'yaml-syntax', outcome: 'stops' }));
    await expect(previewOf({ 'shop.yml': 'services: [' })).rejects.toThrow('yaml');
    await expect(previewOf({ 'shop.yml': shop('missing') })).rejects.toThrow('undefined network');
  });
});

it('a broken connection stands at the place of the problem that explains it, so that it is underlined once', async () => {
  const text = shop('front');
  const stack = loadStack({ files: [{ name: 'shop.yml', text }], folder: '/p', env: {} });
  const problem = checkStacks([{ stack }], {}).find(({ host }) => host === 'cache')!;
  const { line, column } = stack.sources[0]!.document.position(problem.range.start);

  const explained = await previewOf({ 'shop.yml': text });
  expect(explained.connections).toMatchObject([{ declaration: { line, start: column - 1 } }]);

  const services = 'web: {image: nginx, environment: {CACHE_HOST: cache, CACHE_PORT: 6380}}, cache: {image: redis}';
  const { connections } = await previewOf({ 'shop.yml': `services: {${services}}` });
  expect(connections.map(({ result }) => result)).toEqual(['fails']);
});

it('the last map stays as old during an error or a slow trial, and an overtaken trial never shows', async () => {
  const working = await previewOf({ 'shop.yml': shop('back') });
  const overtaken = { ...working, connections: [] };
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const attempt = vi.fn(async () => working);
  const shown: MapContent[] = [];
  const runs = new PreviewRuns(attempt, (content) => shown.push(content));
  const type = async () => {
    runs.touch();
    runs.touch();
    await vi.advanceTimersByTimeAsync(2_000);
  };

  await type();
  attempt.mockRejectedValueOnce(new Error('line 3'));
  await type();
  attempt.mockImplementationOnce(() => new Promise((resolve) => setTimeout(resolve, 3_000, overtaken)));
  await type();
  await type();

  expect(attempt).toHaveBeenCalledTimes(4);
  expect(shown.map(({ isOld }) => isOld === true)).toEqual([false, true, true, false]);
  expect(shown[1]?.note).toContain('line 3');
  expect(shown.every(({ connections }) => connections === working.connections)).toBe(true);
});

it("the map's note tells an assumed Traefik from the unread folder of the project's own", async () => {
  const preview = await previewOf({ 'shop.yml': shop('back') });
  const noteWith = (kind: 'ordinary-proxy' | 'proxy', name: string) =>
    new Promise<string | undefined>((resolve) => {
      const assumed = { ...preview, assumptions: [{ kind, name, line: '' }] } as const;
      const runs = new PreviewRuns(
        async () => assumed,
        ({ note, details = [] }) => resolve([note, ...details].join(' ')),
      );
      onTestFinished(() => runs.dispose());
      runs.touch();
    });

  expect(await noteWith('ordinary-proxy', 'Traefik')).toMatch(
    /nothing\. It assumes an ordinary Traefik for the routes\.$/,
  );
  expect(await noteWith('proxy', '/srv/edge')).toMatch(
    /nothing\. It assumes that the files in \/srv\/edge override no labels\.$/,
  );
});

it('a wrong port is underlined in its own variable, and a wrong host in the host’s', async () => {
  const stack = (host: string, port: number) =>
    `services:\n  app:\n    image: nginx\n    environment:\n      DB_HOSTNAME: ${host}\n      DB_PORT: ${port}\n  cache: {image: redis}\n  apart: {image: redis, networks: [b]}\nnetworks: {b: }`;

  expect(results(await previewOf({ 'shop.yml': stack('cache', 6380) }))).toEqual(['cache fails shop.yml:6']);
  expect(results(await previewOf({ 'shop.yml': stack('apart', 6379) }))).toEqual(['apart fails shop.yml:5']);
});

it('a missing env file is named on the box of its service only', async () => {
  const text = 'services: {api: {image: nginx, env_file: backend/.env}, web: {image: nginx, env_file: web.env}}';
  const disk = memoryDisk({ 'shop.yml': text, 'web.env': 'A=1' });
  const read = async (file: string) =>
    (await disk.stat(file)) ? disk.read(file) : Promise.reject(new Error('missing'));
  const sources = [{ stack: 'shop', files: ['/repo/shop.yml'], env: {} }];
  const { services } = previewMap(await tryPreview({ sources, read, host: nodeTimers }));

  expect(services.map(({ state }) => state?.unread?.[0]?.text)).toEqual(['backend/.env is missing', undefined]);
});
