// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own

import { web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { emptiedValue } from './emptied-value';
import { onSwarm, running } from './testing/deployment';

const password = (value: string) => web({ image: 'nginx', environment: { PASSWORD: value } });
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
  ),
];
