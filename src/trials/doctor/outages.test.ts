import { expect, it } from 'vitest';
import { testSwarm } from '../../diagnosis/testing/swarm';
import type { LoggedLine, ReadLogs } from '../../observation/logs';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import '../../imitations/guests/install';
import { doctorText } from '../report/testing/drawn';
import { fullReport, readForReport } from './examine';
import { judgeSwarm } from './judged';

const routed = (name: string) => ({
  network: 'net',
  container: { Image: 'acme/site:1', Env: ['DATABASE_URL=postgres://postgres:example@db:5432/postgres'] },
  Labels: {
    [`traefik.http.routers.${name}.rule`]: `Host(\`${name}.test\`)`,
    [`traefik.http.services.${name}.loadbalancer.server.port`]: '80',
  },
});

/** Examines two sites and their database. For the last 40 seconds, the sites have answered with `status`, and logged `errors`. */
async function examine(status: number, errors: Readonly<Record<string, string>>, { updates = false } = {}) {
  const { client, create, update, network, pass } = await testSwarm({ nodes: 1 });
  await network('net');
  await create('db', { network: 'net', container: { Image: 'postgres:17', Env: ['POSTGRES_PASSWORD=example'] } });
  for (const name of ['shop', 'blog']) await create(name, routed(name));
  await create('front', {
    network: 'net',
    container: {
      Image: 'traefik:v3.6.12',
      Args: ['--providers.swarm', '--entrypoints.web.address=:80'],
      Mounts: [{ Type: 'bind', Source: '/var/run/docker.sock', Target: '/var/run/docker.sock' }],
    },
    Labels: { 'traefik.enable': 'false' },
    EndpointSpec: { Ports: [{ TargetPort: 80, PublishedPort: 80 }] },
  });
  await pass(600);
  if (updates)
    await update('shop', { ...routed('shop'), container: { ...routed('shop').container, Image: 'acme/site:2' } });
  await pass(90);

  const swarm = await readForReport(client);
  const every = (seconds: number, write: (age: number) => string[]): LoggedLine[] =>
    Array.from({ length: seconds }, (_, at) => seconds - at).flatMap((age) =>
      write(age).map((text) => ({ time: swarm.now - 1_000 * age, text })),
    );
  const request = (age: number, name: string, at: number) =>
    `203.0.113.7 - - [x] "GET / HTTP/1.1" ${age > 40 ? 200 : status} 5 "-" "-" ${1_000 - 2 * age + at} "${name}@swarm" "http://10.0.9.9:80" 4ms`;

  const readLogs: ReadLogs = async (requests) =>
    new Map(
      requests.map(({ id }) => {
        const task = swarm.tasks?.find(({ ID }) => ID === id);
        const name = swarm.services?.find(({ ID }) => ID === task?.ServiceID)?.Spec.Name ?? '';
        const error = errors[name];
        const lines =
          name === 'front'
            ? every(80, (age) => ['shop', 'blog'].map((site, at) => request(age, site, at)))
            : every(40, () => (error ? [error] : []));
        return [id, { lines, isCut: false }];
      }),
    );
  const report = await fullReport({ swarm, host, readLogs });
  return { text: doctorText(report), status: judgeSwarm(report).status };
}

const errors = {
  db: 'ERROR:  could not extend file "base/5/16": No space left on device',
  shop: 'ERROR query to db:5432 failed',
  blog: 'ERROR no post could be stored',
};

it('two sites that one database takes down are one error, which begins with that database', async () => {
  const { text, status } = await examine(500, errors);

  expect(status).toBe(1);
  expect(text).toMatch(/^These sites are down: (?=.*shop\.test)(?=.*blog\.test).* Errors: 1, warnings: 0\./);
  expect(text).toMatch(/^error: .*\n {2}Log of db: .*No space left/m);
  expect(text).not.toMatch(/Notes.*keeps logging|roll/s);
});

it('only the service that changed just before the failure gets a rollback', async () => {
  const { text } = await examine(500, {}, { updates: true });
  expect(text.match(/docker service rollback \w+/g)).toEqual(['docker service rollback shop']);
});

it('beside sites that work, each service has a note with its own error', async () => {
  const { text, status } = await examine(200, { db: 'FATAL:  role "root" does not exist', blog: errors.blog });

  expect(status).toBe(0);
  expect(text).toMatch(/^No errors or warnings.*Good answers from shop\.test: 80 of 80/s);
  for (const line of ['role "root"', 'no post could be stored']) expect(text).toContain(line);
});
