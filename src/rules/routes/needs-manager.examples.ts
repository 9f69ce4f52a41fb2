import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: services(
      'proxy: {image: "traefik:v3", command: --providers.swarm=true, volumes: ["/var/run/docker.sock:/var/run/docker.sock"]}',
    ),
    marks: 'proxy',
    fine: services(
      'proxy: {image: "traefik:v3", command: --providers.docker=true, volumes: ["/var/run/docker.sock:/var/run/docker.sock"]}',
    ),
  },
  {
    bad: services(
      'see: {image: dockersamples/visualizer, volumes: ["/var/run/docker.sock:/var/run/docker.sock"], deploy: {replicas: 1}}',
    ),
    marks: 'see',
    fine: services(
      'see: {image: dockersamples/visualizer, volumes: ["/var/run/docker.sock:/var/run/docker.sock"], deploy: {placement: {constraints: [node.role==manager]}}}',
    ),
  },
];
