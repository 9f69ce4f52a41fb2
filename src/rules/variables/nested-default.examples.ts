// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own

import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inProject, web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { nestedDefault } from './nested-default';

export const examples: readonly Example[] = [
  { bad: service('user: "${A:-${B:-c}}"'), marks: '${A:-${B:-c}}', fine: service('user: "${A:-c}${B:-d}"') },
];

export const tables = [
  table(
    inProject(nestedDefault),
    ['a default has a variable', web({ image: 'nginx', user: '${A:-${B:-c}}' }), 'warning at ${A:-${B:-c}}'],
    ['the variables follow each other', web({ user: '${A:-c}${B:-d}' })],
  ),
];
