// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own

import { web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { emptiedValue } from './emptied-value';
import { onSwarm, running } from './testing/deployment';

const password = (value: string) => web({ image: 'nginx', environment: { PASSWORD: value } });
const real = (...variables: string[]) => ({ ...running(...variables), records: [] });
const withVariables = (environment: object) => web({ image: 'nginx', environment });
const emptySwarm = { services: [], records: [] };

export const tables = [
  table(
    onSwarm(emptiedValue),
    [
      'an unset variable clears a running value',
      { ...password('$PASSWORD'), env: {}, cluster: { ...running('PASSWORD=hunter2'), records: [] } },
      /^harm: .* would clear .*shop_web environment.PASSWORD/,
    ],
    ['the variable is set', { env: { PASSWORD: 'hunter3' } }],
    ['the running value is empty too', { cluster: running('PASSWORD=') }],
    ['no swarm is known', { cluster: undefined }],
    ['the change isn’t a deployment', { stack: undefined, env: undefined }],
  ),
  table(
    onSwarm(emptiedValue),
    [
      'a new service lacks a variable',
      { ...password('$PASSWORD'), env: {}, cluster: emptySwarm },
      /^harm: The variable PASSWORD isn’t set, and has no default/,
    ],
    ['it has an empty default', password('${PASSWORD:-}')],
    ['the swarm is only described', { cluster: { records: undefined } }],
    ['the swarm is simulated', { state: [] }],
    ['the variable is empty', { env: { PASSWORD: '' } }, 'PASSWORD is empty'],
    ['its value is cut off', { env: { PASSWORD: 'hun' }, cutVariables: ['PASSWORD'] }, 'PASSWORD is cut off'],
    ['nothing is left of its value', { env: { PASSWORD: '' }, cutVariables: ['PASSWORD'] }, 'PASSWORD is empty'],
    ['its name may be the rest of a password', password('hun$ter2'), /^harm: A dollar sign (?!.*ter2)/],
    ['the shell has that name', { ...password('$pass'), env: { pass: '' } }, 'pass is empty'],
    ['it only passes a name on', withVariables(['https_proxy'])],
  ),
  table(
    onSwarm(emptiedValue),
    [
      'an env file empties a running credential',
      {
        ...web({ image: 'nginx', env_file: 'web.env' }),
        envFile: 'A=1\nTOKEN=',
        env: {},
        cluster: real('A=1', 'TOKEN=Zq7x'),
      },
      /^harm: These settings would lose .*: shop_web environment.TOKEN\./,
    ],
    ['it has a new one', { envFile: 'A=1\nTOKEN=Tm2c' }],
    ['it drops the line', { envFile: 'A=1' }],
    ['the value is no credential', { envFile: 'A=\nTOKEN=Zq7x' }],
    ['the swarm is only described', { cluster: { records: undefined } }],
    ['the value is encrypted', { envFile: 'A=1\nTOKEN=ENC[AES256_GCM,data:x]' }, 'environment.TOKEN'],
    ['the file has nothing', { envFile: '\n' }, 'environment.A, shop_web environment.TOKEN'],
    ['its bare name is unset', { envFile: 'A=1\nTOKEN' }, 'TOKEN isn’t set'],
    ['its bare name is empty', { envFile: 'A=1\nTOKEN', env: { TOKEN: '' } }, 'TOKEN is empty'],
    [
      'an address loses its password',
      { envFile: 'A=pg://a:@db2/x', cluster: real('A=pg://a:Zq7x@db/x') },
      'environment.A',
    ],
    ['an address needs none any more', { envFile: 'A=pg://a@db2/x', cluster: real('A=pg://a:Zq7x@db/x') }],
  ),
  table(
    onSwarm(emptiedValue),
    [
      'a variable that was set is forgotten while another part changes',
      { ...withVariables({ A: '${MIRROR}acme/wiki:2' }), env: {}, cluster: real('A=a.test/acme/wiki:1') },
      /^harm: The variable MIRROR isn’t set/,
    ],
    ['it was never set', { cluster: real('A=acme/wiki:1.9-rc') }],
    ['its value began like the rest', { cluster: real('A=acme/acme/wiki:1') }, 'MIRROR'],
    ['it ends the value', { ...withVariables({ A: 'wiki:2${END}' }), cluster: real('A=wiki:1') }],
    ['it ended the value', { ...withVariables({ A: 'wiki:2${END}' }), cluster: real('A=wiki:1-slim') }, 'END'],
    ['it cuts a password', { ...withVariables({ A: 'pg://a:b${END}@db' }), cluster: real('A=pg://a:Zq7x@db') }, 'END'],
  ),
];
