// Generates a stack in which a proxy leads to the servers `web` and `api`. Half of the stacks get one harmful edit.
import { seededPick } from '../../../scripts/test/seeded-pick.mjs';
import { proxyImages } from '../lib/proxy-images.mjs';
import { caddy } from './caddy.mjs';
import { haproxy } from './haproxy.mjs';
import { nginx } from './nginx.mjs';
import { traefik } from './traefik.mjs';

/**
 * Each proxy has `start`, which returns a plain set-up, `settings` and `faults`, which edit a set-up, and `write`, which
 * puts it into the services. Traefik comes twice, because most swarms use it.
 */
const proxies = [traefik, nginx, haproxy, traefik, caddy];

const commonFaults = {
  'server on another port': ({ api }) => Object.assign(api, { listen: 9090 }),
  'server on loopback': ({ api }) => Object.assign(api, { listen: `127.0.0.1:${api.port}` }),
  'server on another network': ({ api }) => Object.assign(api, { networks: ['back'] }),
  'wrong target port': ({ proxy }) => Object.assign(proxy.ports, { 80: 8000 }),
};

/** Returns the stack with this number, its files, and the request that must reach each server. */
export function drawConfiguration(seed, number) {
  const pick = seededPick(`${seed} ${number}`);
  const kind = proxies[number % proxies.length];
  const node = kind === traefik ? 'swarm-1' : pick('swarm-2', 'swarm-3');
  const parts = {
    pick,
    stack: `proxies${number}`,
    isByPath: pick(true, false),
    proxy: { image: proxyImages[kind.name], networks: ['edge'], ports: { 80: 80 }, files: {}, node },
    web: { port: 80, networks: ['edge'] },
    api: { port: pick(80, 3000, 8080), networks: pick(['edge'], ['edge', 'back']) },
  };
  const setup = { ...parts, ...kind.start(parts) };

  const settings = new Set(Array.from({ length: pick(1, 2, 3) }, () => pick(...Object.keys(kind.settings))));
  for (const name of settings) kind.settings[name](setup);

  const faults = { ...commonFaults, ...kind.faults };
  const fault = number % 2 === 0 ? pick(...Object.keys(faults)) : undefined;
  faults[fault]?.(setup);
  kind.write(setup);

  const services = { proxy: setup.proxy, web: server('web', setup.web), api: server('api', setup.api) };
  return {
    number,
    node,
    fault,
    stack: setup.stack,
    title: `${kind.name} with ${[...settings].join(', ')}; ${fault ?? 'sound'}`,
    files: filesOf(services, number),
    requests: { web: 'http://shop.test/', api: setup.isByPath ? 'http://shop.test/api/' : 'http://api.test/' },
  };
}

function server(name, { port, listen = port, ...service }) {
  const settings = `server {
  listen ${listen};
  location = / { return 200 "I am ${name}"; }
  location /${name} { return 200 "I am ${name}"; }
  location = /health { return 200; }
  location / { return 404; }
}`;
  return { ...service, image: proxyImages.nginx, files: { '/etc/nginx/conf.d/default.conf': settings } };
}

/** The services use `dnsrr` and host ports, because virtual IPs and the routing mesh need a kernel with IPVS. */
function filesOf(services, number) {
  // A node may keep a removed stack's network for a while, and would refuse an overlap.
  const network = (range) => ({ ipam: { config: [{ subnet: `10.${range}.${number % 256}.0/24` }] } });
  const stack = { services: {}, configs: {}, networks: { edge: network(214), back: network(215) } };
  const texts = {};

  for (const [name, { files, ports = {}, node, labels, ...service }] of Object.entries(services)) {
    const configs = Object.entries(files).map(([target, text], index) => {
      const source = `${name}${index}`;
      texts[source] = `${text}\n`;
      stack.configs[source] = { file: source };
      return { source, target };
    });
    stack.services[name] = {
      ...service,
      configs,
      ports: Object.entries(ports).map(([published, target]) => ({
        published: Number(published),
        target,
        mode: 'host',
      })),
      stop_grace_period: '1s',
      deploy: { labels, endpoint_mode: 'dnsrr', placement: node && { constraints: [`node.hostname==${node}`] } },
    };
  }
  return { ...texts, 'stack.yml': JSON.stringify(stack, undefined, 2).split('$').join('$$') };
}
