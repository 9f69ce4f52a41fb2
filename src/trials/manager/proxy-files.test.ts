import { expect, it } from 'vitest';
import type { ContainerSpec } from '../../api';
import { assumedText } from '../../api';
import { hasMountedSettings, readProxyFiles } from './proxy-files';

const proxy = (Image: string, targets: readonly string[], more: Partial<ContainerSpec> = {}) => ({
  spec: {
    Image,
    Mounts: targets.map((Target) => ({ Type: 'bind' as const, Source: `/srv${Target}`, Target })),
    ...more,
  },
  configs: new Map(),
});

/** Reads a proxy whose container has these files. A text that starts with `->` is a link. */
async function read(container: ReturnType<typeof proxy>, texts: Readonly<Record<string, string>>) {
  const asked: string[] = [];
  const opened: string[] = [];
  const { files } = await readProxyFiles(container, async (wanted) => {
    asked.push(wanted);
    return Object.entries(texts)
      .filter(([path]) => `${path}/`.startsWith(`${wanted}/`))
      .map(([path, text]) =>
        text.startsWith('->')
          ? { path, linksTo: text.slice(2) }
          : { path, read: () => (opened.push(path) ? text : '') },
      );
  });
  return { asked, opened, files: Object.fromEntries(files) };
}

it("follows nginx's includes and links, and opens no key, even through a link", async () => {
  const { asked, opened, files } = await read(proxy('nginx:1.27', ['/etc/nginx', '/var/www']), {
    '/etc/nginx/nginx.conf':
      'http { include sites/*; # include old.conf;\n ssl_certificate_key /etc/nginx/tls/a.key; }',
    '/etc/nginx/old.conf': 'old',
    '/etc/nginx/sites/shop': '->/etc/nginx/all/shop',
    '/etc/nginx/sites/trap': '->/etc/nginx/tls/a.key',
    '/etc/nginx/all/shop': 'server {}',
    '/etc/nginx/tls/a.key': 'secret',
  });
  expect(opened).toEqual(['/etc/nginx/nginx.conf', '/etc/nginx/all/shop']);
  expect(asked.join()).not.toMatch(/tls|www/);
  expect(files).toMatchObject({ '/etc/nginx/sites/shop': 'server {}', '/etc/nginx/tls/a.key': assumedText });
});

it("reads the folder of Traefik's file provider, without acme.json and inline keys", async () => {
  const { opened, files } = await read(proxy('traefik:v3.6', ['/etc/traefik/traefik.yml', '/dynamic']), {
    '/etc/traefik/traefik.yml': 'providers:\n  file:\n    directory: /dynamic\n',
    '/dynamic/acme.json': 'secret',
    '/dynamic/apps/shop.yml': 'keyFile: |\n  -----BEGIN PRIVATE KEY-----\n  c2VjcmV0\n  -----END PRIVATE KEY-----\n',
  });
  expect(opened).toEqual(['/etc/traefik/traefik.yml', '/dynamic/apps/shop.yml']);
  expect(JSON.stringify(files)).not.toMatch(/secret|c2VjcmV0/);
});

it.each([
  ['haproxy:2.6', '/etc/ha', { Args: ['haproxy', '-f', '/etc/ha'] }, '/etc/ha/a.cfg'],
  ['caddy:2', '/etc/caddy', {}, '/etc/caddy/Caddyfile'],
  ['nginx', '/etc/nginx/conf.d/a.conf', {}, '/etc/nginx/conf.d/a.conf'],
  ['traefik:v3.6', '/rules', { Env: ['TRAEFIK_PROVIDERS_FILE_DIRECTORY=/rules'] }, '/rules/a.toml'],
])('finds the settings of %s', async (image, target, more, path) => {
  expect((await read(proxy(image, [target], more), { [path]: 'text' })).files).toEqual({ [path]: 'text' });
});

it('needs no files of a web server with pages, or of a Traefik with only its socket', () => {
  expect(hasMountedSettings(proxy('nginx', ['/usr/share/nginx/html']))).toBe(false);
  expect(hasMountedSettings(proxy('traefik:v3.6', ['/var/run/docker.sock', '/letsencrypt']))).toBe(false);
});

it('refuses too many files', async () => {
  const texts = Object.fromEntries(Array.from({ length: 301 }, (_, index) => [`/etc/nginx/conf.d/${index}.conf`, '']));
  await expect(read(proxy('nginx', ['/etc/nginx/conf.d']), texts)).rejects.toThrow('more than 300 files');
});
