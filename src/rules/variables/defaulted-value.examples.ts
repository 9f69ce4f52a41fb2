// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own

import { fileWith } from '../syntax/testing/project';
import { table } from '../testing/table';
import { defaultedValue } from './defaulted-value';
import { onSwarm, running } from './testing/deployment';

export const tables = [
  table(
    onSwarm(defaultedValue),
    [
      'a default replaces the running value',
      {
        stack: fileWith({ image: 'nginx', environment: { MODE: '${MODE:-test}' } }),
        env: {},
        cluster: running('MODE=live'),
      },
      /^harm: The variable MODE isn’t set.*shop_web environment.MODE/,
    ],
    ['the variable is set', { env: { MODE: 'beta' } }],
    ['the service runs with the default', { cluster: running('MODE=test') }],
    ['no swarm is known', { cluster: undefined }],
    ['the change isn’t a deployment', { stack: undefined, env: undefined }],
  ),
  table(
    onSwarm(defaultedValue),
    [
      'a default goes out in place of a missing file',
      {
        stack: fileWith({ image: 'nginx', environment: { PASSWORD: '${PASSWORD:-admin}' } }),
        env: {},
        missingVariables: ['prod.env'],
        cluster: { services: [], records: [] },
      },
      /^harm: The file prod.env is missing.*PASSWORD/,
    ],
    ['no file is missing', { missingVariables: [] }],
    ['the shell has the variable', { env: { PASSWORD: 'Zq7x' } }],
    ['the swarm is only described', { cluster: { records: undefined } }],
    ['the swarm is simulated', { state: [] }],
    ['the service runs with the default', { cluster: running('PASSWORD=admin') }],
    ['the service lacks the setting', { cluster: running() }, 'prod.env is missing'],
  ),
];
