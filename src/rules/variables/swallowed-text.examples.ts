// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own

import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject, web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { swallowedText } from './swallowed-text';

export const examples: readonly Example[] = [
  {
    bad: services('web: {image: "nginx:$SET-alpine"}'),
    marks: '$SET-alpine',
    fine: services(`web: {image: "nginx:\${SET}-alpine"}`),
  },
  {
    bad: services('web: {image: "nginx:$SET:-alpine}"}'),
    marks: '$SET:-alpine',
    fine: services(`web: {image: "nginx:\${SET:-alpine}"}`),
    repairs: true,
  },
];

export const tables = [
  table(
    inProject(swallowedText),
    [
      'a dash follows a variable',
      web({ image: 'nginx:$TAG-alpine' }),
      /^warning at \$TAG-alpine: .*nginx:\$\{TAG\}-alpine/s,
    ],
    ['its name has braces', web({ image: 'nginx:${TAG}-alpine' })],
    ['only the opening brace is missing', web({ image: 'nginx:$TAG:-alpine}' }), 'nginx:${TAG:-alpine}\n'],
    ['the text has an escape', web({ image: 'nginx', command: '$TAG-alpine\u0007' }), 'NO FIX'],
  ),
];
