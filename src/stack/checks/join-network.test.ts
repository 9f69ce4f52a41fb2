import { expect, it } from 'vitest';
import { applyFirstFix } from '../fixes/testing/stacks';

const join = (...texts: string[]) => applyFirstFix('no-shared-network', ...texts);

const start = `networks: {front: {}, back: {}}
x-list: &list [front]
x-map: &map {front: {aliases: [site]}}
x-listing: &listing {networks: *list}
x-mapping: &mapping {networks: {front: {aliases: [site]}}}
services:
  db: {image: redis, networks: [back]}
  other: {image: nginx, networks: *list}
  web:
    image: nginx
    environment: [URL=redis://db]
`;

it.each<[string, object]>([
  ['user: a', { default: null, back: null }],
  ['networks: []', { default: null, back: null }],
  ['networks: [front]', { front: null, back: null }],
  ['networks: {front: {aliases: [site]}}', { front: { aliases: ['site'] }, back: null }],
  ['networks: *list', { front: null, back: null }],
  ['networks: *map', { front: { aliases: ['site'] }, back: null }],
  ['<<: *listing', { front: null, back: null }],
  ['<<: *mapping', { front: { aliases: ['site'] }, back: null }],
])('a service with "%s" joins a network, keeps its others, and changes no other service', (line, networks) => {
  const { services, texts } = join(`${start}    ${line}\n`);

  expect(services.web?.networks).toEqual(networks);
  expect(texts[0]?.startsWith(start)).toBe(true);
});

const client = (networks: string, host = 'db') =>
  `{image: a, environment: [URL=redis://${host}], networks: [${networks}]}`;
const server = (networks: string) => `{image: redis, networks: [${networks}]}`;
const stack = (services: Record<string, string>, back = '', front = '') =>
  `services: {${Object.entries(services).map((pair) => pair.join(': '))}}\nnetworks: {front: {${front}}, back: {${back}}, side: {}}\n`;

it('the fix goes into the override that has caused the problem, and not into a later one', () => {
  const base = `services: {web: ${client('')}, db: {image: redis}}`;
  const later = 'services: {web: {user: a}}';
  const { texts, services } = join(base, 'services: {db: {networks: [vault]}}\nnetworks: {vault: {}}\n', later);

  expect([texts[0], texts[2]]).toEqual([base, later]);
  expect(services.web?.networks).toEqual({ default: null, vault: null });
});

it.each<[string, Record<string, string>, string, string]>([
  [
    'a server that names no network',
    { web: client('front, back'), a: server('front'), b: server('front, back'), db: server('') },
    'db',
    'back',
  ],
  ['a server that two clients miss', { web: client('back'), job: client('back'), db: server('side') }, 'db', 'back'],
  [
    'a server whose client is alone on a network',
    { web: client('front, back'), a: server('front'), db: server('side') },
    'db',
    'back',
  ],
  [
    'the one client that misses its server',
    { web: client('front'), job: client(''), db: server('') },
    'web',
    'default',
  ],
  [
    'the client of an alias',
    { web: client('front', 'store'), db: '{image: redis, networks: {default: {aliases: [store]}}}' },
    'web',
    'default',
  ],
])('the fix changes %s', (_, services, service, network) => {
  expect(join(stack(services)).title).toBe(`Add "${service}" to the network "${network}"`);
});

it.each([
  ['', '', true],
  ['internal: true', '', false],
  ['', 'internal: true', false],
  ['attachable: true', '', false],
  ['external: true', 'external: true', false],
])('joining a network with {%s} from one with {%s} is safe: %s', (back, front, isSafe) => {
  const fixed = join(stack({ web: client('front'), db: server('back') }, back, front));

  expect(fixed.isSafe).toBe(isSafe);
  expect(fixed.title.includes('internal')).toBe(back.includes('internal'));
});

it('a service joins its proxy, unless the proxy misses several of them', () => {
  const proxy = '{image: "traefik:v3.6", command: --providers.swarm, networks: [side]}';
  const site = '{image: nginx, networks: [front], deploy: {labels: ["traefik.http.routers.a.rule=Path(`/`)"]}}';

  expect(join(stack({ proxy, a: site }))).toMatchObject({ title: 'Add "a" to the network "side"', isSafe: false });
  expect(join(stack({ proxy, a: site, b: site })).title).toBe('Add "proxy" to the network "front"');
  expect(join(stack({ proxy, web: client('side'), db: server('') })).isSafe).toBe(false);
  expect(applyFirstFix('missing-port-label', stack({ proxy, a: site })).texts[0]).toContain(
    'services.a.loadbalancer.server.port=80',
  );
});

it('joining is unsafe in a file that has only a part of a service', () => {
  expect(join(stack({ web: client('front'), db: '{networks: [back]}' })).isSafe).toBe(false);
});
