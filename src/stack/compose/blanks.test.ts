// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own
import { expect, it } from 'vitest';
import { loadStack } from './load';
import { findTemplates } from './rendering';

const load = (web: object, options: object = { keepUnset: true }) => {
  const text = JSON.stringify({ services: { web: { image: 'nginx', ...web } } });
  return loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {}, ...options });
};

it.each<[object, string[]]>([
  [{ image: 'docker.io/HUB_USER/app:IMAGE_TAG' }, ['HUB_USER', 'IMAGE_TAG']],
  [{ image: '<your registry>/app:${APP_TAG}' }, ['<your registry>']],
  [{ ports: ['CHANGE_ME:80', { target: 80, published: '<port>' }] }, ['CHANGE_ME', '<port>']],
  [{ deploy: { placement: { constraints: ['node.hostname==<node>'] } } }, ['<node>']],
  [{ deploy: { labels: ['traefik.http.routers.a.rule=Host(`a.<your-domain>`)'] } }, ['<your-domain>']],
  [{ labels: { 'traefik.http.services.a.loadbalancer.server.port': '<port>' } }, ['<port>']],
  [{ image: 'acme/app:RELEASE_1' }, []],
  [{ image: 'acme/APP' }, []],
  [{ image: 'acme/My_App' }, []],
  [{ image: '${HUB_USER}/app', ports: ['$WEB_PORT:80'] }, []],
  [{ environment: { FROM: 'Ann <ann>', KEY: 'CHANGE_ME' } }, []],
  [{ deploy: { placement: { constraints: ['node.labels.kind==BIG_DISK'] } } }, []],
  [{ deploy: { labels: ['traefik.http.routers.a.rule=PathRegexp(`(?P<id>.*)`)'] } }, []],
])('%j has the blanks %j', (web, blanks) => {
  expect(findTemplates(load(web)).flatMap(({ placeholders }) => [...placeholders.values()])).toEqual(blanks);
});

it('an analysis fills a blank in, and a deployment leaves it as it is', () => {
  const imageWith = (options: object) => load({ image: 'HUB_USER/app' }, options).config.services.web?.image;

  expect(imageWith({ fillsPlaceholders: true, env: { HUB_USER: 'ann' } })).toBe('ann/app');
  expect(imageWith({ env: { HUB_USER: 'ann' } })).toBe('HUB_USER/app');
});
