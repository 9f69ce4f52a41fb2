// A site that is shaped like most public ones, behind a Traefik with its default refresh, and its visitors.
import { execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import readline from 'node:readline';
import { until } from '../../ui/until.mjs';
import { addBusybox } from './engine.mjs';
import { run } from './machine.mjs';
import { loadProxyImages, proxyImages } from './proxy-images.mjs';
import { loadShopImages } from './shop.mjs';

const sources = path.join(import.meta.dirname, '../site');

/** Gives all nodes an image with BusyBox, a program of this machine, and some of its folders. */
export async function loadProgram(swarm, image, program, folders) {
  const top = path.join(swarm.folder, path.basename(program));
  fs.mkdirSync(top, { recursive: true });
  addBusybox(top);
  fs.copyFileSync(program, path.join(top, 'bin', path.basename(program)));
  for (const [file] of execFileSync('ldd', [program], { encoding: 'utf8' }).matchAll(/\/\S+/g))
    fs.cpSync(file, path.join(top, file), { dereference: true });
  for (const [to, from] of Object.entries(folders)) fs.cpSync(from, path.join(top, to), { recursive: true });

  await run(['tar', '-C', top, '-cf', `${top}.tar`, '.']);
  await Promise.all(swarm.nodes.map((node) => node.docker('import', '--change=ENV PATH=/bin', `${top}.tar`, image)));
}

export const makeProxy = (port, ...flags) => ({
  image: proxyImages.traefik,
  command: [
    ...['--entrypoints.web.address=:80', '--accesslog=true', '--providers.swarm.exposedbydefault=false'],
    ...['--providers.swarm.network=edge', ...flags],
  ],
  ports: [{ target: 80, published: port, mode: 'host' }],
  volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
  networks: ['edge'],
  deploy: { endpoint_mode: 'dnsrr', placement: { constraints: ['node.role==manager'] } },
});

export const edge = { edge: { external: true } };

export async function startEdge(swarm, services = { traefik: makeProxy(80) }) {
  await loadProxyImages(swarm);
  await loadShopImages(swarm);
  await loadProgram(swarm, 'acme/site:1', process.execPath, { app: sources });
  await swarm.hub.shell('for n in 11 12 13 14; do ip address add 192.168.99.$n/24 dev br0; done');
  await swarm.docker('network', 'create', '--driver', 'overlay', 'edge');
  await swarm.deploy('edge', JSON.stringify({ services, networks: edge }));
}

export const routeLabels = (router, rule, port = 3000) => [
  'traefik.enable=true',
  `traefik.http.routers.${router}.rule=${rule}`,
  `traefik.http.services.${router}.loadbalancer.server.port=${port}`,
];

export const program = (role, deploy, more) => ({
  image: 'acme/site:1',
  command: ['node', '/app/app.mjs', role],
  ...more,
  environment: { RELEASE: '1', ...more?.environment },
  deploy: { endpoint_mode: 'dnsrr', ...deploy },
});

const startDatabase =
  'export PGDATA=/var/lib/postgresql/data/15; initdb -U postgres -A trust --locale C >/dev/null; ' +
  'echo host all all all trust >> $$PGDATA/pg_hba.conf; ' +
  'exec postgres -c listen_addresses=* -c unix_socket_directories=/tmp -c shared_buffers=16MB';

/** Returns the stack file. `web` has one replica and no health check, and `api` has two replicas and one. */
export function makeSite(stack) {
  const host = `Host(\`${stack}.test\`)`;
  const environment = { DATABASE_URL: 'postgres://postgres@db:5432/postgres' };
  const check = ['CMD', 'wget', '-qO-', 'http://127.0.0.1:3000/health'];

  const services = {
    web: program(
      'web',
      { labels: routeLabels(`${stack}-web`, host), resources: { limits: { memory: '128M' } } },
      { networks: ['edge'] },
    ),
    api: program(
      'api',
      { replicas: 2, labels: routeLabels(`${stack}-api`, `${host} && PathPrefix(\`/api\`)`) },
      {
        environment,
        networks: ['edge', 'default'],
        depends_on: ['migrate'],
        healthcheck: { test: check, interval: '5s', retries: 5 },
      },
    ),
    migrate: program('migrate', { restart_policy: { condition: 'on-failure' } }, { environment, depends_on: ['db'] }),
    worker: program('worker', {}, { environment }),
    db: {
      image: 'postgres:15',
      entrypoint: ['sh', '-c', startDatabase],
      environment: { POSTGRES_HOST_AUTH_METHOD: 'trust' },
      volumes: [{ type: 'tmpfs', target: '/var/lib/postgresql/data' }],
      deploy: { endpoint_mode: 'dnsrr', placement: { constraints: ['node.hostname==swarm-2'] } },
    },
  };
  return { services, networks: edge };
}

export const sitePaths = ['/', '/api/orders', '/about', '/api/users', '/products'];

/** Lets visitors come until the result is disposed. A request fails unless it gets 200 within five seconds. */
export function startVisitors(swarm, host, { paths = sitePaths, pause = 500, port = 80 } = {}) {
  const place = `${swarm.nodes[0].address}:${port}`;
  const script = [process.execPath, path.join(sources, 'visit.mjs'), place, host, String(pause), ...paths];
  const child = spawn('nsenter', [`--target=${swarm.hub.pid}`, '--net', ...script], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const statuses = [];
  readline.createInterface(child.stdout).on('line', (line) => statuses.push(line));

  return {
    countFailures: () => statuses.filter((status) => status !== '200').length,
    /** Waits for so many good answers in a row, all from now on. */
    untilCalm(count = 14) {
      const least = statuses.length + count;
      const isCalm = () => statuses.length >= least && statuses.slice(-count).every((status) => status === '200');
      return until(isCalm, `good answers from ${host}`, 240_000);
    },
    [Symbol.dispose]: () => child.kill(),
  };
}
