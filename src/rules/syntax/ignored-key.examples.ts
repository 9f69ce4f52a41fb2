import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';
import { table } from '../testing/table';
import { ignoredKey } from './ignored-key';
import { inProject, web } from './testing/project';

export const examples: readonly Example[] = [
  { bad: service('privileged: true'), marks: 'privileged', fine: service('cap_add: [NET_ADMIN]') },
  {
    bad: services('web:', '  image: nginx', '  tmpfs:', '    - /run', '    - /tmp:size=64m', '  tty: true'),
    marks: 'tmpfs',
    fine: service('volumes: [{type: tmpfs, target: /run}]'),
  },
  {
    bad: services('web:', '  image: nginx', '  tmpfs: [/run, /tmp]', '  volumes:', '    - /a:/b'),
    marks: 'tmpfs',
    fine: service('volumes: [{type: tmpfs, target: /run}]'),
  },
  { bad: service('restart: always'), marks: 'restart', fine: service('deploy: {restart_policy: {condition: any}}') },
  // `on-failure` has an effect, although the docker command says that it ignores `restart` (API-104, recorded).
  { bad: service('restart: "no"'), marks: 'restart', fine: service('restart: on-failure:3') },
];

const instead = (settings: object) => web({ privileged: undefined, ...settings });
const migrate = (settings: object) => ({ stack: { services: { migrate: settings } } });
const oneShot = { 'swarmscope.one-shot': 'True' };

export const tables = [
  table(
    inProject(ignoredKey),
    [
      'a service borrows another one’s network',
      web({ image: 'nginx', network_mode: 'service:vpn' }),
      /^harm at network_mode: .* go through "vpn".*NO FIX/s,
    ],
    ['it has no network_mode', web({ network_mode: undefined })],
    ['it borrows a container’s network', web({ network_mode: 'container:vpn' }), 'harm at'],
    ['it wants its node’s network', web({ network_mode: 'host' }), /^warning .* external network "host"/],
    ['it wants no network', web({ network_mode: 'none' }), /^warning .* isn’t cut off/],
    ['it wants the bridge', web({ network_mode: 'bridge' }), /^warning .*FIXES: Remove/s],
    [
      'it borrows the processes instead',
      web({ network_mode: undefined, pid: 'service:vpn' }),
      /^warning .* ignores "pid"/,
    ],
  ),
  table(
    inProject(ignoredKey),
    ['a service is privileged', web({ image: 'nginx', privileged: true }), /^warning at privileged: .*cap_add/],
    ['the key changes no behaviour', instead({ expose: ['80'] }), 'note at expose'],
    ['the key builds the image', instead({ build: '.' }), /^note at build.*NO FIX/s],
    ['the key has a counterpart', instead({ tmpfs: ['/run'] }), 'type: tmpfs'],
    ['nobody uses the container’s name', instead({ container_name: 'front' }), 'FIXES: Remove'],
    ['a setting uses that name', instead({ container_name: 'front', environment: { URL: 'http://front' } }), 'aliases'],
  ),
  table(
    inProject(ignoredKey),
    [
      'a service must not restart',
      web({ image: 'nginx', restart: 'no' }),
      /^warning at restart: "restart: no" has no effect/,
    ],
    ['it always restarts', web({ restart: 'always' }), /^note .* isn’t needed/],
    ['it restarts on failure, which Docker follows', web({ restart: 'on-failure:3' })],
    [
      'a restart policy replaces that',
      web({ restart: 'on-failure', deploy: { restart_policy: { condition: 'any' } } }),
      'is set',
    ],
    ['it has a harmless key too', web({ expose: ['80'] }), ['warning at restart', 'note at expose']],
  ),
  table(
    inProject(ignoredKey),
    [
      'a service waits for a job',
      {
        stack: {
          services: {
            web: { image: 'shop', depends_on: ['migrate'] },
            migrate: { image: 'shop', deploy: { mode: 'replicated-job' } },
          },
        },
      },
      /follows it for jobs.*NO FIX/s,
    ],
    ['swarmscope deploy sends the stack', { isOwnDeployment: true }],
    ['it waits for a server', migrate({ deploy: undefined }), 'start at the same time'],
    ['a label marks the job', migrate({ deploy: undefined, labels: oneShot }), 'follows it for jobs'],
    ['it has another ignored key', web({ expose: ['80'] }), ['follows it for jobs', 'ignores "expose"']],
    ['the job waits for a server', migrate({ depends_on: ['db'] }), ['follows it for jobs', 'follows it for jobs']],
    [
      'nobody waits for that job',
      { stack: { services: { web: { depends_on: undefined }, migrate: { depends_on: ['web'] } } } },
      'start at the same time',
    ],
    [
      'a server waits for a server that waits too',
      migrate({ deploy: undefined, depends_on: ['db'] }),
      ['start at the same time', 'start at the same time'],
    ],
  ),
];
