import type { Example } from '../check/testing/example';

const db = (more = '', mount = 'data:/var/lib/mysql', volume = '') =>
  `services:\n  db:\n    image: mysql\n    volumes: ["${mount}"]\n${more}volumes: {data: {${volume}}}\n`;

const deploy = (text: string) => `    deploy: {${text}}\n`;

const mount = '"data:/var/lib/mysql"';

export const examples: readonly Example[] = [
  {
    bad: db(deploy('replicas: 2, placement: {max_replicas_per_node: 1}')),
    marks: '2',
    fine: db(`    command: --wsrep-on\n${deploy('replicas: 2, placement: {max_replicas_per_node: 1}')}`),
  },
];
