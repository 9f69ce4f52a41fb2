import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { table } from '../testing/table';
import { composeOnlyKey } from './compose-only-key';
import { inProject, web } from './testing/project';

export const examples: readonly Example[] = [
  { bad: `name: shop\n${service('')}`, marks: 'name', fine: `x-name: shop\n${service('')}` },
  { bad: service('pull_policy: always'), marks: 'pull_policy', fine: service('x-pull: always') },
];

const instead = (settings: object, top?: object) => web({ pull_policy: undefined, ...settings }, top);

export const tables = [
  table(
    inProject(composeOnlyKey),
    [
      'a service has pull_policy',
      web({ image: 'nginx', pull_policy: 'always' }),
      /^failure at pull_policy: docker stack deploy refuses/,
    ],
    ['the key starts with x-', instead({ 'x-pull_policy': 'always' })],
    ['docker compose doesn’t know the key either', instead({ colour: 'red' })],
    ['profiles need a conversion', instead({ profiles: ['debug'] }), /swarmscope convert shop.yml.*\(second choice\)/s],
    [
      'the file has no name for that command',
      { ...instead({ profiles: ['debug'] }), isPiped: true },
      'convert compose.yaml',
    ],
    ['include needs a conversion', instead({}, { include: ['db.yml'] }), 'swarmscope convert shop.yml'],
    ['a swarm has its own way for pre_start', instead({ pre_start: [{ command: 'migrate' }] }), 'replicated-job'],
    ['a swarm has its own way for jobs', instead({}, { jobs: { migrate: { image: 'shop' } } }), 'replicated-job'],
  ),
];
