import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';
import { table } from '../testing/table';
import { overrideFile } from './override-file';
import { fileWith, inProject, web } from './testing/project';

export const examples: readonly Example[] = [
  { base: service(''), bad: services('web: {user: me}'), marks: 'services', fine: service('user: me') },
];

export const tables = [
  table(
    inProject(overrideFile),
    [
      'the user names only the override file',
      { ...web({ image: 'nginx' }), override: fileWith({ user: 'me' }), isBaseAssumed: true },
      '-c shop.yml -c override1.yml',
    ],
    ['the user names both files', { isBaseAssumed: false }],
  ),
];
