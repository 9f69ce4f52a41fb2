import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { table } from '../testing/table';
import { newerKey } from './newer-key';
import { inProject, web } from './testing/project';

export const examples: readonly Example[] = [
  {
    bad: `version: "3.3"\n${service('init: true')}`,
    marks: 'init',
    fine: `version: "3.7"\n${service('init: true')}`,
  },
];

export const tables = [
  table(
    inProject(newerKey),
    [
      'a file of version 3.3 has init',
      web({ image: 'nginx', init: true }, { version: '3.3' }),
      /^failure at init: .*to 3.7 \(safe\)/s,
    ],
    ['its version is 3.7', { stack: { version: '3.7' } }],
    ['no version has the key', web({ init: undefined, colour: 'red' })],
    ['a second file needs the same version', { override: { version: '3.3' } }, 'to 3.7 |'],
  ),
];
