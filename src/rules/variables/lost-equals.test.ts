import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { loadStack } from '../../stack/compose/load';
import { checkStacks } from '../check/check';
import { problemsOf } from '../check/testing/problems';

const stack = (environment: object) => ({ services: { web: { image: 'shop', environment } } });

it.each([
  ['DB_PASSWORD_hunter_2', 'DB_PASSWORD=hunter_2'],
  ['TZ_Europe/Paris', 'TZ=Europe/Paris'],
  ['DB_HOST_10.0.0.1', 'DB_HOST=10.0.0.1'],
  ['API_URL-http://api', 'API_URL=http://api'],
  ['PORT:8080', 'PORT=8080'],
  ['LOG_LEVEL INFO', 'LOG_LEVEL=INFO'],
  ['DB_USER_$OWNER', 'DB_USER=$OWNER'],
])('%s is meant as %s, and the message hides the value', (item, meant) => {
  const [found, ...others] = problemsOf('lost-equals', stack([item]));

  expect(others).toEqual([]);
  expect(parse(found?.fixed ?? '')).toEqual(stack([meant]));
  expect(found?.message).not.toContain(meant.split('=')[1]);
});

it.each([
  [['HOME', 'AWS_S3_BUCKET', 'http_proxy', 'NODE_1']],
  [['GITEA__server__DOMAIN', 'ASPNETCORE_Kestrel__Port', 'TF_VAR_region']],
  [['APP_mode=fast', 'APP_empty=', '$MORE']],
  [{ APP_mode: null }],
])('%j is left alone', (environment) => {
  expect(problemsOf('lost-equals', stack(environment))).toEqual([]);
});

it.each([
  [{}, 1],
  [{ APP_mode: 'fast' }, 0],
])('with the shell’s variables %j, APP_mode gets %d warnings', (env, count) => {
  const files = [{ name: 's.yml', text: JSON.stringify(stack(['APP_mode'])) }];
  const found = checkStacks([{ stack: loadStack({ files, folder: '/repo', env }) }], {});

  expect(found.filter(({ code }) => code === 'lost-equals')).toHaveLength(count);
});
