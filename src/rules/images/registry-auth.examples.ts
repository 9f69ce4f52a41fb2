import { table } from '../testing/table';
import { loginNotSent } from './registry-auth';
import { loggedIn, noAnswer, onImage } from './testing/image-change';

export const tables = [
  table(
    onImage(loginNotSent),
    [
      'the user has a login that the nodes don’t get',
      { image: 'app:2', ...loggedIn },
      'You have a login for docker.io',
    ],
    ['the deployment sends the login', { withRegistryAuth: true }],
    ['no task starts', { starts: false }],
    ['the registry answers without a login', { answer: { kind: 'found' } }],
    ['the registry has refused, which is another cause', { answer: { ...noAnswer, isDenied: true } }],
    ['the registry gave no answer', { answer: noAnswer }, 'docker.io'],
    ['the user has no login', { logins: undefined }],
  ),
];
