import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { english } from '../../../formats/message';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import { repairInFiles } from './repair-files';
import { tryPreview } from './try-preview';

type Files = Readonly<Record<string, string>>;

/** Repairs the first connection that the preview has marked, and returns the title and the edited files. */
async function repaired(files: Files, env = {}) {
  const stacks = Object.keys(files).filter((name) => name.endsWith('.yml'));
  const inputs = {
    own: 'shop',
    sources: stacks.map((name) => ({ stack: path.parse(name).name, files: [`/p/${name}`], env })),
    read: async (file: string) => new TextEncoder().encode(files[path.basename(file)]),
    host: nodeTimers,
  };

  const { connections } = await tryPreview(inputs);
  const connection = connections.find(({ mayBeRepaired }) => mayBeRepaired);
  if (!connection) return `no idea: ${connections.map(({ result, code }) => code ?? result)}`;

  const { repair } = await repairInFiles(inputs, connection);
  if (!repair) return 'no repair';

  const edited = repair.changes.map(({ file, after }) => [path.basename(file), after]);
  return { title: english(repair.title), ...Object.fromEntries(edited) };
}

const shop = (url: string, networks = 'back') => `services:
  web:
    image: acme/web
    environment: {CACHE_URL: "${url}"} # the sessions
    networks: [${networks}]
  cache: {image: "redis:7", networks: [back]}
networks: {front: {}, back: {}}
`;

const proxy = (more = '') => `services:
  traefik:
    image: traefik:v3.6
    command: [--providers.swarm${more}, --entrypoints.web.address=:80, --providers.swarm.exposedbydefault=false]
    ports: ["80:80"]
    networks: [edge]
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
    deploy: {placement: {constraints: [node.role==manager]}}
networks: {edge: {external: true}}
`;

const site = ({ port = 80, network = 'edge', entry = 'web' } = {}) => `services:
  web:
    image: nginx:1.27
    networks: [${network}]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.shop.rule=Host(\`shop.test\`)
        - traefik.http.routers.shop.entrypoints=${entry}
        - traefik.http.services.shop.loadbalancer.server.port=${port}
networks: {${network}: {external: true}}
`;

describe('a repair of stack files is offered', () => {
  it.each([
    ['a missing network', shop('redis://cache:6379', 'front'), shop('redis://cache:6379', 'front, back')],
    ['a wrong port', shop('redis://cache:6380'), shop('redis://cache:6379')],
    ['a misspelt name', shop('redis://cahce:6379'), shop('redis://cache:6379')],
    ['three faults in a row', shop('redis://cahce:6380', 'front'), shop('redis://cache:6379', 'front, back')],
  ])('for %s', async (_, before, after) => {
    expect(await repaired({ 'shop.yml': before })).toMatchObject({ 'shop.yml': after });
  });

  it.each([{ port: 81 }, { network: 'egde' }, { entry: 'wbe' }])('for a route with %o', async (fault) => {
    expect(await repaired({ 'shop.yml': site(fault), 'proxy.yml': proxy() })).toMatchObject({ 'shop.yml': site() });
  });

  it('once for all clients of a server that is alone on its network', async () => {
    const worker = '  worker: {image: acme/worker, environment: {CACHE_HOST: cache}, networks: [front]}\n  cache:';
    const stack = shop('redis://cache:6379', 'front').replace('  cache:', worker);
    expect(await repaired({ 'shop.yml': stack })).toMatchObject({ title: 'Add shop_cache to the network shop_front' });
  });

  it.each(['nginx:1.27', 'acme/web'])('for a route to %s without a port label', async (image) => {
    const whole = site().replace('nginx:1.27', image);
    const without = whole.replace(/.*server\.port.*\n/, '');
    expect(await repaired({ 'shop.yml': without, 'proxy.yml': proxy() })).toMatchObject({ 'shop.yml': whole });
  });

  it('for a published port', async () => {
    const stack = (target: number) => `services:\n  web: {image: "nginx:1.27", ports: ["8080:${target}"]}\n`;
    expect(await repaired({ 'shop.yml': stack(8080) })).toMatchObject({ 'shop.yml': stack(80) });
  });

  it('for labels on the containers of a service that also lacks the network of its proxy', async () => {
    const labels = (indent: string) =>
      ['labels:', '  - traefik.enable=true # public', '  - traefik.http.routers.shop.rule=Host(`shop.test`)']
        .concat('  - traefik.http.services.shop.loadbalancer.server.port=80')
        .map((line) => `${indent}${line}\n`)
        .join('');
    const before = `services:\n  web:\n    image: nginx:1.27\n${labels('    ')}`;

    expect(await repaired({ 'shop.yml': before, 'proxy.yml': proxy('.network=edge') })).toEqual({
      title: 'Move the labels of shop_web under "deploy". Add shop_web to the network edge',
      'shop.yml': `services:
  web:
    image: nginx:1.27
    deploy:
${labels('      ')}    networks:
      - default
      - edge
networks:
  edge:
    external: true
`,
    });
  });

  it("for a label that doesn't have the network's full name", async () => {
    const label = (network: string) => `        - traefik.swarm.network=${network}\n        - traefik.enable`;
    const stack = (network: string) =>
      site()
        .replace('[edge]', '[edge, inner]')
        .replace('networks: {', 'networks: {inner: {}, ')
        .replace('        - traefik.enable', label(network));

    const result = await repaired({ 'shop.yml': stack('shop_inner'), 'proxy.yml': proxy() });
    expect(result).toMatchObject({ 'shop.yml': stack('edge') });
  });

  it.each(['api:8080', 'apii:80'])("for %s in a proxy's file", async (address) => {
    const stack = `services:
  gate: {image: "nginx:1.27", configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]}
  api: {image: traefik/whoami}
configs: {site: {file: site.conf}}`;
    const conf = (to: string) => `server {\r\n  listen 8080;\r\n  location / { proxy_pass http://${to}; }\r\n}\r\n`;

    const result = await repaired({ 'shop.yml': stack, 'site.conf': conf(address) });
    expect(result).toMatchObject({ 'site.conf': conf('api:80') });
  });
});

describe('a repair of stack files is not offered', () => {
  it('if a variable from outside holds the port', async () => {
    expect(await repaired({ 'shop.yml': shop('redis://cache:$PORT') }, { PORT: '6380' })).toBe('no repair');
  });

  it('if the name resembles no service', async () => {
    expect(await repaired({ 'shop.yml': shop('redis://sessions:6379') })).toBe('no idea: unknown-name');
  });

  it('if the connection would still fail', async () => {
    const stopped = shop('redis://cache:6379', 'front').replace('"redis:7"', '"redis:7", deploy: {replicas: 0}');
    expect(await repaired({ 'shop.yml': stopped })).toBe('no repair');
  });

  it('if the edit would break another connection', async () => {
    const files = (worker: string) => ({
      'shop.yml': `services:
  web: {image: acme/web, env_file: all.env, environment: {CACHE_HOST: cache}}
  cache: {image: "redis:7"}
  queue: {image: "redis:7", command: redis-server --port 6380}
${worker}`,
      'all.env': 'CACHE_PORT=6380\n',
    });
    const worker = '  worker: {image: acme/worker, env_file: all.env, environment: {CACHE_HOST: queue}}';

    expect(await repaired(files(worker))).toBe('no repair');
    expect(await repaired(files(''))).toMatchObject({ 'all.env': 'CACHE_PORT=6379\n' });
  });

  it('if it would send HTTPS to a plain port', async () => {
    const stack = 'services:\n  web: {image: "nginx:1.27", ports: ["443:443"]}\n';
    expect(await repaired({ 'shop.yml': stack })).toMatch(/^no /);
  });

  it('if Traefik reads the labels of containers', async () => {
    const onContainers = site().replace('    deploy:\n', '');
    const result = await repaired({
      'shop.yml': onContainers.replace(/^ {6}/gm, '    '),
      'proxy.yml': proxy().replaceAll('providers.swarm', 'providers.docker'),
    });
    expect(result).toMatch(/^no /);
  });
});

describe('a route that Traefik drops', () => {
  it('gets the label that enables it', async () => {
    const result = await repaired({ 'proxy.yml': proxy(), 'shop.yml': site().replace(/.*traefik.enable.*\n/, '') });
    expect(result).toMatchObject({ title: 'Add the label traefik.enable=true to shop_web' });
  });

  it('gets its own router in the service that has copied it', async () => {
    const copy = site().replace('shop.test', 'blog.test');
    expect(await repaired({ 'proxy.yml': proxy(), 'shop.yml': site(), 'blog.yml': copy })).toEqual({
      title: 'Rename the router "shop" of blog_web to "web"',
      'blog.yml': copy.replaceAll('.shop.', '.web.'),
    });
  });

  it.each(['wbe', 'http'])('gets the entry point of Traefik’s file in place of "%s"', async (entry) => {
    const mounted = proxy().replace(/command:.*/, 'configs: [{source: main, target: /etc/traefik/traefik.yaml}]');
    const result = await repaired({
      'proxy.yml': `${mounted}configs: {main: {file: ./traefik.yaml}}`,
      'traefik.yaml': 'entryPoints: {web: {address: ":80"}}\nproviders: {swarm: {}}',
      'shop.yml': site({ entry }),
    });
    expect(result).toMatchObject({ 'shop.yml': site() });
  });
});
