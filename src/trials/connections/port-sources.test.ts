import { expect, it } from 'vitest';
import '../../imitations/guests/install';
import { say } from '../../formats/message';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import type { ExampleValue } from '../copy/blame/invention';
import type { Connection } from './connection';
import { CopyView } from './copy-view';
import type { Services } from './testing/stacks';
import { nginx, openSwarm, routed, traefik } from './testing/stacks';
import { tryAll } from './try-all';

useShellLibrary();

async function resultOf(kind: Connection['kind'], services: Services, examples: ExampleValue[] = []): Promise<string> {
  const { trial, deploy } = await openSwarm();
  await deploy(services);

  const hintsOf = () => ({ expose: (services.app as { expose?: string[] }).expose });
  const all = await tryAll(
    new CopyView(trial, undefined, () => examples, hintsOf),
    ({ Spec }) => Spec.Name === 's_app',
  );
  const tried = all.find((connection) => connection.kind === kind);
  return [tried?.isPartial ? 'partly' : tried?.result, tried?.code].filter(Boolean).join(' ');
}

const behindProxy = (more: object) => ({ proxy: traefik(), app: { image: 'acme/app', ...routed(3000), ...more } });
const checking = (port: number) => ({ healthcheck: { test: `curl -f http://localhost:${port}/`, interval: '5s' } });
const startedBy = (line: string) => ({
  image: 'grafana/grafana',
  entrypoint: ['sh', '/start.sh'],
  files: { '/start.sh': `${line}\nexec /run.sh\n` },
});

it.each<[string, string, object]>([
  ['nothing else', 'partly', {}],
  ['a health check', 'works', checking(3000)],
  ['a variable', 'works', { environment: { APP_PORT: 3000 } }],
  ['a flag in a script', 'works', { command: ['sh', '-c', 'app serve --port 3000'] }],
  ['an address for all interfaces', 'works', { environment: { CONSOLE: '0.0.0.0:3000' } }],
  ['the address of another host', 'partly', { environment: { CONSOLE: 'example.com:3000' } }],
  ['an exposed port', 'works', { expose: ['3000'] }],
  ['another exposed port', 'partly', { expose: ['4000', '3000/udp'] }],
  ['an exposed port beside that of the health check', 'works', { ...checking(4000), expose: ['3000', '4000'] }],
  ['an exposed port, and another health check', 'partly other-port', { ...checking(4000), expose: ['3000'] }],
  ['a published port', 'works', { ports: ['8000:3000'] }],
  ['another published port', 'partly', { ports: ['2222:22'] }],
  ['a port that only the nodes have', 'partly other-port', { ports: ['3000:8000'] }],
  ['another variable', 'partly other-port', { environment: { PORT: 4000 }, ports: ['3000:3000'] }],
  ['another health check, and several published ports', 'partly', { ...checking(4000), ports: ['1:3000', '2:22'] }],
  ['another health check', 'partly other-port', checking(4000)],
  [
    'a health check of a server on loopback',
    'partly unknown-port',
    { ...checking(3000), environment: { HOST: '127.0.0.1' } },
  ],
  ['a usual port and a start script', 'works', startedBy('export A=b')],
  ['a start script that edits the port', 'partly', startedBy('sed -i s/3000/4000/ /tmp/a.ini')],
  ['a usual port and a flag', 'works', { image: 'grafana/grafana', command: '--packaging=docker' }],
  [
    'a usual port and an unread folder',
    'works',
    { image: 'grafana/grafana', volumes: ['settings:/etc/grafana/provisioning'] },
  ],
])('a route’s port with %s: %s', async (_, result, more) => {
  expect(await resultOf('route', behindProxy(more))).toBe(result);
});

it.each([
  ['http://app:3000', 'works'],
  ['http://app:4000', 'partly'],
])('a route’s port with a client that uses %s: %s', async (url, result) => {
  const client = { image: 'acme/client', environment: { APP_URL: url } };
  expect(await resultOf('route', { ...behindProxy({}), client })).toBe(result);
});

it('a published port needs a second source too', async () => {
  expect(await resultOf('port', { app: { image: 'acme/app', ports: ['80:3000'] } })).toBe('partly');
  expect(await resultOf('port', { app: { image: 'acme/app', ports: ['80:3000'], ...routed(3000) } })).toBe('works');
});

it('an example value confirms a port only if the route has the same variable', async () => {
  const example = (...path: string[]) => ({
    kind: 'value' as const,
    value: '3000',
    what: say('value of {0}', 'PORT'),
    path,
  });
  const services = behindProxy({ environment: { PORT: 3000 } });

  expect(await resultOf('route', services, [example('environment')])).toBe('partly');
  expect(await resultOf('route', services, [example('environment'), example('deploy', 'labels')])).toBe('works');
});

it.each([
  ['listen files:8080;', 'fails port-not-served'],
  ['listen files:8080; listen 8080;', 'works'],
  ['listen 8080; # listen files:8080;\n', 'works'],
])('the routing mesh and a server with %j: %s', async (listen, result) => {
  const app = nginx(`${listen} location / { return 200; }`, { hostname: 'files', ports: ['80:8080'] });
  expect(await resultOf('port', { app })).toBe(result);
});

it.each([
  ['front', 'works'],
  ['back', 'fails no-shared-network'],
])('a name that Prometheus looks up, of a service on %s: %s', async (network, result) => {
  const text = 'scrape_configs:\n- dns_sd_configs:\n  - {names: [tasks.gauge], type: A, port: 9100}\n';
  const app = {
    image: 'prom/prometheus:v3.1.0',
    networks: ['front'],
    files: { '/etc/prometheus/prometheus.yml': text },
  };
  const gauge = { image: 'prom/node-exporter:v1.8.2', networks: [network] };
  expect(await resultOf('reference', { app, gauge })).toBe(result);
});
