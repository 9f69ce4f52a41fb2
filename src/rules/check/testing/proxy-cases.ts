import type { Case } from './case';
import { services } from './case';

const traefik = (tag: string, flags = '', more = '') =>
  `proxy: {image: "traefik:${tag}", command: [--entrypoints.web.address=:80, ${flags}], ${more}}`;
const labelled = (label: string, name = 'web') =>
  `${name}: {image: nginx, deploy: {labels: [${JSON.stringify(label)}]}}`;
const ruled = (tag: string, rule: string) => services(traefik(tag), labelled(`traefik.http.routers.web.rule=${rule}`));
const router = (name: string, host: string) => `traefik.http.routers.${name}.rule=Host(\`${host}\`)`;
const acme = '--certificatesresolvers.le.acme.tlschallenge';
const kafka = (more: string) =>
  services(`kafka: {image: x, environment: {KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093"}, ${more}}`);
const mongo = (host: string) =>
  services(`db: {image: x, command: [mongod, --bind_ip, "localhost,${host}"], healthcheck: {test: ping}}`);

export const proxyCases = {
  'traefik-setting': [
    {
      bad: services(labelled('traefik.http.routers.web.entrypoint=web')),
      marks: 'entrypoint',
      fine: services(labelled('traefik.http.routers.web.entryPoints=web')),
    },
    {
      bad: services(labelled('traefik.htp.routers.web.tls=true')),
      marks: 'htp',
      fine: services(labelled('traefik.constraint-label=public')),
    },
    {
      bad: services(traefik('v2.11', '--providers.swarm')),
      marks: 'swarm',
      fine: services(traefik('v3.6', '--providers.swarm')),
    },
  ],
  'traefik-rule': [
    { bad: ruled('v3.6', 'Host(`a`, `b`)'), marks: 'Host(`a`, `b`)', fine: ruled('v2.11', 'Host(`a`, `b`)') },
    { bad: ruled('v3.6', 'Path(`/{id}`)'), marks: '{id}', fine: ruled('v3.6', 'PathRegexp(`/a{2}`)') },
  ],
  'traefik-name': [
    {
      bad: services(traefik('v3.6', acme), labelled('traefik.http.routers.web.tls.certresolver=notary')),
      marks: 'notary',
      fine: services(traefik('v3.6', acme), labelled('traefik.http.routers.web.tls.certresolver=le')),
    },
  ],
  'route-not-enabled': [
    {
      bad: services(traefik('v3.6', '--providers.swarm.exposedByDefault=false'), labelled(router('web', 'a'))),
      marks: JSON.stringify(router('web', 'a')),
      fine: services(traefik('v3.6', '--providers.swarm'), labelled(router('web', 'a'))),
    },
  ],
  'copied-router': [
    {
      bad: services(labelled(router('web', 'a')), labelled(router('web', 'b'), 'blog')),
      marks: JSON.stringify(router('web', 'b')),
      fine: services(labelled(router('web', 'a')), labelled(router('blog', 'b'), 'blog')),
    },
  ],
  'several-orderers': [
    {
      bad: services(traefik('v3.6', acme, 'deploy: {replicas: 3}')),
      marks: '3',
      fine: services(traefik('v3.6', '', 'deploy: {replicas: 3}')),
    },
  ],
  'own-name-too-late': [
    {
      bad: kafka('healthcheck: {test: ping}'),
      marks: 'kafka',
      fine: kafka('healthcheck: {test: ping}, hostname: kafka'),
    },
    { bad: mongo('db'), marks: 'db', fine: mongo('0.0.0.0') },
  ],
} satisfies Record<string, readonly Case[]>;
