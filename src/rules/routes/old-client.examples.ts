import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';

const asking = (image: string) =>
  service(`image: ${image}, volumes: ["/var/run/docker.sock:/var/run/docker.sock"]`).replace('image: nginx, ', '');

export const examples: readonly Example[] = [
  { engine: '29', bad: asking('traefik:v3.5'), marks: 'traefik:v3.5', fine: asking('traefik:v3.6') },
  { engine: '29', bad: asking('traefik:1.7.34'), marks: 'traefik:1.7.34', fine: asking('traefik:2.11.31') },
  { engine: '29', bad: asking('traefik:v3.6.0'), marks: 'traefik:v3.6.0', fine: asking('traefik') },
  { engine: '29', bad: asking('containrrr/watchtower'), marks: 'containrrr/watchtower', fine: asking('traefik:v4') },
  {
    engine: '29',
    bad: services('ui: {image: portainer/portainer-ce:2.18.4}'),
    marks: 'portainer/portainer-ce:2.18.4',
    fine: services('ui: {image: portainer/portainer-ce:2.19.0}'),
  },
  {
    engine: '29',
    bad: service('environment: [DOCKER_API_VERSION=1.39]'),
    marks: 'DOCKER_API_VERSION=1.39',
    fine: service('environment: {DOCKER_API_VERSION: "1.40"}'),
  },
];
