// The stack of 20 services that the preview's benchmarks edit.
import { stringify } from 'yaml';

export const nginxSettings = 'server { location / { proxy_pass http://web1; } }';

/** Returns Traefik, an nginx, and six sites with a database and a cache each. `moved` has left its network. */
export function stackText(moved?: string): string {
  const services: Record<string, object> = {
    traefik: {
      image: 'traefik:v3.6',
      command: ['--providers.swarm.exposedbydefault=false', '--entrypoints.web.address=:80'],
      ports: ['80:80'],
      volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro'],
      deploy: { placement: { constraints: ['node.role==manager'] } },
    },
    gate: { image: 'nginx:1.27', configs: [{ source: 'gate', target: '/etc/nginx/conf.d/default.conf' }] },
  };

  for (let site = 1; site <= 6; site++) {
    const labels = [
      'traefik.enable=true',
      `traefik.http.routers.web${site}.rule=Host(\`web${site}.test\`)`,
      `traefik.http.services.web${site}.loadbalancer.server.port=80`,
    ];
    const environment = { DB_URL: `postgres://db${site}/shop`, CACHE_URL: `redis://cache${site}` };
    services[`web${site}`] = { image: 'nginx:1.27', environment, deploy: { replicas: 2, labels } };
    services[`db${site}`] = { image: 'postgres:17', environment: { POSTGRES_PASSWORD: 'x' } };
    services[`cache${site}`] = { image: 'redis:7' };
  }

  if (moved) services[moved] = { ...services[moved], networks: ['apart'] };
  return stringify({ services, networks: { apart: {} }, configs: { gate: { file: 'gate.conf' } } });
}
