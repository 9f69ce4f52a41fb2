import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { missingObject } from './missing-object';

export const examples: readonly Example[] = [
  {
    bad: `${service('networks: [proxy]')}networks: {proxy: {external: true}}`,
    marks: 'proxy',
    fine: `${service('networks: [edge]')}networks: {edge: {external: true}}`,
    cluster: 'networks: [edge]',
  },
  {
    bad: `${service('secrets: [key]')}secrets: {key: {external: true}}`,
    marks: 'key',
    fine: `${service('secrets: [key]')}secrets: {key: {external: true, name: key-2}}`,
    cluster: 'secrets: [key-2]',
  },
];

const web = (more: object) => ({ stack: { services: { web: more } } });
const edge = (more: object) => ({ stack: { networks: { edge: more } } });
const besideStack = (objects: object, settings: object) => ({
  isProject: true,
  beside: [{ services: { proxy: { image: 'nginx', ...settings } }, ...objects }],
});
const configBeside = (account: object) => besideStack({ configs: { account } }, { configs: ['account'] });
const networkBeside = (network: object) => besideStack({ networks: { edge: network } }, { networks: ['edge'] });

const external = { external: true };
const localNetwork = { cluster: { networks: [{ name: 'edge', scope: 'local', driver: 'bridge' }] } };

export const tables = [
  table(
    inFiles(missingObject),
    [
      'the swarm lacks an external config',
      {
        stack: { services: { web: { image: 'nginx', configs: ['account'] } }, configs: { account: external } },
        cluster: { configs: [], secrets: [] },
      },
      'failure at account: The swarm has no config',
    ],
    ['the swarm has it', { cluster: { configs: ['account'] } }],
    ['the swarm’s configs are unknown', { cluster: { configs: undefined } }],
    ['the stack creates it', { stack: { configs: { account: { external: undefined, file: 'a' } } } }],
    ['its name has an unset variable', { stack: { configs: { account: { name: 'account-$VERSION' } } } }],
    ['no service uses it', web({ configs: undefined })],
    ['an unset variable may choose it', web({ configs: ['$WHICH'] }), 'failure'],
    ['it is a credential spec', web({ configs: undefined, credential_spec: { config: 'account' } }), 'failure'],
    ['another stack of the project creates it', configBeside({ name: 'account', file: 'a' })],
    ['it is external in the other stack too', configBeside(external), 'failure'],
    [
      'it is a secret',
      { stack: { services: { web: { configs: undefined, secrets: ['key'] } }, secrets: { key: external } } },
      'has no secret "key"',
    ],
  ),
  table(
    inFiles(missingObject),
    [
      'the swarm lacks an external network',
      {
        stack: { services: { web: { image: 'nginx', networks: ['edge'] } }, networks: { edge: external } },
        cluster: { networks: [] },
      },
      'failure at edge: The swarm has no network',
    ],
    ['the swarm has it', { cluster: { networks: ['edge'] } }],
    ['only one node has it', localNetwork, 'on one node only'],
    ['the swarm’s networks are unknown', { cluster: { networks: undefined, configs: [] } }],
    ['the stack creates it', edge({ external: undefined })],
    ['it is the host’s network', edge({ name: 'host' })],
    ['its name has an unset variable', edge({ name: '$NETWORK' })],
    ['no service joins it', web({ networks: undefined })],
    ['another stack of the project creates it', networkBeside({ name: 'edge' })],
    [
      'a local network has the name that the other stack wants',
      { ...networkBeside({ name: 'edge' }), ...localNetwork },
      'on one node only',
    ],
  ),
];
