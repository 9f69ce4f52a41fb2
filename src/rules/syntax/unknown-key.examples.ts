import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { table } from '../testing/table';
import { badValue } from './bad-value';
import { inProject, web } from './testing/project';
import { unknownKey } from './unknown-key';

export const examples: readonly Example[] = [
  { bad: service('enviroment: [A=1]'), marks: 'enviroment', fine: service('environment: [A=1]') },
];

const instead = (settings: object, top?: object) => web({ enviroment: undefined, ...settings }, top);
const cache = { image: 'redis' };
const underServices = 'belongs under "services"';

export const tables = [
  table(
    inProject(unknownKey),
    [
      'a key is misspelt',
      web({ image: 'nginx', enviroment: ['A=1'] }),
      /^failure at enviroment: .* Did you mean "environment"\?\nFIXES: Change to "environment" \| Remove/,
    ],
    ['it is spelt right', instead({ environment: ['A=1'] })],
    ['it starts with x-', instead({ 'x-colour': 'red' })],
    ['only docker compose has it', instead({ pull_policy: 'always' })],
    ['only a newer version has it', instead({ init: true }, { version: '3.3' })],
    ['a value is wrong instead', instead({ tty: 3 })],
    ['it resembles no key', instead({ colour: 'red' }), /here\.\nFIXES: Remove "colour"\n/],
    ['it is at the top level', instead({}, { colour: 'red' }), 'failure at colour'],
    ['it is in upper case', instead({ USER: 'me' }), 'Did you mean "user"?'],
    ['it is a variable', instead({ PORT: 80 }), /belongs under "environment".* \| Change to "ports"/s],
    [
      'it belongs under deploy',
      instead({ replicas: 2 }),
      /belongs under "deploy"\.\nFIXES: Move "replicas" under "deploy"\n/,
    ],
    ['it is misspelt too', instead({ replicass: 2 }), 'Did you mean "replicas" under "deploy"?'],
    ['deploy has it already', instead({ replicas: 2, deploy: { replicas: 3 } }), 'FIXES: Remove "replicas"'],
    ['it has two places', instead({ deploy: { memory: '1G' } }), /belongs under .* or .*FIXES: Move .* \| Move/s],
    ['it is all that an item has', instead({ ports: [{ colour: 'red' }, '80:80'] }), /ports:\n +- 80:80/],
    ['its item has more', instead({ ports: [{ target: 80, colour: 'red' }] }), '- target: 80'],
    ['it is all that a mapping has', instead({ deploy: { colour: 'red' } }), 'Remove "colour"'],
  ),
  table(
    inProject(unknownKey, badValue),
    ['a service stands at the top level', web({ image: 'nginx' }, { cache }), underServices],
    ['it stands under services', { stack: { cache: undefined, services: { cache } } }],
    ['it has a misspelt key too', { stack: { cache: { enviroment: ['A=1'] } } }, underServices],
    ['it has no image, as in an override file', { stack: { cache: { image: undefined, user: 'me' } } }, underServices],
    [
      'its name is a misspelt section',
      { stack: { cache: undefined, netwrks: { labels: {} } } },
      'Did you mean "networks"?',
    ],
    [
      'it stands among the variables of another',
      web({ environment: { A: 'b', cache } }, { cache: undefined }),
      'failure at cache',
    ],
  ),
];
