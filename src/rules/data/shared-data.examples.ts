import type { Example } from '../check/testing/example';

const db = (more = '', mount = 'data:/var/lib/mysql', volume = '') =>
  `services:\n  db:\n    image: mysql\n    volumes: ["${mount}"]\n${more}volumes: {data: {${volume}}}\n`;

const deploy = (text: string) => `    deploy: {${text}}\n`;

const mount = '"data:/var/lib/mysql"';

export const examples: readonly Example[] = [
  { bad: db(deploy('replicas: 2')), marks: mount, fine: db(deploy('replicas: 1')) },
  { bad: db(deploy('replicas: 2')), marks: mount, fine: db(deploy('replicas: 2'), 'data:/etc/mysql/conf.d') },
  {
    bad: db(deploy('replicas: 2, placement: {max_replicas_per_node: 2}')),
    marks: mount,
    fine: db(deploy('replicas: 2, placement: {max_replicas_per_node: 1}')),
  },
  {
    bad: db(deploy('update_config: {order: start-first}')),
    marks: 'start-first',
    fine: db(deploy('update_config: {order: stop-first}')),
  },
];
