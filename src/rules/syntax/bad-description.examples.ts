import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { table } from '../testing/table';
import { badDescription } from './bad-description';
import { inProject, web } from './testing/project';

export const examples: readonly Example[] = [
  {
    bad: service('x-swarmscope: {startTime: soon}'),
    marks: 'x-swarmscope',
    fine: service('x-swarmscope: {startTime: 8s}'),
  },
];

export const tables = [
  table(
    inProject(badDescription),
    [
      'the start time is no duration',
      web({ image: 'shop', 'x-swarmscope': { startTime: 'soon' } }),
      'warning at x-swarmscope',
    ],
    ['it is a duration', web({ 'x-swarmscope': { startTime: '8s' } })],
    ['it is an unset variable', web({ 'x-swarmscope': { startTime: '$START' } })],
  ),
];
