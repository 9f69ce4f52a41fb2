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
];
