import { builtOn } from '../data/testing/files';
import type { ChangeInput } from '../data/testing/swarm';
import { asNewService, buildChange, folder, inChange, update } from '../data/testing/swarm';
import { problemsOnCopy } from '../testing/change-facts';
import { table } from '../testing/table';
import { lostFile } from './lost-file';
import { missingSecret } from './missing-secret';

const file = (Name: string) => ({ Name, UID: '0', GID: '0', Mode: 0o444 });
const config = (target: string) => ({ ConfigID: 'a', ConfigName: 'a', File: file(target) });
const secret = (target: string) => ({ SecretID: 'a', SecretName: 'a', File: file(target) });

const path = '/etc/app/a.conf';
const readOnly = (target: string) => ({ ...folder('/srv/app', target), ReadOnly: true });
const had = (more: object) => ({ service: { Configs: [], ...more } });
const running = (script: string) => ({ service: { Env: [], Args: ['sh', '-c', script] } });

const losesConfig: ChangeInput = {
  ...update,
  service: { Image: 'nginx:1.27', Env: [`SETTINGS=${path}`], Configs: [config(path)] },
  edit: { Configs: [], Secrets: [], Mounts: [] },
};

const findCodes = (input: ChangeInput) => problemsOnCopy(buildChange(input), lostFile).map(({ code }) => code);

export const tables = [
  table(
    inChange(lostFile),
    ['a service loses a config that a variable names', losesConfig, /^harm.*its variable SETTINGS/],
    ['the service is new', asNewService],
    ['the config stays', { edit: { Configs: [config(path)] } }],
    ['a mount takes its place', { edit: { Mounts: [folder('/srv/app', '/etc/app')] } }],
    ['the variable goes too', { edit: { Env: [] } }],
    ['the variable names a file of the image', { service: { Env: ['SETTINGS=/etc/nginx/nginx.conf'] } }],
    ['the command names the file', running(`app ${path}`), 'its command or health check'],
    ['the command tests for the file', running(`[ -f ${path} ] && . ${path}; app`)],
    ['the target is relative', had({ Configs: [config(path.slice(1))] }), 'harm'],
    ['it was in a read-only mount', had({ Mounts: [readOnly('/etc/app')] }), 'harm'],
    ['it was in a writable mount', had({ Mounts: [folder('/srv/app', '/etc/app')] })],
    ['it was a socket', had({ Mounts: [readOnly('/run/app.sock')], Env: ['SOCKET=/run/app.sock'] })],
    ['the image changes too', { edit: { Image: 'nginx:1.28' } }, 'doubt'],
    [
      'the running image has a digest',
      { service: { Image: `nginx:1.27@sha256:${'a'.repeat(64)}` }, edit: { Image: 'nginx:1.27' } },
      'harm',
    ],
    ['the image is unknown', { service: { Image: 'acme/app:1' } }, 'doubt'],
    [
      'the repository builds the image',
      { service: { Image: 'acme/app:1' }, facts: { images: builtOn('acme/app:1', 'nginx:1.27') } },
      'doubt',
    ],
    ['it was a secret, which no image brings', had({ Image: 'acme/app:1', Secrets: [secret(path)] }), 'harm'],
  ),
  table(
    findCodes,
    ['a lost file lies outside /run/secrets', losesConfig, lostFile.code],
    ['it lies in /run/secrets', had({ Secrets: [secret('key')], Env: ['KEY=/run/secrets/key'] }), missingSecret.code],
  ),
];
