import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { table } from '../testing/table';
import { missingFile } from './missing-file';
import { inProject, web } from './testing/project';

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

const config = { stack: { services: { web: { env_file: undefined } }, configs: { site: { file: 'web.env' } } } };

export const tables = [
  table(
    inProject(missingFile),
    [
      'an env file is missing',
      { ...web({ image: 'nginx', env_file: 'web.env' }), files: { 'web.env': null } },
      'harm at web.env',
    ],
    ['it is the second of a list', web({ env_file: ['db.env', 'web.env'] }), 'harm at web.env'],
    ['it exists, and is empty', { files: { 'web.env': '' } }],
    ['Git ignores it', { meantAbsent: new Set(['/repo/web.env']) }, 'note at web.env'],
    ['a config’s file is missing', config, 'harm at web.env'],
    ['a config’s file is empty', { ...config, files: { 'web.env': '' } }, /^failure .* is empty/],
    ['a config’s file has contents', { ...config, files: { 'web.env': 'a' } }],
  ),
];
