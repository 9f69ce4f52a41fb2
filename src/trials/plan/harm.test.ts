import { expect, it } from 'vitest';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import { checkStacks, english } from '../../stack/checks';
import { newErrors, withFlaws } from '../analysis/flaws';
import { stackOptions, swarmAfter } from '../change/testing/swarm';
import { objectionsTo } from '../problems/objections';
import { planStack } from './plan-stacks';

useShellLibrary();

async function planAfter(before: object, after: object) {
  const cluster = await swarmAfter(before);
  const options = { ...stackOptions(after), cluster };
  const found = checkStacks([{ stack: options.loaded, name: 'shop' }], { cluster });
  return withFlaws(await planStack(options), options.loaded, found, english, newErrors(found, options, cluster));
}

it('a variable that names a missing secret is harm only in the deployment that adds it', async () => {
  const app = (environment: object, more = {}) => ({ app: { image: 'acme/app:1', environment, ...more } });
  const key = { KEY_FILE: '/run/secrets/key' };
  const harmOf = async (before: object, after: object) =>
    objectionsTo(await planAfter(before, after)).flatMap(({ level, code }) => (level === 'harm' ? code : []));

  expect(await harmOf(app({}), app(key))).toEqual(['missing-secret']);
  expect(await harmOf(app(key), app({ ...key, MODE: 'fast' }))).toEqual([]);
  expect(await harmOf(app({}), app(key, { volumes: ['data:/run/secrets:ro'] }))).toEqual([]);
});

it.each([
  ['a virtual IP', {}, {}, 'traefik.swarm.lbswarm'],
  ['labels for Docker', {}, { 'traefik.docker.network': 'shop_default' }, 'traefik.docker.lbswarm'],
  ['dnsrr', { endpoint_mode: 'dnsrr' }, {}, undefined],
  ['a sticky cookie', {}, { 'traefik.http.services.web.loadbalancer.sticky.cookie': 'true' }, undefined],
])('the advice against stopped tasks fits a service with %s', async (_, deploy, labels, advised) => {
  const stack = (image: string) => ({
    proxy: { image: 'traefik:v3.3' },
    web: { image, deploy: { ...deploy, labels: { 'traefik.enable': 'true', ...labels } } },
  });
  const { warnings = [] } = await planAfter(stack('acme/web:1'), stack('acme/web:2'));

  const advice = warnings
    .filter(({ code }) => code === 'stale-proxy')
    .map(({ message }) => /\S+lbswarm/.exec(message)?.[0]);
  expect(advice).toEqual([advised]);
});
