import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inProject, web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { lostEquals } from './lost-equals';

export const examples: readonly Example[] = [
  {
    bad: service('environment: [DB_HOST_db]'),
    marks: 'DB_HOST',
    fine: service('environment: [DB_HOST=db, DB_PORT]'),
    reveals: 'unknown-name',
  },
];

const items = (...environment: unknown[]) => web({ environment });

export const tables = [
  table(
    inProject(lostEquals),
    [
      'an underscore stands for the equals sign',
      web({ image: 'shop', environment: ['APP_mode'] }),
      /^warning at APP: .*- APP=mode/s,
    ],
    ['the shell has a variable of that name', { env: { APP_mode: 'fast' } }],
    ['the variables are a mapping', web({ environment: { APP_mode: null } })],
    ['the items have values, or come from a variable', items('APP_mode=fast', 'APP_empty=', '$MORE')],
    ['the items are usual names', items('HOME', 'AWS_S3_BUCKET', 'http_proxy', 'NODE_1')],
    [
      'their programs read parts in lower case',
      items('GITEA__server__DOMAIN', 'ASPNETCORE_Kestrel__Port', 'TF_VAR_region'),
    ],
    [
      'the value is a password, which the message hides',
      items('DB_PASSWORD_hunter_2'),
      /^(?!.*hunter)[\s\S]*- DB_PASSWORD=hunter_2/,
    ],
    ['the value starts in upper case', items('TZ_Europe/Paris'), '- TZ=Europe/Paris'],
    ['the value is an address', items('DB_HOST_10.0.0.1'), '- DB_HOST=10.0.0.1'],
    ['the value is a variable', items('DB_USER_$OWNER'), '- DB_USER=$OWNER'],
    ['a dash stands for the sign', items('API_URL-http://api'), '- API_URL=http://api'],
    ['a colon does', items('PORT:8080'), '- PORT=8080'],
    ['a space does', items('LOG_LEVEL INFO'), '- LOG_LEVEL=INFO'],
  ),
];
