import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';

const behindTraefik = (labels: string, more = '') =>
  services(
    'proxy: {image: "traefik:v3", command: --providers.swarm, deploy: {placement: {constraints: [node.role == manager]}}}',
    `web: {image: nginx, deploy: {labels: [${labels}]}${more}}`,
  );

export const examples: readonly Example[] = [
  {
    bad: service('ports: ["8080:8080"]'),
    marks: '"8080:8080"',
    fine: service('ports: ["8080:8080"], volumes: ["./a:/etc/nginx/conf.d"]'),
  },
  {
    bad: behindTraefik('traefik.frontend.rule=Path:/, traefik.port=8080'),
    marks: '8080',
    fine: behindTraefik('traefik.frontend.rule=Path:/, traefik.port=80'),
  },
  {
    bad: services('web: {image: x, environment: {API: "http://api:81/"}}', 'api: {image: x, expose: [80]}'),
    marks: '81',
    fine: services('web: {image: x, environment: {API: "http://api:81/"}}', 'api: {image: x, ports: ["80:80"]}'),
  },
  {
    bad: services('web: {image: x, environment: {API: "http://api:8080/"}}', 'api: {image: x, ports: ["8080:3000"]}'),
    marks: '8080',
    fine: services('web: {image: x, environment: {API: "http://api:3000/"}}', 'api: {image: x, ports: ["8080:3000"]}'),
  },
  {
    bad: services('web: {image: x, environment: {DB: "postgres://db:3306/x"}}', 'db: {image: "postgres:16"}'),
    marks: '3306',
    fine: services(
      'web: {image: x, environment: {DB: "postgres://db:3306/x"}}',
      'db: {image: "postgres:16", command: -p 3306}',
    ),
  },
];
