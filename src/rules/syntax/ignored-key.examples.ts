import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';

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
