import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { table } from '../testing/table';
import { fileWith, inProject, web } from './testing/project';
import { undeclaredObject } from './undeclared';

export const examples: readonly Example[] = [
  { bad: service('networks: [front]'), marks: 'front', fine: `${service('networks: [front]')}networks: {front: {}}` },
  {
    bad: service('networks: {front: {aliases: [web]}}'),
    marks: 'front',
    fine: `${service('networks: {front: {aliases: [web]}}')}networks: {front: {}}`,
  },
  {
    bad: service('volumes: ["data:/d"]'),
    marks: 'data',
    fine: service('volumes: ["./data:/d", "/data:/e"]'),
    reveals: 'local-data',
  },
  {
    bad: service('secrets: [key]'),
    marks: 'key',
    fine: `${service('secrets: [key]')}secrets: {key: {external: true}}`,
  },
];

const instead = (settings: object, top?: object) => web({ networks: undefined, ...settings }, top);

export const tables = [
  table(
    inProject(undeclaredObject),
    [
      'a service is on an undeclared network',
      web({ image: 'nginx', networks: ['front'] }),
      /^failure at front: .*FIXES: Declare "front"\n/s,
    ],
    ['the file declares it', { stack: { networks: { front: null } } }],
    ['it is the default network', web({ networks: ['default'] })],
    ['its name is an unset variable', web({ networks: ['$NETWORK'] })],
    ['an included file may declare it', { stack: { include: ['networks.yml'] } }],
    ['the networks are a mapping', web({ networks: { front: { aliases: ['front-door'] } } }), 'failure at front:'],
    ['the file declares a similar name', { stack: { networks: { frontt: null } } }, /FIXES: .*"frontt"/],
    [
      'a key of the mapping has a similar name',
      web({ networks: { front: null } }, { networks: { frontt: null } }),
      /FIXES: .*"frontt"/,
    ],
    [
      'a later file adds another network',
      { override: fileWith({ networks: ['back'] }, { networks: { back: null } }) },
      'failure at front:',
    ],
    [
      'that file declares a similar name',
      { override: fileWith({ networks: ['back'] }, { networks: { back: null, frontt: null } }) },
      /FIXED:.*image: nginx\n +networks:\n +- frontt\n$/s,
    ],
    [
      'a secret is undeclared',
      instead({ secrets: ['key'] }),
      /the secret "key".*FIXES: Declare "key" as external.*external: true/s,
    ],
    [
      'a config is undeclared',
      instead({ configs: [{ source: 'site' }] }),
      /^failure at site: .*Declare "site" as external/s,
    ],
    ['a secret has no source', instead({ secrets: [{ target: 'key' }] })],
    [
      'the merge sorts the secrets',
      {
        ...instead({ secrets: ['key', 'a'] }, { secrets: { a: { external: true } } }),
        override: fileWith({ user: 'me' }),
      },
      'failure at key:',
    ],
  ),
  table(
    inProject(undeclaredObject),
    [
      'a service mounts an undeclared volume',
      web({ image: 'nginx', volumes: ['data:/srv'] }),
      /^failure at data: .*FIXES: Declare "data"\n/s,
    ],
    ['it mounts a folder', web({ volumes: ['./data:/srv'] })],
    ['the volume is anonymous', web({ volumes: ['/srv'] })],
    [
      'the mount has the long form',
      web({ volumes: [{ type: 'volume', source: 'data', target: '/srv' }] }),
      'failure at data:',
    ],
    [
      'it is a cluster volume',
      web({ volumes: [{ type: 'cluster', source: 'data', target: '/srv' }] }),
      'failure at data:',
    ],
    ['it is a group of cluster volumes', web({ volumes: [{ type: 'cluster', source: 'group:data', target: '/srv' }] })],
    ['a later file adds another mount', { override: fileWith({ volumes: ['./site:/app'] }) }, 'failure at data:'],
    [
      'a variable has the name of a similar volume',
      { ...web({ volumes: ['$NAME:/srv'] }, { volumes: { datta: null } }), env: { NAME: 'data' } },
      'FIXES: Declare',
    ],
    ['the file declares a similar name', { stack: { volumes: { datta: null } } }, '- datta:/srv'],
  ),
];
