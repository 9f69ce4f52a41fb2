import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { mountedElsewhere } from './mounted-elsewhere';

const withKeyAt = (path: string) =>
  `${service(`secrets: [site.key], environment: {TLS_KEY: ${path}}`)}secrets: {site.key: {external: true}}`;

export const examples: readonly Example[] = [
  { bad: withKeyAt('/run/site.key'), marks: '/run/site.key', fine: withKeyAt('/run/secrets/site.key'), repairs: true },
];

const hub = (settings: object) => ({ stack: { services: { hub: settings } } });
const keyAt = (TLS_KEY: string | undefined, more = {}) => hub({ environment: { TLS_KEY }, ...more });
const external = { external: true };

export const tables = [
  table(
    inFiles(mountedElsewhere),
    [
      'a variable names a secret in another folder',
      {
        stack: {
          services: { hub: { image: 'acme/hub', secrets: ['site.key'], environment: { TLS_KEY: '/run/site.key' } } },
          secrets: { 'site.key': external, token: external },
          configs: { 'hub.yml': external },
        },
      },
      /^warning.*is at \/run\/secrets\/site.key.*FIXED:.*TLS_KEY: \/run\/secrets\/site.key/s,
    ],
    ['the path is right', keyAt('/run/secrets/site.key')],
    ['the path is that of another file', keyAt('/run/other.key')],
    ['the secret’s name is misspelt', keyAt('/run/secrets/stie.key'), 'is at /run/secrets/site.key'],
    ['a volume may have the file', hub({ volumes: ['/srv/run:/run'] })],
    ['the command copies the file', hub({ command: 'cp /run/secrets/site.key /run/' })],
    ['a mounted script may copy it', hub({ volumes: ['/srv/start.sh:/start.sh'] })],
    ['the command writes the file', keyAt(undefined, { command: ['sh', '-c', 'keygen > /tmp/site.key'] })],
    [
      'a flag names a config elsewhere',
      keyAt(undefined, { configs: ['hub.yml'], command: '--config=/etc/hub.yml' }),
      'is at /hub.yml',
    ],
    [
      'a variable names a bound file elsewhere',
      keyAt('/etc/a.pem', { volumes: ['/srv/a.pem:/certs/a.pem'] }),
      'is at /certs/a.pem',
    ],
    ['a folder has a secret’s name', keyAt('/var/lib/token', { secrets: ['token'] })],
    ['a path for secrets has it', keyAt('/run/secret/token', { secrets: ['token'] }), 'is at /run/secrets/token'],
    [
      'the variable is one for missing-secret',
      hub({ environment: { TLS_KEY: undefined, KEY_FILE: '/run/secrets/stie.key' } }),
    ],
  ),
];
