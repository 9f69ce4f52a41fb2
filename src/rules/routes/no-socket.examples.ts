import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: services(
      'proxy: {image: "traefik:v3", command: --providers.swarm=true, deploy: {placement: {constraints: [node.role==manager]}}}',
    ),
    marks: 'proxy',
    fine: services(
      'proxy: {image: "traefik:v3", command: "--providers.swarm=true --providers.swarm.endpoint=tcp://socket:2375"}',
    ),
  },
  {
    bad: services(
      'see: {image: dockersamples/visualizer, volumes: ["/etc/localtime:/etc/localtime:ro"], deploy: {placement: {constraints: [node.role==manager]}}}',
    ),
    marks: 'see',
    fine: services('see: {image: dockersamples/visualizer, environment: {DOCKER_HOST: "tcp://socket:2375"}}'),
  },
];
