import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: `${service('networks: [web], deploy: {labels: [traefik.docker.network=web]}')}networks: {web: {}}`,
    marks: 'web',
    fine: `${service('networks: [web], deploy: {labels: [traefik.docker.network=web]}')}networks: {web: {external: true}}`,
  },
  {
    bad: service('deploy: {labels: [traefik.enable=true, traefik.docker.network=web]}'),
    marks: 'web',
    fine: service('deploy: {labels: [traefik.enable=false, traefik.docker.network=web]}'),
  },
];
