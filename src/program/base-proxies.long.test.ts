// Each proxy accounts for its routes: an edit of its settings is tried, or it stops the change.
import { describe, expect, it } from 'vitest';
import type { Edits } from '../client/node/git/testing/repository';
import { plan } from './plan';
import { makeChange } from './testing/change';

const stack = (edge: object, pages: object = {}) => ({
  'stack.yml': JSON.stringify({
    services: {
      edge: { ports: ['80:80'], networks: ['front'], ...edge },
      pages: { image: 'nginx:1.27', networks: ['front'], ...pages },
      blog: { image: 'nginx:1.27', networks: ['front'] },
      archive: { image: 'nginx:1.27', networks: ['back'] },
    },
    networks: { front: {}, back: {} },
    volumes: { state: {} },
  }),
});

const caddy = (...volumes: string[]) => ({
  image: 'caddy:2.8',
  volumes: ['./edge.conf:/etc/caddy/Caddyfile', ...volumes],
});
const nginx = (...volumes: string[]) => ({
  image: 'nginx:1.27',
  volumes: ['./edge.conf:/etc/nginx/conf.d/default.conf', ...volumes],
});
const caddyfile = (host: string) => ({ 'edge.conf': `:80 {\n\treverse_proxy ${host}:80\n}\n` });
const nginxConf = (host: string) => ({
  'edge.conf': `server { listen 80; location / { proxy_pass http://${host}; } }`,
});
const headline = (out: string) => out.split('\n')[0];

describe('a mount that holds no settings hides no route', () => {
  it.each<[string, object, (host: string) => Edits]>([
    ['Caddy’s state', caddy('state:/config'), caddyfile],
    ['a certificate beside nginx’s settings', nginx('/srv/site.pem:/etc/nginx/ssl/site.pem'), nginxConf],
  ])('%s', async (_, edge, settings) => {
    const change = makeChange({ ...stack(edge), ...settings('pages') }, settings('blog'));
    expect(await change.plan()).toMatchObject({
      status: 0,
      out: expect.stringContaining('1 route changes; it arrives'),
    });

    change.write(settings('archive'));
    expect((await change.plan()).status).toBe(1);
  });
});

describe('an edit of a proxy whose routes are unknown isn’t checked', () => {
  const resumed = { ...caddy('state:/config'), command: 'caddy run --resume --config /etc/caddy/Caddyfile' };
  const envoy = { image: 'envoyproxy/envoy:v1.31.0', volumes: ['./edge.conf:/etc/envoy/envoy.yaml'] };

  it.each<[string, object, Edits, Edits]>([
    ['Caddy resumes its state', resumed, caddyfile('pages'), caddyfile('blog')],
    ['nginx has more settings on the nodes', nginx('/srv/more:/etc/nginx/more'), nginxConf('pages'), nginxConf('blog')],
    ['no imitation reads the file', envoy, { 'edge.conf': 'a: 1' }, { 'edge.conf': 'a: 2' }],
  ])('%s', async (_, edge, before, after) => {
    const { status, out } = await makeChange({ ...stack(edge), ...before }, after).plan();

    expect(headline(out)).toContain('1 changed file wasn’t checked');
    expect(out).toContain('edge.conf wasn’t checked: the routes of shop_edge are unknown');
    expect(status).toBe(2);
  });

  it('a Dockerfile copies the settings', async () => {
    const built = { image: 'acme/edge:1', build: '.', volumes: ['/srv/more:/etc/nginx/more'] };
    const Dockerfile = 'FROM nginx:1.27\nCOPY edge.conf /etc/nginx/conf.d/default.conf\n';
    const { status, out } = await makeChange(
      { ...stack(built), Dockerfile, ...nginxConf('pages') },
      nginxConf('blog'),
    ).plan();

    expect([status, out]).toEqual([2, expect.stringContaining('the routes of shop_edge are unknown')]);
  });

  it('the proxy fails on both sides', async () => {
    const broken = (host: string) => ({ 'edge.conf': `${nginxConf(host)['edge.conf']}\nno_such_directive 1;` });
    const { status, out } = await makeChange({ ...stack(nginx()), ...broken('pages') }, broken('archive')).plan();

    expect([status, out]).toEqual([2, expect.stringContaining('shop_edge has no running task')]);
  });

  it('but its pages and the tags behind it pass, and other edits say so in the headline', async () => {
    const edge = nginx('/srv/more:/etc/nginx/more', './site:/usr/share/nginx/html');
    const change = makeChange({ ...stack(edge), ...nginxConf('pages'), 'site/index.html': 'a' });
    const unknown = 'but the routes of shop_edge weren’t checked';
    expect(headline((await change.run(plan, [])).out)).toContain(unknown);

    change.write(stack(edge, { image: 'nginx:1.28' }));
    expect(headline((await change.plan()).out)).toContain('the change would work');

    change.write({ 'site/index.html': 'b' });
    const { status, out } = await change.plan();
    expect([status, headline(out)]).toEqual([0, expect.stringContaining(unknown)]);
  });
});

describe('the routes of nginx-proxy', () => {
  const on = (role: string) => ({ placement: { constraints: [`node.role == ${role}`] } });
  const edge = {
    image: 'nginxproxy/nginx-proxy:1.7',
    volumes: ['/var/run/docker.sock:/run/docker.sock:ro', 'state:/etc/nginx/vhost.d'],
    environment: { DOCKER_HOST: 'unix:///run/docker.sock' },
    deploy: on('manager'),
  };
  const site = { environment: { VIRTUAL_HOST: 'a.test' }, deploy: on('manager') };

  it.each<[string, object, number, RegExp]>([
    ['a second host', { environment: { VIRTUAL_HOST: 'a.test,b.test' } }, 0, /1 route changes; it arrives\./],
    ['any node', { deploy: {} }, 0, /may run on another/],
    ['another node', { deploy: on('worker') }, 1, /a\.test.*sees only the containers of its own node/],
    ['another network', { networks: ['back'] }, 1, /shares no network/],
    ['another port', { environment: { VIRTUAL_HOST: 'a.test', VIRTUAL_PORT: '81' } }, 1, /81/],
    ['TLS to a plain server', { environment: { VIRTUAL_HOST: 'a.test', VIRTUAL_PROTO: 'https' } }, 0, /protocol https/],
    ['plain HTTP, spelt out', { environment: { VIRTUAL_HOST: 'a.test,b.test', VIRTUAL_PROTO: 'http' } }, 0, /arrives/],
    ['FastCGI', { environment: { VIRTUAL_HOST: 'a.test', VIRTUAL_PROTO: 'fastcgi', VIRTUAL_PORT: '81' } }, 1, /81/],
  ])('%s', async (_, edit, expected, words) => {
    const { status, out } = await makeChange(stack(edge, site), stack(edge, { ...site, ...edit })).plan();

    expect(out).toMatch(words);
    expect(status, out).toBe(expected);
  });
});
