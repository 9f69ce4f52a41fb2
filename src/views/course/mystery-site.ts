// The small site of a mystery: a front that passes one path on to a back end, and a bystander.
import type { Random } from '../../simulation/runtime';
import { stackLabel } from '../../stack/convert/namespace';

/** What a mystery's number decides, apart from its cause. */
export interface Site {
  /** The service that visitors reach. It runs on `swarm-1`, where the reader's shell can enter its container. */
  readonly front: string;
  /** The service that has the page. */
  readonly back: string;
  /** The service of another team's stack. */
  readonly bystander: string;
  readonly backNode: string;
  readonly network: string;
  readonly otherNetwork: string;
  /** The port on which the back end listens. */
  readonly port: number;
  /** The port that the back end publishes. */
  readonly publishedPort: number;
  readonly path: string;
}

/** The settings in which a cause may differ from the sound site. */
export interface Wiring {
  readonly backendUrl: string;
  readonly listen: string;
  /** These two are values of `--network`. */
  readonly backNetwork: string;
  readonly bystanderNetwork: string;
  readonly isEncrypted: boolean;
  /** The rules for the firewall of the back end's node. */
  readonly dropped: readonly string[];
  readonly pathMtu?: number;
}

const casts = [
  { front: 'shop', back: 'orders', bystander: 'admin', path: '/basket' },
  { front: 'blog', back: 'comments', bystander: 'stats', path: '/latest' },
  { front: 'portal', back: 'accounts', bystander: 'wiki', path: '/profile' },
  { front: 'cinema', back: 'tickets', bystander: 'posters', path: '/seats' },
  { front: 'library', back: 'catalog', bystander: 'archive', path: '/books' },
  { front: 'travel', back: 'flights', bystander: 'weather', path: '/offers' },
];

export const frontPort = 8080;

export function drawSite(random: Random): Site {
  return {
    ...random.pick(casts),
    backNode: random.pick(['swarm-2', 'swarm-3']),
    network: random.pick(['inner', 'private', 'services']),
    otherNetwork: random.pick(['backstage', 'common', 'extras']),
    port: random.pick([3000, 4000, 5000, 8000]),
    publishedPort: random.pick([9001, 9080, 9300]),
  };
}

export const wireSoundly = ({ back, port, network, otherNetwork }: Site): Wiring => ({
  backendUrl: `http://${back}:${port}`,
  listen: `0.0.0.0:${port}`,
  backNetwork: network,
  bystanderNetwork: otherNetwork,
  isEncrypted: false,
  dropped: [],
});

export const writeServerConfig = (name: string, listen: string): string =>
  `echo 'server { listen ${listen}; root /srv; }' | docker config create ${name} -`;

export const mountServerConfig = (name: string): string => `source=${name},target=/etc/nginx/conf.d/default.conf`;

/** Returns the commands that build the site. The back end's address is a variable, so one command changes it. */
export function writeSetup(site: Site, wiring: Wiring): string {
  const { front, back, bystander, backNode, network, otherNetwork, port, publishedPort, path } = site;
  const create = 'docker service create -d';
  const image = 'nginx:1.28-alpine';

  return [
    ...wiring.dropped.map((rule) => `ssh ${backNode} iptables -A INPUT ${rule} -j DROP`),
    `docker network create -d overlay ${wiring.isEncrypted ? '--opt encrypted ' : ''}${network}`,
    `docker network create -d overlay ${otherNetwork}`,
    `docker config create ${front}-site - <<'END'`,
    'server {',
    '  listen 80;',
    '  resolver 127.0.0.11 valid=5s;',
    `  location = / { return 200 "Welcome to ${front}\\n"; }`,
    `  location ${path} {`,
    `    set $backend \${BACKEND_URL};`,
    '    proxy_connect_timeout 3s;',
    '    proxy_read_timeout 3s;',
    '    proxy_pass $backend;',
    '  }',
    '}',
    'END',
    writeServerConfig(`${bystander}-site`, String(port)),
    writeServerConfig(`${back}-site`, wiring.listen),
    `seq 1 1000 | docker config create ${back}-page -`,
    `${create} --name ${bystander} --label ${stackLabel}=${bystander} --network ${wiring.bystanderNetwork} --config ${mountServerConfig(`${bystander}-site`)} ${image}`,
    `${create} --name ${back} --network ${wiring.backNetwork} --constraint node.hostname==${backNode} -p ${publishedPort}:${port} --config ${mountServerConfig(`${back}-site`)} --config source=${back}-page,target=/srv${path} ${image}`,
    `${create} --name ${front} --network ${network} --constraint node.hostname==swarm-1 -p ${frontPort}:80 -e BACKEND_URL=${wiring.backendUrl} --config source=${front}-site,target=/etc/nginx/templates/default.conf.template ${image}`,
  ].join('\n');
}
