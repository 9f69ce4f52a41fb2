import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: services('x: {image: postgres, volumes: ["data:/var/lib/postgresql/data"]}').concat('volumes: {data: {}}\n'),
    marks: '/var/lib/postgresql/data',
    fine: services(
      'x: {image: "postgres:17", volumes: ["data:/var/lib/postgresql/data"]}',
      'z: {image: "postgres:$UNSET", volumes: ["/srv:/var/lib/postgresql/data"]}',
      'y: {image: "postgres:18", volumes: ["more:/var/lib/postgresql"]}',
    ).concat('volumes: {data: {}, more: {}}\n'),
  },
  {
    bad: services(
      'x: {image: "postgres:alpine", volumes: [{type: bind, source: /srv, target: /var/lib/postgresql/data}]}',
    ),
    marks: '/var/lib/postgresql/data',
    fine: services(
      'x: {image: postgres, environment: {PGDATA: /var/lib/postgresql/data/x}, volumes: ["/srv:/var/lib/postgresql/data"]}',
    ),
  },
];
