import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { table } from '../testing/table';
import { badVersion } from './bad-version';
import { inProject, web } from './testing/project';

export const examples: readonly Example[] = [
  { bad: `version: "2.1"\n${service('')}`, marks: '"2.1"', fine: `version: "3.1"\n${service('')}` },
  { bad: `version: "3.14"\n${service('')}`, marks: '"3.14"', fine: `version: "3"\n${service('')}` },
];

export const tables = [
  table(
    inProject(badVersion),
    [
      'the version is one of docker compose',
      web({ image: 'nginx' }, { version: '2.1' }),
      /^failure at "2.1".*\(safe\)/s,
    ],
    ['it is 3.8', { stack: { version: '3.8' } }],
    ['there is none', { stack: { version: undefined } }],
    [
      'two files differ in it',
      { stack: { version: '3.8' }, override: { version: '3.7' } },
      /mismatched.*format\nFIXED/s,
    ],
  ),
];
