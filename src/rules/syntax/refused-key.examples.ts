import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { table } from '../testing/table';
import { refusedKey } from './refused-key';
import { inProject, web } from './testing/project';
import { unknownKey } from './unknown-key';

export const examples: readonly Example[] = [
  { bad: service('mem_limit: 5m'), marks: 'mem_limit', fine: service('deploy: {resources: {limits: {memory: 5M}}}') },
];

export const tables = [
  table(
    inProject(refusedKey, unknownKey),
    [
      'a service has mem_limit',
      web({ image: 'nginx', mem_limit: '5m' }),
      /^failure at mem_limit: .* whole file.*limits:/s,
    ],
    ['the limit is under deploy', web({ mem_limit: undefined, deploy: { resources: { limits: { memory: '5M' } } } })],
    ['extends needs a conversion', web({ mem_limit: undefined, extends: { service: 'base' } }), 'swarmscope convert'],
    [
      'the key is under deploy, where it is unknown',
      web({ mem_limit: undefined, deploy: { mem_limit: '5m', replicas: 2 } }),
      'doesn’t recognize',
    ],
    [
      'it is the name of a service that is indented too far',
      web({ mem_limit: undefined, cpuset: { image: 'redis' } }),
      /^failure at cpuset: .* belongs .*under "services"/,
    ],
    [
      'the key is in a network',
      web({ mem_limit: undefined }, { networks: { back: { mem_limit: '5m' } } }),
      'doesn’t recognize',
    ],
    [
      'the key is in a service that is indented too far',
      web({ mem_limit: undefined, deploy: { resources: { image: 'redis', mem_limit: '5m' } } }),
      /^failure at resources/,
    ],
  ),
];
