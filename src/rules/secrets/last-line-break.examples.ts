import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { lastLineBreak } from './last-line-break';

const path = '/run/secrets/key';
const reading = (variable: string) =>
  `${service(`secrets: [key], environment: {${variable}: ${path}}`)}secrets: {key: {file: ./key.txt}}`;

export const examples: readonly Example[] = [
  {
    bad: reading('FILE__PASSWORD'),
    marks: path,
    fine: reading('PASSWORD_FILE'),
    files: { '/stack/key.txt': btoa('jam\n') },
  },
];

const postgres = {
  image: 'postgres:17',
  secrets: ['key'],
  environment: { FILE__PASSWORD: undefined, POSTGRES_PASSWORD_FILE: path },
};
const ownProgram = { environment: { FILE__PASSWORD: undefined, PASSWORD_FILE: path } };

export const tables = [
  table(
    inFiles(lastLineBreak),
    [
      'an image keeps the line break',
      {
        stack: {
          services: { app: { image: 'acme/editor', secrets: ['key'], environment: { FILE__PASSWORD: path } } },
          secrets: { key: { file: 'key.txt' } },
        },
        files: { 'key.txt': 'jam\n' },
      },
      /^warning(?!.*jam)/s,
    ],
    ['the file has none', { files: { 'key.txt': 'jam' } }],
    ['the file has several lines', { files: { 'key.txt': 'jam\nbread\n' } }],
    ['the image drops it', { stack: { services: { app: postgres } } }],
    [
      'the image drops only its line feed',
      { stack: { services: { app: postgres } }, files: { 'key.txt': 'jam\r\n' } },
      'warning',
    ],
    ['an unknown program reads it', { stack: { services: { app: ownProgram } } }],
    [
      'that program shares it with a database',
      { stack: { services: { app: ownProgram, db: { ...postgres, environment: { POSTGRES_PASSWORD_FILE: path } } } } },
      /^note.*"db" drops it/,
    ],
  ),
];
