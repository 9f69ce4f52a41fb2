import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { table } from '../testing/table';
import { badName } from './bad-name';
import { inProject, web } from './testing/project';

export const examples: readonly Example[] = [
  { bad: services('my.web: {image: nginx}'), marks: 'my.web', fine: services('my-web: {image: nginx}') },
  { bad: services(`${'a'.repeat(62)}: {image: nginx}`), marks: 'a'.repeat(62), fine: services('a: {image: nginx}') },
];

const named = (name: string) => ({ stack: { services: { 'my.web': undefined, [name]: { image: 'nginx' } } } });
const secret = (settings: object) => ({ stack: { secrets: { key: settings } } });

export const tables = [
  table(
    inProject(badName),
    [
      'a service’s name has a dot',
      { stack: { services: { 'my.web': { image: 'nginx' } } } },
      /^failure at my.web: .* between them/,
    ],
    ['it has a dash', named('my-web')],
    ['it ends with a dash', named('web-'), 'between them'],
    ['it has a space, which the docker command refuses', named('my web'), [/dots, dashes/, /between them/]],
    ['it has 63 characters with the stack’s prefix', named('a'.repeat(58))],
    ['it has 64', named('a'.repeat(59)), 'more than 63 characters'],
  ),
  table(
    inProject(badName),
    [
      'a secret’s name has 65 characters',
      web({ image: 'nginx' }, { secrets: { key: { file: 'key.txt', name: 'a'.repeat(65) } } }),
      /^failure at key: .* more than 64/,
    ],
    ['it has 64', secret({ name: 'a'.repeat(64) })],
    ['an unset variable may be empty', secret({ name: `${'a'.repeat(64)}$SUFFIX` })],
    ['the secret is external', secret({ file: undefined, external: true })],
  ),
];
