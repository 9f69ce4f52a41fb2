import { expect, it } from 'vitest';
import { loadStack } from '../compose/load';
import { misspeltNetworks, nearName, wantsTraefik } from './proxy-networks';

const rule = { 'traefik.http.routers.a.rule': 'Host(`a`)' };

it.each<[Record<string, string>, boolean]>([
  [rule, true],
  [{ ...rule, 'traefik.enable': 'True' }, true],
  [{ ...rule, 'traefik.enable': 'false' }, false],
  [{ 'traefik.enable': 'true' }, false],
])('the labels %j ask for a route: %s', (labels, expected) => {
  expect(wantsTraefik({ deploy: { labels } })).toBe(expected);
});

it.each([
  ['traefik-pubilc', 'traefik_public', true],
  ['edg', 'edge', true],
  ['wan', 'web', false],
  ['public-1', 'public-2', false],
])('%s is a slip for %s: %s', (name, other, isSlip) => {
  expect(nearName(name, [other])).toBe(isSlip ? other : undefined);
});

/** Each entry of `routed` has the networks of one service with a route. */
function misspelt(routed: readonly string[][], ofProxy: readonly string[] = []) {
  const apps = routed.map((networks, index) => [`app${index}`, { image: 'nginx', networks, deploy: { labels: rule } }]);
  const proxies = ofProxy.map((name) => ['proxy', { image: 'traefik', networks: [name] }]);
  const networks = Object.fromEntries([...routed.flat(), ...ofProxy].map((name) => [name, { external: true }]));
  const text = JSON.stringify({ services: Object.fromEntries([...apps, ...proxies]), networks });

  return [...misspeltNetworks(loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {} }).config)];
}

it('a network is misspelt if it is near the proxy’s, and its service isn’t on that one too', () => {
  expect(misspelt([['pubic', 'metrics']], ['public'])).toEqual([['pubic', 'public']]);
  expect(misspelt([['pubic', 'public']], ['public'])).toEqual([]);
});

it('without a proxy, the rarer of two near names is misspelt', () => {
  expect(misspelt([['public'], ['public'], ['publik']])).toEqual([['publik', 'public']]);
  expect(misspelt([['public'], ['publik']])).toEqual([]);
});
