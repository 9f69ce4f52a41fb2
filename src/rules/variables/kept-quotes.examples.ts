import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inProject, web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { keptQuotes } from './kept-quotes';

const files = {
  '/stack/gone.env': null,
  '/stack/there.env': '',
  '/stack/empty.txt': '',
  '/stack/full.txt': 'eA==',
  // The base64 of `TOKEN="a b"`.
  '/stack/quoted.env': 'VE9LRU49ImEgYiIK',
  '/stack/json.env': 'SlNPTj17ImEiOiAiYiJ9Ck5BTUU9aXQncwo=',
};

export const examples: readonly Example[] = [
  {
    bad: service(`environment: ['A="b"']`),
    marks: `'A="b"'`,
    fine: service('environment: ["A=b", \'B={"a": "b"}\']'),
  },
  {
    bad: 'services:\n  a:\n    image: x\n    environment:\n      - A="b c"\n',
    marks: 'A="b c"',
    fine: service('environment: {A: "b c"}'),
  },
  {
    files,
    bad: service('env_file: [json.env, quoted.env]'),
    marks: 'quoted.env',
    fine: service('env_file: json.env'),
  },
  {
    files,
    bad: service('env_file: quoted.env, environment: {OTHER: x}'),
    marks: 'quoted.env',
    fine: service('env_file: quoted.env, environment: {TOKEN: a b}'),
  },
];

const item = (text: string) => web({ environment: [text] });
const envFile = (...lines: string[]) => ({ files: { 'web.env': lines.join('\n') } });

export const tables = [
  table(
    inProject(keptQuotes),
    [
      'a service’s name in a list has quotes',
      web({ image: 'shop', environment: ['HOST="web"'] }),
      /^harm at HOST="web".*- HOST=web\n/s,
    ],
    ['it has none', item('HOST=web')],
    ['the variables are a mapping', web({ environment: { HOST: '"web"' } })],
    ['the quotes are inside the value', item('JSON={"a":"b"}')],
    ['the item is a number', web({ environment: [80] })],
    ['the name has a port', item('HOST="web:80"'), 'harm at'],
    ['the value is a URL', item('URL="http://shop.test"'), 'harm at'],
    ['the value is no address', item('MODE="fast"'), 'warning at'],
    ['YAML would read the rest as a key', item('MODE="fast:"'), 'NO FIX'],
    ['a label has the quotes', web({ environment: undefined, labels: ['team="shop"'] }), 'warning at team'],
  ),
  table(
    inProject(keptQuotes),
    [
      'an address in an env file has quotes',
      { ...web({ image: 'shop', env_file: 'web.env' }), ...envFile('HOST="web"') },
      /^harm at web.env: .*: HOST\. /,
    ],
    ['it has none', envFile('HOST=web')],
    ['the value is a single quote', envFile('MARK="')],
    ['the service’s own variable replaces it', web({ environment: { HOST: 'web' } })],
    ['three values are no addresses', envFile('A="x"', 'B="x"', 'C="x"'), /^warning .*: A, B, C\. /],
    ['the fourth is an address', envFile('A="x"', 'B="x"', 'C="x"', 'D="web"'), /^harm .*: D, A, B, …\. /],
  ),
];
