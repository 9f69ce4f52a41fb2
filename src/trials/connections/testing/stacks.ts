import { onTestFinished } from 'vitest';
import type { ProfileName } from '../../../api';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import { loadStack } from '../../../stack/compose/load';
import { deployStack } from '../../../stack/deploy/deploy';
import { TrialCluster } from '../../copy/trial-cluster';

type Fields = Readonly<Record<string, unknown>>;

/** A stack file's services. `files` maps a path in the container to the text of a config. */
export type Services = Readonly<Record<string, Fields & { readonly files?: Readonly<Record<string, string>> }>>;

/** Builds a stack with its file reader. Its networks are `front`, `back`, the internal `closed` and external `shared`. */
export function stackOf(services: Services) {
  const texts: string[] = [];
  const configs: Record<string, Fields> = {};
  const entries = Object.entries(services).map(([name, { files = {}, ...service }]) => {
    const own = Object.entries(files).map(([target, text]) => {
      // A config is immutable, so derive its name from a hash of its text.
      const source = `c${[...text].reduce((hash, letter) => (hash * 31 + letter.charCodeAt(0)) % 1e9, 0)}`;
      configs[source] = { file: `${texts.push(text) - 1}` };
      return { source, target };
    });
    return [name, { ...service, configs: own }];
  });
  const networks = { front: {}, back: {}, closed: { internal: true }, shared: { external: true } };
  const text = JSON.stringify({
    services: Object.fromEntries(entries),
    networks,
    configs,
    volumes: { v: {}, settings: {} },
  }).replaceAll('$', '$$$$');
  return {
    loaded: loadStack({ files: [{ name: 's.yml', text }], folder: '/s', env: {} }),
    read: async (path: string) => new TextEncoder().encode(texts[Number(path.slice('/s/'.length))]),
  };
}

/** Opens a swarm of three nodes for one test. */
export async function openSwarm(profile: ProfileName = '28', images?: string) {
  const trial = await TrialCluster.open({ host: nodeTimers, profile, images });
  onTestFinished(() => trial.close());
  return {
    trial,
    async deploy(services: Services, stack = 's') {
      const { loaded, read } = stackOf(services);
      await deployStack(trial.client, loaded.config, { stack, prune: true }, { read, out: () => {}, err: () => {} });
      await trial.pass(90_000);
    },
  };
}

export const client = (environment: Fields, more: Fields = {}) => ({ image: 'acme/client', environment, ...more });
export const postgres = (more: Fields = {}) => ({
  image: 'postgres:17',
  environment: { POSTGRES_PASSWORD: 'x' },
  ...more,
});
export const whoami = (more: Fields = {}) => ({ image: 'traefik/whoami', ...more });

export const nginx = (server: string, more: Fields = {}) => ({
  image: 'nginx:1.27',
  files: { '/etc/nginx/conf.d/default.conf': `server { ${server} }\n` },
  ...more,
});

export const traefik = (more: Fields = {}, labels: Fields = {}) => ({
  image: 'traefik:v3.6',
  command: ['--api', '--providers.swarm', '--providers.swarm.exposedbydefault=false', '--entrypoints.web.address=:80'],
  ports: ['80:80'],
  volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro'],
  deploy: { placement: { constraints: ['node.role==manager'] }, labels },
  ...more,
});

export const traefikWith = (flags: readonly string[], more: Fields = {}) =>
  traefik({ command: [...traefik().command, ...flags], ...more });

/** Returns an nginx behind the router `name`, which lacks the page /gone. `more` has labels after `traefik.http.`. */
export function routedSite(name: string, router: Fields = {}, more: Fields = {}) {
  const settings = Object.entries({ rule: `Host(\`${name}.test\`)`, ...router });
  const labels = [
    ...settings.map(([key, value]) => `routers.${name}.${key}=${value}`),
    `services.${name}.loadbalancer.server.port=80`,
    ...Object.entries(more).map((label) => label.join('=')),
  ];

  return {
    ...nginx('listen 80; location /gone { return 404; } location / { return 200; }'),
    deploy: { labels: ['traefik.enable=true', ...labels.map((label) => `traefik.http.${label}`)] },
  };
}

/** Returns the labels of a route to a port. A label that `more` sets to undefined is left out. */
export const routed = (port: number | undefined, more: Fields = {}) => ({
  deploy: {
    labels: {
      'traefik.enable': 'true',
      'traefik.http.routers.app.rule': 'Host(`app.test`)',
      'traefik.http.services.app.loadbalancer.server.port': port?.toString(),
      ...more,
    },
  },
});
