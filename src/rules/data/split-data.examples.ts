import type { Example } from '../check/testing/example';

const db = (more = '', mount = 'data:/var/lib/mysql', volume = '') =>
  `services:\n  db:\n    image: mysql\n    volumes: ["${mount}"]\n${more}volumes: {data: {${volume}}}\n`;

const deploy = (text: string) => `    deploy: {${text}}\n`;

const client = (name: string) => `  ${name}: {image: shop, environment: [REDIS_URL=redis://queue:6379]}\n`;

const queue = (...clients: string[]) =>
  `services:\n  queue:\n    image: redis:7\n${deploy('replicas: 2')}${clients.map(client).join('')}`;

export const examples: readonly Example[] = [
  {
    bad: db(deploy('replicas: 2, placement: {max_replicas_per_node: 1}')),
    marks: '2',
    fine: db(`    command: --wsrep-on\n${deploy('replicas: 2, placement: {max_replicas_per_node: 1}')}`),
  },
  { bad: queue('web', 'worker'), marks: '2', fine: queue('web') },
];
