import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { fileWith, inProject, web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { repeatedKey } from './repeated-key';

export const examples: readonly Example[] = [
  { bad: service('environment: [MODE=a, MODE=b]'), marks: 'MODE', fine: service('environment: [MODE=a, MOOD=b]') },
  { bad: service('labels: [team=a, team=b]'), marks: 'team', fine: service('labels: [team=a, Team=b]') },
  {
    base: service('deploy: {labels: [team=a]}'),
    bad: 'services:\n  web: {deploy: {labels: [team=b, team=c]}}\n',
    marks: 'team',
    fine: 'services:\n  web: {deploy: {labels: [team=b]}}\n',
  },
];

const key = 'traefik.http.routers.admin.middlewares';
const labels = (...items: string[]) => web({ deploy: { labels: items } });

export const tables = [
  table(
    inProject(repeatedKey),
    [
      'a later label replaces a router’s middlewares',
      web({ image: 'shop', deploy: { labels: [`${key}=$LOGIN,log`, 'a=b', `${key}=log, zip`] } }),
      /^harm at .* skip these middlewares.*labels:\n +- a=b\n +- [\w.]+=\$LOGIN,log,zip\n$/s,
    ],
    ['both have the same value', labels(`${key}=staff`, `${key}=staff`)],
    ['the later one names them all', labels(`${key}=staff`, `${key}=staff,zip`), /^warning .* drops this value/],
    ['the earlier one is empty', labels(`${key}=`, `${key}=zip`), 'warning at'],
    ['the label names no middlewares', labels('team=a', 'team=b'), 'warning at team'],
    [
      'a later file has the second',
      { ...labels(`${key}=staff`), override: fileWith({ deploy: { labels: [`${key}=zip`] } }) },
    ],
    [
      'a variable has three values, which the message hides',
      web({ deploy: undefined, environment: ['KEY=first', 'KEY=second', 'KEY=third'] }),
      [
        /^(?!.*first)[\s\S]*environment:\n +- KEY=second\n +- KEY=third/,
        /^(?!.*second)[\s\S]*- KEY=first\n +- KEY=third/,
      ],
    ],
  ),
];
