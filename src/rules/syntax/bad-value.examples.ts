// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own

import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { table } from '../testing/table';
import { badValue } from './bad-value';
import { inProject, web } from './testing/project';

export const examples: readonly Example[] = [
  { bad: service('environment: {A: true}'), marks: 'true', fine: service('environment: {A: "true", B: yes, C: 1}') },
  {
    bad: service('deploy: {resources: {limits: {cpus: 0.5}}}'),
    marks: '0.5',
    fine: service('deploy: {resources: {limits: {cpus: "0.5"}}}'),
  },
  {
    bad: service('deploy: {resources: {limits: {memory: lots}}}'),
    marks: 'lots',
    fine: service('deploy: {resources: {limits: {memory: 1.5G}}}'),
  },
  {
    bad: service('ports: ["0:8080:80"]'),
    marks: '"0:8080:80"',
    fine: service('ports: ["$NOBODY:$UNKNOWN:80"]'),
  },
];

const limits = (values: object) => web({ deploy: { resources: { limits: values } } });

export const tables = [
  table(
    inProject(badValue),
    [
      'a variable is a boolean',
      web({ image: 'nginx', environment: { DEBUG: true } }),
      /^failure at true.*Change to "true" \(safe\)/s,
    ],
    ['it is a string', web({ environment: { DEBUG: 'true' } })],
    ['it is a list, which quotes don’t mend', web({ environment: { DEBUG: ['a', 'b'] } }), 'NO FIX'],
    ['the key is unknown, which is another cause', web({ environment: undefined, colour: 'red' })],
    ['a duration lacks its unit', web({ environment: undefined, stop_grace_period: '10' }), 'Change to 10s'],
    [
      'a value is none of the allowed words',
      web({ environment: undefined, deploy: { update_config: { order: '1' } } }),
      /must be one of.*NO FIX/s,
    ],
  ),
  table(
    inProject(badValue),
    [
      'a size can’t be read',
      web({ image: 'nginx', deploy: { resources: { limits: { memory: 'lots' } } } }),
      'failure at lots',
    ],
    ['it has a number and a unit', limits({ memory: '1.5G' })],
    ['an unset variable may complete it', limits({ memory: '${SIZE}M' })],
  ),
  table(
    inProject(badValue),
    [
      'a size has a wrong unit',
      web({ image: 'nginx', deploy: { resources: { limits: { memory: '512mbs' } } } }),
      /can’t read the size "512mbs".*Change to "512M"/s,
    ],
    ['it is the unit of Kubernetes', limits({ memory: '2Gi' }), 'Change to "2G"'],
    ['it starts like no unit', limits({ memory: '512xb' }), 'NO FIX'],
    ['Docker knows it', limits({ memory: '512mb' })],
  ),
  table(
    inProject(badValue),
    [
      'a mount has an empty part beside an unset variable',
      web({ image: 'nginx', volumes: ['$DATA::/data'] }),
      'failure at $DATA::/data',
    ],
    ['it has no empty part', web({ volumes: ['$DATA:/data'] })],
    ['a command has an open quote', web({ volumes: undefined, command: 'echo "$WORD' }), 'failure at echo'],
    ['an entrypoint has an open quote', web({ volumes: undefined, entrypoint: 'echo "$WORD' }), 'failure at echo'],
  ),
  table(
    inProject(badValue),
    [
      'a name in an env file has a space',
      { ...web({ image: 'nginx', env_file: 'web.env' }), files: { 'web.env': 'export MODE=fast' } },
      'failure at web.env',
    ],
    ['it has none', { files: { 'web.env': 'MODE=fast' } }],
    ['the file is missing', { files: { 'web.env': null } }],
    ['the file is a config', web({ env_file: undefined }, { configs: { settings: { file: 'web.env' } } })],
  ),
];
