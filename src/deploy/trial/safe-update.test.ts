import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { StackView } from '../../stack/checks/stack-view';
import { loadStack } from '../../stack/compose/load';
import { YamlEditor } from '../../stack/fixes/yaml/editor';
import { applySafeUpdate, findSafeUpdate } from './safe-update';

const route = { 'traefik.enable': 'true', 'traefik.http.services.a.loadbalancer.server.port': '3000' };
const find = (text: string) =>
  findSafeUpdate(
    new StackView(loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {} }), 'shop'),
    'web',
  );
const fileOf = (more: object = {}, deploy: object = {}) =>
  JSON.stringify({ services: { web: { image: 'acme/web', ...more, deploy: { labels: route, ...deploy } } } });

it.each([
  ['a typical server', {}, {}, 'healthcheck stop_signal stop_grace_period order'],
  ['its own health check', { healthcheck: { disable: true } }, {}, 'stop_signal stop_grace_period order'],
  ['its own way to stop', { stop_grace_period: '1m' }, {}, 'healthcheck order'],
  ['the virtual IP', {}, { labels: { ...route, 'traefik.swarm.lbswarm': 'true' } }, 'healthcheck order'],
  ['a published port', { ports: ['80:3000'] }, { labels: {} }, 'healthcheck order'],
  ['start-first', {}, { update_config: { order: 'start-first' } }, 'healthcheck stop_signal stop_grace_period'],
  ['stop-first', {}, { update_config: { order: 'stop-first' } }, undefined],
  ['a host port', { ports: [{ target: 80, published: 80, mode: 'host' }] }, {}, undefined],
  ['data', { volumes: ['/srv:/srv'] }, {}, undefined],
  ['no port', {}, { labels: {} }, undefined],
])('the edit for %s', (_, more, deploy, keys) => {
  expect(
    find(fileOf(more, deploy))
      ?.settings.map(({ path }) => path.at(-1))
      .join(' '),
  ).toBe(keys);
});

it('the edit keeps the rest of the file, and is offered only once', () => {
  const text = `services:\n  web: # ours\n    image: acme/web\n    deploy:\n      labels: ${JSON.stringify(route)}\n`;
  const update = find(text)!;
  const yaml = new YamlEditor(update.source.document);
  applySafeUpdate(yaml, update);

  expect(yaml.text()).toContain('web: # ours\n    image: acme/web\n');
  expect(parse(yaml.text()).services.web.healthcheck.test).toContain('127.0.0.1 3000');
  expect(find(yaml.text())).toBeUndefined();
});
