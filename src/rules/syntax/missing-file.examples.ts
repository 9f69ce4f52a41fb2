import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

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
    files,
    bad: service('env_file: gone.env'),
    marks: 'gone.env',
    fine: service('env_file: there.env'),
  },
  {
    files,
    bad: service('env_file: [there.env, gone.env]'),
    marks: 'gone.env',
    fine: service('env_file: [there.env]'),
  },
  {
    files,
    bad: `${service('')}configs: {site: {file: ./empty.txt}}`,
    marks: './empty.txt',
    fine: `${service('')}configs: {site: {file: ./full.txt}}`,
  },
];
