import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: services('a: {image: x, ports: ["80:80"]}', 'b: {image: x, ports: ["80:8080"]}'),
    marks: '"80:8080"',
    fine: services('a: {image: x, ports: ["53:53/udp"]}', 'b: {image: x, ports: ["53:53/tcp", "80"]}'),
  },
  {
    bad: services('a: {image: x, ports: ["8000-8005:80"]}', 'b: {image: x, ports: ["8003:80"]}'),
    marks: '"8003:80"',
    fine: services(
      'a: {image: x, ports: [{target: 80, published: 80, mode: host}]}',
      'b: {image: x, ports: [{target: 81, published: 80, mode: host}]}',
    ),
  },
  {
    bad: service('ports: ["80:80"]'),
    marks: '"80:80"',
    fine: service('ports: ["81:80"]'),
    cluster: 'services: [{name: edge, ports: ["80:80"]}]',
  },
];
