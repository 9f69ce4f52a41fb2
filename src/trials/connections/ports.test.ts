import { describe, expect, it } from 'vitest';
import '../../imitations/guests/install';
import { hiddenValue } from '../../formats/credentials';
import { english } from '../../formats/message';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import type { Services } from './testing/stacks';
import { client, nginx, openSwarm, postgres, routedSite, traefik, traefikWith } from './testing/stacks';
import { tryAll, whenListening } from './try-all';

useShellLibrary();

type Server = Services[string];

const images = `recorded:
  acme/web:1: {config: {ExposedPorts: {8080/tcp: {}}}}
  acme/bare:1: {config: {}}`;

/** Returns the result of the first connection that the service `app` declares. */
async function resultIn(services: Services): Promise<string> {
  const { trial, deploy } = await openSwarm('28', images);
  await deploy(services);

  const [tried] = await tryAll(await whenListening(trial), ({ Spec }) => Spec.Name === 's_app');
  return [tried?.isPartial ? 'partly' : tried?.result, tried?.code, tried?.nextStep].filter(Boolean).join(' ');
}

const reaching = (server: Server, port?: number) =>
  resultIn({ server, app: client({ DB_HOST: port ? `server:${port}` : 'server' }) });

/** The copy doesn't know what a named volume holds. */
const unread = (target: string) => ({ volumes: [{ type: 'volume', source: 'v', target }] });
const redis = (command: string, more = {}) => ({ image: 'redis:7', command: `redis-server ${command}`, ...more });
const mosquitto = {
  image: 'eclipse-mosquitto:2',
  command: 'mosquitto -c /own.conf',
  files: { '/own.conf': 'persistence true' },
};
const mysql = (more: object) => ({ image: 'mysql:8.4', environment: { MYSQL_ROOT_PASSWORD: 'x' }, ...more });
const mysqlWith = (line: string) => mysql({ files: { '/etc/mysql/conf.d/my.cnf': `[mysqld]\n${line}\n` } });
const haproxy = (binds: string) => ({
  image: 'haproxy:3.0',
  files: { '/usr/local/etc/haproxy/haproxy.cfg': `defaults\n  mode http\nfrontend web\n  ${binds}\n` },
});
const checking = (port: number) => ({ healthcheck: { test: ['NONE', `http://localhost:${port}`] } });

describe('the port of a known server', () => {
  it.each<[string, string, Server, number?]>([
    ['a file that names its usual port', 'works', mysqlWith('port = 3306'), 3306],
    ['a file that includes others', 'partly confirm-port', mysqlWith('!includedir /etc/more'), 3306],
    ['a file that names the asked port', 'works', mysqlWith('port = 3307'), 3307],
    ['an unread folder of settings', 'works', mysql(unread('/etc/mysql/conf.d')), 3306],
    ["a file in place of the image's own, without an address", 'partly confirm-port', mosquitto, 1883],
    [
      'an unread folder that its command names',
      'works',
      postgres({ command: '-c config_file=/own/db.conf', ...unread('/own') }),
      5432,
    ],
    [
      'a file that may take the asked port from a variable',
      'not checked send-request',
      haproxy(`bind :80\n  bind "\${MORE-:82}"`),
      81,
    ],
    ['a file that names no such port', 'fails port-not-served', haproxy('bind :80'), 81],
    ['a hidden flag', 'partly confirm-port', redis(`--port ${hiddenValue}`), 6379],
    [
      'a flag for loopback',
      'fails loopback-only',
      { image: 'memcached:1.6', command: 'memcached -l 127.0.0.1' },
      11_211,
    ],
    ['a flag for loopback, and a client without a port', 'fails loopback-only', redis('--bind 127.0.0.1')],
    ['an unread folder that only holds data', 'works', redis('', unread('/data')), 6379],
    [
      'another program, which gets an unread folder',
      'partly confirm-port',
      { image: 'node:22', command: 'npm start --prefix /own', ...unread('/own') },
      81,
    ],
    [
      'an unread folder that its settings include',
      'partly confirm-port',
      nginx('listen 80; include /own/*.conf;', unread('/own')),
      81,
    ],
    ['a file that names another port too', 'partly confirm-port', mysqlWith('admin_port = 33062'), 3306],
    [
      'an unread folder that it never reads, and an unusual port',
      'fails port-not-served',
      mysql(unread('/etc/backup')),
      3307,
    ],
    ['a file that names its usual port, and an unusual one', 'fails port-not-served', mysqlWith('port = 3306'), 3307],
    [
      'a file that names another port, and an unusual one',
      'not checked send-request',
      mysqlWith('admin_port = 33062'),
      3307,
    ],
    [
      'a mounted folder of settings, and an unusual port',
      'not checked send-request',
      mysql({ volumes: [{ type: 'tmpfs', target: '/etc/mysql/conf.d' }] }),
      3307,
    ],
    [
      'an unread folder of settings, and an unusual port',
      'partly confirm-port',
      mysql(unread('/etc/mysql/conf.d')),
      3307,
    ],
    [
      'a file that includes others, and an unusual port',
      'not checked send-request',
      mysqlWith('!includedir /etc/more'),
      3307,
    ],
    ['a file without an address, and an unusual port', 'fails port-not-served', mysqlWith('max_connections = 5'), 3307],
    ['its own settings', 'fails port-not-served', nginx('listen 80; # listen 81\n'), 81],
  ])('with %s: %s', async (_, result, server, port) => {
    expect(await reaching(server, port)).toBe(result);
  });

  it('is not tried for UDP', async () => {
    expect(await resultIn({ server: redis(''), app: client({ LOG_URL: 'udp://server:514' }) })).toBe(
      'partly name-port',
    );
  });
});

describe('the port 80 of an own image', () => {
  it.each<[string, string, Server]>([
    ['a health check on that port', 'works', { image: 'acme/other', ...checking(80) }],
    ['a health check on another port', 'partly other-port repair', { image: 'acme/other', ...checking(81) }],
    ['a record without ports', 'partly confirm-port', { image: 'acme/bare:1' }],
    ['the record of another tag', 'partly unknown-port read-images', { image: 'acme/web:2' }],
    [
      'the record of another tag, and the port in an argument',
      'partly read-images',
      { image: 'acme/web:2', command: 'serve 80' },
    ],
    ['another exposed port', 'partly other-port repair', { image: 'acme/web:1' }],
    [
      'another exposed port, and an unread folder',
      'partly other-port repair',
      { image: 'acme/web:1', ...unread('/etc/app') },
    ],
    [
      'a hidden variable for its port',
      'partly confirm-port',
      { image: 'acme/web:1', environment: { HTTP_PORT: hiddenValue } },
    ],
    [
      'a port in brackets that hides nothing',
      'partly other-port repair',
      { image: 'acme/web:1', environment: { REPORT: '(all)' } },
    ],
  ])('with %s: %s', async (_, result, server) => {
    expect(await reaching(server, 80)).toBe(result);
  });

  it("is no doubt of its own if another tag's record exposes it", async () => {
    expect(await reaching({ image: 'acme/web:2' }, 8080)).toBe('partly read-images');
  });
});

it.each([
  ['in one word', ['--configFile=/own/static.yml']],
  ['in two words', ['--configFile', '/own/static.yml']],
])("a Traefik's route is open if a flag names an unread file of settings %s", async (_, flags) => {
  const volumes = [...traefik().volumes, ...unread('/own').volumes];
  expect(await resultIn({ proxy: traefikWith(flags, { volumes }), app: routedSite('app') })).toBe(
    'partly unknown-setting show-file',
  );
});

it("a Traefik's route works beside an unread folder of settings that it never reads", async () => {
  const volumes = [...traefik().volumes, ...unread('/etc/extra').volumes];
  expect(await resultIn({ proxy: traefik({ volumes }), app: routedSite('app') })).toBe('works');
});

describe("a password that differs from the server's", () => {
  const login = (DB_USER: string) => client({ DB_HOST: 'server', DB_USER, DB_PASSWORD: 'plum-jam' });
  const environment = { MYSQL_ROOT_PASSWORD: 'x', MYSQL_USER: 'shop', MYSQL_PASSWORD: 'fig-roll' };

  it('fails a connection whose port works', async () => {
    expect(await resultIn({ server: mysql({ environment }), app: login('shop') })).toBe('fails other-password');
  });

  it("fails without a user only if no script of the server's may make more", async () => {
    const files = { '/docker-entrypoint-initdb.d/users.sql': 'CREATE USER other;' };
    const app = client({ DB_HOST: 'server', DB_PASSWORD: 'plum-jam' });
    expect(await resultIn({ server: mysql({ environment }), app })).toBe('fails other-password');
    expect(await resultIn({ server: mysql({ environment, files }), app })).toMatch(/^partly untried-login/);

    const volumes = ['/srv:/docker-entrypoint-initdb.d'];
    expect(await resultIn({ server: mysql({ environment, volumes }), app })).toMatch(/^partly untried-login/);
  });

  it("fails even if the server once had it, unless the server's data is kept", async () => {
    const { trial, deploy } = await openSwarm();
    for (const POSTGRES_PASSWORD of ['plum-jam', 'fig-roll'])
      await deploy({ server: postgres({ environment: { POSTGRES_PASSWORD } }), app: login('postgres') });

    expect(await tryAll(await whenListening(trial), () => true)).toMatchObject([{ code: 'other-password' }]);
  });
});

describe('the advice for a port that nothing listens on', () => {
  const withTls = 'Let s_app listen on 443 with TLS.';

  it.each<[string, Services, string, number[]]>([
    [
      'a wrong target',
      { app: nginx('listen 80;', { ports: ['81:81'] }) },
      'Use port 80, or let s_app listen on 81.',
      [80],
    ],
    ['a published 443', { app: nginx('listen 80;', { ports: ['443:443'] }) }, withTls, []],
    ['an HTTPS client', { app: nginx('listen 80;'), user: client({ API_URL: 'https://app:443' }) }, withTls, []],
    [
      'a second port',
      { app: traefik({ ports: ['80:80', '22:22'] }) },
      'Let s_app listen on 22, or don’t publish that port.',
      [],
    ],
    [
      'one of three ports',
      { app: nginx('listen 80; listen 82;', { ports: ['80:80', '81:81'] }) },
      'Use port 82, or let s_app listen on 81.',
      [82],
    ],
  ])('fits %s', async (_, services, advice, ports) => {
    const { trial, deploy } = await openSwarm();
    await deploy(services);

    const tried = await tryAll(await whenListening(trial), () => true);
    expect(tried.flatMap(({ fix, servedPorts }) => (fix ? [english(fix), servedPorts] : []))).toEqual([advice, ports]);
  });
});
