import { describe, expect, it } from 'vitest';
import type { ContainerSpec } from '../../api';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import { tryOnCopy } from '../../trials/connections/try-on-copy';
import { planStack } from '../../trials/report/testing/planned';
import { stackOptions, swarmAfter } from '../../trials/run/change/testing/swarm';
import type { ClusterView } from '../checks';
import { compareStack } from '../compare/compare-stack';
import { keepReadTexts } from './kept-fields';

const viewOf = (TaskTemplate: object, more: object = {}) =>
  ({ services: [{ ID: 'a', Spec: { Name: 'shop_web', TaskTemplate, ...more } }] }) as unknown as ClusterView;
const inContainer = (container: ContainerSpec) => viewOf({ ContainerSpec: { Image: 'acme/app', ...container } });
const inLabel = (name: string) => (text: string) => viewOf({}, { Labels: { [name]: text } });
const inScript = (script: string) => (text: string) =>
  inContainer({ Command: ['sh', '-c', script.replace('§', text)] });

/** Each has "plum" or "7391" in it. */
const values = [
  'plum',
  'plum-otter-lantern',
  'plum_otter',
  'plum.otter.lantern',
  'purple plum otter lantern',
  'Anna Plum',
  'PLUM',
  'plum2024',
  'Plum!Otter#9',
  'cGx1bQplum0aB3xQ9z',
  'anna.plum@example.com',
  '+49 151 739188',
  '0151739188',
  '+49 151 7391 88',
  '4111 1111 7391 1111',
  '739188',
  '24.12.7391',
  'pluméclair',
  '{"note":"plum"}',
  'https://hooks.example.com/plum-otter',
  'https://example.com/?ref=plum',
  'door://cGx1bQplum0aB3xQ9z',
  'plum/otter',
  'https://plum@example.com',
];

const places: Record<string, (text: string) => ClusterView> = {
  variable: (text) => inContainer({ Env: [`MAGIC=${text}`] }),
  'variable for a name': (text) => inContainer({ Env: [`OWNER_NAME=${text}`] }),
  argument: (text) => inContainer({ Args: ['serve', text] }),
  'argument of an entrypoint': (text) => inContainer({ Command: ['unlock'], Args: [text] }),
  flag: (text) => inContainer({ Args: [`--phrase=${text}`, '--motto', text] }),
  'script, quoted': inScript("echo '§' | unlock && exec app"),
  'script, bare': inScript('unlock §; app'),
  'script, assigned': inScript("PHRASE='§' app"),
  'here-document': inScript('cat <<E\n§\nE'),
  'health check': (text) => inContainer({ Healthcheck: { Test: ['CMD', 'curl', '-H', `X-Door: ${text}`, 'web'] } }),
  'health script': (text) => inContainer({ Healthcheck: { Test: ['CMD-SHELL', `curl -d '${text}' localhost`] } }),
  'container label': (text) => inContainer({ Labels: { note: text } }),
  label: inLabel('com.example.owner.name'),
  header: inLabel('traefik.http.middlewares.a.headers.customrequestheaders.Service'),
  plugin: inLabel('traefik.http.middlewares.a.plugin.gate.path'),
  'header of Caddy': inLabel('caddy.reverse_proxy.header_up'),
  route: (text) => inLabel('traefik.http.routers.a.rule')(`Host(\`a.test\`) && Header(\`X-Door\`, \`${text}\`)`),
  'log option': (text) => viewOf({ LogDriver: { Name: 'gelf', Options: { tag: text } } }),
  'mount option': (text) =>
    inContainer({ Mounts: [{ VolumeOptions: { DriverConfig: { Options: { o: `addr=10.0.0.1,user=${text}` } } } }] }),
  'previous spec': (text) =>
    ({ services: [{ Spec: { TaskTemplate: {} }, PreviousSpec: { Labels: { a: text } } }] }) as never,
  'labels and options of objects': (text) => {
    const Spec = { Name: 'a', Labels: { note: text }, Driver: { Name: 'vault', Options: { a: text } } };
    return {
      secrets: [{ Spec }],
      configs: [{ Spec }],
      networks: [Spec],
      volumes: [{ ...Spec, Status: { text } }],
    } as never;
  },
  image: (text) => ({ images: [{ name: 'a', source: 'manager', config: { Env: [`A=${text}`], Cmd: ['app', text] } }] }),
  'task error': (text) => {
    const Spec = { LogDriver: { Options: { tag: text } } };
    return { tasks: [{ DesiredState: 'shutdown', Status: { Err: `invalid tag '${text}'` }, Spec }] } as never;
  },
  'unknown field': (text) => viewOf({ FieldOfTomorrow: { Note: text } }),
};

it.each(Object.entries(places))('a snapshot keeps no private text in a %s', (_, place) => {
  const stays = (text: string) => /plum|7391/i.test(JSON.stringify(keepReadTexts(place(text))));

  expect(values.filter(stays)).toEqual([]);
});

it.each<ContainerSpec>([
  { Env: ['DB_HOST=dtabase', 'PORT=8080', 'API=http://api:3000/v1', 'PGDATA=/data/pg', 'POSTGRES_USER=app', 'A='] },
  { Env: ['BROKERS=k1:9092,k2:9092', 'VIRTUAL_HOST=a.example.com', 'DEBUG=false', 'DOCKER_API_VERSION=1.44'] },
  { Env: ['API=http://10.0.0.7:3000/v1', 'PEER=http://[fd00::7]:3000'] },
  { Args: ['redis-server', '--appendonly', 'yes', '--port', '6380', '--save', ''] },
  { Args: ['--entrypoints.web.address=:80', '--providers.swarm.network=edge', '--log.level=INFO'] },
  { Command: ['sh', '-c', 'until nc -z db 5432; do sleep 1; done; exec node server.js "$(cat /run/secrets/a)"'] },
  { Command: ['/entry.sh'], Args: ['gunicorn', '--workers', '2'] },
  { Image: 'nginx', Args: ['nginx', '-g', 'daemon off;'] },
  { Healthcheck: { Test: ['CMD-SHELL', 'wget -qO- http://localhost:80/health > /dev/null 2>&1 || exit 1'] } },
  { Healthcheck: { Test: ['CMD', 'pg_isready', '-U', 'app', '-h', '127.0.0.1'] } },
  { Labels: { 'traefik.http.routers.a.rule': 'Host(`a.test`)', 'traefik.http.routers.a.middlewares': 'b@file' } },
  { Labels: { caddy: 'a.test', 'caddy.reverse_proxy': '{{upstreams 80}}', 'swarmscope.one-shot': 'true' } },
  {
    Mounts: [{ VolumeOptions: { DriverConfig: { Options: { type: 'nfs', o: 'addr=nas,rw,vers=4', device: ':/a' } } } }],
  },
])('a snapshot keeps what rules read: %j', (container) => {
  expect(keepReadTexts(inContainer(container))).toEqual(inContainer(container));
});

it('a snapshot keeps the engine’s own words in a task’s error', () => {
  const task = (Err: string) => ({
    DesiredState: 'shutdown',
    Status: { Err },
    Spec: { ContainerSpec: { Args: ['a', 'plum'] } },
  });
  const { tasks } = keepReadTexts({ tasks: [task('exec: "plum": executable file not found')] } as never as ClusterView);

  expect(tasks?.[0]?.Status.Err).toBe('exec: "(hidden)": executable file not found');
});

describe('a snapshot with hidden texts', () => {
  const services = (motto: string, script = `echo ${motto}; sleep 100000`) => ({
    db: { image: 'postgres:17', environment: { POSTGRES_PASSWORD: 'x', MOTTO: motto } },
    app: { image: 'alpine', command: ['sh', '-c', script], environment: { DB_HOST: 'db', CACHE_URL: 'redis://cahce' } },
  });

  it('gives the same connections and plans as its swarm', async () => {
    const whole = await swarmAfter(services('plum'));
    const answers = async (cluster: ClusterView) => ({
      connections: (await tryOnCopy({ cluster, host })).map(({ host: name, result }) => [name, result]),
      changes: ['plum', 'pear'].map((motto) =>
        compareStack(cluster, stackOptions(services(motto)).loaded.config, 'shop').map(({ service }) => service),
      ),
      failures: (await planStack({ ...stackOptions(services('plum', 'echo pear; exit 1')), cluster })).failures?.length,
    });

    const snapshot = keepReadTexts(whole);
    const expected = await answers(whole);
    expect(JSON.stringify(snapshot)).not.toContain('plum');
    expect(expected).toMatchObject({ changes: [[], ['db', 'app']], failures: 1 });
    expect(await answers(snapshot)).toEqual(expected);
  });
});
