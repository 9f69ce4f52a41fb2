import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { table } from '../testing/table';
import { oldForm } from './old-form';
import { inProject, web } from './testing/project';

export const examples: readonly Example[] = [
  {
    bad: `${service('networks: [n]')}networks: {n: {external: {name: x}}}`,
    marks: 'external',
    fine: `${service('networks: [n]')}networks: {n: {external: true, name: x}}`,
  },
  {
    bad: `${service('networks: [n]')}networks:\n  n:\n    external:\n      name: x\n`,
    marks: 'external',
    fine: `version: "3.4"\n${service('networks: [n]')}networks:\n  n:\n    external:\n      name: x\n`,
  },
];

const external = { external: { name: 'edge' } };

export const tables = [
  table(
    inProject(oldForm),
    [
      'a network has external.name',
      web({ image: 'nginx' }, { networks: { front: external } }),
      /^note at external.*external: true/s,
    ],
    ['the name stands beside external', { stack: { networks: { front: { external: true, name: 'edge' } } } }],
    ['the network has no settings', { stack: { networks: { front: null } } }],
    ['it has both names', { stack: { networks: { front: { name: 'other' } } } }, 'NO FIX'],
    ['version 3.4 has no other form for a network', { stack: { version: '3.4' } }],
    ['it has one for a volume', { stack: { version: '3.4', volumes: { data: external } } }, 'note at external'],
  ),
];
