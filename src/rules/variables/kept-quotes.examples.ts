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
