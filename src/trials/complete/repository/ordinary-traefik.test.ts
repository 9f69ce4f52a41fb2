import { describe, expect, it } from 'vitest';
import { loadStack } from '../../../stack/compose/load';
import { ordinaryTraefik } from './ordinary-traefik';

const networks = { edge: { external: true }, metrics: { external: true }, open: { attachable: true }, back: {} };

/** A service with a route, and with more labels. */
const app = (labels: readonly string[] = [], on = ['edge']) => ({
  image: 'nginx',
  networks: on,
  deploy: { labels: ['http.routers.a.rule=Host(`a`)', ...labels].map((label) => `traefik.${label}`) },
});

function traefikFor(...services: object[]) {
  const text = JSON.stringify({ services: Object.fromEntries(services.map((one, at) => [`app${at}`, one])), networks });
  const loaded = loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {} });
  const found = ordinaryTraefik([{ stack: 'shop', loaded }], { absent: new Set() });
  return found && { ...found, ...JSON.parse(found.text).services.traefik };
}

describe('the ordinary Traefik', () => {
  it('isn’t needed without a route', () => {
    expect(traefikFor({ image: 'nginx' })).toBeUndefined();
  });

  it.each([
    ['zip', 'traefik:v3.6', ['--providers.swarm=true', '--providers.swarm.network=edge']],
    ['zip@docker', 'traefik:v2.11', ['--providers.docker.swarmmode=true', '--providers.docker.network=edge']],
  ])('for the middleware %s is %s', (name, image, flags) => {
    const labels = [`http.routers.a.middlewares=${name}`];
    expect(traefikFor(app(labels))).toMatchObject({ image, command: expect.arrayContaining(flags) });
  });

  it.each<[string, object[], string[]]>([
    ['the one in the label', [app(['swarm.network=edge'], ['edge', 'metrics'])], ['edge']],
    ['the one whose full name is in the label', [app(['swarm.network=shop_back'], ['edge', 'back'])], ['shop_back']],
    ['an external one', [app([], ['open', 'edge'])], ['edge']],
    ['an attachable one', [app([], ['back', 'open'])], ['shop_open']],
    ['not that of a service which has forgotten the usual one', [app(), app([], ['back'])], ['edge']],
    ['the stack’s own, if there is no other', [app([], ['back'])], ['shop_back']],
  ])('joins a network: %s', (_, services, expected) => {
    expect(traefikFor(...services).networks).toEqual(expected);
  });

  it.each<[string, string[]]>([
    ['enable=true', ['web.address=:80', 'websecure.address=:443', 'websecure.http.tls=true']],
    ['http.routers.a.entrypoints=http,https', ['http.address=:80', 'https.address=:443', 'https.http.tls=true']],
    [
      'http.routers.a.entrypoints=insecure',
      ['insecure.address=:80', 'websecure.address=:443', 'websecure.http.tls=true'],
    ],
    [
      'http.routers.a.entrypoints=web,http,tls,ssl',
      [
        'web.address=:80',
        'http.address=:8101',
        'tls.address=:443',
        'tls.http.tls=true',
        'ssl.address=:8103',
        'ssl.http.tls=true',
      ],
    ],
    ['tcp.routers.a.entrypoints=tls', ['tls.address=:443', 'web.address=:80']],
    ['udp.routers.a.entrypoints=tls', ['tls.address=:443/udp', 'web.address=:80']],
  ])('has the entry points for %s', (label, expected) => {
    const flags: string[] = traefikFor(app([label])).command;
    expect(flags.flatMap((flag) => flag.split('--entrypoints.')[1] ?? [])).toEqual(expected);
  });

  const uses = (names: string) => `http.routers.a.middlewares=${names}`;
  const defined = 'http.middlewares.compress.compress=true';

  it.each<[string[], string[]]>([
    [[uses('auth')], ['auth']],
    [[uses('compress'), defined], []],
    [[uses('compres'), defined], []],
    [[uses('auth@file')], []],
  ])('with the labels %j defines the middlewares %j', (labels, expected) => {
    const { middlewares, deploy } = traefikFor(app(labels));

    expect(middlewares).toEqual(expected);
    expect(deploy.labels.includes('traefik.enable=true')).toBe(expected.length > 0);
  });

  it.each<[string[], boolean]>([
    [[uses('auth@file')], true],
    [[uses('compress@file'), defined], false],
    [[uses('compress,compress@file'), defined], true],
  ])('with the labels %j has a folder of files: %s', (labels, expected) => {
    const { command, volumes } = traefikFor(app(labels));

    expect(command.includes('--providers.file.directory=/rules')).toBe(expected);
    expect(volumes.includes('rules:/rules')).toBe(expected);
  });
});
