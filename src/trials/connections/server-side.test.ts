// Routes whose proxy is understood, so that only the server's side is open.
import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { connectionsOfStacks } from '../analysis/testing/loaded';
import { groupByCause } from './causes';
import type { TriedConnection } from './connection';
import type { Services } from './testing/stacks';
import { routed, stackOf, traefikWith, whoami } from './testing/stacks';
import { openReason, reasonLines } from './words';

async function routesIn(services: Services, images?: string): Promise<TriedConnection[]> {
  const { connections } = await connectionsOfStacks([{ stack: 's', ...stackOf(services), host: nodeTimers, images }]);
  return connections.filter(({ kind }) => kind === 'route' || kind === 'upstream');
}

/** Returns a Traefik with a route in a file for each load balancer. */
function proxyTo(balancers: Record<string, object>, flags: readonly string[] = []) {
  const entries = Object.entries(balancers);
  const http = {
    routers: Object.fromEntries(entries.map(([name]) => [name, { rule: `Host(\`${name}.test\`)`, service: name }])),
    services: Object.fromEntries(entries.map(([name, loadBalancer]) => [name, { loadBalancer }])),
    serversTransports: {
      lenient: { insecureSkipVerify: true },
      strict: { maxIdleConnsPerHost: 7 },
      hasty: { insecureSkipVerify: true, forwardingTimeouts: { dialTimeout: '1ms' } },
    },
  };
  const files = { '/rules/a.yml': JSON.stringify({ http }) };
  return traefikWith(['--providers.file.directory=/rules', ...flags], { files });
}

const at = (url: string, more = {}) => ({ servers: [{ url }], ...more });
const summary = ({ result, isPartial, code }: TriedConnection) =>
  `${isPartial ? 'partly' : result} ${code ?? ''}`.trim();
const byPort = (routes: readonly TriedConnection[]) =>
  Object.fromEntries(routes.map((route) => [route.port, summary(route)]));
const skipsCheck = '--serverstransport.insecureskipverify=true';

it.each([
  [[], 'partly unknown-setting'],
  [[skipsCheck], 'partly'],
])('with the flags %j, HTTPS is understood only where any certificate will do', async (flags, usual) => {
  const proxy = proxyTo(
    {
      usual: at('https://192.0.2.1:1'),
      lenient: at('https://192.0.2.1:2', { serversTransport: 'lenient' }),
      strict: at('https://192.0.2.1:3', { serversTransport: 'strict' }),
      hasty: at('https://192.0.2.1:4', { serversTransport: 'hasty' }),
    },
    flags,
  );
  const routes = await routesIn({ proxy });

  expect(byPort(routes)).toEqual({ 1: usual, 2: 'partly', 3: 'partly unknown-setting', 4: 'partly unknown-setting' });
  expect(routes.map((route) => english(openReason(route)))).toContainEqual(expect.stringMatching(/outside the swarm/));
});

it('never takes a server in the swarm to speak TLS without evidence', async () => {
  const scheme = { 'traefik.http.services.app.loadbalancer.server.scheme': 'https' };
  const resultFor = async (app: object) =>
    (await routesIn({ proxy: traefikWith([skipsCheck]), app: { ...app, ...routed(80, scheme) } })).map(summary);

  expect(await resultFor(whoami())).toEqual(['partly other-protocol']);
  expect(await resultFor({ image: 'acme/app', environment: { PORT: '80' } })).toEqual(['partly unknown-port']);
});

it('leaves the health of an outside host as open as its port, and still judges a service', async () => {
  const healthCheck = { path: '/up' };
  const proxy = proxyTo({ far: at('http://192.0.2.1:1', { healthCheck }), near: at('http://web:81', { healthCheck }) });

  expect(byPort(await routesIn({ proxy, web: whoami() }))).toEqual({
    1: 'partly unknown-port',
    81: 'fails port-not-served',
  });
});

it('gives one reason for the same unknown setting in several routes', async () => {
  const proxy = proxyTo({
    a: at('https://192.0.2.1:1'),
    b: at('https://192.0.2.1:2'),
    c: at('http://192.0.2.1:3', { serversTransport: 'hasty' }),
  });
  const routes = await routesIn({ proxy });

  expect(groupByCause(routes).map(({ cause }) => english(cause).split(': ')[1])).toEqual([
    'services.*.loadbalancer.servers.*.url.',
    'services.c.loadbalancer.serverstransport.',
  ]);
  expect(reasonLines(routes)).toHaveLength(2);
});
