import { expect, it } from 'vitest';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { loadTexts } from '../../stack/fixes/testing/stacks';
import { readFootprints } from './footprint';
import { findInfluences } from './influence';

const one = (name: string, body = '', rest = '') => `services: {${name}: {image: acme/app, ${body}}}\n${rest}`;
const joins = 'networks: {default: {external: true, name: edge}}';
const pool = (subnet: string, more = '') => `networks: {default: {${more} ipam: {config: [{subnet: ${subnet}}]}}}`;
const crowd = (replicas: number) => one('db', `deploy: {replicas: ${replicas}}`, joins);
const route = (rule: string) => `deploy: {labels: ["traefik.http.routers.r.rule=${rule}"]}`;

it.each<[string, boolean, string, string]>([
  ['only a common network', false, one('web', '', joins), one('db', '', joins)],
  ['a name that it calls', true, one('web', 'command: ping db'), one('db')],
  ['a name in an address', true, one('web', 'environment: [DB_HOST=db]'), one('db')],
  ['a name that is its user’s', false, one('web', 'environment: [DB_USER=db]'), one('db')],
  ['a name that both have apart', false, one('db', 'command: ping db'), one('db')],
  ['a name that both have on one network', true, one('db', 'command: ping db', joins), one('db', '', joins)],
  ['one published port', true, one('web', 'ports: ["90:1"]'), one('db', 'ports: ["90:2"]')],
  ['a port that it calls', true, one('web', 'command: "get node:90/"'), one('db', 'ports: ["90:2"]')],
  ['the start of that port', false, one('web', 'command: "get node:9090"'), one('db', 'ports: ["90:2"]')],
  ['a network that it needs', true, one('web', '', joins), one('db', '', 'networks: {default: {name: edge}}')],
  ['a folder above its own', true, one('web', 'volumes: ["/srv/a:/a"]'), one('db', 'volumes: ["/srv:/a"]')],
  ['a folder below its own', true, one('web', 'volumes: ["/srv:/a"]'), one('db', 'volumes: ["/srv/a:/a"]')],
  ['an overlapping subnet', true, one('web', '', pool('10.1.0.0/24')), one('db', '', pool('10.1.0.0/16'))],
  ['another subnet', false, one('web', '', pool('10.1.0.0/24')), one('db', '', pool('10.2.0.0/24'))],
  ['a place in its small subnet', true, one('web', '', pool('10.1.0.0/28', 'name: edge,')), one('db', '', joins)],
  ['no place in its small subnet', false, one('web', '', pool('10.1.0.0/28')), one('db')],
  ['199 tasks in its network', true, one('web', '', 'networks: {default: {name: edge}}'), crowd(198)],
  ['198 tasks in its network', false, one('web', '', 'networks: {default: {name: edge}}'), crowd(197)],
  ['many tasks in its large subnet', false, one('web', '', pool('10.1.0.0/23', 'name: edge,')), crowd(397)],
  ['too many tasks for that subnet', true, one('web', '', pool('10.1.0.0/23', 'name: edge,')), crowd(398)],
  ['a tunnel', true, one('web'), 'services: {door: {image: cloudflare/cloudflared}}'],
  ['the port of HTTPS', true, one('web'), one('db', 'ports: ["443:1"]')],
  ['a call to its proxy', true, `services: {web: {image: traefik}}\n${joins}`, one('db', 'command: get web', joins)],
  ['a call to its application', false, one('web', '', joins), one('db', 'command: get web', joins)],
  ['a number of 64 bits', false, one('web'), one('db', 'x-id: 9007199254740993')],
  ['a route for any host', true, one('web'), one('db', route('Path(`/`)'))],
  ['a route for another host or a path', true, one('web'), one('db', route('(Host(`b.test`) || Path(`/`))'))],
  ['a route for all hosts but one', true, one('web'), one('db', route('!Host(`b.test`) && !(Host(`c.test`))'))],
  ['a route for two other hosts', false, one('web'), one('db', route('(Host(`b.test`) || Host(`c.test`))'))],
  ['a route for paths elsewhere', false, one('web'), one('db', route('Host(`b.test`) && (Path(`/`) || Path(`/a`))'))],
  ['a name that its script uses', true, one('web', 'environment: [DB_NAME=db], command: ping $$DB_NAME'), one('db')],
  ['a name in a URL', true, one('web', 'environment: [DATABASE=http://db]'), one('db')],
  ['a pattern for other hosts', false, one('web'), one('db', route('HostRegexp(`.+.b.test`)'))],
  ['a pattern for its host', true, one('web', 'command: get a.b.test'), one('db', route('HostRegexp(`.+.b.test`)'))],
  ['a pattern with alternatives', true, one('web'), one('db', route('HostRegexp(`.+|a.b.test`)'))],
  ['a name in a comment', false, one('web', 'command: [sh, -c, "# db\\nls"]'), one('db')],
  [
    'a name that both have, called from a private network',
    false,
    'services: {db: {command: ping db, networks: [back]}, web: {}}\nnetworks: {back: {}, default: {external: true, name: edge}}',
    one('db', '', joins),
  ],
  ['a route for another host', false, one('web'), one('db', route('Host(`b.test`)'))],
  ['a proxy that reads labels', true, one('web'), 'services: {proxy: {image: lucaslorentz/caddy-docker-proxy}}'],
])('a stack depends on another with %s: %s', async (_, depends, ...texts) => {
  const read = async () => new Uint8Array();
  const stacks = texts.map((text, index) => ({ stack: `s${index}`, loaded: loadTexts(text), read }));
  const [own] = findInfluences(await readFootprints({ host: nodeTimers }, stacks)).values();

  expect(own?.map(({ stack }) => stack)).toEqual(depends ? ['s0', 's1'] : ['s0']);
});
