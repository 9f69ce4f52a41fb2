import type { Example } from '../check/testing/example';

const db = (more = '', mount = 'data:/var/lib/mysql', volume = '') =>
  `services:\n  db:\n    image: mysql\n    volumes: ["${mount}"]\n${more}volumes: {data: {${volume}}}\n`;

const deploy = (text: string) => `    deploy: {${text}}\n`;

const on = (constraint: string) => deploy(`placement: {constraints: [${constraint}]}`);

export const examples: readonly Example[] = [
  { bad: db('', './site:/site:ro'), marks: '"./site:/site:ro"', fine: db('', '/srv/site:/site:ro') },
  { bad: db('', './a.conf:/a.conf'), marks: '"./a.conf:/a.conf"', fine: db(on('node.id == a'), './a.conf:/a.conf') },
  { bad: db(deploy('mode: global'), './a:/a'), marks: '"./a:/a"', fine: db(deploy('mode: global'), '/srv/a:/a') },
];
