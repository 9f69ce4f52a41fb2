// A lifelike project: a proxy, and 20 stacks of 80 services with routes, health checks and start scripts.
import { stringify } from 'yaml';

const networks = { edge: { external: true } };
const checks = (test: string) => ({ healthcheck: { test, interval: '10s', start_period: '30s' } });
const runs = (script: string) => ({ entrypoint: ['/bin/sh', '-ec', script] });
const job = (script: string) => ({ image: 'alpine:3.20', ...runs(script), deploy: { mode: 'replicated-job' } });

const traefik = {
  image: 'traefik:v3.6',
  command: [
    '--providers.swarm.exposedbydefault=false',
    '--providers.swarm.network=edge',
    '--entrypoints.web.address=:80',
  ],
  ports: ['80:80'],
  networks: ['edge'],
  volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro'],
  deploy: { placement: { constraints: ['node.role==manager'] } },
};

const siteServices = (name: string) => ({
  web: {
    image: 'nginx:1.27-alpine',
    ...runs('until nc -z db 5432; do sleep 2; done; exec nginx -g "daemon off;"'),
    ...checks('wget -q --spider http://127.0.0.1/'),
    environment: { DB_URL: 'postgres://db/site', CACHE_URL: 'redis://cache' },
    networks: ['default', 'edge'],
    deploy: {
      labels: [
        'traefik.enable=true',
        `traefik.http.routers.${name}.rule=Host(\`${name}.test\`)`,
        `traefik.http.services.${name}.loadbalancer.server.port=80`,
      ],
    },
  },
  db: {
    image: 'postgres:17',
    ...checks('pg_isready -U $$POSTGRES_USER'),
    environment: { POSTGRES_USER: 'site', POSTGRES_PASSWORD: 'x' },
    volumes: ['data:/var/lib/postgresql/data'],
  },
  cache: { image: 'redis:7', ...checks('redis-cli ping | grep PONG') },
  setup: job('until nc -z db 5432; do sleep 2; done; echo migrated'),
});

/** A job that waits for ever, and a crash loop. */
export const stuckServices = {
  site03: { setup: job('until nc -z queue 5672; do sleep 2; done') },
  site07: { setup: { image: 'alpine:3.20', ...runs('echo "no licence" >&2; exit 1') } },
};

/** Takes a site's cache off its network. `edit` makes the text unique. */
export const movedCache = (edit: number) => ({
  cache: { image: 'redis:7', networks: ['apart'], labels: { edit: String(edit) } },
});

/** Returns each stack's text by its name. `replaced` has other services for some of the stacks. */
export function homelabTexts(replaced: Readonly<Record<string, object>> = {}): Map<string, string> {
  const texts = new Map([['proxy', stringify({ services: { traefik }, networks })]]);

  for (let site = 1; site <= 20; site++) {
    const name = `site${String(site).padStart(2, '0')}`;
    const services = { ...siteServices(name), ...replaced[name] };
    texts.set(name, stringify({ services, networks: { ...networks, apart: {} }, volumes: { data: {} } }));
  }
  return texts;
}
