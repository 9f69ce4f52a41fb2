import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

const sharing = (first: string, second: string, image = 'acme/app', volume = '') =>
  `${services(
    `a: {image: ${image}, volumes: ["data:/data"], deploy: {placement: {constraints: [${first}]}}}`,
    `b: {image: ${image}, volumes: ["data:/data:ro"], deploy: {placement: {constraints: [${second}]}}}`,
  )}volumes: {data: {${volume}}}\n`;

const apart = ['node.hostname==a', 'node.hostname==b'] as const;

export const examples: readonly Example[] = [
  {
    bad: sharing('node.labels.a==1', ''),
    marks: '"data:/data:ro"',
    fine: sharing('node.labels.a==1', 'node.labels.a == 1'),
  },
  { bad: sharing(...apart), marks: '"data:/data:ro"', fine: sharing(...apart, 'zookeeper') },
  {
    bad: sharing(...apart, 'n8nio/n8n'),
    marks: '"data:/data:ro"',
    fine: sharing(...apart, 'n8nio/n8n', 'driver_opts: {type: nfs}'),
  },
];
