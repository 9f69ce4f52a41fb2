import { withImageRecords } from '../../simulation/daemon/images/images-text';
import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { db, withoutFix } from '../data/testing/files';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { unreadableSecret } from './unreadable-secret';

const keyed = (user: string, rights: string) =>
  `${service(`user: "${user}", secrets: [{source: key, ${rights}}]`)}secrets: {key: {external: true}}\n`;

export const examples: readonly Example[] = [
  { bad: keyed('1000', 'mode: 0400'), marks: '0400', fine: keyed('1000', 'mode: 0400, uid: "1000"') },
  { bad: keyed('1000', 'mode: 0400, uid: "999"'), marks: '0400', fine: keyed('0', 'mode: 0400, uid: "999"') },
  { bad: keyed('app', 'mode: 0600'), marks: '0600', fine: keyed('app', 'mode: 0600, uid: "1000"') },
  { bad: keyed('1000:1000', 'mode: 0440'), marks: '0440', fine: keyed('1000:1000', 'mode: 0440, gid: "1000"') },
  // A user that the image doesn't list is in root's group.
  { bad: keyed('nginx', 'mode: 0440'), marks: '0440', fine: keyed('1000', 'mode: 0440') },
  { bad: keyed('1000', 'mode: 400'), marks: '400', fine: keyed('$UNSET', 'mode: 0400') },
];

const file = (rights: object, more: object = {}) =>
  db({ secrets: [{ source: 'key', mode: 0o400, ...rights }], ...more });

/** The service sets no user, and the manager has an image that runs as the user 1000. */
const besideImage = (name: string) => ({
  ...db({ user: undefined }),
  images: withImageRecords(undefined, [{ name, source: 'manager', config: { User: '1000' } }]),
});

export const tables = [
  table(
    inFiles(unreadableSecret),
    [
      'only root may read the secret of another user’s service',
      db(
        { image: 'acme/app:1', user: '1000:1000', secrets: [{ source: 'key', mode: 0o400 }] },
        { secrets: { key: { external: true } } },
      ),
      /^harm.*mode 0400.*FIXED:.*uid: "1000"/s,
    ],
    ['the file has the default mode', file({ mode: undefined })],
    ['everyone may read it', file({ mode: 0o404 })],
    ['the user owns it', file({ uid: '1000' })],
    ['the user owns it, but only the others may read it', file({ uid: '1000', mode: 0o044 }), 'harm'],
    ['a new owner couldn’t read it either', file({ mode: 0o040 }), withoutFix('harm')],
    ['the user’s group may read it', file({ mode: 0o440, gid: '1000' })],
    ['the user is in its group, but only the others may read it', file({ mode: 0o404, gid: '1000' }), 'harm'],
    ['the user is in root’s group', file({ mode: 0o040 }, { user: '1000:root' })],
    [
      'the user is in root’s group, and the file in another',
      file({ mode: 0o040, gid: '5' }, { user: '1000:root' }),
      'harm',
    ],
    ['the user’s group is unknown', file({ mode: 0o440 }, { user: '1000' })],
    [
      'the image lists the user’s ID with another group',
      file({ mode: 0o440 }, { image: 'nginx', user: '101' }),
      'harm',
    ],
    [
      'the image lists the user’s ID with root’s group',
      file({ mode: 0o440 }, { image: 'grafana/grafana', user: '472' }),
    ],
    ['an unset variable has the owner', file({ uid: '$OWNER' })],
    ['an unset variable has the group', file({ mode: 0o040, gid: '$GROUP' })],
    ['an unset variable has the user', db({ user: '$APP_USER' })],
    ['the service runs as root', db({ user: 'root' })],
    ['the service runs as the user 0', file({ uid: '999' }, { user: '0' })],
    ['the service sets no user', db({ user: undefined })],
    ['the image sets the user', besideImage('acme/app:1'), 'harm'],
    ['only another tag of the image sets a user', besideImage('acme/app:2')],
    ['only the image knows the user’s ID', db({ user: 'app' }), withoutFix('harm')],
    ['that unknown ID may be the owner', file({ uid: '1000' }, { user: 'app' })],
  ),
];
